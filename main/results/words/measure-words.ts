// Display labels and value formatting for the measures that a drill reports. Shared by the screens, the reports and the
// command line.

import type { DrillVerdict, ProducerVerdict, ShortenedTimeout } from '../../contract/drill-views.ts';
import { measureTable, type MeasureName, parseMeasureKey, listClientValues } from '../../contract/measures.ts';
import { formatCount, formatPeriod, formatList, plural } from '../../core/text/format.ts';

/** Formatters for the measures that count processing failures in consuming clients, such as skipped records. */
const failureFormatters: Readonly<Record<string, (count: number) => string>> = {
  deleted: (count) => `${formatCount(count)} deleted with their topic`,
  deliveredAgain: (count) => `${formatCount(count)} read again`,
  skipped: (count) => `${formatCount(count)} never processed`,
  overtaken: (count) => `${formatCount(count)} read out of order`,
  abortedRead: (count) => `${formatCount(count)} aborted but read`,
  crashes: (count) => plural(count, 'crash', 'crashes'),
  copiesLost: (count) => `${formatCount(count)} not copied`,
  copiesDuplicated: (count) => plural(count, 'extra copy', 'extra copies'),
  workedAgain: (count) => `${formatCount(count)} processed again`,
};

/** Describes each nonzero failure measure of a consuming client, for example `mailer: 98 never processed`. */
export function describeConsumerFailures(measures: Readonly<Record<string, number | null>>): readonly string[] {
  return Object.entries(failureFormatters).flatMap(([harm, text]) =>
    Object.entries(measures).flatMap(([name, count]) => {
      const { name: measure, client } = parseMeasureKey(name);
      return measure === harm && client !== null && count !== null && count > 0 ? [`${client}: ${text(count)}`] : [];
    }),
  );
}

/**
 * Groups measures such as `copiesLost.<client>` by copier. A copier is a built-in drill client that reads one topic and
 * writes each record to another.
 */
export function extractCopierMeasures(measures: Readonly<Record<string, number | null>>) {
  const clients = listClientValues(measures, 'copies').map(({ client }) => client);
  const measureOf = (measure: MeasureName, client: string): number | null => measures[`${measure}.${client}`] ?? null;
  return clients.map((client) => ({
    client,
    copies: measureOf('copies', client),
    copiesLost: measureOf('copiesLost', client),
    copiesDuplicated: measureOf('copiesDuplicated', client),
    workedAgain: measureOf('workedAgain', client),
    fenced: measureOf('fenced', client),
    pauseMs: measureOf('copiesUnavailableMs', client),
  }));
}

type RecordCounts = Readonly<Record<'lost' | 'duplicated' | 'reordered', number | null>>;

/** Returns the sums of the producers' counts. A sum of 0 is null if one of the producers could not be checked. */
export function sumRecordCounts(
  producers: readonly ProducerVerdict[],
  measures: DrillVerdict['measures'],
): RecordCounts {
  const sum = (name: keyof RecordCounts): number | null => {
    const total = producers.reduce((count, each) => count + each[name], 0);
    return total === 0 && producers.some(({ producer }) => measures[`${name}.${producer}`] === null) ? null : total;
  };
  return { lost: sum('lost'), duplicated: sum('duplicated'), reordered: sum('reordered') };
}

export function describeRecordCounts(
  { lost, duplicated, reordered }: RecordCounts,
  format: (count: number) => string,
): string {
  return [
    lost === null ? 'losses unknown' : `${format(lost)} lost`,
    duplicated === null ? 'duplicates unknown' : `${format(duplicated)} duplicated`,
    reordered === null ? 'order unknown' : `${format(reordered)} reordered`,
  ].join(', ');
}

/** Follows the number of records whose copies could not be counted. */
export const unverifiedText = 'unverified because their part of the log was deleted';

export const simulationNote =
  'This run was simulated. Computation took no time, so latency was not measured, and the rates only reflect the drill’s own load and limits.';

const timeoutEffects: Readonly<Record<string, string>> = {
  'broker.session.timeout.ms': 'an unresponsive broker is fenced',
  'controller.quorum.fetch.timeout.ms': 'the voters detect a dead controller',
  'replica.lag.time.max.ms': 'a slow replica leaves the ISR',
  'request.timeout.ms': 'a client gives up on a request',
  'delivery.timeout.ms': 'a producer gives up on a record',
  'session.timeout.ms': 'a dead consumer is removed from its group',
  'group.consumer.session.timeout.ms': 'a dead consumer is removed from its group',
};

/**
 * For a run with shortened timeouts, returns a note on how long failure detection would take with Kafka's defaults.
 * Returns null if `timeouts` is empty.
 */
export function describeShortenedTimeouts(timeouts: readonly ShortenedTimeout[] = []): string | null {
  if (timeouts.length === 0) return null;
  // Merge settings that have the same description. For example, the classic and consumer group protocols each have
  // their own session timeout setting.
  const settings = new Map<string, readonly string[]>();
  for (const { setting, defaultMs } of timeouts) {
    const effect = `${timeoutEffects[setting] ?? setting} after ${formatPeriod(defaultMs)}`;
    settings.set(effect, [...(settings.get(effect) ?? []), setting]);
  }
  const effects = Array.from(settings, ([effect, names]) => `${effect} (${names.join(', ')})`);
  return `The timeouts of this run are short. With Kafka’s defaults, ${formatList(effects)}.`;
}

/** Returns the lesson of the drill's file, unless the run did not bear it out. */
export const listLessons = ({ passed, incident, teaches }: DrillVerdict): readonly string[] =>
  passed && !incident && teaches !== undefined ? [teaches] : [];

/** Returns the notes on how far a result applies to production, except those that are shown without being requested. */
export function listGeneralNotes(verdict: DrillVerdict): readonly string[] {
  const { assumptions = [], keyAssumptions = [], shortTimeouts, isSimulated } = verdict;
  return [
    assumptions.filter((each) => !keyAssumptions.includes(each)),
    describeShortenedTimeouts(shortTimeouts) ?? [],
    isSimulated ? simulationNote : [],
  ].flat();
}

/**
 * Returns the display label of a drill measure. For a per-client measure, named `<measure>.<client>`, the client's name is
 * appended after a comma.
 */
export function formatMeasureLabel(name: string): string {
  const { name: measure, client } = parseMeasureKey(name);
  const label = measureTable.get(measure)?.label ?? measure;
  return client === null ? label : `${label}, ${client}`;
}

/** Formats a drill measure's value with its unit, such as `412 ms` or `35 %`. */
export function formatMeasureValue(name: string, value: number | null): string {
  if (value === null) return 'not measured';
  const { unit } = parseMeasureKey(name);
  if (unit === 'milliseconds') return `${formatCount(Math.round(value))} ms`;
  if (unit === 'share') return `${Math.round(value * 100)} %`;
  return formatCount(value);
}

/** Returns the caveat that follows a producer's wait if a shortened timeout affected it, or else an empty string. */
export function formatWaitCaveat(producer: Pick<ProducerVerdict, 'shortenedTimeouts'> | undefined): string {
  const changes = (producer?.shortenedTimeouts ?? []).map(
    ({ setting, presetMs, valueMs }) => `${setting} shortened from ${presetMs / 1000} s to ${valueMs / 1000} s`,
  );
  return changes.length === 0 ? '' : ` (with ${formatList(changes)})`;
}
