// `highwater up`: runs a cluster in the foreground. With --json it prints one line of JSON on stdout: the addresses
// once the cluster is ready, or the error.

import { describeNodeCounts, listNodes } from '../../../main/core/nodes.ts';
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatBrokerEngine } from '../../../main/core/settings/broker-engine.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { highwaterVersion } from '../../../main/core/version.ts';
import type { UiServer } from '../../browser/server.ts';
import { prepareApp, type AppOptions, type OpenedApp } from '../../../main/host/app.ts';
import { externalBootstrapServers } from '../../../main/cluster/supervisor/topology.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { describeStrayLogs } from '../../../main/core/partitions/stray-logs.ts';
import type { Engine } from '../../../main/host/local-cluster/engine.ts';
import type { EngineOptions } from '../../../main/host/local-cluster/engine-options.ts';
import { findFreePortRange, listNodePorts } from '../../../main/host/workspaces/port-ranges.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { releaseMemoryWhenIdle, supervisorIdleGcThresholdBytes } from '../../../main/runtime/node/idle-memory.ts';
import { confirmCutsOnTerminal, confirmOnTerminal, warnOnce } from '../confirm-risks.ts';
import { createStdioConsole } from '../console.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { parseEngineOptions } from '../engine-options.ts';
import { listEphemeralPortWarnings } from '../ephemeral-ports.ts';
import { watchStdinClose, watchParentExit } from '../parent-watch.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import {
  brokerScript,
  integerOption,
  resolveDataDir,
  rendererDir,
  resolveWorkspacesDir,
  readEnvironmentVariable,
  rejectCombinedOptions,
} from '../options.ts';
import { parseArguments } from '../parse-options.ts';
import { formatChangeLines } from '../output/project.ts';
import { createServicePrinter, describeServiceState } from '../output/services.ts';
import { metricsUrl } from '../output/metrics-url.ts';
import { formatPlaintextPortNoticeLines, formatSecuredListenerLines } from '../output/secured.ts';
import { formatExternalListenerLines } from '../output/external.ts';
import { isClusterError, UsageError } from '../usage.ts';
import { guardThrottles } from '../throttle-guard.ts';
import { listPortNotes } from '../port-notes.ts';
import { drillArgument, growProjectArgument, temporaryArgument } from '../run/cluster-process.ts';
import type { Project } from '../../../main/project/project.ts';

export function run(args: string[]): Promise<number> {
  const grows = args[0] === growProjectArgument;
  return withJsonErrorReporting(args, async () => {
    const parsed = parseArguments(
      args.slice(grows ? 1 : 0).filter((each) => each !== temporaryArgument && each !== drillArgument),
      commands.up,
    );
    const adaptProject = grows ? (await import('../../../main/project/grow-project.ts')).growProject : undefined;
    return runCluster(parsed, {
      adaptProject,
      isTemporary: args.includes(temporaryArgument),
      isForDrill: args.includes(drillArgument),
    });
  });
}

/**
 * Runs `action`. If it fails and --json was given, also prints the error as a JSON line on stdout. The human-readable
 * message still goes to stderr.
 */
export async function withJsonErrorReporting(args: string[], action: () => Promise<number>): Promise<number> {
  try {
    return await action();
  } catch (error) {
    if (args.includes('--json')) console.log(failureLine(error));
    throw error;
  }
}

/**
 * Returns the shutdown signal. It fires on Ctrl-C or another termination signal, when the parent exits (--with-parent),
 * or when stdin closes (--with-stdin).
 */
export function createShutdownSignal(parsed: ArgumentsOf<'up'>): ReturnType<typeof listenForShutdownSignals> {
  const end = listenForShutdownSignals();
  if (parsed.values['with-parent'] === true) watchParentExit(() => end.request());
  if (parsed.values['with-stdin'] === true) watchStdinClose(() => end.request());
  return end;
}

async function runCluster(
  parsed: ArgumentsOf<'up'>,
  options: Pick<PrepareOptions, 'adaptProject' | 'isTemporary' | 'isForDrill'>,
): Promise<number> {
  const asJson = parsed.values.json === true;
  const end = createShutdownSignal(parsed);
  const { engine, workspaces } = await prepareClusters(prepareApp, parsed, {
    defaults: { onServiceLine: createServicePrinter() },
    confirmCuts: confirmCutsOnTerminal(createStdioConsole()),
    ...options,
  });
  let ui: UiServer | null = null;
  try {
    releaseMemoryWhenIdle(supervisorIdleGcThresholdBytes);
    const startsServices = await confirmServices(engine, parsed);
    const { readyMs } = await Promise.race([workspaces.startHome(), end.whenRequested.then(() => ({ readyMs: -1 }))]);
    if (readyMs >= 0) {
      if (parsed.values.ui === true) {
        const { startUiServer } = await import('../../browser/server.ts');
        ui = await startUiServer(workspaces, { port: 0, rendererDir });
        workspaces.setUiUrl(ui.url);
        guardThrottles(end, workspaces);
      }
      const uiUrl = ui?.url ?? null;
      printStartupWarnings(engine, parsed);
      // Pulling an image can take minutes, and must not delay Ctrl-C.
      const started = startsServices ? startServices(engine, parsed) : Promise.resolve();
      if (await Promise.race([started.then(() => true), end.whenRequested.then(() => false)]))
        console.log(
          asJson
            ? formatClusterReadyJson(engine, readyMs, uiUrl)
            : formatClusterReadyText(engine, readyMs, uiUrl, isEphemeral(parsed)),
        );
      await end.whenRequested;
    }
    if (!asJson) console.log('Shutting down…');
    return 0;
  } finally {
    await ui?.close();
    await workspaces.close();
    end.release();
  }
}

async function confirmServices({ declaredServices, directory }: Engine, parsed: ArgumentsOf<'up'>): Promise<boolean> {
  if (parsed.values['no-services'] === true || declaredServices.ofLaunch.length === 0) return false;
  const { confirmServicesOfUp } = await import('../confirm-services.ts');
  return confirmServicesOfUp(createStdioConsole(), declaredServices.ofLaunch, directory, parsed);
}

async function startServices({ declaredServices }: Engine, { values }: ArgumentsOf<'up'>): Promise<void> {
  const { askAboutServices } = await import('../confirm-services.ts');
  await declaredServices.startWithConsent(
    async (question) =>
      values['replace-containers'] ?? (await askAboutServices(createStdioConsole(), question, values)) === true,
  );
}

type PrepareOptions = {
  /** The option that error messages suggest for choosing another broker port. */
  readonly portOption?: string;
  /** The options that depend on the command. */
  readonly defaults?: Pick<EngineOptions, 'prefersQuickRejoin' | 'onServiceLine'>;
  readonly confirmCuts?: (cuts: string) => Promise<boolean>;
  readonly adaptProject?: ((project: Project) => Project) | undefined;
  /** Whether the cluster runs only for one command or drill. */
  readonly isTemporary?: boolean;
  readonly isForDrill?: boolean;
};

/** Prepares the cluster that the command line describes, and creates the manager of all the app's clusters. */
export async function prepareClusters<App extends OpenedApp>(
  open: (options: AppOptions) => Promise<App>,
  parsed: ArgumentsOf<'up'>,
  {
    portOption = '--port',
    defaults,
    confirmCuts,
    adaptProject,
    isTemporary = false,
    isForDrill = false,
  }: PrepareOptions,
): Promise<App> {
  rejectCombinedOptions(parsed, 'services', 'no-services');
  if (parsed.values.services === true && parsed.values.file === undefined)
    throw new UsageError('--services needs --file, with the project file that declares them');
  const confirm = confirmOnTerminal(createStdioConsole(), 'cluster', parsed.values);
  const given = await parseEngineOptions(parsed, resolveDataDir(parsed), confirm, confirmCuts, adaptProject);
  const containers = { isTemporary, isForDrill, allowsExternal: parsed.values['allow-external'] === true };
  const engine = { ...given, ...defaults, containers, brokerScript };
  const isRootEphemeral = engine.ephemeral === true;
  // With --ephemeral, clusters that the user adds in the app are saved in a temporary directory. It is not created
  // until the first one is added, so that a killed process does not leave an empty directory behind.
  const root = isRootEphemeral ? join(tmpdir(), `highwater-workspaces-${randomUUID()}`) : resolveWorkspacesDir();
  const notes = listPortNotes({
    option: portOption,
    port: integerOption(parsed, 'port'),
    hadCluster: existsSync(join(engine.dataDir, 'highwater', 'cluster.json')),
    projectRegistryPort: engine.project?.project.cluster.schemaRegistryPort,
  });
  try {
    const app = await open({ engine, root, isRootEphemeral });
    // A program that reads --json takes its addresses from there.
    if (parsed.values.json !== true) notes.forEach(warnOnce);
    return app;
  } catch (error) {
    if (!isClusterError(error) || error.code !== 'PORT_TAKEN') throw error;
    const free = await findFreePortRange(nodeRuntime().network, engine.brokers ?? 3, await listSavedPorts());
    const advice = `${portOption} ${free} is free; ${portOption} 0 picks any`;
    throw new ClusterError('PORT_TAKEN', error.message, advice, error);
  }
}

/** The ports of a stopped cluster are free now, but a cluster that took them would keep it from starting. */
async function listSavedPorts(): Promise<Set<number>> {
  const { listSavedClusters } = await import('../target/saved-clusters.ts');
  return new Set(listSavedClusters().clusters.flatMap(({ ports }) => ports));
}

/**
 * Prints the warnings of the start's report, any stray logs, and a warning
 * if `portOption` chose ports in the ephemeral range.
 */
export function printStartupWarnings(engine: Engine, parsed: ArgumentsOf<'up'>, portOption = '--port'): void {
  const { report, supervisor } = engine;
  const strays = engine
    .view()
    .events.flatMap(({ entry }) => (entry.kind === 'log.stray' ? [describeStrayLogs(entry)] : []));
  const chosenPorts = (integerOption(parsed, 'port') ?? 0) === 0 ? [] : listNodePorts(supervisor.topology);
  if (
    isEphemeral(parsed) &&
    parsed.values.data === undefined &&
    readEnvironmentVariable('HIGHWATER_DATA') !== undefined
  )
    console.error(
      `highwater: --ephemeral does not use HIGHWATER_DATA; give other commands --data ${engine.view().dataDir}`,
    );
  const portWarnings = listEphemeralPortWarnings(portOption, chosenPorts);
  for (const warning of [...(report?.warnings ?? []), ...strays, ...portWarnings]) warnOnce(warning);
}

export const isEphemeral = (parsed: ArgumentsOf<'up'>): boolean => parsed.values.ephemeral === true;

/** The Apache Kafka version whose protocol and file formats the brokers implement. */
const kafkaVersion = '4.3.1';

function failureLine(error: unknown): string {
  const message = errorMessage(error);
  if (isClusterError(error)) return JSON.stringify({ error: { code: error.code, message, advice: error.advice } });
  const code = error instanceof UsageError ? 'BAD_OPTION' : 'FAILED';
  return JSON.stringify({ error: { code, message, advice: null } });
}

/** Returns the versions and the process id, for the JSON line that --json prints at startup. */
export function getVersionsAndPid(): { version: string; kafkaVersion: string; supervisorPid: number } {
  return { version: highwaterVersion, kafkaVersion, supervisorPid: process.pid };
}

/**
 * Returns the JSON line that --json prints when the cluster is ready. Other programs parse it, so its fields must stay
 * stable.
 */
export function formatClusterReadyJson(engine: Engine, readyMs: number, uiUrl: string | null): string {
  const view = engine.view();
  const { composeVariables } = engine.declaredServices;
  return JSON.stringify({
    ...getVersionsAndPid(),
    ...(view.engine?.name === 'apache-kafka' ? { kafkaVersion: view.engine.version } : {}),
    engine: view.engine,
    clusterId: view.clusterId,
    bootstrap: view.bootstrap,
    securedBootstrap: view.secured?.bootstrap ?? null,
    schemaRegistryUrl: view.schemaRegistryUrl ?? null,
    externalBootstrap: externalBootstrapServers(engine.supervisor.topology),
    securedSchemaRegistryUrl: view.securedSchemaRegistryUrl ?? null,
    dataDir: view.dataDir,
    ...(Object.keys(composeVariables).length > 0 && { composeVariables }),
    uiUrl,
    readyMs,
    report: engine.report,
    ...(engine.projectReport === null ? {} : { project: engine.projectReport }),
    brokers: view.brokers.map(({ id, pid, host, port, controllerPort, metricsPort, logDir }) => ({
      id,
      pid,
      host,
      port,
      controllerPort,
      metricsUrl: metricsUrl(metricsPort),
      logDir,
    })),
    controllers: view.controllers?.map(({ id, pid, host, port, metricsPort, logDir }) => ({
      id,
      pid,
      host,
      port,
      metricsUrl: metricsUrl(metricsPort),
      logDir,
    })),
  });
}

export function formatClusterReadyText(
  engine: Engine,
  readyMs: number,
  uiUrl: string | null,
  wasEphemeralRequested: boolean,
): string {
  const view = engine.view();
  const count = view.brokers.length;
  const services = engine.declaredServices.list().map((each) => `${each.name} (${describeServiceState(each)})`);
  return [
    `Highwater is ready: ${describeNodeCounts(count, view.controllers?.length)} in ${(readyMs / 1000).toFixed(2)} s`,
    `  bootstrap  ${view.bootstrap}`,
    ...(view.controllers === undefined
      ? []
      : [`  quorum     ${view.controllers.map(({ id, host, port }) => `${id}@${host}:${port}`).join(',')}`]),
    ...formatSecuredListenerLines(view.secured),
    ...(view.schemaRegistryUrl ? [`  schemas    ${view.schemaRegistryUrl}`] : []),
    ...(view.securedSchemaRegistryUrl && view.securedSchemaRegistryUrl !== view.schemaRegistryUrl
      ? [`  secured    ${view.securedSchemaRegistryUrl} (schemas)`]
      : []),
    ...formatPlaintextPortNoticeLines(view.secured),
    ...formatExternalListenerLines(engine.supervisor.topology),
    `  data       ${view.dataDir}${view.ephemeral ? ' (deleted on shutdown)' : wasEphemeralRequested ? ' (kept: it already held a cluster)' : ''}`,
    `  engine     ${formatBrokerEngine(view.engine)}`,
    ...(view.engine?.name === 'apache-kafka'
      ? []
      : [
          `  metrics    ${listNodes(view)
            .map((broker) => metricsUrl(broker.metricsPort) ?? `none for broker ${broker.id}`)
            .join(' ')}`,
        ]),
    `  profile    ${view.profile}${view.profile === 'laptop' ? ' (short timeouts; --profile kafka for Kafka’s own)' : ''}`,
    ...(view.quickRejoin?.isOn === true ? ['  groups     quick rejoin (--no-quick-rejoin for Kafka’s rules)'] : []),
    ...(count < 3
      ? [`  note       with ${count} broker${count === 1 ? '' : 's'}, internal topics have replication factor ${count}`]
      : []),
    ...formatChangeLines(engine.report?.changes ?? [], engine.projectReport !== null),
    ...(services.length === 0 ? [] : [`  services   ${services.join(', ')}`]),
    ...(uiUrl === null ? [] : [`  UI         ${uiUrl}`]),
    'Press Ctrl-C to shut it down.',
  ].join('\n');
}
