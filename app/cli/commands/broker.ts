// `highwater broker kill|freeze|cut-off|… ID` and `highwater broker add`: control the brokers of the cluster that runs
// in the data directory. The verbs are the words of the app's broker menu.

import { errorMessage } from '../../../main/core/error-message.ts';
import { formatList, plural } from '../../../main/core/text/format.ts';
import { menuFaults, toCommandWord } from '../../../main/core/faults/menu-faults.ts';
import { listNodes } from '../../../main/core/nodes.ts';
import { listBrokerIdsInRack, spreadFault } from '../../../main/core/faults/racks.ts';
import {
  fetchRunningClusterView,
  readNodeNamer,
  sendOperationToRunningCluster,
  sendRequestToRunningCluster,
} from '../running.ts';
import { selectDataDirOfFolder } from '../target/project-cluster.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { confirmDrillEnd } from '../confirm-drill-end.ts';
import { parseArguments } from '../parse-options.ts';
import { startBrokers } from '../start-brokers.ts';
import { unknownSubcommandError, UsageError } from '../usage.ts';
import { warnAboutChange } from '../../../main/cluster/common/predictions/predict-change.ts';
import {
  describeMissingReplication,
  describeReplicationSteps,
} from '../../../main/cluster/common/replication-words.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';

const resultTextByVerb = {
  start: 'started',
  stop: 'stopped',
  kill: 'killed',
  restart: 'restarted',
  freeze: 'frozen',
  resume: 'resumed',
  'power-off': 'lost power',
  'cut-off': 'cut off',
  'cut-clients-off': 'cut off from its clients',
  'slow-down': 'slowed down',
  heal: 'healed',
  remove: 'removed; its replicas were moved to the others',
} as const;
type Verb = keyof typeof resultTextByVerb;
const verbs = Object.keys(resultTextByVerb) as readonly Verb[];

export async function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.broker);
  const [verbName, idText] = parsed.positionals;
  if (verbName === 'add' || verbName === 'replicate') {
    if (idText !== undefined) throw new UsageError(`broker ${verbName} takes options only, not "${idText}"`);
    await confirmDrillEnd(parsed);
    return verbName === 'add' ? add(parsed) : replicate(parsed);
  }
  const verb = verbs.find((each) => each === toCommandWord(verbName ?? ''));
  if (verb === undefined) throw unknownSubcommandError('broker', verbName, ['add', 'replicate', ...verbs]);
  const ids = await selectBrokers(verb, parsed);
  await confirmDrillEnd(parsed);
  if (verb === 'start') return start(ids, parsed);
  await actOnBrokers(verb, ids, selectDataDirOfFolder(parsed), parsed.values.json === true);
  return 0;
}

/** Returns the brokers that the command names by id or with `--rack`. */
async function selectBrokers(verb: Verb, parsed: ArgumentsOf<'broker'>): Promise<number[]> {
  const idTexts = parsed.positionals.slice(1);
  const { rack } = parsed.values;
  if (rack === undefined || idTexts.length > 0 || verb === 'remove') {
    const isCountValid = verb === 'start' ? idTexts.length > 0 : idTexts.length === 1;
    if (isCountValid && idTexts.every((text) => /^\d+$/.test(text))) return [...new Set(idTexts.map(Number))];
    throw new UsageError(
      `broker ${verb} needs ${verb === 'start' ? 'the ids of one or more brokers' : 'the id of one broker'}`,
    );
  }
  const { brokers } = await fetchRunningClusterView(selectDataDirOfFolder(parsed));
  const ids = listBrokerIdsInRack(brokers, rack);
  if (ids.length > 0) return ids;
  const racks = [...new Set(brokers.flatMap((broker) => broker.rack ?? []))];
  throw new UsageError(`there is no rack "${rack}"; the cluster has ${racks.join(', ') || 'no racks'}`);
}

/** Acts on all brokers at the same time, and prints a line for each. */
export async function actOnBrokers(
  verb: Exclude<Verb, 'start'>,
  ids: readonly number[],
  dataDir: string,
  asJson: boolean,
): Promise<void> {
  const print = (brokerId: number): void =>
    console.log(
      asJson
        ? JSON.stringify({ broker: brokerId, done: verb })
        : `${readNodeNamer(dataDir)(brokerId)} ${resultTextByVerb[verb]}`,
    );
  if (verb === 'cut-off' || verb === 'cut-clients-off' || verb === 'slow-down' || verb === 'heal') {
    const view = await fetchRunningClusterView(dataDir);
    const nodeIds = listNodes(view).map(({ id }) => id);
    const unknownId = ids.find((id) => !nodeIds.includes(id));
    if (unknownId !== undefined) throw new UsageError(`there is no broker ${unknownId}`);
    const own = view.faults.filter(({ fault }) => ids.includes(fault.brokerId)).map(({ id }) => id);
    const change =
      verb === 'heal' ? { clear: own, add: [] } : { clear: [], add: spreadFault(menuFaults[verb](0), ids, nodeIds) };
    await sendRequestToRunningCluster(dataDir, 'fault.replace', change);
    return ids.forEach(print);
  }
  if (verb === 'remove') {
    const shape = sendRequestToRunningCluster(dataDir, 'check.shape', {});
    for (const warning of await warnAboutChange(shape, { removedBroker: ids[0] })) console.error(`Warning: ${warning}`);
  }
  const send = (brokerId: number): Promise<null> => {
    if (verb === 'remove')
      return sendOperationToRunningCluster('removeBroker', dataDir, 'broker.remove', { brokerId, waitsForMoves: true });
    if (verb === 'power-off')
      return sendRequestToRunningCluster(dataDir, 'broker.powerLoss', { brokerId, torn: false });
    return sendRequestToRunningCluster(dataDir, `broker.${verb === 'freeze' ? 'pause' : verb}`, { brokerId });
  };
  // One broker's failure must not hide what happened to the others.
  const results = await Promise.allSettled(ids.map((id) => send(id).then(() => print(id))));
  throwLast(results.flatMap((result): unknown[] => (result.status === 'rejected' ? [result.reason] : [])));
}

/** Prints all errors but the last, which is thrown so that it is printed with its advice and sets the exit code. */
function throwLast(errors: readonly unknown[]): void {
  for (const error of errors.slice(0, -1)) console.error(`highwater: ${errorMessage(error)}`);
  if (errors.length > 0) throw errors.at(-1);
}

async function start(ids: readonly number[], parsed: ArgumentsOf<'broker'>): Promise<number> {
  const dataDir = selectDataDirOfFolder(parsed);
  const { startedIds, errors, missingQuorum } = await startBrokers(dataDir, ids);
  const isWaiting = missingQuorum !== null;
  for (const id of startedIds) {
    console.log(
      parsed.values.json === true
        ? JSON.stringify({ broker: id, done: 'start', ...(isWaiting ? { waitsForQuorum: true } : {}) })
        : `${readNodeNamer(dataDir)(id)} ${isWaiting ? 'is running and waits for a quorum' : resultTextByVerb.start}`,
    );
  }
  if (missingQuorum !== null && startedIds.length > 0) {
    const { voterCount, downVoterIds } = missingQuorum;
    console.error(
      `highwater: a quorum needs ${Math.floor(voterCount / 2) + 1} of the ${voterCount} voters; start or resume ${formatList(downVoterIds)}\n` +
        '  as in Kafka, a broker exits if there is no quorum within initial.broker.registration.timeout.ms (a minute by default)',
    );
  }
  throwLast(errors);
  return 0;
}

async function add(parsed: ArgumentsOf<'broker'>): Promise<number> {
  const receivesReplicas = parsed.values.empty !== true;
  const input = { rack: parsed.values.rack ?? null, takesShare: receivesReplicas, waitsForMoves: true };
  const dataDir = selectDataDirOfFolder(parsed);
  const { brokerId, replicaCount } = await sendOperationToRunningCluster('addBroker', dataDir, 'broker.add', input);
  const share = replicaCount === 0 ? 'was added without replicas' : 'was added; replicas were moved to it';
  console.log(parsed.values.json === true ? JSON.stringify({ broker: brokerId }) : `broker ${brokerId} ${share}`);
  const { brokers } = await fetchRunningClusterView(dataDir);
  if (receivesReplicas && replicaCount === 0 && input.rack === null && brokers.some(({ rack }) => rack !== null))
    console.error(
      'Warning: It has no rack, and no move may leave a partition in fewer racks. Add brokers with --rack.',
    );
  try {
    const plan = await sendRequestToRunningCluster(dataDir, 'broker.replicationPlan', {});
    if (plan === null) return 0;
    console.error(`${describeMissingReplication(plan)} "highwater broker replicate" changes that:`);
    for (const line of describeReplicationSteps(plan)) console.error(`  ${line}`);
  } catch (error) {
    console.error(`Warning: The cluster's replication could not be checked: ${errorMessage(error)}`);
  }
  return 0;
}

async function replicate(parsed: ArgumentsOf<'broker'>): Promise<number> {
  const dataDir = selectDataDirOfFolder(parsed);
  const { brokers } = await fetchRunningClusterView(dataDir);
  if (brokers.length < 3)
    throw new ClusterError(
      'TOO_FEW_BROKERS',
      `the cluster has ${plural(brokers.length, 'broker')}, and needs 3`,
      'run "highwater broker add" first',
    );
  const plan = await sendRequestToRunningCluster(dataDir, 'broker.replicationPlan', {});
  if (plan !== null) {
    for (const line of describeReplicationSteps(plan)) console.error(line);
    const topicIds = plan.topics.map(({ topicId }) => topicId);
    await sendOperationToRunningCluster('replicate', dataDir, 'broker.replicate', { topicIds, waitsForMoves: true });
  }
  const outcome =
    plan === null ? 'nothing is left over from a smaller cluster' : 'the brokers report all of these changes';
  console.log(
    parsed.values.json === true
      ? JSON.stringify({ applied: plan })
      : `${outcome}; "highwater check" shows what a failure would stop`,
  );
  return 0;
}
