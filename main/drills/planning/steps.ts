// Converts each step of a drill file into one action.

import { findFaultValidationError } from '../../cluster/faults/fault-plan.ts';
import { rackOfBroker } from '../../contract/drill-defaults.ts';
import { makeFault, faultKindDefinition } from '../../core/faults/fault-kinds.ts';
import { isActionName, type DrillFileValuePath, type DrillFileStep } from '../file-format/drill-file.ts';
import type { DrillAction, NetworkFaultPeer, PlannedStep } from './drill-plan.ts';
import { parseDurationMs } from '../file-format/drill-values.ts';
import { faultSteps, presetFaultSteps, type FaultStep } from '../file-format/fault-steps.ts';
import { listRoles, type BrokerRole } from './roles.ts';
import { describeStep } from './step-text.ts';
import { stringifyConfigValues, type DrillPlanningContext } from './planning.ts';
import { planWaitCondition } from './waits.ts';
import { planAddedMember } from './groups.ts';
import { planOperatorAction } from './operator-steps.ts';
import { planProbeMoment } from './probe-moment.ts';

/** Each step that acts on the processes of brokers, with its action. */
const brokerSteps = [
  ['kill', 'kill'],
  ['stop', 'stop'],
  ['start', 'start'],
  ['restart', 'restart'],
  ['freeze', 'pause'],
  ['resume', 'resume'],
  ['powerOff', 'powerLoss'],
  ['wipe', 'wipe'],
] as const;

const allFaultSteps = { ...faultSteps, ...presetFaultSteps };

/** Actions whose only argument is a group name. */
const groupActions = ['stopMember', 'crashMember', 'hangMember', 'poison', 'sendDeadLetters'] as const;

export function planDrillSteps(
  steps: readonly DrillFileStep[],
  path: DrillFileValuePath,
  planning: DrillPlanningContext,
): PlannedStep[] {
  return steps.flatMap((step, index) => planStep(step, [...path, index], planning) ?? []);
}

function planStep(step: DrillFileStep, path: DrillFileValuePath, planning: DrillPlanningContext): PlannedStep | null {
  const { names, problem } = planning;
  const given = Object.keys(step).filter(isActionName);
  const [first] = given;
  if (first === undefined || given.length > 1) {
    problem(
      path,
      given.length > 1
        ? `a step must do one thing, but this one has ${given.join(' and ')}: write two steps`
        : 'a step needs a key that says what it does, such as kill, freeze, cutOff, heal or wait',
    );
    return null;
  }
  const action = planAction(step, [...path, first], planning);
  if (action === null) return null;
  const targets = targetsOf(action);
  // An alias set with `as` must refer to a broker, or an action that uses the alias would fail the run. Skip this check
  // for the steps of `incident.cure`, because an on-call exercise can finish without running them.
  const isAlwaysRun = path[0] === 'steps';
  if (isAlwaysRun) for (const target of targets) names.checkAliasHasBroker(target, [...path, first]);
  if (step.as !== undefined && (targets.length > 1 || targets[0]?.kind === 'all')) {
    problem([...path, 'as'], '`as` names one broker, but this step lists several: write one step per broker');
  } else if (step.as !== undefined && targets[0]?.kind === 'rack') {
    problem([...path, 'as'], `\`as\` names one broker, not a rack: write "rack ${targets[0].name}" in the later steps`);
  }
  if (step.as !== undefined) names.addAlias(step.as, targets.length > 0 || action.kind === 'addBroker');
  if (isAlwaysRun && action.kind === 'fault') {
    for (const peer of action.from)
      if (typeof peer !== 'string') names.checkAliasHasBroker(peer, [...path, first, 'from']);
  }
  for (const key of ['after', 'optional'] as const) {
    if (step[key] !== undefined && (action.kind === 'wait' || action.kind === 'pause'))
      problem([...path, key], `\`${key}\` cannot be used with a wait; \`orAfter\` limits a wait`);
  }
  if (step.ends === true && action.kind !== 'fault')
    problem([...path, 'ends'], '`ends` belongs to a fault, such as cutOff');
  const wanted: DrillAction =
    step.ends === true && action.kind === 'fault' ? { kind: 'heal', target: action.of, only: action } : action;
  return {
    ...(step.skip === true ? { action: { kind: 'pause', forMs: 0 }, isSkipped: true } : { action: wanted }),
    as: step.as ?? null,
    text: step.note ?? describeStep(wanted, planning.file.copiers),
    ...(step.after !== undefined && { afterMs: parseDurationMs(step.after) }),
    ...(step.optional === true && { mayFail: true }),
  };
}

/** Returns the brokers that an action names as its targets. */
function targetsOf(action: DrillAction): readonly BrokerRole[] {
  if (action.kind === 'fault') return listRoles(action.of);
  if (action.kind === 'broker') return action.targets;
  return action.kind === 'heal' && action.target !== null ? [action.target] : [];
}

function planAction(step: DrillFileStep, path: DrillFileValuePath, planning: DrillPlanningContext): DrillAction | null {
  for (const [name, verb] of brokerSteps) {
    const given = step[name];
    if (given === undefined) continue;
    const roles = [given].flat().map((text) => planning.names.parseTarget(text, path));
    return roles.includes(null) ? null : { kind: 'broker', verb, targets: roles.filter((role) => role !== null) };
  }
  return (
    faultAction(step, path, planning) ??
    waitOrClusterAction(step, path, planning) ??
    planOperatorAction(step, path, planning) ??
    loadAction(step, path, planning)
  );
}

function faultAction(
  step: DrillFileStep,
  path: DrillFileValuePath,
  planning: DrillPlanningContext,
): DrillAction | null {
  const { file, problem } = planning;
  if (step.dropMessages !== undefined) return { kind: 'dropMessages' };
  const given = Object.entries(step).find(([key]) => key in allFaultSteps);
  if (given === undefined) return null;
  const { kind: fault, brokers, from: peers, direction, amounts } = given[1] as FaultStep;
  const { on } = faultKindDefinition(fault);
  // If the fault intercepts a message, `from` may name one of the drill file's producers. The fault then applies only
  // to messages with that name as their client id. Other entries of `from` are ignored.
  const producer = on === 'message' ? peers.find((each) => each in file.producers) : undefined;
  const from =
    producer === undefined ? peers.map((each) => planPeer(each, [...path, 'from'], planning)) : ['clients' as const];
  const targetRole = planTargets(brokers, [...path, on === 'message' ? 'to' : 'of'], planning);
  if (targetRole === null || from.some((each) => each === null)) return null;
  if (
    targetRole.kind === 'rack' &&
    from.some((each) => typeof each === 'object' && each?.kind === 'rack' && each.name === targetRole.name)
  ) {
    problem([...path, 'from'], `must differ from the target, which is rack ${targetRole.name} too`);
  }
  const topic = amounts['topic'];
  const action = {
    kind: 'fault',
    fault,
    of: targetRole,
    from: from.filter((each) => each !== null),
    direction,
    amounts: producer === undefined ? amounts : { ...amounts, clientId: producer },
    ...(typeof topic === 'string' && Object.hasOwn(file.topics, topic) && { declaredTopic: topic }),
  } as const;
  const refusal = findFaultValidationError(
    makeFault(fault, { brokerId: 0, peer: 'brokers', direction }, action.amounts),
  );
  if (refusal !== null) {
    const setting = faultKindDefinition(fault).amounts[refusal.parameter]?.setting;
    problem(setting === undefined ? path : [...path, setting], refusal.message);
  }
  return action;
}

function planTargets(
  texts: readonly string[],
  path: DrillFileValuePath,
  { names }: DrillPlanningContext,
): BrokerRole | null {
  const roles = texts.flatMap((text) => names.parseTarget(text, path) ?? []);
  if (roles.length < texts.length) return null;
  return roles.length > 1 ? { kind: 'list', roles } : (roles[0] ?? null);
}

function planPeer(name: string, path: DrillFileValuePath, planning: DrillPlanningContext): NetworkFaultPeer | null {
  return name === 'clients' || name === 'brokers' ? name : planning.names.parseTarget(name, path);
}

function waitOrClusterAction(
  step: DrillFileStep,
  path: DrillFileValuePath,
  planning: DrillPlanningContext,
): DrillAction | null {
  if (isTime(step.wait)) return { kind: 'pause', forMs: parseDurationMs(step.wait) };
  if (step.wait !== undefined) {
    const timed = planWaitCondition(step.wait, path, planning);
    return timed === null ? null : { kind: 'wait', ...timed };
  }
  if (step.rollingRestart !== undefined) {
    const { between, downtime, to } = step.rollingRestart;
    return {
      kind: 'rollingRestart',
      ...((planning.file.cluster.controllers ?? 0) > 0 && { hasControllers: true }),
      ...(downtime === undefined ? {} : { downtimeMs: parseDurationMs(downtime) }),
      ...(to === undefined ? {} : { to }),
      between: between === undefined ? null : planWaitCondition(between, [...path, 'between'], planning),
    };
  }
  if (step.upgrade !== undefined) {
    const target = planning.names.parseRole(step.upgrade.broker, [...path, 'broker']);
    return target === null ? null : { kind: 'upgrade', target, to: step.upgrade.to };
  }
  if (step.addBroker !== undefined) {
    const { racks } = planning.file.cluster;
    const brokerId = planning.names.addBroker(path);
    return { kind: 'addBroker', rack: racks === undefined ? null : rackOfBroker(racks, brokerId) };
  }
  if (step.upgradeFeatures !== undefined) return { kind: 'upgradeFeatures' };
  if ('heal' in step) {
    const isAll = step.heal === 'all' && !planning.names.hasAlias('all');
    if (step.heal === null || step.heal === undefined || isAll) return { kind: 'heal', target: null };
    const role = planning.names.parseTarget(step.heal, path);
    return role === null ? null : { kind: 'heal', target: role };
  }
  return null;
}

function loadAction(step: DrillFileStep, path: DrillFileValuePath, planning: DrillPlanningContext): DrillAction | null {
  const { file, names, problem } = planning;
  for (const kind of ['startProducer', 'stopProducer', 'crashProducer'] as const) {
    const producer = step[kind];
    if (producer !== undefined) return { kind, producer: names.checkClient('producer', producer, path) };
  }
  const sender = step.sendDeadLetters;
  if (sender !== undefined && file.groups[sender]?.deadLetters === undefined) {
    problem(path, `group ${sender} has no dead letter topic: add \`deadLetters: TOPIC\``);
  }
  if (step.addMember !== undefined) return planAddedMember(step.addMember, path, planning);
  for (const kind of groupActions) {
    const group = step[kind];
    if (group !== undefined) return { kind, group: names.checkClient('group', group, path) };
  }
  for (const kind of ['startCopier', 'crashCopier', 'freezeCopier', 'thawCopier'] as const) {
    const copier = step[kind];
    if (copier !== undefined) return { kind, copier: names.checkClient('copier', copier, path) };
  }
  for (const kind of ['restartClient', 'rollBackClient'] as const) {
    const client = step[kind];
    if (client !== undefined) return { kind, client: names.checkAnyClient(client, path) };
  }
  const requireProgramInput = (name: string, kind: string): void => {
    const program = file.programs[name];
    if (program === undefined || program.from !== undefined || program.send !== undefined) return;
    problem(path, `\`${kind}\` waits until ${name} handles new records, so the program needs \`from\` or \`send\``);
  };
  if (step.disturb !== undefined) {
    const { program, atStart: isAtStart, tries, until = null } = step.disturb;
    requireProgramInput(program, 'disturb');
    const moment = planProbeMoment(step.disturb, (message) => problem(path, message));
    return {
      kind: 'disturb',
      program: names.checkClient('program', program, [...path, 'program']),
      moment,
      isAtStart,
      tries,
      until,
    };
  }
  for (const kind of ['killProgram', 'programWorks'] as const) {
    const program = step[kind];
    if (program !== undefined && kind === 'programWorks') requireProgramInput(program, kind);
    if (program !== undefined) return { kind, program: names.checkClient('program', program, path) };
  }
  if (step.restartMembers !== undefined) {
    const given = step.restartMembers;
    const { of, downtime = 0 } = typeof given === 'string' ? { of: given } : given;
    const group = names.checkClient('group', of, typeof given === 'string' ? path : [...path, 'of']);
    return { kind: 'restartMembers', group, downtimeMs: parseDurationMs(downtime) };
  }
  if (step.work !== undefined) {
    const { of, perRecord } = step.work;
    return {
      kind: 'work',
      group: names.checkClient('group', of, [...path, 'of']),
      perRecordMs: parseDurationMs(perRecord),
    };
  }
  if (step.quota !== undefined) {
    const { of, bytesPerSecond } = step.quota;
    return { kind: 'quota', producer: names.checkClient('producer', of, [...path, 'of']), bytesPerSecond };
  }
  if (step.rate !== undefined) {
    return {
      kind: 'rate',
      producer: names.checkClient('producer', step.rate.of, [...path, 'of']),
      perSecond: step.rate.perSecond,
    };
  }
  if (step.keys !== undefined) {
    return {
      kind: 'keys',
      producer: names.checkClient('producer', step.keys.of, [...path, 'of']),
      keys: step.keys.keys,
    };
  }
  if (step.config !== undefined) {
    names.checkTopic(step.config.topic, [...path, 'topic']);
    return { kind: 'config', topic: step.config.topic, set: stringifyConfigValues(step.config.set) };
  }
  for (const [name, isUnclean] of [
    ['electPreferred', false],
    ['electUnclean', true],
  ] as const) {
    const partition = step[name];
    if (partition !== undefined) return { kind: 'elect', of: names.parsePartition(partition, path), isUnclean };
  }
  return null;
}

function isTime(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}
