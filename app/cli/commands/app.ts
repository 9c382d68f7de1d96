// `highwater app`: a cluster with the UI in a browser and a demo workload, so that there is something to see; or only the
// app, for clusters elsewhere.

import { openInBrowser } from '../../browser/open-page.ts';
import { serveUi } from '../../browser/server.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { releaseMemoryWhenIdle, supervisorFloorBytes } from '../../../main/runtime/node/idle-memory.ts';
import { endSignal } from '../end-signal.ts';
import { clusterOptions, integer, parse, rendererDir } from '../options.ts';
import { isEphemeral, prepareClusters, readyText } from './up.ts';

const demoMessagesPerSecond = 200;

export async function run(args: string[]): Promise<number> {
  const parsed = parse(args, {
    ...clusterOptions,
    'no-open': { type: 'boolean' },
    'no-demo': { type: 'boolean' },
    'no-cluster': { type: 'boolean' },
    'cluster-port': { type: 'string' },
  });
  const port = integer(parsed, 'port') ?? 0;
  const end = endSignal();
  // Here --port is the UI's; the brokers' is --cluster-port.
  const { port: _uiPort, ...values } = parsed.values;
  const given = { ...parsed, values: { ...values, port: parsed.values['cluster-port'] } };
  const { engine, workspaces } = await prepareClusters(given, '--cluster-port');
  workspaces.onShutdownAsked(() => end.now());
  const ui = await serveUi(workspaces, { port, rendererDir }).catch(async (error: unknown) => {
    await workspaces.close();
    const message = `the page can't be served on port ${port}: ${errorMessage(error)}`;
    throw new ClusterError(
      'PORT_TAKEN',
      message,
      'choose another one with --port, or leave it out for a free one',
      error,
    );
  });
  const open = (place = ''): (() => void) =>
    parsed.values['no-open'] === true ? () => undefined : openInBrowser(`${ui.urlForOnce()}${place}`);
  let forgetEntry: () => void = () => undefined;
  releaseMemoryWhenIdle(supervisorFloorBytes);
  try {
    if (parsed.values['no-cluster'] === true) {
      // Prepared, as the others in the list are: somebody may start it there.
      await workspaces.handlers['workspaces.stop']({ id: workspaces.homeId });
      forgetEntry = open('#/workspaces');
      console.log(`Highwater is at ${ui.url}#/workspaces`);
      await end.whenAsked;
      return 0;
    }
    const started = workspaces.startHome();
    workspaces.setUiUrl(ui.url);
    forgetEntry = open();
    console.log(`Highwater is at ${ui.url}`);
    const ready = await Promise.race([started, end.whenAsked.then(() => null)]);
    if (ready !== null) {
      console.log(readyText(engine, ready.readyMs, ui.url, isEphemeral(parsed)));
      if (parsed.values['no-demo'] !== true) {
        await engine
          .startWorkload(demoMessagesPerSecond)
          .catch((error: unknown) => console.error('demo workload:', error));
      }
      await end.whenAsked;
    }
    console.log('Shutting down…');
    return 0;
  } finally {
    forgetEntry();
    await ui.close();
    await workspaces.close();
    end.release();
  }
}
