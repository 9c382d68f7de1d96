// Describes a drill's steps and wait conditions in English.

import { faultKindDefinition, formatFaultDuration } from '../../core/faults/fault-kinds.ts';
import { describeCopierFaultPoint, type CopierPlan } from '../clients/client-plans.ts';
import { formatCount, plural } from '../../core/text/format.ts';
import type { DrillAction, NetworkFaultPeer, WaitConditionWithTimeout, WaitCondition } from './drill-plan.ts';
import { describeInjectedFault } from '../../results/words/probe-words.ts';
import { formatRoleList, roleText } from './roles.ts';

/** How long a drill step waits for its condition if the drill file sets no timeout. */
export const defaultWaitTimeoutMs = 30_000;

type CopierModes = Readonly<Record<string, Pick<CopierPlan, 'mode'>>>;

/** `copiers` holds the drill's copiers by name. It is needed only for a step that crashes or freezes one. */
export function describeStep(action: DrillAction, copiers: CopierModes = {}): string {
  switch (action.kind) {
    case 'wait':
      return `Wait until ${describeWait(action)}`;
    case 'pause':
      return `Wait ${formatFaultDuration(action.forMs)}`;
    case 'measure':
      return action.text;
    case 'broker':
      return `${brokerVerbs[action.verb]} ${formatRoleList(action.targets.map(roleText))}`;
    case 'rollingRestart': {
      const engine = action.to === undefined ? '' : ` on ${action.to}`;
      const downtime = action.downtimeMs ? `, keeping each down for ${formatFaultDuration(action.downtimeMs)}` : '';
      const nodes = action.hasControllers ? 'the controllers and then the brokers' : 'the brokers';
      return `Restart ${nodes} one at a time${engine}${downtime}`;
    }
    case 'upgrade':
      return `Restart ${roleText(action.target)} on ${action.to}`;
    case 'addBroker':
      return action.rack === null ? 'Add a broker' : `Add a broker in rack ${action.rack}`;
    case 'upgradeFeatures':
      return 'Raise the feature versions';
    case 'fault':
      return faultText(action);
    case 'dropMessages':
      return 'Drop the held messages';
    case 'heal':
      if (action.only !== undefined) return `End the fault “${faultText(action.only)}”`;
      return action.target === null ? 'End all faults' : `End the faults of ${roleText(action.target)}`;
    default:
      return loadText(action, copiers);
  }
}

function faultText({ fault, of, from, direction, amounts }: Extract<DrillAction, { kind: 'fault' }>): string {
  const { on, step } = faultKindDefinition(fault);
  const broker = of.kind === 'all' ? 'each broker' : roleText(of);
  const peers = (from.length === 0 ? (['brokers'] as const) : from).map((peer) =>
    peer === 'brokers' && of.kind === 'rack' ? 'the other racks' : peerText(peer),
  );
  const others = on === 'message' ? senderText(from, amounts) : peers.join(' and ');
  const traffic = {
    both: `traffic between ${broker} and ${others}`,
    out: `traffic from ${broker} to ${others}`,
    in: `traffic from ${others} to ${broker}`,
  }[direction];
  return step(amounts, { broker, others, traffic, isBothWays: direction === 'both' });
}

function senderText(from: readonly NetworkFaultPeer[], { clientId }: Readonly<Record<string, unknown>>): string {
  if (typeof clientId === 'string') return clientId;
  return from.map((peer) => (peer === 'clients' ? 'a client' : peerText(peer))).join(' or ') || 'any sender';
}

function peerText(peer: NetworkFaultPeer): string {
  return peer === 'clients' ? 'its clients' : peer === 'brokers' ? 'the other brokers' : roleText(peer);
}

function loadText(
  action: Exclude<DrillAction, { kind: 'wait' | 'pause' | 'broker' | 'heal' | 'fault' }>,
  copiers: CopierModes,
): string {
  switch (action.kind) {
    case 'startProducer':
      return `Start producer ${action.producer}`;
    case 'stopProducer':
      return `Stop producer ${action.producer}`;
    case 'crashProducer':
      return `Crash producer ${action.producer} without flushing its buffer`;
    case 'rate':
      return `Set the rate of producer ${action.producer} to ${formatCount(action.perSecond)} records/s`;
    case 'keys':
      return `Change the keys of producer ${action.producer}`;
    case 'addMember': {
      const { topic, assignor, instanceId } = action.overrides ?? {};
      const settings = [
        topic && `topic ${topic}`,
        assignor && `the ${assignor} assignor`,
        instanceId && `instance id ${instanceId}`,
      ].filter((each) => each !== undefined);
      return `Add a member${settings.length === 0 ? '' : ` with ${formatRoleList(settings)}`} to group ${action.group}`;
    }
    case 'stopMember':
      return `Shut down a member of group ${action.group}`;
    case 'crashMember':
      return `Crash a member of group ${action.group}`;
    case 'restartMembers': {
      const downtime = action.downtimeMs > 0 ? `, keeping each down for ${formatFaultDuration(action.downtimeMs)}` : '';
      return `Restart the members of group ${action.group} one at a time${downtime}`;
    }
    case 'hangMember':
      return `Hang a member of group ${action.group}: it sends heartbeats but reads nothing`;
    case 'poison':
      return `Send group ${action.group} a record that its programs can’t process`;
    case 'sendDeadLetters':
      return `Make group ${action.group} send unprocessable records to its dead letter topic`;
    case 'work':
      return `Make the members of group ${action.group} take ${formatFaultDuration(action.perRecordMs)} per record`;
    case 'restartClient':
      return `Restart the processes of ${action.client}`;
    case 'rollBackClient':
      return `Roll ${action.client} back to its initial settings`;
    case 'quota':
      return action.bytesPerSecond === null
        ? `Remove the quota of ${action.producer}`
        : `Limit ${action.producer} to ${formatCount(action.bytesPerSecond)} bytes/s with a quota`;
    case 'startCopier':
      return `Start a process of “${action.copier}”`;
    case 'crashCopier':
      return `Crash the process of “${action.copier}” ${describeCopierFaultPoint(copiers[action.copier]?.mode)}`;
    case 'freezeCopier':
      return `Freeze the process of “${action.copier}” ${describeCopierFaultPoint(copiers[action.copier]?.mode)}`;
    case 'thawCopier':
      return `Resume the frozen process of “${action.copier}”`;
    case 'disturb':
      return `${action.program}: ${describeInjectedFault(action.moment)}`;
    case 'killProgram':
      return `Kill and restart ${action.program}`;
    case 'programWorks':
      return `Wait until ${action.program} handles new records of every partition`;
    case 'config':
      return `Set ${Object.entries(action.set)
        .map(([name, value]) => `${name}=${value}`)
        .join(', ')} on ${action.topic}`;
    case 'elect':
      return `${action.isUnclean ? 'Force an unclean election' : 'Elect the preferred leader'} of ${action.of.topic}-${action.of.partition}`;
    case 'reassign': {
      const moved = action.partition === null ? action.topic : `${action.topic}-${action.partition}`;
      const throttle =
        action.bytesPerSecond === null ? 'no throttle' : `a throttle of ${formatCount(action.bytesPerSecond)} bytes/s`;
      return `Reassign ${moved} to ${formatRoleList(action.to.map(roleText))}, with ${throttle}`;
    }
    case 'resetOffsets':
      return typeof action.to === 'string'
        ? `Reset the offsets of group ${action.group} to the ${action.to} position`
        : `Move the offsets of group ${action.group} ${action.to < 0 ? 'back' : 'forward'} by ${formatCount(Math.abs(action.to))}`;
    case 'addPartitions':
      return `Increase the partitions of ${action.topic} to ${action.to}`;
    case 'recreateTopic':
      return `Delete topic ${action.topic} and create it again`;
    default:
      return action.kind;
  }
}

const brokerVerbs = {
  kill: 'Kill',
  stop: 'Shut down',
  start: 'Start',
  restart: 'Restart',
  pause: 'Freeze',
  resume: 'Resume',
  powerLoss: 'Power off',
  wipe: 'Replace the disk of',
} as const;

export function describeWait({ wait, withinMs, isOptional }: WaitConditionWithTimeout): string {
  if (isOptional === true) return `${conditionText(wait)} (at most ${formatFaultDuration(withinMs)})`;
  return `${conditionText(wait)}${withinMs === defaultWaitTimeoutMs ? '' : ` (within ${formatFaultDuration(withinMs)})`}`;
}

function conditionText(wait: WaitCondition): string {
  switch (wait.kind) {
    case 'acknowledged':
      return `${formatCount(wait.more)} more records of ${wait.by} are acknowledged`;
    case 'consumed':
      return `group ${wait.by} has read ${formatCount(wait.more)} more records`;
    case 'copied':
      return `${wait.by} has copied ${formatCount(wait.more)} more records`;
    case 'registered':
      return `${wait.by} has registered ${formatCount(wait.more)} more schemas`;
    case 'copierFenced':
      return `a process of ${wait.by} is fenced`;
    case 'failed':
      return `${formatCount(wait.more)} records of ${wait.by} have failed permanently`;
    case 'refused':
      return `${wait.by} is rejected${wait.error === null ? '' : ` with ${wait.error}`}`;
    case 'answered':
      return `${wait.by} is acknowledged within ${formatFaultDuration(wait.withinMs)}`;
    case 'clientsWork':
      return 'all clients work';
    case 'well':
      return 'the clients have recovered';
    case 'unwell':
      return 'the clients are affected';
    case 'writesResume':
      return `${wait.by} can write again`;
    case 'writesStall':
      return `${wait.by} has had no acknowledgement for ${formatFaultDuration(wait.forMs)}`;
    case 'newLeader':
      return `${wait.of.topic}-${wait.of.partition} has a new leader`;
    case 'offline':
      return `${wait.of.topic}-${wait.of.partition} has no leader`;
    case 'leader':
      return `${roleText(wait.is)} leads ${wait.of.topic}-${wait.of.partition}`;
    case 'newController':
      return 'there is a new active controller';
    case 'inSync':
      return `${wait.topic}${wait.partition === null ? '' : `-${wait.partition}`} has ${plural(wait.size, 'in-sync replica')}`;
    case 'reassigned':
      return `the reassignment of ${wait.topic} has finished`;
    case 'fenced':
      return `${roleText(wait.target)} is fenced`;
    case 'unfenced':
      return `${roleText(wait.target)} is unfenced`;
    case 'ended':
      return `the process of ${roleText(wait.target)} has ended`;
    case 'lag':
      return wait.atLeast !== null
        ? `the lag of ${wait.of} is ${formatCount(wait.atLeast)} or more`
        : `the lag of ${wait.of} is ${formatCount(wait.atMost ?? 0)} or less`;
    case 'groupStable':
      return `group ${wait.of} is stable with ${plural(wait.members, 'member')}`;
    case 'event':
      return `this event is recorded: ${Object.values(wait.fields).join(' ')}`;
  }
}
