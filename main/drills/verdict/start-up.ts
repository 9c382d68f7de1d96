// Separates what happened while a drill's groups started from the effects of its steps.

import { isWaitStep, type ClientOutage, type DrillStepRecord } from '../../contract/drill-views.ts';
import { formatMeasureKey } from '../../contract/measures.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import { profileConfigs } from '../../core/settings/broker-profiles.ts';
import { findMainGap } from '../../results/timeline/client-gaps.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { Findings } from './findings.ts';
import { findLongestGap, isLagOfPause, toMonotonic } from './pause-causes.ts';
import { listStrongFailures } from './suspected-failures.ts';

const defaultHeartbeatIntervalMs = 5000;

export const listActingSteps = ({ steps }: Pick<Findings, 'steps'>): readonly DrillStepRecord[] =>
  steps.filter((step) => !isWaitStep(step) && step.isCleanUp !== true);

/** Whether anything but the joins of the group's first members could have caused a rebalance before `atMs`. */
function wasDisturbed({ plan, observations }: ConsumerGroupWorkload, atMs: number, findings: Findings): boolean {
  const { events, originMs, prefix } = findings;
  const assignedMs = (observations.assignedAtMs ?? Infinity) - originMs;
  // A member that is added before the first assignment is one of the first members.
  const joinsFirstMembers = ({ index, position = index, startMs }: DrillStepRecord): boolean =>
    plan.members > 0 && findings.plan.steps[position]?.action.kind === 'addMember' && startMs < assignedMs;
  const disruptions = listActingSteps(findings).filter(
    (step) => step.disruptsClient === true && step.startMs < atMs && !joinsFirstMembers(step),
  );
  // A step without a client changes a topic.
  if (disruptions.some(({ client = plan.name }) => client === plan.name)) return true;
  if (observations.incidents.some((each) => each.kind === 'pollTimeout' && each.atMs - originMs < atMs)) return true;
  return events.some(
    ({ entry, monotonicMs }) =>
      entry.kind === 'group.memberRemoved' && entry.groupId === prefix + plan.name && monotonicMs - originMs < atMs,
  );
}

/** With KIP-848, the first owner learns only from its next heartbeat that the other first members get partitions too. */
function isFirstHeartbeat(atMs: number, { plan, observations }: ConsumerGroupWorkload, findings: Findings): boolean {
  const configs = { ...profileConfigs(findings.plan.profile), ...findings.plan.configs };
  const intervalMs = Number(configs['group.consumer.heartbeat.interval.ms'] ?? defaultHeartbeatIntervalMs);
  const dueMs = (observations.assignedAtMs ?? Infinity) + intervalMs;
  return plan.protocol === 'consumer' && plan.members > 1 && Math.abs(atMs - dueMs) < pauseMsMin;
}

/** Whether a partition lost its owner while the group's first members were dividing the partitions, or never had one. */
export function wasForming(gap: ClientOutage, group: ConsumerGroupWorkload, findings: Findings): boolean {
  const { balancedAtMs, releases } = group.observations;
  const { fromMs, toMs } = toMonotonic(gap, findings);
  if (group.plan.members === 0) return false;
  const release = releases.findLast(({ partition, atMs }) => gap.partition.endsWith(`-${partition}`) && atMs < toMs);
  const releasedMs = release?.atMs ?? toMs;
  return (
    fromMs < (balancedAtMs ?? Infinity) ||
    isFirstHeartbeat(releasedMs, group, findings) ||
    !wasDisturbed(group, releasedMs - findings.originMs + 1, findings)
  );
}

/** Whether a partition had no owner because the group was forming, and no step can have prolonged that. */
export function isStartUpPause(gap: ClientOutage, group: ConsumerGroupWorkload, findings: Findings): boolean {
  const { observations } = group;
  const period = toMonotonic(gap, findings);
  if (observations.findStallReason(Number(gap.partition.split('-').at(-1)), period) !== 'unowned') return false;
  if (observations.coordinatorWaits.some(({ fromMs }) => fromMs < period.toMs)) return false;
  if (group.plan.members === 0) return false;
  if (listStrongFailures(findings).some(({ atMs }) => atMs >= gap.fromMs && atMs < gap.toMs)) return false;
  if (period.fromMs < (observations.assignedAtMs ?? Infinity)) return !wasStartDisturbed(group, findings);
  // The members leave when the run ends, which can be during the start-up.
  return !wasDisturbed(group, Math.min(gap.toMs, findings.stepsEndMs ?? Infinity), findings);
}

/** Whether a step may have delayed the group's first complete assignment. */
function wasStartDisturbed(group: ConsumerGroupWorkload, findings: Findings): boolean {
  const assignedMs = (group.observations.assignedAtMs ?? Infinity) - findings.originMs;
  // With Kafka's group.initial.rebalance.delay.ms, a member that joins makes the coordinator wait for more.
  const extendsDelay = ({ client, disruptsClient, startMs }: DrillStepRecord): boolean =>
    findings.plan.profile === 'kafka' && client === group.plan.name && disruptsClient === true && startMs < assignedMs;
  return (
    listActingSteps(findings).some(extendsDelay) ||
    listStrongFailures(findings).some(({ atMs }) => atMs < assignedMs) ||
    wasDisturbed(group, assignedMs, findings)
  );
}

type StartUp = { readonly startUpHarms: readonly string[]; readonly pausesAfterStartUp: readonly ClientOutage[] };

/** In a drill whose steps only wait, the start-up is the subject, so nothing is set apart. */
export function separateStartUp(findings: Findings): StartUp {
  const startUpHarms: string[] = [];
  const pausesAfterStartUp: ClientOutage[] = [];
  const groups = listActingSteps(findings).length === 0 ? [] : findings.clients.groups;
  for (const [name, group] of groups) {
    const skipped = findings.measures[formatMeasureKey('skipped', name)] ?? 0;
    if (skipped > 0 && skipped <= group.observations.skippedAtStart && !wasStartDisturbed(group, findings))
      startUpHarms.push(formatMeasureKey('skipped', name));
    const longest = findLongestGap(findings, name, 'reads');
    if (longest === undefined || !isStartUpPause(longest, group, findings)) continue;
    startUpHarms.push(formatMeasureKey('readsUnavailableMs', name));
    if (isLagOfPause(name, findings)) startUpHarms.push(formatMeasureKey('maxLag', name));
    const later = findings.gaps.filter(
      (gap) => gap.client === name && gap.kind === 'reads' && !isStartUpPause(gap, group, findings),
    );
    const pause = findMainGap(later, findings.steps);
    if (pause !== undefined) pausesAfterStartUp.push(pause);
  }
  return { startUpHarms, pausesAfterStartUp };
}
