// Presents one run of a container as a program. Its process is a `docker` command that starts the container, relays its
// output and exits with its code. Signals go to the engine instead, because killing that command leaves the container running.

import { errorMessage } from '../../../core/error-message.ts';
import type { Docker } from '../../../runtime/docker.ts';
import { waitAtMost } from '../../../runtime/pause.ts';
import type { ProgramExit, RunningProgram } from '../../../runtime/programs.ts';
import { NetworkError, type Network, type Runtime } from '../../../runtime/runtime.ts';
import type { ServiceConfig } from './compose-config.ts';
import { failedStopHookSentence } from './compose-hooks.ts';
import type { RouteState } from './container-routes.ts';
import { inspectContainers } from './docker.ts';

/** The caller kills the container at its own deadline and reports that, so the engine's deadline must come later. */
const stopMarginSeconds = 5;
const repeatIntervalMs = 1000;
const routePollMs = 250;
const killAttemptsMax = 5;
const killMsMax = 10_000;
const engineMarginMs = 30_000;

type ContainerRun = {
  readonly docker: Docker;
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly ports: ServiceConfig['ports'];
  readonly id: string;
  readonly stopTimeoutMs: number;
  /** The arguments of the `docker` command that runs the container in the foreground. */
  readonly words: readonly string[];
  readonly stopHooks: readonly (readonly string[])[];
  readonly inspectRoute: () => Promise<RouteState>;
  readonly hideValues: (text: string) => string;
  readonly note: (text: string) => void;
};

/** Without `-t`, the container's own setting applies, with which Podman kills it at once. */
export const stopCommand = (seconds: number): string[] => ['stop', '-t', String(seconds)];

export const stopTimeLimitMs = (seconds: number): number => seconds * 1000 + engineMarginMs;

/** Podman does not pass on the reason for a failed start, which is usually a port that another program has. */
async function findTakenPort(network: Network, ports: ServiceConfig['ports']): Promise<number | null> {
  for (const { published, protocol = 'tcp' } of ports) {
    const port = Number(published);
    if (protocol !== 'tcp' || !(port > 0)) continue;
    try {
      await (await network.listen({ host: '127.0.0.1', port }, (each) => each.destroy())).close();
    } catch (error) {
      if (error instanceof NetworkError && error.code === 'address-in-use') return port;
    }
  }
  return null;
}

/** Presents a start that is refused as a program that could not be started. */
export const refuseRun = (problem: string): RunningProgram => ({
  pid: null,
  onLine: () => undefined,
  onExit: (receive) => void Promise.resolve({ code: null, signal: null, problem }).then(receive),
  shutDown: () => undefined,
  signal: () => false,
});

export function runContainer(run: ContainerRun): RunningProgram {
  const { docker, runtime, id, ports, stopTimeoutMs, words } = run;
  const attached = docker.start(words);
  const seconds = Math.ceil(stopTimeoutMs / 1000) + stopMarginSeconds;
  const stop = () => docker.query([...stopCommand(seconds), id], { timeoutMs: stopTimeLimitMs(seconds) });
  let request: 'stop' | 'kill' | null = null;
  let hasDetached = false;
  let lastLine = '';
  attached.onLine((line) => (lastLine = line));
  const detached = new Promise<ProgramExit>((resolve) => attached.onExit(resolve)).finally(() => (hasDetached = true));

  /** A request that reaches the engine before the start has no effect, or is refused, so it is repeated. */
  const repeat = async (kind: 'stop' | 'kill'): Promise<void> => {
    request = kind;
    const isNeeded = (): boolean => !hasDetached && request === kind;
    for (const hook of kind === 'stop' ? run.stopHooks : [])
      if (isNeeded())
        await docker.query(hook, { timeoutMs: seconds * 1000 }).catch(() => run.note(failedStopHookSentence));
    for (let attempt = 1; isNeeded(); attempt++) {
      // The engine does not respond. The cluster's shutdown tries the container again.
      if (kind === 'kill' && attempt > killAttemptsMax) return void attached.signal('SIGKILL');
      await (kind === 'stop' ? stop() : docker.query(['kill', id], { timeoutMs: killMsMax })).catch(() => undefined);
      await waitAtMost(runtime.clock, repeatIntervalMs, detached);
    }
  };

  let routeProblem: string | null = null;
  const watchRoute = async (): Promise<void> => {
    for (; !hasDetached && request === null; await waitAtMost(runtime.clock, routePollMs, detached)) {
      const route = await run.inspectRoute();
      if (route.kind === 'unknown') continue;
      if (route.kind === 'open' || hasDetached || request !== null) return;
      routeProblem = route.problem;
      return repeat('kill');
    }
  };
  void watchRoute();

  /** The command also fails if the engine cannot start the container, or goes away. That is no crash of the service. */
  const findEngineProblem = async (): Promise<string | null> => {
    const [container] = await inspectContainers(docker, [id]);
    if (container === undefined || container.State.Running) {
      await stop();
      return 'Docker’s connection to the container ended, so the container was stopped.';
    }
    const reason = container.State.Error || (container.State.Status === 'created' ? lastLine : null);
    if (reason === null) return null;
    const port = await findTakenPort(runtime.network, ports);
    const cause = port === null ? '' : `It publishes port ${port}, which another program uses. `;
    return `${cause}Docker could not start its container: ${reason}`;
  };

  /** Compose exits with 0 whatever the container's code is. An unknown code counts as a failure of the command. */
  const readExit = async (exit: ProgramExit): Promise<ProgramExit> => {
    if (words[0] !== 'compose' || exit.code !== 0) return exit;
    const [container] = await inspectContainers(docker, [id]).catch(() => []);
    return { ...exit, code: container?.State.Status === 'exited' ? container.State.ExitCode : 1 };
  };

  const exited = detached.then(readExit).then(async (exit): Promise<ProgramExit> => {
    if (routeProblem !== null) return { code: null, signal: null, problem: routeProblem };
    if (request !== null || exit.code === 0) return exit;
    const problem = await findEngineProblem().catch(errorMessage);
    return problem === null ? exit : { code: null, signal: null, problem: run.hideValues(problem) };
  });
  return {
    pid: attached.pid,
    onLine: (receive) => attached.onLine(receive),
    onExit: (receive) => void exited.then(receive),
    shutDown: () => void (request === null && repeat('stop')),
    signal(name) {
      if (hasDetached || name !== 'SIGKILL') return false;
      if (request !== 'kill') void repeat('kill');
      return true;
    },
  };
}
