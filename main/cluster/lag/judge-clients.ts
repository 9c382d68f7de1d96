// Decides which clients are stuck, from the refusals that the brokers report. The app, the group commands, `doctor`,
// `check`, `run` and MCP all show the result of this pure function.

import { isExperimentGroup, isExperimentTopic, ownerOf, type Ownership } from '../../contract/ownership.ts';
import type { StuckClient } from '../../contract/stuck-clients.ts';
import {
  closedSignalRetentionMs,
  type ConsumerSignal,
  type RefusalSignal,
} from '../../core/clients/consumer-signals.ts';
import { readingToolClientIds } from '../../core/clients/own-clients.ts';
import { isRetriedRefusal, reconnectGapMsMax, retryGapMsMax } from '../../core/clients/refusals.ts';
import { clientOf } from './group-signals.ts';
import { describeDisconnect, describeRefusal, explainRefusal, type RefusingCluster } from './refusal-words.ts';

/** A refusal that clients retry counts once it has been repeated for this long. */
const retriedForMsMin = 3000;
const clientsMax = 50;

export type JudgedClient = StuckClient & { readonly lastMs: number };

export const isRefusal = ({ kind }: ConsumerSignal): boolean =>
  kind === 'refused' || kind === 'authenticationFailed' || kind === 'unsupportedVersion';

/** Returns one entry for each principal, client id, subject and reason. Entries for groups come first, and older ones before newer ones. */
export function judgeClients(
  signals: readonly ConsumerSignal[],
  cluster: RefusingCluster & { readonly ownership: Ownership },
  nowMs: number,
): readonly JudgedClient[] {
  const found = new Map<string, JudgedClient>();
  const relevant = signals.filter(isRefusal).sort((one, other) => one.sinceMs - other.sinceMs);
  const admissions = signals.filter((each) => each.kind === 'accepted');
  for (const signal of relevant) {
    if (signal.kind === 'refused' && admissions.some((each) => replaces(each, signal))) continue;
    const client = signal.kind === 'refused' ? judgeRefusal(signal, cluster, nowMs) : judgeDisconnect(signal, nowMs);
    if (client === null) continue;
    const key = JSON.stringify([signal.principal, client.clientId ?? client.sentence, client.subject, client.reason]);
    const first = found.get(key) ?? client;
    // The process of a client's first connection may have exited before it was looked up.
    const named = first.service === undefined && client.service !== undefined ? client : first;
    found.set(key, { ...named, lastMs: Math.max(first.lastMs, client.lastMs) });
  }
  const rankOf = ({ subject }: StuckClient): number => (subject.kind === 'group' ? 0 : 1);
  return [...found.values()].sort((one, other) => rankOf(one) - rankOf(other)).slice(0, clientsMax);
}

/** Whether a later run of the refused client has succeeded. The refusing broker cannot see that on another broker. */
function replaces(admission: Extract<ConsumerSignal, { kind: 'accepted' }>, refusal: RefusalSignal): boolean {
  return (
    admission.sinceMs >= (refusal.closedMs ?? Infinity) &&
    admission.api === refusal.api &&
    admission.subject.name === refusal.subject.name &&
    clientOf(admission) === clientOf(refusal)
  );
}

function judgeRefusal(
  refusal: RefusalSignal,
  cluster: RefusingCluster & { readonly ownership: Ownership },
  nowMs: number,
): JudgedClient | null {
  const { clientId, subject, reason, api, error, lastMs } = refusal;
  if (!isCurrent(refusal, nowMs) || isOwnClient(refusal, cluster.ownership)) return null;
  const explanation = explainRefusal(refusal, cluster);
  if (explanation === null) return null;
  const service = cluster.findService?.(refusal);
  const sentence = `${describeRefusal(refusal, service)} ${explanation}`.trimEnd();
  return {
    clientId,
    ...(service !== undefined && { service }),
    subject: { kind: subject.kind, name: subject.name },
    reason,
    api,
    error,
    sentence,
    lastMs,
  };
}

function isCurrent({ reason, subject, sinceMs, lastMs, closedMs }: RefusalSignal, nowMs: number): boolean {
  const ageMs = nowMs - lastMs;
  // A client that has been refused a group or a transactional id cannot continue, even if it stays connected.
  if (!isRetriedRefusal(reason))
    return (
      ageMs < closedSignalRetentionMs || (closedMs === null && subject.kind !== 'topic' && reason !== 'producer-fenced')
    );
  // A connected client that has stopped retrying may have succeeded on another broker.
  return lastMs - sinceMs >= retriedForMsMin && ageMs < (closedMs === null ? retryGapMsMax : closedSignalRetentionMs);
}

/** A diagnosis of a drill's client would reveal the cause of an incident, which the user is meant to find. */
function isOwnClient({ clientId, subject: { kind, name } }: RefusalSignal, ownership: Ownership): boolean {
  if (readingToolClientIds.has(clientId) || ownerOf(ownership, 'client', clientId) !== null) return true;
  if (kind === 'transactionalId') return ownerOf(ownership, kind, name) !== null;
  return kind === 'group' ? isExperimentGroup(ownership, name) : kind === 'topic' && isExperimentTopic(ownership, name);
}

function judgeDisconnect(signal: ConsumerSignal, nowMs: number): JudgedClient | null {
  if (signal.kind !== 'authenticationFailed' && signal.kind !== 'unsupportedVersion') return null;
  if (nowMs - signal.sinceMs >= closedSignalRetentionMs) return null;
  const isLogin = signal.kind === 'authenticationFailed';
  // A single attempt with the wrong protocol may be a probe, such as that of `doctor`. A client keeps reconnecting.
  if (isLogin && signal.firstAttemptMs !== undefined) {
    const isRetried = signal.sinceMs - signal.firstAttemptMs >= retriedForMsMin;
    if (!isRetried || nowMs - signal.sinceMs >= reconnectGapMsMax) return null;
  }
  return {
    clientId: null,
    subject: { kind: 'cluster', name: '' },
    reason: isLogin ? 'authentication' : 'api-version',
    api: null,
    error: null,
    sentence: describeDisconnect(signal),
    lastMs: signal.sinceMs,
  };
}
