// Runs simulated programs as the declared services of a simulated cluster, through the real service manager.

import { PushDispatcher } from '../../../main/contract/pushes.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { ServiceConsent } from '../../../main/host/services/service-consent.ts';
import { ServiceManager } from '../../../main/host/services/service-manager.ts';
import type { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { loadProject } from '../../../main/project/load-project.ts';
import type { ProgramCommand, ProgramExit, RunningProgram } from '../../../main/runtime/programs.ts';
import type { Runtime } from '../../../main/runtime/runtime.ts';
import type { NodeEndpoint } from '../../../main/wire/net/node-connections.ts';

export type SimulatedProcess = {
  readonly runtime: Runtime;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly print: (line: string) => void;
  readonly exit: (code: number) => void;
};

/** A program returns its handler of SIGTERM. Without one, it dies at once. */
export type SimulatedProgram = (process: SimulatedProcess) => (() => Promise<unknown>) | void;

/** The command of a service, and that of its check, is the name of one of `programs`. */
export async function startDeclaredServices(
  cluster: SimulatedCluster,
  services: object,
  programs: Readonly<Record<string, SimulatedProgram>>,
): Promise<ServiceManager> {
  const { clock, disk } = cluster.createClientRuntime();
  const { declaredServices } = cluster.supervisor;
  function start({ command: [name = ''], env }: ProgramCommand): RunningProgram {
    const runtime = cluster.createClientRuntime();
    const bootstrap = (env['HIGHWATER_BOOTSTRAP'] ?? '').split(',').map((address) => {
      const [host = '', port] = address.split(':');
      return { host, port: Number(port) };
    });
    const lines: string[] = [];
    const ended = Promise.withResolvers<ProgramExit>();
    const exit = (code: number | null): void =>
      void clock.soon(() => {
        cluster.world.kill(runtime.pid);
        ended.resolve({ code, signal: null, problem: null });
      });
    const onTerm = assertDefined(programs[name], name)({ runtime, bootstrap, print: (line) => lines.push(line), exit });
    return {
      pid: runtime.pid,
      onLine: (receive) => lines.forEach((line) => receive(line)),
      onExit: (receive) => void ended.promise.then(receive),
      signal: () => (exit(null), true),
      shutDown: () => (onTerm ? void onTerm().then(() => exit(0)) : exit(null)),
    };
  }
  const consent = new ServiceConsent(cluster.directory, disk);
  const manager = new ServiceManager({
    site: {
      clock,
      programs: { canFreeze: true, start },
      prepare: ({ command }) => Promise.resolve([command].flat()),
      valuesOf: (name, instance) => ({ bootstrap: declaredServices.addressOf(name, instance).bootstrap }),
      markStarted: (name, instance, pid) => declaredServices.markStarted(name, instance, pid),
      markExited: (name, instance) => declaredServices.markExited(name, instance),
    },
    consent,
    pushes: new PushDispatcher(),
    declare: (all) => declaredServices.declare(all),
  });
  const text = JSON.stringify({ services });
  const definitions = loadProject({ where: 'highwater.yaml', text, read: () => new Uint8Array() }).services;
  consent.acceptOnce(definitions);
  await cluster.settle(manager.start('start', definitions, { names: Object.keys(services) }));
  return manager;
}
