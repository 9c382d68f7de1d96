// Holds the clients, partitions, counts and durations in the statement of a harm to the witnesses.

import type { Period } from '../../../../../main/contract/episode-views.ts';
import type { SeenOffset } from '../../witnesses/offset-witness.ts';
import { hasWorkingLeader, listMoments, marginMs, momentMs, type CheckedRun } from '../casual-run.ts';
import { addedPartitions, topic } from '../generate-casual-drill.ts';
import { duration, parseDuration, type Words } from './sentence-words.ts';

/** `client` is the subject of the statement, and `pause` is the period that it is about, if there is one. */
export type FigureContext = { readonly checked: CheckedRun; readonly client: string; readonly pause: Period | null };
export type FigureRule = {
  readonly pattern: RegExp;
  readonly isTrue: (context: FigureContext, words: Words) => boolean;
};

const client = String.raw`“(?<client>\w+)”`;
const places = String.raw`(?<places>${topic}-\d+(?:(?:, | and )${topic}-\d+)*|\d+ (?:other )?partitions)`;
const count = String.raw`(?<count>[\d,]+) records?`;
const offsetsPartitionCount = 3;
const pauseMsMin = 250;
/** Covers a round trip, and the wait between a response and the client's next step. */
const toleranceMs = 60;

const parseCount = ({ count: text = '' }: Words): number => Number(text.replaceAll(',', ''));
/** A stated duration is rounded by up to a tenth. */
const confirms = (trueMs: number, statedMs: number): boolean => trueMs >= statedMs * 0.9 - toleranceMs;

function listPartitions({ plan, witness }: CheckedRun): readonly number[] {
  const candidates = Array.from({ length: (plan.topics[0]?.partitions ?? 0) + addedPartitions }, (_, index) => index);
  return candidates.filter((partition) => witness.stateAt(topic, partition, Infinity).replicas.length > 0);
}

/** Whether the longest time of the named partitions confirms the duration, and each of them had at least `leastMs`. */
function confirmsPlaces(
  { places: text = '', duration: stated }: Words,
  checked: CheckedRun,
  leastMs: number,
  measure: (partition: number) => number,
): boolean {
  const timesMs = listPartitions(checked).map(measure);
  const named = [...text.matchAll(/-(\d+)/g)].map(([, partition]) => timesMs[Number(partition)] ?? 0);
  const longestFirst = timesMs.toSorted((one, other) => other - one);
  const own = named.length > 0 ? named : Array.from({ length: parseInt(text) }, (_, index) => longestFirst[index] ?? 0);
  return confirms(Math.max(...own), parseDuration(stated)) && own.every((ms) => confirms(ms, leastMs));
}

function findLongestSilenceMs(timesMs: readonly number[], { checked: { run }, pause }: FigureContext): number {
  const [fromMs, toMs] = [run.originMs + (pause?.fromMs ?? 0), run.originMs + (pause?.toMs ?? run.elapsedMs)];
  const points = [run.originMs, ...timesMs.toSorted((one, other) => one - other), run.originMs + run.elapsedMs];
  const silences = points.slice(1).map((endMs, index) => ({ startMs: points[index] ?? 0, endMs }));
  return Math.max(
    0,
    ...silences.flatMap(({ startMs, endMs }) => (startMs < toMs && endMs > fromMs ? endMs - startMs : [])),
  );
}

const listOffsets = ({ offsets }: CheckedRun, group: string, kind: SeenOffset['kind']): readonly SeenOffset[] =>
  offsets.filter((each) => each.group === group && each.kind === kind);

/** Returns the longest time in which a client made no progress on a partition, or 0 if there is no such client. */
function measurePause(context: FigureContext, name: string, partition: number): number {
  const { checked } = context;
  if (checked.plan.producers.some((each) => each.name === name)) {
    const own = checked.writes.filter((each) => each.client === name && each.partition === partition);
    return findLongestSilenceMs(
      own.flatMap(({ isAcknowledged, endMs }) => (isAcknowledged ? endMs : [])),
      context,
    );
  }
  if (!checked.plan.groups.some((each) => each.name === name)) return 0;
  // Reads are paused if no record arrives, or if the consumer does not get past those that have.
  const ofKind = (kind: SeenOffset['kind']) =>
    listOffsets(checked, name, kind).filter((each) => each.partition === partition);
  const arrivals = ofKind('received').filter(({ offset, from = 0 }) => offset > from);
  const requests = ofKind('requested');
  const advances = requests.filter(
    ({ offset, client: member }, index) =>
      offset > (requests[index - 1]?.offset ?? Infinity) && member === requests[index - 1]?.client,
  );
  return Math.max(
    ...[arrivals, advances].map((seen) =>
      findLongestSilenceMs(
        seen.map(({ atMs }) => atMs),
        context,
      ),
    ),
  );
}

/** Kafka chooses a group's partition of the offsets topic by Java's hash code of the group id. */
function findCoordinator({ witness, run }: CheckedRun, group: string, atMs: number): number {
  const hash = [...Buffer.from(group)].reduce((sum, code) => (Math.imul(sum, 31) + code) | 0, 0);
  return witness.stateAt('__consumer_offsets', Math.abs(hash) % offsetsPartitionCount, run.originMs + atMs).leader;
}

/** Returns the number of offsets that a group's fetches passed over without receiving them, by the end of the run. */
function countUnreceived(checked: CheckedRun, group: string): number {
  const ranges = listOffsets(checked, group, 'received');
  const unreceived = listPartitions(checked).flatMap((partition) => {
    const own = ranges.filter((each) => each.partition === partition);
    const requested = listOffsets(checked, group, 'requested').filter((each) => each.partition === partition);
    const length = Math.max(0, ...requested.map(({ offset }) => offset));
    return Array.from({ length }, (_, offset) => offset).filter(
      (offset) => !own.some(({ from = 0, offset: end }) => from <= offset && offset < end),
    );
  });
  return unreceived.length;
}

export const figureRules = {
  pause: {
    pattern: new RegExp(
      `(?:[Pp]roducer|[Gg]roup) ${client} (?:was|had earlier been) (?:paused on|unable to write to) ${places} for ${duration}`,
    ),
    isTrue: (context, words) =>
      confirmsPlaces(words, context.checked, parseDuration(words['duration']) / 2, (partition) =>
        measurePause(context, words['client'] ?? '', partition),
      ),
  },
  'other pauses': {
    pattern: new RegExp(
      `^(?<isApart>During the run, )?${client} was also paused on ${places} for (?:up to )?${duration}`,
    ),
    isTrue: (context, words) =>
      words['client'] === context.client &&
      confirmsPlaces(words, context.checked, pauseMsMin, (partition) =>
        measurePause(words['isApart'] ? { ...context, pause: null } : context, context.client, partition),
      ),
  },
  'commit pause': {
    pattern: new RegExp(`[Gg]roup ${client} (?:was|had earlier been) unable to commit offsets for ${duration}`),
    // Each member has its own pause, and one that never committed has been silent throughout.
    isTrue: (context, { client: name = '', duration: stated }) => {
      const members = new Set(context.checked.offsets.flatMap((each) => (each.group === name ? each.client : [])));
      const commits = listOffsets(context.checked, name, 'committed');
      const silencesMs = [...members, ''].slice(0, Math.max(1, members.size)).map((member) =>
        findLongestSilenceMs(
          commits.flatMap((each) => (each.client === member ? each.atMs : [])),
          context,
        ),
      );
      const statedMs = parseDuration(stated);
      const { fromMs = 0, toMs = null } = context.pause ?? {};
      const fitsPeriod = confirms((toMs ?? context.checked.run.elapsedMs) - fromMs, statedMs);
      return (
        context.checked.plan.groups.some((each) => each.name === name) &&
        fitsPeriod &&
        confirms(Math.max(...silencesMs), statedMs)
      );
    },
  },
  offline: {
    pattern: new RegExp(`${places} (?:was|were|had earlier been) offline for ${duration}`),
    isTrue: ({ checked }, words) =>
      confirmsPlaces(words, checked, parseDuration(words['duration']) / 2, (partition) => {
        const moments = listMoments(checked, partition, 0, checked.run.elapsedMs);
        const outages = moments
          .map((each) => (hasWorkingLeader(each) ? ' ' : '#'))
          .join('')
          .split(' ');
        return (Math.max(...outages.map(({ length }) => length)) + 1) * momentMs;
      }),
  },
  'skipped records': {
    pattern: new RegExp(`[Gg]roup ${client} never processed ${count}`),
    isTrue: ({ checked }, words) => parseCount(words) === countUnreceived(checked, words['client'] ?? ''),
  },
  'late start': {
    pattern: new RegExp(`^It began reading after ${count} had been written`),
    isTrue: ({ checked, client: name }, words) => {
      const requests = listOffsets(checked, name, 'requested');
      const existedAtStart = (partition: number): boolean =>
        checked.witness.stateAt(topic, partition, requests[0]?.atMs ?? 0).replicas.length > 0;
      const starts = listPartitions(checked)
        .filter(existedAtStart)
        .map((partition) => requests.find((each) => each.partition === partition)?.offset ?? 0);
      return parseCount(words) === starts.reduce((sum, offset) => sum + offset, 0);
    },
  },
  'coordinator moved': {
    pattern: /^Its coordinator moved from broker (?<from>\d+) to broker (?<to>\d+)\.$/,
    isTrue: ({ checked, client: name, pause }, { from, to }) => {
      const [fromMs, toMs] = [(pause?.fromMs ?? 0) - marginMs, (pause?.toMs ?? checked.run.elapsedMs) + marginMs];
      const length = Math.ceil((toMs - fromMs) / momentMs);
      const ids = Array.from({ length }, (_, index) => findCoordinator(checked, name, fromMs + index * momentMs));
      return from !== to && ids.includes(Number(from)) && ids.lastIndexOf(Number(to)) > ids.indexOf(Number(from));
    },
  },
  'member’s session': {
    pattern: new RegExp(`consumer crashed, and the group waits for its session timeout of ${duration} before`),
    isTrue: ({ checked: { plan, run, controls }, client: name }, { duration: stated }) => {
      const group = plan.groups.find((each) => each.name === name);
      const timeoutMs =
        group?.protocol === 'classic'
          ? group.settings.sessionTimeoutMs
          : run.snapshot.timeoutsMs?.['group.consumer.session.timeout.ms'];
      return controls.faults.some(({ text }) => text === `crashMember: ${name}`) && parseDuration(stated) === timeoutMs;
    },
  },
  'broker’s session': {
    pattern: new RegExp(`replaces a failed leader only when its session of ${duration} has expired`),
    isTrue: ({ checked: { run } }, { duration: stated }) =>
      parseDuration(stated) === run.snapshot.timeoutsMs?.['broker.session.timeout.ms'],
  },
} satisfies Record<string, FigureRule>;
