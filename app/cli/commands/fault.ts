// `highwater fault add|list|heal|drop …`: injects, lists and clears the faults of a running cluster.

import type { ClusterView } from '../../../main/contract/views.ts';
import { listNodes, nodeNamerOf } from '../../../main/core/nodes.ts';
import { describeActiveFault, describeFault } from '../../../main/core/faults/fault-text.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { buildFaultFromOptions, faultWords, parseFaultKind, withMenuDefaults } from '../fault-options.ts';
import { readNodeNamer, sendRequestToRunningCluster, fetchRunningClusterView } from '../running.ts';
import { selectDataDirOfFolder } from '../target/project-cluster.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { confirmDrillEnd } from '../confirm-drill-end.ts';
import { parseArguments } from '../parse-options.ts';
import { formatTable } from '../output/table.ts';
import { actOnBrokers } from './broker.ts';
import { didYouMean, unknownSubcommandError, UsageError } from '../usage.ts';

export async function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.fault);
  const [verb, ...rest] = parsed.positionals;
  const asJson = parsed.values.json === true;
  switch (verb) {
    case 'add':
      return add(parsed, rest, asJson);
    case 'list':
      return list(parsed, rest, asJson);
    case 'heal':
      return heal(parsed, rest, asJson);
    case 'drop':
      return drop(parsed, rest, asJson);
    default: {
      const verbs = ['add', 'list', 'heal', 'drop'];
      const advice = didYouMean(verb ?? '', [...verbs, ...faultWords], (word) =>
        verbs.includes(word) ? `"${word}"` : `"add ${word}"`,
      );
      if (advice === '') throw unknownSubcommandError('fault', verb, verbs);
      throw new UsageError(`fault has no "${verb}"${advice}`);
    }
  }
}

async function add(parsed: ArgumentsOf<'fault'>, rest: readonly string[], asJson: boolean): Promise<number> {
  const [name, ...extraArgs] = rest;
  if (name === undefined) throw new UsageError('fault add needs a kind of fault');
  if (extraArgs.length > 0) throw new UsageError(`fault add takes one kind of fault, not "${rest.join(' ')}"`);
  if (name === 'freeze') return freeze(parsed);
  const kind = parseFaultKind(name, parsed);
  if (kind === 'power-loss') return simulatePowerLoss(parsed, asJson);
  const fault = buildFaultFromOptions(kind, brokerOf(parsed), withMenuDefaults(name, parsed));
  await confirmDrillEnd(parsed);
  const active = await sendRequestToRunningCluster(selectDataDirOfFolder(parsed), 'fault.add', { fault });
  console.log(
    asJson
      ? JSON.stringify(active)
      : `${active.id}  ${describeFault(fault, readNodeNamer(selectDataDirOfFolder(parsed)))}`,
  );
  return 0;
}

/** A freeze is a state of the process and not a fault, so `broker resume` ends it. */
async function freeze(parsed: ArgumentsOf<'fault'>): Promise<number> {
  const foreign = Object.keys(parsed.values).find(
    (each) => !['cluster', 'data', 'json', 'yes', 'broker'].includes(each),
  );
  if (foreign !== undefined) throw new UsageError(`fault freeze does not take --${foreign}; it takes --broker`);
  const brokerId = brokerOf(parsed);
  await confirmDrillEnd(parsed);
  await actOnBrokers('freeze', [brokerId], selectDataDirOfFolder(parsed), parsed.values.json === true);
  console.error(`highwater: "highwater broker resume ${brokerId}" ends the freeze`);
  return 0;
}

async function simulatePowerLoss(parsed: ArgumentsOf<'fault'>, asJson: boolean): Promise<number> {
  const given = parsed.values.broker;
  const directory = selectDataDirOfFolder(parsed);
  const torn = parsed.values.torn === true;
  const ids =
    given === 'all'
      ? listNodes(await fetchRunningClusterView(directory))
          .filter((broker) => broker.pid !== null)
          .map((broker) => broker.id)
      : (given ?? '').split(',').map((each) => parseBrokerId(each));
  if (ids.length === 0) throw new ClusterError('BROKER_NOT_RUNNING', 'no broker is running', 'start one first');
  await confirmDrillEnd(parsed);
  await Promise.all(
    ids.map((brokerId) => sendRequestToRunningCluster(directory, 'broker.powerLoss', { brokerId, torn })),
  );
  console.log(
    asJson
      ? JSON.stringify({ brokers: ids, done: 'power-loss' })
      : ids.map((id) => `${readNodeNamer(directory)(id)} lost power`).join('\n'),
  );
  return 0;
}

async function list(parsed: ArgumentsOf<'fault'>, rest: readonly string[], asJson: boolean): Promise<number> {
  if (rest.length > 0) throw new UsageError(`fault list takes options only, not "${rest.join(' ')}"`);
  const view = await fetchRunningClusterView(selectDataDirOfFolder(parsed));
  const { faults } = view;
  console.log(asJson ? JSON.stringify(faults) : faults.length === 0 ? 'no fault is active' : formatFaultTable(view));
  return 0;
}

/** Removes the given faults, or all faults except the hidden fault of an incident exercise. */
async function heal(parsed: ArgumentsOf<'fault'>, ids: readonly string[], asJson: boolean): Promise<number> {
  const all = parsed.values.all === true || (ids.length === 1 && ids[0] === 'all');
  if (!all && ids.length === 0) throw new UsageError('fault heal needs a fault id or --all');
  const directory = selectDataDirOfFolder(parsed);
  await confirmDrillEnd(parsed);
  let count = ids.length;
  if (all) ({ cleared: count } = await sendRequestToRunningCluster(directory, 'fault.clearAll', {}));
  else for (const faultId of ids) await sendRequestToRunningCluster(directory, 'fault.clear', { faultId });
  console.log(asJson ? JSON.stringify({ healed: count }) : `${count} fault${count === 1 ? '' : 's'} healed`);
  return 0;
}

/** Discards the request or response that an injected `hold` fault is delaying, and closes its connection. */
async function drop(parsed: ArgumentsOf<'fault'>, ids: readonly string[], asJson: boolean): Promise<number> {
  const [faultId, ...extraArgs] = ids;
  if (faultId === undefined || extraArgs.length > 0) throw new UsageError('fault drop needs exactly one fault id');
  await confirmDrillEnd(parsed);
  await sendRequestToRunningCluster(selectDataDirOfFolder(parsed), 'fault.drop', { faultId });
  console.log(asJson ? JSON.stringify({ dropped: faultId }) : 'message dropped; its connection was closed');
  return 0;
}

export function formatFaultTable(view: Pick<ClusterView, 'faults' | 'controllers'>): string {
  return formatTable(
    ['fault', 'what', 'since'],
    view.faults.map((active) => [
      active.id,
      describeActiveFault(active, nodeNamerOf(view)),
      new Date(active.sinceWallMs).toISOString(),
    ]),
  );
}

function brokerOf(parsed: ArgumentsOf<'fault'>): number {
  const given = parsed.values.broker;
  if (given === undefined) throw new UsageError('fault add needs --broker ID');
  return parseBrokerId(given);
}

function parseBrokerId(value: string): number {
  if (!/^\d+$/.test(value)) throw new UsageError(`--broker must be the id of a broker, not "${value}"`);
  return Number(value);
}
