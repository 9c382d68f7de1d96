// Lists what a run did to its clients, worst first, each with its cause.

import type { DrillVerdict } from '../../contract/drill-views.ts';
import type { MeasureName } from '../../contract/measures.ts';
import { formatDuration, plural } from '../../core/format.ts';
import { pauseMsMin } from '../../core/pauses.ts';
import { classifyWriteOutage } from './client-gaps.ts';
import type { StatusColor } from './lane-types.ts';

export type Harm = {
  readonly measure: MeasureName;
  /** Null for a harm to the whole run. */
  readonly client: string | null;
  /** The key in the verdict's measures, such as `lost.checkout`. */
  readonly name: string;
  readonly value: number;
  /** Harm to records, an outage that outlasted the drill's steps, or a pause that ended. */
  readonly kind: 'records' | 'unresolved' | 'pause';
  readonly tone: StatusColor;
  /** The two parts of a clause such as "producer “shop” gave up on 3 records". */
  readonly subject: string;
  readonly predicate: string;
  readonly cause: string | null;
};

export type HarmEvidence = Pick<DrillVerdict, 'measures' | 'producers' | 'causes' | 'unresolvedMs'>;

/**
 * The measures that count harm to clients, most severe first. Each `text` returns the rest of a clause that starts with
 * the client's name, as in "billing never processed 3 records".
 */
const failureMeasures: readonly (readonly [
  measure: MeasureName,
  tone: StatusColor,
  text: (count: number) => string,
])[] = [
  ['lost', 'lost', (count) => `lost ${plural(count, 'acknowledged record')}`],
  ['schemasLost', 'lost', (count) => `lost ${plural(count, 'registered schema')}`],
  ['recordsLost', 'lost', (count) => `left ${plural(count, 'record')} without a result`],
  ['verifyFailures', 'lost', () => 'failed its verify command'],
  ['copiesLost', 'lost', (count) => `never copied ${plural(count, 'record')}`],
  ['skipped', 'lost', (count) => `never processed ${plural(count, 'record')}`],
  ['failed', 'degraded', (count) => `gave up on ${plural(count, 'record')}`],
  [
    'failedButWritten',
    'degraded',
    (count) => `got an error for ${plural(count, 'record')} that ${count === 1 ? 'is' : 'are'} in the log`,
  ],
  ['unsent', 'degraded', (count) => `could not send ${plural(count, 'record')}`],
  ['duplicated', 'degraded', (count) => `wrote ${plural(count, 'duplicate')}`],
  ['copiesDuplicated', 'degraded', (count) => `wrote ${plural(count, 'duplicate')}`],
  ['recordsTwice', 'degraded', (count) => `handled ${plural(count, 'record')} twice`],
  ['reordered', 'degraded', (count) => `wrote ${plural(count, 'record')} out of order`],
  ['overtaken', 'degraded', (count) => `read ${plural(count, 'record')} out of key order`],
  ['crashes', 'degraded', (count) => `crashed ${plural(count, 'time')}`],
  ['recordsReplayed', 'degraded', (count) => `replayed ${plural(count, 'committed record')}`],
  ['exits', 'degraded', (count) => `exited ${plural(count, 'time')}`],
  ['standstills', 'degraded', (count) => `stalled ${plural(count, 'time')}`],
  ['deliveredAgain', 'degraded', (count) => `read ${plural(count, 'record')} again`],
  ['deleted', 'degraded', (count) => `had ${plural(count, 'record')} deleted with the topic`],
  ['workedAgain', 'degraded', (count) => `repeated its work for ${plural(count, 'record')}`],
];

/** The state during each kind of outage, which follows "was" or "was still". */
const outageMeasures: readonly (readonly [measure: MeasureName, state: string])[] = [
  ['offlineMs', 'offline'],
  ['resultsUnavailableMs', 'without results'],
  ['writesUnavailableMs', 'blocked'],
  ['readsUnavailableMs', 'stalled'],
  ['commitsUnavailableMs', 'without a working coordinator'],
];

/** A shorter wait for the coordinator only delays a commit, which a consumer does not notice. */
const coordinatorWaitMsMin = 3000;

export function listHarms({ measures, producers, causes = {}, unresolvedMs = {} }: HarmEvidence): readonly Harm[] {
  const find = (measure: MeasureName) =>
    Object.entries(measures).flatMap(([name, value]) => {
      const [prefix, client = null] = name.split('.', 2);
      if (prefix !== measure || (client === null) !== (measure === 'offlineMs') || value === null || value <= 0)
        return [];
      const acks = producers.find(({ producer }) => producer === client)?.acks;
      const named =
        acks === undefined ? `“${client}”` : `producer “${client}”${measure === 'lost' ? ` (acks=${acks})` : ''}`;
      return {
        measure,
        client,
        name,
        value,
        subject: client === null ? 'a partition' : named,
        cause: causes[name] ?? null,
      };
    });
  const records = failureMeasures.flatMap(([measure, tone, text]) =>
    find(measure).map((each): Harm => ({ ...each, kind: 'records', tone, predicate: text(each.value) })),
  );
  const outages = outageMeasures.flatMap(([measure, usual]) =>
    find(measure).map((each): Harm => {
      const producer = producers.find(({ producer }) => measure === 'writesUnavailableMs' && producer === each.client);
      const pace = producer !== undefined && classifyWriteOutage(producer) === 'slow' ? 'slowed down' : usual;
      const state = (producer?.failed ?? 0) > 0 ? 'unable to write' : pace;
      const lastedMs = unresolvedMs[each.name];
      const predicate =
        lastedMs === undefined
          ? `was ${state} for ${formatDuration(each.value)}`
          : `was still ${state} when the drill ended (after ${formatDuration(lastedMs)})`;
      return { ...each, kind: lastedMs === undefined ? 'pause' : 'unresolved', tone: 'degraded', predicate };
    }),
  );
  // Every stall delays reads too, so a delay is a harm of its own only if replication caused it.
  const delays = find('readDelayMs')
    .filter(
      ({ cause, value, client }) =>
        cause !== null && value >= pauseMsMin && !causes[`readsUnavailableMs.${client}`]?.includes(cause),
    )
    .map((each): Harm => ({
      ...each,
      kind: 'pause',
      tone: 'degraded',
      predicate: `received records up to ${formatDuration(each.value)} after their acknowledgement`,
    }));
  const pauses = [...outages.filter(({ kind }) => kind === 'pause'), ...delays].sort(
    (one, other) => other.value - one.value,
  );
  const backlogs = find('maxLag')
    .filter(({ client }) => `drainMs.${client}` in unresolvedMs && !(`readsUnavailableMs.${client}` in unresolvedMs))
    .map((each): Harm => ({
      ...each,
      kind: 'unresolved',
      tone: 'degraded',
      predicate: `fell ${plural(each.value, 'record')} behind, and had not caught up when the drill ended`,
    }));
  // An offline partition that a client felt appears as that client's pause.
  const isFelt = ({ client, value }: Harm) =>
    client === null && (value < pauseMsMin || pauses.some((each) => each.client !== null && each.value >= value / 2));
  return [
    ...records,
    ...outages.filter(({ kind }) => kind === 'unresolved'),
    ...backlogs,
    ...pauses.filter(
      (each) => !isFelt(each) && (each.measure !== 'commitsUnavailableMs' || each.value >= coordinatorWaitMsMin),
    ),
  ];
}
