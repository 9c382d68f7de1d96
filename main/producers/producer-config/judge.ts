// Decides what a producer can lose, duplicate or reorder when one broker fails, and finds the smallest change that
// prevents it.

import type { ProducerConfigInput, ProducerRisk } from '../../contract/producer-config-views.ts';
import type { ClientLibrary } from '../common/library-table.ts';
import { libraries } from './libraries.ts';
import {
  int32Max,
  resolveSettings,
  type GivenValues,
  type Library,
  type Resolution,
  type SettingKey,
  type SettingValues,
} from './library.ts';
import type { SourceSetting } from './source.ts';

export type Resolver = (given: GivenValues) => Resolution;
type Topic = ProducerConfigInput['topic'];

const inFlight = 'maxInFlightRequestsPerConnection';

/** In a transaction, a timeout aborts the first copies. */
export const duplicatesAfterTimeout = (values: SettingValues): boolean =>
  values.renumbersAfterTimeout === 1 && values.enableIdempotence === 1 && values.transactionalId === 0;

const hasShortTimeout = ({ deliveryTimeoutMs }: SettingValues): boolean =>
  deliveryTimeoutMs > 0 && deliveryTimeoutMs < ampleTimeoutMs;

/** Whether a stored send can fail during a failover, after which the broker takes the next send for its duplicate. */
function losesAfterFailedSend(values: SettingValues): boolean {
  const { retries, requestTimeoutMs, retryBackoffMs, retryBackoffMaxMs } = values;
  const backoffMs = Math.min(retryBackoffMs * (2 ** retries - 1), retryBackoffMaxMs * retries);
  const givesUpEarly = (retries + 1) * requestTimeoutMs + backoffMs < ampleTimeoutMs;
  return values.reusesFailedSequence === 1 && values.enableIdempotence === 1 && givesUpEarly;
}

/** Whether the retries of a stored send can run out before its delivery timeout, so that the next send is dropped. */
function losesAfterLastRetry(values: SettingValues): boolean {
  const canRunOut = values.retries * Math.max(values.retryBackoffMs, 1) < values.deliveryTimeoutMs;
  return values.reusesSequenceAfterLastRetry === 1 && values.enableIdempotence === 1 && canRunOut;
}

const dropsNextSend = (values: SettingValues): boolean => losesAfterFailedSend(values) || losesAfterLastRetry(values);

export function findRisks(values: SettingValues): readonly ProducerRisk[] {
  // With acks=0 the producer never learns of a failure, so it does not send a written batch again.
  if (values.acks === 0) return ['loss'];
  const canRepeat = values.enableIdempotence === 0 && values.retries > 0;
  return [
    ...(values.acks === 1 || dropsNextSend(values) ? (['loss'] as const) : []),
    ...(canRepeat || (duplicatesAfterTimeout(values) && hasShortTimeout(values)) ? (['duplicates'] as const) : []),
    ...(canRepeat && values[inFlight] > 1 ? (['reordering'] as const) : []),
    ...(values.retries === 0 ? (['failed-sends'] as const) : []),
  ];
}

/** For each setting that decides the verdict, one value from every range in which the verdict is the same. */
export const decisiveValues: ReadonlyMap<SettingKey, readonly number[]> = new Map([
  ['acks', [-1, 0, 1]],
  ['enableIdempotence', [0, 1]],
  ['retries', [0, 1]],
  [inFlight, [1, 5, 6]],
]);

/** Whether a Java producer that has only this setting starts, and is free of risks. */
export function isSafeInJava(key: SettingKey, value: SourceSetting['value']): boolean {
  if (typeof value !== 'number') return !decisiveValues.has(key);
  const { values, rejections } = resolveSettings(libraries.java, new Map([[key, value]]), []);
  return rejections.length === 0 && findRisks(values).length === 0;
}

/** Returns the resolution for every combination of values that the unknown settings can have. */
export function listOutcomes(
  resolve: Resolver,
  given: GivenValues,
  unknown: readonly SettingKey[],
): readonly Resolution[] {
  const [key, ...rest] = unknown.filter((each) => decisiveValues.has(each));
  if (key === undefined) return [resolve(given)];
  // In a release that reuses sequence numbers after its last retry, unlimited retries have a verdict of their own.
  const isLimitDecisive = key === 'retries' && resolve(given).values.reusesSequenceAfterLastRetry === 1;
  return [...(decisiveValues.get(key) ?? []), ...(isLimitDecisive ? [int32Max] : [])].flatMap((value) =>
    listOutcomes(resolve, new Map([...given, [key, value]]), rest),
  );
}

/**
 * Returns the fewest changes after which the library accepts the settings and they have no risk, or null if there are
 * none. The settings in `required` are always changed, because their values are invalid or unknown. Unless
 * `mayUseIdempotence` is set, duplicates and reordering remain, because only idempotence prevents them.
 */
export function findSmallestChange(
  library: Library,
  resolve: Resolver,
  given: GivenValues,
  required: readonly SettingKey[],
  mayUseIdempotence: boolean,
): GivenValues | null {
  const { values } = resolve(given);
  const fallbackOf = (key: SettingKey): number => library.settings.find((each) => each.key === key)?.fallback ?? 0;
  const longEnoughMs = Math.max(fallbackOf('deliveryTimeoutMs'), values.lingerMs + values.requestTimeoutMs);
  const followsTransaction = values.transactionalId === 1 && fallbackOf('transactionTimeoutMs') > 0;
  const safeValues: GivenValues = new Map([
    ['acks', -1],
    ['enableIdempotence', Number(mayUseIdempotence)],
    ['retries', fallbackOf('retries')],
    [inFlight, library.idempotentInFlightMax],
    ['deliveryTimeoutMs', followsTransaction ? values.transactionTimeoutMs : longEnoughMs],
    ['lingerMs', fallbackOf('lingerMs')],
    ...(values.reusesFailedSequence === 1 ? [['requestTimeoutMs', fallbackOf('requestTimeoutMs')] as const] : []),
  ]);
  const forced = required.map((key) => [key, safeValues.get(key) ?? fallbackOf(key)] as const);
  const subsets = [...safeValues].reduce((all, change) => [...all, ...all.map((each) => [...each, change])], [forced]);
  const isTolerated = (risk: ProducerRisk): boolean =>
    !mayUseIdempotence && (risk === 'duplicates' || risk === 'reordering');
  const smallest = subsets
    .toSorted((one, other) => one.length - other.length)
    .find((changes) => {
      const result = resolve(new Map([...given, ...changes]));
      return result.rejections.length === 0 && findRisks(result.values).every(isTolerated);
    });
  return smallest === undefined ? null : new Map(smallest);
}

/** Returns the change that a topic needs to keep acknowledged records when one broker fails, or null if it needs none. */
export function findTopicChange(topic: Topic): string | null {
  if (topic === undefined || Math.min(topic.replicas, topic.minInSyncReplicas) >= 2) return null;
  return topic.replicas >= 3
    ? 'Set the topic’s min.insync.replicas to 2.'
    : 'Give the topic 3 replicas and min.insync.replicas=2.';
}

/** `values` is null if some of the settings are unknown. */
export function describeRisks(risks: readonly ProducerRisk[], values: SettingValues | null, topic: Topic): string {
  const isEarlyFailure = values !== null && dropsNextSend(values);
  const acksAllCause = isEarlyFailure
    ? `the retries can run out during ${losesAfterLastRetry(values) ? 'a long outage' : 'the failover'}, and the next send is then dropped as a duplicate`
    : topic?.replicas === 1
      ? 'the topic has one replica'
      : 'min.insync.replicas=1 lets the leader acknowledge alone';
  const lossCause = values === null ? '' : ` (${values.acks === -1 ? acksAllCause : `acks=${values.acks}`})`;
  const isTimeout = values !== null && duplicatesAfterTimeout(values) && hasShortTimeout(values);
  const repeatCause = isTimeout
    ? `the timeout of ${values.deliveryTimeoutMs} ms can expire during the failover, which resets idempotence`
    : 'idempotence is off';
  const clauses = [
    risks.includes('loss') &&
      `${values?.acks === 0 ? 'records can be lost without an error' : 'acknowledged records can be lost'}${lossCause}`,
    risks.includes('duplicates') &&
      `retries can duplicate ${risks.includes('reordering') ? 'and reorder ' : ''}records (${repeatCause})`,
    risks.includes('failed-sends') && 'sends fail and are not retried (retries=0)',
  ];
  return `When a ${isTimeout || isEarlyFailure ? 'broker' : 'leader'} fails, ${clauses.filter((each) => each !== false).join(', and ')}`;
}

/** A leader change on a cluster with Kafka's default timeouts can outlast fewer retries or a shorter timeout. */
export const ampleRetries = 100;
export const ampleTimeoutMs = 30_000;

export function describeSafety(library: Library, client: ClientLibrary, values: SettingValues, topic: Topic): string {
  const conditions = [
    topic === undefined && 'the topic’s min.insync.replicas is at least 2',
    library.condition ?? false,
    client.fault !== undefined && `you use ${client.fault.library} ${client.fault.lowestGoodVersion} or later`,
    duplicatesAfterTimeout(values) &&
      values.deliveryTimeoutMs > 0 &&
      `no record waits for its timeout of ${values.deliveryTimeoutMs} ms`,
  ].filter((each) => each !== false);
  const { retries, deliveryTimeoutMs } = values;
  const limit = [
    topic !== undefined && topic.minInSyncReplicas >= topic.replicas && 'writes stop until that broker is back in sync',
    retries < ampleRetries && `a send fails with an error after ${retries} ${retries === 1 ? 'retry' : 'retries'}`,
    hasShortTimeout(values) && `a send fails with an error after ${deliveryTimeoutMs} ms`,
  ].find((each) => each !== false);
  const condition = conditions.length === 0 ? '' : `, provided that ${conditions.join(' and ')}`;
  return `No acknowledged record is lost, duplicated or reordered when one broker fails${condition}${limit === undefined ? '' : `, but ${limit}`}`;
}
