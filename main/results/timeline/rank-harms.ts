// Lists what a run did to its clients, worst first, each with its cause.

import type { ClientOutage, DrillVerdict } from '../../contract/drill-views.ts';
import {
  type MeasureName,
  formatMeasureKey,
  isDurationKey,
  listClientValues,
  measureTable,
} from '../../contract/measures.ts';
import { formatDuration, formatList, plural } from '../../core/text/format.ts';
import { fewRecordsMax, pauseMsMin } from '../../core/clients/pauses.ts';
import { exactly } from '../../core/interval.ts';
import { formatDuplicates, formatLoss } from '../claims/claim-words.ts';
import { longPauseMsMin } from '../claims/stated-wait.ts';
import { wereWritesSlow } from '../claims/drill-claims.ts';
import {
  coveredShareMin,
  coversMostOf,
  findShorterPause,
  findForShorterPause,
  formatShorterPauseKey,
  listReportedGaps,
} from './client-gaps.ts';
import type { StatusColor } from './lane-types.ts';

export type Harm = {
  readonly measure: HarmMeasure;
  /** Null for a harm to the whole run. */
  readonly client: string | null;
  /** The key in the verdict's measures, such as `lost.checkout`. */
  readonly name: string;
  readonly value: number;
  /** How long an `unresolved` outage had lasted at the last step. `value` also includes the clean-up. */
  readonly lastedMs?: number;
  /** The pause, if it is not the period that the measure reports. `value` is then its length. */
  readonly shorterPause?: ClientOutage;
  /** The `acks` of the client, if it is a producer. */
  readonly acks?: string;
  /** Harm to records, an outage that outlasted the drill's steps, or a pause that ended. */
  readonly kind: 'records' | 'unresolved' | 'pause';
  readonly tone: StatusColor;
  /** The two parts of a clause such as "producer “shop” gave up on 3 records". */
  readonly subject: string;
  readonly predicate: string;
  /** Whether the predicate continues after a comma, as in "was paused for 3 s, until the clean-up". */
  readonly hasSecondClause?: boolean;
  /** Sentences about the client's shorter pauses. A headline has one fact, so these follow its cause. */
  readonly sequel?: string;
  readonly cause: string | null;
  /** Whether a cause was sought and not found. */
  readonly isUnexplained?: boolean;
  /** Whether `cause` leaves open which step led to the harm. */
  readonly namesNoStep?: boolean;
  /** Whether it arose while the clients started, and is no effect of a step. */
  readonly isStartUp?: boolean;
  /** Whether it comes from a default of Highwater that Apache Kafka lacks. */
  readonly isFromDefault?: boolean;
};

export type HarmEvidence = Pick<
  DrillVerdict,
  'claims' | 'measures' | 'producers' | 'causes' | 'unresolvedMs' | 'hadLongerOutage' | 'repairs'
> &
  Partial<
    Pick<
      DrillVerdict,
      | 'gaps'
      | 'episodes'
      | 'stepsEndMs'
      | 'unexplainedHarms'
      | 'causesWithoutStep'
      | 'startUpHarms'
      | 'defaultHarms'
      | 'pausesAfterStartUp'
      | 'causesOnOtherPartitions'
    >
  >;

/**
 * The measures that count harm to clients, most severe first. Each `text` returns the rest of a clause that starts with
 * the client's name, as in "billing never processed 3 records".
 */
const failureMeasures = [
  ['lost', 'lost', (count, acks) => formatLoss(exactly(count), acks !== '0')],
  ['schemasLost', 'lost', (count) => `lost ${plural(count, 'registered schema')}`],
  ['recordsLost', 'lost', (count) => `left ${plural(count, 'record')} without a result`],
  ['verifyFailures', 'lost', () => 'failed its verify command'],
  ['copiesLost', 'lost', (count) => `never copied ${plural(count, 'record')}`],
  ['skipped', 'lost', (count) => `never processed ${plural(count, 'record')}`],
  ['abandoned', 'degraded', (count) => `crashed with ${plural(count, 'unacknowledged record')}`],
  ['failed', 'degraded', (count) => `gave up on ${plural(count, 'record')}`],
  [
    'failedButWritten',
    'degraded',
    (count) => `got an error for ${plural(count, 'record')} that ${count === 1 ? 'is' : 'are'} in the log`,
  ],
  ['unsent', 'degraded', (count) => `could not send ${plural(count, 'record')}`],
  ['duplicated', 'degraded', (count) => formatDuplicates(exactly(count))],
  ['copiesDuplicated', 'degraded', (count) => formatDuplicates(exactly(count))],
  ['recordsTwice', 'degraded', (count) => `handled ${plural(count, 'record')} twice`],
  ['reordered', 'degraded', (count) => `wrote ${plural(count, 'record')} out of order`],
  ['overtaken', 'degraded', (count) => `read ${plural(count, 'record')} out of key order`],
  ['abortedRead', 'degraded', (count) => `read ${plural(count, 'record')} of aborted transactions`],
  ['crashes', 'degraded', (count) => `crashed ${plural(count, 'time')}`],
  ['recordsReplayed', 'degraded', (count) => `replayed ${plural(count, 'committed record')}`],
  ['exits', 'degraded', (count) => `exited ${plural(count, 'time')}`],
  ['standstills', 'degraded', (count) => `stopped processing ${plural(count, 'time')}`],
  ['deliveredAgain', 'degraded', (count) => `read ${plural(count, 'record')} again`],
  ['deleted', 'degraded', (count) => `had ${plural(count, 'record')} deleted with the topic`],
  ['workedAgain', 'degraded', (count) => `repeated its work for ${plural(count, 'record')}`],
] as const satisfies readonly (readonly [
  measure: MeasureName,
  tone: StatusColor,
  text: (count: number, acks?: string) => string,
])[];

/** The state during each kind of outage, which follows "was". */
const outageMeasures = [
  ['offlineMs', 'offline'],
  ['resultsUnavailableMs', 'paused'],
  ['writesUnavailableMs', 'paused'],
  ['readsUnavailableMs', 'paused'],
  ['copiesUnavailableMs', 'paused'],
  ['commitsUnavailableMs', 'unable to commit offsets'],
] as const satisfies readonly (readonly [measure: MeasureName, state: string])[];

export type HarmMeasure = (typeof failureMeasures | typeof outageMeasures)[number][0] | 'readDelayMs' | 'maxLag';

/** A shorter wait for the coordinator only delays a commit, which a consumer does not notice. */
const coordinatorWaitMsMin = 3000;

export function listHarms(evidence: HarmEvidence): readonly Harm[] {
  const outages = listOutages(evidence);
  const unresolved = outages.filter(({ kind }) => kind === 'unresolved');
  const pauses = [...outages.filter(({ kind }) => kind === 'pause'), ...listReadDelays(evidence)];
  pauses.sort((one, other) => other.value - one.value);
  return [
    ...listRecordHarms(evidence),
    ...unresolved,
    ...listBacklogs(evidence),
    ...pauses.filter((pause) => isNotable(pause, pauses)),
  ];
}

/**
 * Lists the harms that a result states: those of the measures, and each pause that a longer slowdown or a group's start-up
 * would hide. The incidental harms come last.
 */
export function listStatedHarms(evidence: HarmEvidence): readonly Harm[] {
  const gaps = listReportedGaps(evidence) ?? [];
  const paused = [...listMeasured(evidence, 'writesUnavailableMs'), ...listMeasured(evidence, 'readsUnavailableMs')];
  const shorterPauses = paused.flatMap((each): Harm[] => {
    const shorterPause =
      each.measure === 'readsUnavailableMs'
        ? evidence.pausesAfterStartUp?.find(({ client }) => client === each.client)
        : findShorterPause(each.client ?? '', gaps);
    if (shorterPause === undefined) return [];
    const { fromMs, toMs } = shorterPause;
    // A pause that outlasted the steps is already listed as unresolved.
    if (toMs >= (evidence.stepsEndMs ?? Infinity)) return [];
    const value = toMs - fromMs;
    const isAlike = (gap: ClientOutage): boolean =>
      gap.isSlow !== true && gap.toMs - gap.fromMs <= value / coveredShareMin;
    const pauses = listOwnGaps(each, gaps).filter((gap) => isAlike(gap) && coversMostOf(gap, shorterPause));
    const predicate = `was paused on ${formatPartitions(listLongestAffected(pauses))} for ${formatDuration(value)}`;
    const cause = findForShorterPause(evidence.causes, shorterPause) ?? null;
    const isUnexplained = cause === null && evidence.causes !== undefined;
    const key = formatShorterPauseKey(shorterPause.client, shorterPause.kind);
    const namesNoStep = evidence.causesWithoutStep?.includes(key) === true;
    const origin = { cause, isUnexplained, namesNoStep, isStartUp: false, isFromDefault: false };
    return [{ ...each, ...origin, kind: 'pause', tone: 'degraded', value, shorterPause, predicate }];
  });
  const harms = [...listHarms(evidence)];
  for (const pause of shorterPauses) {
    // A group's pause takes the place of its start-up in the order, whereas a producer's follows its slowdown.
    const isOfGroup = pause.measure === 'readsUnavailableMs';
    const index = harms.findIndex(({ kind, value }) => isOfGroup && kind === 'pause' && value < pause.value);
    harms.splice(index < 0 ? harms.length : index, 0, pause);
  }
  return [...putBystandersFirst(harms.filter((harm) => !isIncidental(harm))), ...harms.filter(isIncidental)];
}

/** Whether a harm is no evidence of the effect of the drill's steps on Apache Kafka. */
export const isIncidental = ({ isStartUp, isFromDefault }: Harm): boolean =>
  isStartUp === true || isFromDefault === true;

/**
 * A copier repeats some work after almost any crash, so the long waits of other clients come before that. A group reads a
 * few records again after almost any failed commit, so those do not lead above any long wait.
 */
function putBystandersFirst(harms: readonly Harm[]): readonly Harm[] {
  const isRoutine = ({ measure, value }: Harm): boolean =>
    measure === 'workedAgain' ||
    (measure === 'deliveredAgain' && measure === harms[0]?.measure && value <= fewRecordsMax);
  const index = harms.findLastIndex((harm) => harm.kind === 'records' && !isRoutine(harm)) + 1;
  const rest = harms.slice(index);
  if (rest[0]?.kind !== 'records') return harms;
  const copier = rest.find(({ measure }) => measure === 'workedAgain')?.client;
  const isOfBystander = ({ kind, client, measure, value, lastedMs = value }: Harm): boolean =>
    kind !== 'records' && isDurationKey(measure) && client !== null && client !== copier && lastedMs >= longPauseMsMin;
  return [...harms.slice(0, index), ...rest.filter(isOfBystander), ...rest.filter((harm) => !isOfBystander(harm))];
}

/** A producer and a group can have the same name. */
function listOwnGaps({ client, measure }: Measured, gaps: readonly ClientOutage[]): readonly ClientOutage[] {
  const kind = measure === 'writesUnavailableMs' ? 'writes' : 'reads';
  return gaps.filter((gap) => gap.client === client && gap.kind === kind);
}

type Measured = Omit<Harm, 'kind' | 'tone' | 'predicate'>;

/** Returns an entry for each client whose value of a measure is above zero. */
function listMeasured(evidence: HarmEvidence, measure: HarmMeasure): Measured[] {
  const { measures, producers, causes = {}, unexplainedHarms = [], startUpHarms = [], defaultHarms = [] } = evidence;
  const values =
    measure === 'offlineMs'
      ? [{ client: null, value: measures[measure] ?? null }]
      : listClientValues(measures, measure);
  return values.flatMap(({ client, value }): Measured[] => {
    if (value === null || value <= 0) return [];
    const name = formatMeasureKey(measure, client);
    const facts = {
      measure,
      client,
      name,
      value,
      cause: causes[name] ?? null,
      ...(unexplainedHarms.includes(name) && { isUnexplained: true }),
      ...(evidence.causesWithoutStep?.includes(name) === true && { namesNoStep: true }),
      ...(startUpHarms.includes(name) && { isStartUp: true }),
      ...(defaultHarms.includes(name) && { isFromDefault: true }),
    };
    if (client === null) return [{ ...facts, subject: 'a partition' }];
    const acks = producers.find(({ producer }) => producer === client)?.acks;
    const kind = measureTable.get(measure)?.clientKind;
    if (kind === 'group' || kind === 'copier') return [{ ...facts, subject: `${kind} “${client}”` }];
    if (acks === undefined) return [{ ...facts, subject: `“${client}”` }];
    const setting = measure === 'lost' ? ` (acks=${acks})` : '';
    return [{ ...facts, acks, subject: `producer “${client}”${setting}` }];
  });
}

function listRecordHarms(evidence: HarmEvidence): Harm[] {
  return failureMeasures.flatMap(([measure, tone, text]) =>
    listMeasured(evidence, measure).map((each): Harm => ({
      ...each,
      kind: 'records',
      tone,
      predicate: text(each.value, each.acks),
    })),
  );
}

function listOutages(evidence: HarmEvidence): Harm[] {
  const { unresolvedMs = {}, hadLongerOutage = [], repairs } = evidence;
  const end = repairs === undefined ? 'the drill ended' : 'the clean-up';
  const harms: Harm[] = [];
  for (const [measure, usualState] of outageMeasures) {
    for (const each of listMeasured(evidence, measure)) {
      const state = describeState(each, evidence) ?? usualState;
      const sequels = [evidence.causesOnOtherPartitions?.[each.name] ?? '', describeOtherPauses(each, evidence)];
      const others = each.isStartUp === true ? '' : sequels.join(' ').trim();
      const lastedMs = unresolvedMs[each.name];
      if (lastedMs !== undefined) {
        // The cause, and the partitions in `state`, are those of the longest pause.
        const isLongest = !hadLongerOutage.includes(each.name);
        const { subject, verb } = nameSubject(each, 'unresolved', evidence);
        const predicate = `${verb} ${isLongest || each.measure === 'offlineMs' ? state : usualState} for ${formatDuration(lastedMs)}, until ${end}`;
        const cause = isLongest ? each.cause : null;
        harms.push({
          ...each,
          subject,
          kind: 'unresolved',
          tone: 'degraded',
          lastedMs,
          predicate,
          sequel: isLongest ? others : '',
          hasSecondClause: true,
          cause,
          ...(!isLongest && { isUnexplained: false, namesNoStep: true, isStartUp: false, isFromDefault: false }),
        });
      }
      if (lastedMs === undefined || hadLongerOutage.includes(each.name)) {
        const { subject, verb } = nameSubject(each, 'pause', evidence);
        const { length, sequel = '' } = describeLength(each, evidence);
        const predicate = `${lastedMs === undefined ? verb : 'had earlier been'} ${state} for ${length}`;
        harms.push({
          ...each,
          subject,
          kind: 'pause',
          tone: 'degraded',
          predicate,
          sequel: `${sequel} ${others}`.trim(),
        });
      }
    }
  }
  return harms;
}

/** Names the client of an outage, or the partitions that were offline for about its whole length. */
function nameSubject(
  { measure, subject }: Measured,
  kind: Harm['kind'],
  { episodes = [], stepsEndMs = Number.MAX_SAFE_INTEGER }: HarmEvidence,
): { readonly subject: string; readonly verb: 'was' | 'were' } {
  if (measure !== 'offlineMs') return { subject, verb: 'was' };
  const outages = episodes
    .flatMap((episode) => episode.outages)
    .map((outage) => ({ ...outage, toMs: Math.min(outage.toMs ?? stepsEndMs, stepsEndMs) }))
    .filter(({ toMs }) => kind !== 'unresolved' || toMs === stepsEndMs);
  const partitions = listLongestAffected(outages);
  if (partitions.length > 1) return { subject: plural(partitions.length, 'partition'), verb: 'were' };
  return { subject: partitions[0] === undefined ? subject : `partition ${partitions[0]}`, verb: 'was' };
}

/** A producer's measure also includes the slow writes around its pause. */
function describeLength(
  { measure, client, value }: Measured,
  evidence: HarmEvidence,
): { readonly length: string; readonly sequel?: string } {
  const producer = evidence.producers.find((each) => each.producer === client);
  if (measure !== 'writesUnavailableMs' || producer === undefined) return { length: formatDuration(value) };
  const length = formatDuration(producer.unavailableMs);
  const restMs = value - producer.unavailableMs;
  if (restMs < pauseMsMin) return { length };
  const restState = wereWritesSlow(evidence, client) ? 'paused or slow' : 'slow';
  return { length, sequel: `The producer’s writes were ${restState} for another ${formatDuration(restMs)}.` };
}

/** Returns the state of a producer or a reading group with its partitions, since it may have kept using the others. */
function describeState(harm: Measured, evidence: HarmEvidence): string | null {
  const { measure, client } = harm;
  const { producers, gaps = [], episodes = [] } = evidence;
  if (measure === 'offlineMs') {
    // Kafka does not call a partition offline while it has a live leader.
    const waits = episodes.flatMap(({ outages }) => outages.flatMap((outage) => outage.waits));
    return waits.some(({ reason }) => reason === 'leaderUnreachable') ? 'unavailable to clients' : null;
  }
  if (measure !== 'writesUnavailableMs' && measure !== 'readsUnavailableMs') return null;
  const producer = measure === 'writesUnavailableMs' ? producers.find((each) => each.producer === client) : undefined;
  if (producer !== undefined && wereWritesSlow(evidence, client)) return 'slowed down';
  const place = formatPartitions(listLongestAffected(listOwnGaps(harm, gaps)));
  if (producer !== undefined && producer.failed > 0) return `unable to write to ${place ?? 'a partition'}`;
  return place === undefined ? null : `paused on ${place}`;
}

const namedPartitionsMax = 3;

/**
 * Returns a sentence for the partitions that paused too, but not together with the longest pause or not for as long. A
 * reader would otherwise conclude that the client kept using them.
 */
function describeOtherPauses(harm: Measured, evidence: HarmEvidence): string {
  const { measure, client } = harm;
  if (measure !== 'writesUnavailableMs' && measure !== 'readsUnavailableMs') return '';
  const { gaps = [], stepsEndMs = Infinity } = evidence;
  const own = listOwnGaps(harm, gaps);
  const longest = findLongest(own);
  // `listStatedHarms` states the pauses of a producer that was mainly slowed down.
  if (longest === undefined || longest.isSlow === true) return '';
  const named = new Set(['', ...listLongestAffected(own)]);
  const others = listOwnGaps(harm, listReportedGaps(evidence) ?? [])
    .filter((gap) => gap.isSlow !== true && !named.has(gap.partition))
    .filter(({ fromMs, toMs }) => fromMs < stepsEndMs && toMs - fromMs >= pauseMsMin);
  const next = findLongest(others);
  if (next === undefined) return '';
  const partitions = [...new Set(others.map(({ partition }) => partition))].sort();
  const names =
    partitions.length > namedPartitionsMax ? plural(partitions.length, 'other partition') : formatList(partitions);
  const length = `${others.length > 1 ? 'up to ' : ''}${formatDuration(next.toMs - next.fromMs)}`;
  const areConcurrent = others.every(({ fromMs, toMs }) => fromMs <= longest.toMs && toMs >= longest.fromMs);
  return `${areConcurrent ? '' : 'During the run, '}“${client}” was also paused on ${names} for ${length}.`;
}

function findLongest<Period extends PartitionPeriod>(periods: readonly Period[]): Period | undefined {
  return periods.toSorted((one, other) => other.toMs - other.fromMs - (one.toMs - one.fromMs))[0];
}

type PartitionPeriod = Pick<ClientOutage, 'partition' | 'fromMs' | 'toMs'>;

/** Returns the partitions of the longest period and of the concurrent ones that were about as long. */
function listLongestAffected(periods: readonly PartitionPeriod[]): readonly string[] {
  const longest = findLongest(periods);
  const concurrent = periods.filter((period) => longest !== undefined && coversMostOf(period, longest));
  return [...new Set(concurrent.map(({ partition }) => partition))];
}

function formatPartitions(partitions: readonly string[]): string | undefined {
  return partitions.length > 1 ? plural(partitions.length, 'partition') : partitions[0];
}

/** Every pause delays reads too, so a delay is a harm only if it has a cause of its own. */
function listReadDelays(evidence: HarmEvidence): Harm[] {
  return listMeasured(evidence, 'readDelayMs')
    .filter(({ cause, value }) => cause !== null && value >= pauseMsMin)
    .map((each) => ({
      ...each,
      kind: 'pause',
      tone: 'degraded',
      predicate: `received records up to ${formatDuration(each.value)} after their acknowledgement`,
    }));
}

/** Lists the groups that were still behind at the last step, although they were reading. */
function listBacklogs(evidence: HarmEvidence): Harm[] {
  const isUnresolved = (measure: MeasureName, client: string | null): boolean =>
    evidence.unresolvedMs?.[formatMeasureKey(measure, client)] !== undefined;
  return listMeasured(evidence, 'maxLag')
    .filter(({ client }) => isUnresolved('drainMs', client) && !isUnresolved('readsUnavailableMs', client))
    .map((each) => ({
      ...each,
      kind: 'unresolved',
      tone: 'degraded',
      predicate: `fell ${plural(each.value, 'record')} behind, and had not caught up when the producers stopped`,
      hasSecondClause: true,
    }));
}

/** Lists the highest lag of each group. Some lag is normal, so it matters only to a drill that is about lag. */
export function listLagPeaks(evidence: HarmEvidence): Harm[] {
  return listMeasured(evidence, 'maxLag')
    .sort((one, other) => other.value - one.value)
    .map((each) => ({
      ...each,
      kind: 'pause',
      tone: 'degraded',
      predicate: `fell ${plural(each.value, 'record')} behind`,
    }));
}

function isNotable({ measure, value }: Harm, pauses: readonly Harm[]): boolean {
  if (measure === 'commitsUnavailableMs') return value >= coordinatorWaitMsMin;
  if (measure !== 'offlineMs') return true;
  // An offline partition that a client felt appears as that client's pause.
  const isFelt = pauses.some((pause) => pause.client !== null && pause.value >= value / 2);
  return value >= pauseMsMin && !isFelt;
}
