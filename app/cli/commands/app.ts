// `highwater app`: starts a cluster with a demo workload and opens the UI in a browser. With --no-cluster it starts
// only the app, for use with external clusters.

import { openInBrowser } from '../../browser/open-page.ts';
import { startUiServer } from '../../browser/server.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { openApp, prepareApp, type OpenedApp } from '../../../main/host/app.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { releaseMemoryWhenIdle, supervisorIdleGcThresholdBytes } from '../../../main/runtime/node/idle-memory.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { defaultDemoPerSecond } from '../../../main/contract/demo-limits.ts';
import { decideLaunch } from '../launch-choices.ts';
import { integerOption, rendererDir } from '../options.ts';
import { parseArguments } from '../parse-options.ts';
import {
  isEphemeral,
  prepareClusters,
  printStartupWarnings,
  getVersionsAndPid,
  formatClusterReadyJson,
  formatClusterReadyText,
  createShutdownSignal,
  withJsonErrorReporting,
} from './up.ts';
import { guardThrottles } from '../throttle-guard.ts';
import { printLaterStartReports } from '../output/start-reports.ts';

export function run(args: string[]): Promise<number> {
  return withJsonErrorReporting(args, () => runApp(parseArguments(args, commands.app)));
}

async function runApp(parsed: ArgumentsOf<'app'>): Promise<number> {
  const asJson = parsed.values.json === true;
  const port = integerOption(parsed, 'port') ?? 0;
  const end = createShutdownSignal(parsed);
  // For this command, --port is the UI's port and --cluster-port is the brokers'.
  const { port: _uiPort, ...values } = parsed.values;
  const clusterPort = parsed.values['cluster-port'];
  const given = { ...parsed, values: clusterPort === undefined ? values : { ...values, port: clusterPort } };
  const onlyExternal = parsed.values['no-cluster'] === true;
  // A program that waits for the cluster's addresses relies on the exit code.
  const prepare = asJson && !onlyExternal ? prepareApp : openApp;
  const { engine, workspaces, failure } = await prepareClusters<OpenedApp>(prepare, given, {
    portOption: '--cluster-port',
    defaults: { prefersQuickRejoin: true },
  });
  const ui = await startUiServer(workspaces, { port, rendererDir }).catch(async (error: unknown) => {
    await workspaces.close();
    const message = `the page can't be served on port ${port}: ${errorMessage(error)}`;
    throw new ClusterError(
      'PORT_TAKEN',
      message,
      'choose another one with --port, or omit --port to use a free one',
      error,
    );
  });
  guardThrottles(end, workspaces);
  const open = (route = ''): (() => void) =>
    parsed.values['no-open'] === true ? () => undefined : openInBrowser(`${ui.oneTimeUrl()}${route}`);
  let removeRedirectFile: () => void = () => undefined;
  releaseMemoryWhenIdle(supervisorIdleGcThresholdBytes);
  const endReports = asJson ? null : printLaterStartReports(workspaces, (report) => report === engine?.report);
  try {
    const { startsCluster, startsDemo, question } = decideLaunch(parsed.values, workspaces, engine);
    if (!startsCluster || engine === null) {
      await workspaces.releaseHome(question);
      if (!onlyExternal) workspaces.setUiUrl(ui.url);
      void workspaces.resume({ onlyExternal });
      removeRedirectFile = open('#/workspaces');
      console.log(
        asJson ? JSON.stringify({ ...getVersionsAndPid(), uiUrl: ui.url }) : `Highwater is at ${ui.url}#/workspaces`,
      );
      if (startsCluster) reportStartFailure(failure);
      else if (question !== null)
        console.log(`The start can delete records:\n${question}\nConfirm it in the app, or add --yes.`);
      else if (!onlyExternal)
        console.log('The cluster stays stopped, as you left it. Start it on the Clusters screen.');
      await end.whenRequested;
      return 0;
    }
    const started = workspaces.startHome().catch((error: unknown) => {
      if (asJson) throw error;
      if (workspaces.homeStatus().state === 'failed') reportStartFailure(error);
      return null;
    });
    workspaces.setUiUrl(ui.url);
    void workspaces.resume();
    removeRedirectFile = open();
    if (!asJson) console.log(`Highwater is at ${ui.url}`);
    const ready = await Promise.race([started, end.whenRequested.then(() => null)]);
    if (ready !== null) {
      const { readyMs } = ready;
      printStartupWarnings(engine, given, '--cluster-port');
      if (parsed.values.services === true)
        await engine.declaredServices.startWithConsent(async () => parsed.values['replace-containers'] === true);
      console.log(
        asJson
          ? formatClusterReadyJson(engine, readyMs, ui.url)
          : formatClusterReadyText(engine, readyMs, ui.url, isEphemeral(parsed)),
      );
      if (startsDemo) {
        await engine
          .startDemo(defaultDemoPerSecond, { opensWindow: parsed.values['no-open'] !== true })
          .catch((error: unknown) => console.error('demo workload:', error));
      } else if (!asJson && engine.wasDemoStopped) {
        console.log('The demo workload stays stopped, as you left it. Start it in the Traffic panel.');
      }
    }
    await end.whenRequested;
    if (!asJson) console.log('Shutting down…');
    return 0;
  } finally {
    endReports?.();
    removeRedirectFile();
    await ui.close();
    await workspaces.close();
    end.release();
  }
}

function reportStartFailure(error: unknown): void {
  console.error(`highwater: the cluster was not started: ${errorMessage(error)}`);
  console.error('  the app is open, and its Clusters screen shows what you can do; press Ctrl-C to quit');
}
