// `highwater status`: shows the brokers, quorum and partitions of a running cluster.

import {
  judgeCluster,
  nameOutage,
  reportClusterStatus,
  tallyPartitions,
} from '../../../main/contract/cluster-status.ts';
import type { DeclaredService } from '../../../main/contract/declared-services.ts';
import { formatBrokerEngine } from '../../../main/core/settings/broker-engine.ts';
import { formatDuration, plural } from '../../../main/core/text/format.ts';
import { isInternalTopic } from '../../../main/core/partitions/internal-topics.ts';
import { listResults, toPublicResult } from '../../../main/contract/stored-results.ts';
import type { BrokerView, ClusterView } from '../../../main/contract/views.ts';
import { listServiceTroubles } from '../../../main/results/history/service-trouble.ts';
import { nodeProcesses } from '../../../main/runtime/node/node-processes.ts';
import { fetchRunningClusterView, sendRequestToRunningCluster } from '../running.ts';
import { commands } from '../command-table.ts';
import { parseArguments } from '../parse-options.ts';
import { formatFaultTable } from './fault.ts';
import { metricsUrl } from '../output/metrics-url.ts';
import { formatSecuredListenerLines } from '../output/secured.ts';
import { describeServiceState, listServiceProblems } from '../output/services.ts';
import { formatTable } from '../output/table.ts';
import { escapeToOneLine } from '../output/terminal.ts';
import { selectTargetOfFolder, warnAboutOtherCluster } from '../target/project-cluster.ts';
import type { ClusterTarget } from '../target/select-target.ts';

export async function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.status);
  const target = selectTargetOfFolder(parsed);
  const warning = target.kind === 'local' ? warnAboutOtherCluster(parsed, target.dataDir) : null;
  if (warning !== null) console.error(`highwater: ${warning}`);
  const view = await fetchView(target);
  const declared = target.kind === 'local' && view.declaredServices?.length ? await fetchDeclared(target.dataDir) : [];
  for (const { what, reason } of view.external?.gaps ?? []) console.error(`highwater: unknown: ${what} (${reason})`);
  console.log(
    parsed.values.json === true ? JSON.stringify(clusterStatusJson(view, declared)) : statusText(view, declared),
  );
  return 0;
}

async function fetchView(target: ClusterTarget): Promise<ClusterView> {
  if (target.kind === 'local') return fetchRunningClusterView(target.dataDir);
  const { connectToCluster } = await import('../open-cluster.ts');
  const { cluster, client } = await connectToCluster(target, { readOnly: true });
  await cluster.confirmBrokers();
  return (await client.request('cluster.snapshot', {}).finally(() => cluster.stop())).view;
}

const fetchDeclared = async (dataDir: string) =>
  (await sendRequestToRunningCluster(dataDir, 'services.list', {})).services;

/** Lists every declared service, even one that is stopped or has not connected, and then the others. */
function listServicesJson({ services = [], declaredServices = [] }: ClusterView, declared: readonly DeclaredService[]) {
  const observed = services.map(({ exitedMs: _exitedMs, ...service }) => service);
  const ofDeclared = declaredServices.map((service) => {
    const { program = null, clients = [] } = observed.find(({ name }) => name === service.name) ?? {};
    const { state, problem, isTraffic } = declared.find(({ name }) => name === service.name) ?? {};
    return { ...service, program, clients, isDeclared: true, state, problem, isTraffic };
  });
  return [...ofDeclared, ...observed.filter((each) => !ofDeclared.some(({ name }) => name === each.name))];
}

/** The output of `status --json`. */
export function clusterStatusJson(view: ClusterView, declared: readonly DeclaredService[] = []) {
  const processes = nodeProcesses();
  const isExternal = view.external !== null;
  const describeNode = (broker: BrokerView) => ({
    id: broker.id,
    pid: broker.pid,
    alive: isExternal ? broker.process === 'running' : broker.pid !== null && processes.isAlive(broker.pid),
    process: broker.process,
    role: broker.isController ? 'controller' : 'broker',
    registration: broker.registration,
    rack: broker.rack,
    host: broker.host,
    port: broker.port,
    controllerPort: broker.controllerPort,
    metricsUrl: metricsUrl(broker.metricsPort),
    rss:
      broker.pid === null
        ? isExternal
          ? null
          : 0
        : (processes.residentBytes(broker.pid) ?? broker.residentBytes ?? 0),
    problem: broker.problem,
  });
  return {
    clusterId: view.clusterId,
    bootstrap: view.bootstrap,
    secured: view.secured,
    dataDir: view.dataDir,
    profile: view.profile,
    quickRejoin: view.quickRejoin?.isOn === true,
    engine: view.engine ?? null,
    ...reportClusterStatus(view),
    brokers: view.brokers.map(describeNode),
    controllers: view.controllers?.map((each) => ({
      ...describeNode(each),
      role: each.isController ? 'active' : 'standby',
    })),
    quorum: {
      leader: view.quorum.leaderId,
      epoch: view.external !== null && view.quorum.nodes.length === 0 ? null : view.quorum.epoch,
      highWatermark: view.quorum.highWatermark,
      nodes: view.quorum.nodes,
    },
    partitions: view.partitions.map((partition) => ({
      topic: partition.topic,
      partition: partition.partition,
      leader: partition.leader,
      leaderEpoch: partition.leaderEpoch,
      replicas: partition.replicas.map((replica) => replica.brokerId),
      isr: partition.inSyncReplicas,
      logEndOffset: partition.logEndOffset,
      highWatermark: partition.highWatermark,
    })),
    faults: view.faults,
    results: listResults(view).map(toPublicResult),
    // Only a local cluster knows the processes of its clients.
    services: isExternal ? null : listServicesJson(view, declared),
    groups: view.groups.map((group) => ({
      groupId: group.groupId,
      state: group.state,
      members: group.areMembersHidden === true ? null : group.members.length,
      lag: group.totalLag,
    })),
  };
}

/** A client that the brokers refuse already has a line. */
function describeServiceTroubles(view: ClusterView): string[] {
  return listServiceTroubles({ facts: view, groups: view.groups, brokers: view.brokers })
    .filter(({ state }) => state !== 'refused')
    .map(({ sentence }) => escapeToOneLine(sentence));
}

const listedServicesMax = 10;

function describeServices({ services = [] }: ClusterView, declared: readonly DeclaredService[]): string[] {
  const others = services.filter((each) => !each.isFinishedCommand && !declared.some(({ name }) => name === each.name));
  const names = [
    ...declared.map((each) => `${each.name}${each.state === 'running' ? '' : ` (${describeServiceState(each)})`}`),
    ...others.map(({ name, exitedMs }) => `${name}${exitedMs === null ? '' : ' (exited)'}`),
  ];
  const rest = names.length > listedServicesMax ? ` and ${names.length - listedServicesMax} more: see --json` : '';
  return names.length === 0
    ? []
    : [escapeToOneLine(`services: ${names.slice(0, listedServicesMax).join(', ')}${rest}`)];
}

function describeLatestResult(view: ClusterView): string[] {
  const result = listResults(view).at(-1);
  if (result === undefined) return [];
  const age = result.isFinal ? `${formatDuration(Math.max(0, view.wallMs - result.startWallMs))} ago` : 'in progress';
  return [`latest failure (${age}): ${escapeToOneLine(result.headline ?? result.summary)}`];
}

export function statusText(view: ClusterView, declared: readonly DeclaredService[] = []): string {
  const status = clusterStatusJson(view);
  const megabytes = (bytes: number | null) => (bytes === null ? '–' : `${Math.round(bytes / 1024 / 1024)} MB`);
  const known = (value: number | null) => (value === null ? '–' : String(value));
  // An internal partition matters if it cannot take the commits and transactions of clients.
  const isListed = view.partitions.map(
    ({ topic, leader, inSyncReplicas, inSyncMin = 1, replicas }) =>
      !isInternalTopic(topic) || leader < 0 || inSyncReplicas.length < Math.min(inSyncMin, replicas.length),
  );
  const unlisted = status.partitions.filter((_, index) => !isListed[index]);
  const lagging = unlisted.filter(({ isr, replicas }) => isr.length < replicas.length).length;
  const unlistedText = `${plural(unlisted.length, 'internal partition')} with a leader${lagging === 0 ? '' : ` (${lagging} under-replicated)`}: see --json`;
  // The JSON keeps the five states that scripts know.
  const verdict = judgeCluster({ facts: view, brokers: view.brokers, partitions: tallyPartitions(view.partitions) });
  const state = nameOutage(verdict.status) ?? status.state;
  const hasRacks = status.brokers.some(({ rack }) => rack !== null);
  return [
    `${state}  ${status.bootstrap}  profile ${status.profile ?? '–'}${status.quickRejoin ? '  quick rejoin' : ''}  cluster ${status.clusterId}${status.engine === null ? '' : `  ${formatBrokerEngine(status.engine)}`}`,
    ...(status.notes.length === 0 ? [] : [status.notes.join('; ')]),
    ...(view.stuckClients ?? []).map(({ sentence }) => escapeToOneLine(sentence)),
    ...describeServices(view, declared),
    ...listServiceProblems(declared),
    ...describeServiceTroubles(view),
    ...describeLatestResult(view),
    ...formatSecuredListenerLines(view.secured),
    '',
    formatTable(
      ['broker', 'pid', 'process', 'registration', 'role', 'rss', 'metrics', ...(hasRacks ? ['rack'] : [])],
      status.brokers.map((each) => [
        String(each.id),
        each.pid === null ? '–' : String(each.pid),
        each.process,
        each.registration ?? '–',
        each.role,
        megabytes(each.rss),
        each.metricsUrl ?? '–',
        ...(hasRacks ? [each.rack ?? '–'] : []),
      ]),
    ),
    ...(status.controllers === undefined
      ? []
      : [
          '',
          formatTable(
            ['controller', 'pid', 'process', 'role', 'address', 'rss', 'metrics'],
            status.controllers.map((each) => [
              String(each.id),
              known(each.pid),
              each.process,
              each.alive ? each.role : '–',
              `${each.host}:${each.port}`,
              megabytes(each.rss),
              each.metricsUrl ?? '–',
            ]),
          ),
        ]),
    '',
    `quorum: leader ${known(status.quorum.leader)}, epoch ${known(status.quorum.epoch)}, high watermark ${known(status.quorum.highWatermark)}`,
    '',
    formatTable(
      ['partition', 'leader', 'epoch', 'replicas', 'isr', 'log end', 'high watermark'],
      status.partitions
        .filter((_, index) => isListed[index])
        .map((each) => [
          `${each.topic}-${each.partition}`,
          each.leader < 0 ? 'none' : String(each.leader),
          String(each.leaderEpoch),
          each.replicas.join(','),
          each.isr.join(','),
          known(each.logEndOffset),
          known(each.highWatermark),
        ]),
    ),
    ...(unlisted.length === 0 ? [] : [`not listed: ${unlistedText}`]),
    ...(status.faults.length === 0 ? [] : ['', formatFaultTable(view)]),
  ].join('\n');
}
