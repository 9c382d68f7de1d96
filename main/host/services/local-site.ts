// Runs services as processes or containers of this machine, with the addresses of a local cluster.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { FreePortAllocator } from '../../cluster/supervisor/free-ports.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { createTemporaryFile } from '../../cluster/supervisor/temporary-file.ts';
import { externalBootstrapServers, portsOf } from '../../cluster/supervisor/topology.ts';
import { listPlaceholders } from '../../drills/program-under-test/placeholders.ts';
import type { ProjectService } from '../../project/project.ts';
import {
  addHighwaterCommand,
  listInheritedVariables,
  locateCliScript,
} from '../../runtime/node/cluster-environment.ts';
import { createNodeDocker } from '../../runtime/node/node-docker.ts';
import { nodeProgramLauncher } from '../../runtime/node/node-programs.ts';
import { replaceShell } from '../../runtime/node/replace-shell.ts';
import { shellCommand } from '../../runtime/node/spawn-command.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { findCommandAddresses, listDotEnvBrokers } from './command-addresses.ts';
import { findComposeUp, findProjectEscape } from './compose/compose-command.ts';
import { ContainerSite } from './compose/container-site.ts';
import { toCommandText } from './compose/find-port-user.ts';
import { ContainerAccess } from './container-access.ts';
import { lineLengthMax } from './service-output.ts';
import type { ServiceSite } from './service-site.ts';

export type LocalSiteOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly brokerScript: string;
  /** Whether containers get a Compose project of their own, which is removed with the cluster. */
  readonly isTemporary: boolean;
  readonly allowsExternal: boolean;
};

/** The placeholders that have a value only on some clusters, each with its requirement. */
const optionalPlaceholders = new Map([
  ['registry', 'a schema registry'],
  ['secured', 'users or TLS'],
  ['external', '--advertise'],
]);

export function createLocalSite(options: LocalSiteOptions): ServiceSite & {
  listComposeVariables(): Readonly<Record<string, string>>;
  declare(services: readonly ProjectService[]): void;
  close(): Promise<void>;
} {
  const { runtime, supervisor, brokerScript } = options;
  const dataDir = options.directory.path;
  const listOwnPorts = () => supervisor.topology.brokers.flatMap(portsOf);
  const containers = new ContainerSite({
    ...options,
    listOwnPorts,
    docker: createNodeDocker(lineLengthMax, options.directory.file('compose/watchdog.pid')),
    access: new ContainerAccess({ runtime, supervisor }),
    addressOf: (name, instance) => supervisor.declaredServices.addressOf(name, instance),
  });
  const allocator = new FreePortAllocator(runtime);
  /** The value of `{port}` for each instance. A service keeps its ports while the cluster runs. */
  const ports = new Map<string, number[]>();
  let lastAllocation: Promise<unknown> = Promise.resolve();
  const valuesOf: ServiceSite['valuesOf'] = (name, instance, isOutside = false) => {
    const { facts } = supervisor.view;
    const { bootstrap, secured } = isOutside
      ? { bootstrap: facts.bootstrap, secured: facts.secured?.bootstrap }
      : supervisor.declaredServices.addressOf(name, instance);
    const registry = facts.schemaRegistryUrl;
    const external = externalBootstrapServers(supervisor.topology);
    const port = String(ports.get(name)?.[instance - 1] ?? 0);
    const optional = { ...(registry && { registry }), ...(secured && { secured }), ...(external && { external }) };
    return { bootstrap, data: dataDir, port, instance: String(instance), ...optional };
  };
  let composeVariables: Readonly<Record<string, string>> = {};
  const completeEnvironment = (env: Readonly<Record<string, string>>): NodeJS.ProcessEnv => {
    // A service that inherited ELECTRON_RUN_AS_NODE could not start an Electron app.
    const { ELECTRON_RUN_AS_NODE: _, ...inherited } = listInheritedVariables();
    // Python holds its output back while it writes to a pipe, and loses it in a crash.
    const variables = { PYTHONUNBUFFERED: '1', ...inherited, ...composeVariables, ...env };
    return addHighwaterCommand(variables, dataDir, locateCliScript(brokerScript));
  };
  return {
    clock: runtime.clock,
    programs: nodeProgramLauncher({ completeEnvironment, lineLengthMax }),
    containers,
    valuesOf,
    createTemporaryFile: (name) => createTemporaryFile(runtime.disk, name),
    findInherited: async (service) =>
      findCommandAddresses(service, listOwnPorts(), { hasRegistry: Boolean(supervisor.view.facts.schemaRegistryUrl) }),
    listDotEnvBrokers: ({ directory }) => listDotEnvBrokers(directory, listOwnPorts()),
    listComposeVariables: () => composeVariables,
    declare: (services) => void (composeVariables = containers.listVariables(services)),
    async prepare({ name, command, directory, env, instances }) {
      if (!runtime.disk.isDirectory(directory))
        throw new ClusterError('SERVICE_NOT_STARTED', `The folder ${directory} does not exist.`);
      const refusal = findComposeUp({ name, command }, options.isTemporary && !options.allowsExternal);
      if (refusal !== null) throw new ClusterError('SERVICE_NOT_STARTED', refusal);
      const isConfined = 'COMPOSE_FILE' in composeVariables && !options.allowsExternal;
      const escape = isConfined ? findProjectEscape(toCommandText(command)) : null;
      if (escape !== null) throw new ClusterError('SERVICE_NOT_STARTED', `Its command ${escape}`);
      if ('COMPOSE_FILE' in composeVariables) await containers.awaitIsolation();
      for (const placeholder of listPlaceholders([command, Object.values(env)].flat())) {
        const need = optionalPlaceholders.get(placeholder);
        if (need !== undefined && !(placeholder in valuesOf(name, 1)))
          throw new ClusterError('SERVICE_NOT_STARTED', `{${placeholder}} has no value without ${need}.`);
      }
      const own = ports.get(name) ?? [];
      ports.set(name, own);
      // Concurrent allocations would each reserve a group of ports.
      const allocation = lastAllocation.then(() => allocator.allocate(Math.max(0, instances - own.length)));
      lastAllocation = allocation.catch(() => undefined);
      own.push(...(await allocation));
      return typeof command === 'string' ? shellCommand(replaceShell(command)) : command;
    },
    markStarted: (name, instance, pid) => supervisor.declaredServices.markStarted(name, instance, pid),
    markExited: (name, instance) => supervisor.declaredServices.markExited(name, instance),
    close: () => containers.close().finally(() => allocator.close()),
  };
}
