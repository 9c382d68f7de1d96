// Runs declared Compose services on the fake engine, in a simulated world.

import { expect } from 'vitest';
import { ClusterDirectory } from '../../../cluster/supervisor/cluster-directory.ts';
import { PushDispatcher } from '../../../contract/pushes.ts';
import { assertDefined } from '../../../core/assert.ts';
import { loadProject } from '../../../project/load-project.ts';
import { SimulatedWorld } from '../../../runtime/simulated/simulated-world.ts';
import type { GatewayState, OldAddress } from '../container-access.ts';
import { ServiceConsent } from '../service-consent.ts';
import { ServiceManager } from '../service-manager.ts';
import { ContainerSite } from './container-site.ts';
import { FakeEngine } from './fake-engine.test-kit.ts';

export const client = (dependencies: Record<string, string> = {}) => ({
  image: 'shop',
  environment: { BROKERS: 'kafka:9092' },
  networks: { default: null },
  depends_on: Object.fromEntries(
    Object.entries({ kafka: 'healthy', ...dependencies }).map(([name, each]) => [
      name,
      { condition: `service_${each}` },
    ]),
  ),
});
const config = {
  name: 'shop',
  networks: { default: { name: 'shop_default' } },
  services: {
    kafka: { image: 'apache/kafka', environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092' } },
    db: { image: 'postgres', networks: { default: null } },
    orders: client({ db: 'started' }),
    payments: client({ db: 'started' }),
    reports: client({ db: 'healthy' }),
    migrate: client(),
    web: { ...client(), ports: [{ published: '8080' }] },
    api: client({ migrate: 'completed_successfully' }),
    legacy: { ...client(), environment: {} },
    ancient: { ...client(), environment: {} },
  },
};

/** `changed` adds services to the Compose files, or replaces them. */
export function setUp(declared: string, { isTemporary = false, allowsExternal = false, changed = {} } = {}) {
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const { clock, disk } = runtime;
  const write = (path: string, text: string) => disk.writeFileAtomic(path, new TextEncoder().encode(text));
  disk.makeDirectory('/shop');
  write('/shop/compose.yaml', 'include: [more.yaml]');
  const text = `compose: /shop/compose.yaml\nservices: { ${declared} }`;
  const { services } = loadProject({ where: 'highwater.yaml', text, read: () => new Uint8Array() });
  const engine = new FakeEngine(runtime, { ...config, services: { ...config.services, ...changed } });
  const directory = new ClusterDirectory('/cluster', disk);
  const forwarded: OldAddress[] = [];
  const gateways: string[] = [];
  const machine: { gateway: GatewayState; takenPort: number | null } = { gateway: { kind: 'open' }, takenPort: null };
  const containers = new ContainerSite({
    runtime,
    directory,
    isTemporary,
    allowsExternal,
    docker: engine,
    listOwnPorts: () => [19_092],
    addressOf: (name, instance) => ({ bootstrap: `${name}.${instance}:1`, secured: null }),
    access: {
      open: async (network) => void gateways.splice(0, Infinity, ...network.gateways),
      forward: async (address) => (forwarded.push(address), address.port === machine.takenPort ? 'It is taken.' : null),
      singleAddress: async (owner) => (owner === null ? 'shared:1' : `${owner.name}.${owner.instance}:1`),
      inspect: async () => machine.gateway,
      registryUrl: () => null,
      close: async () => undefined,
    },
  });
  const manager = new ServiceManager({
    site: {
      clock,
      containers,
      programs: { canFreeze: false, start: () => expect.unreachable() },
      prepare: () => expect.unreachable(),
      valuesOf: (_, instance) => ({ instance: String(instance) }),
      markStarted: () => undefined,
      markExited: () => undefined,
    },
    consent: new ServiceConsent(directory, disk),
    pushes: new PushDispatcher(),
    declare: () => Promise.resolve(),
  });
  const settle = async <Result>(work: Promise<Result>): Promise<Result> => {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    await world.runUntil(() => isSettled);
    return work;
  };
  const ask = async (names?: string[]) => (await settle(manager.start('start', services, { names }))).question;
  /** Accepts the question. The result is wrapped, because the start may never end. */
  const begin = async (names?: string[]) => ({
    started: manager.start('start', services, { names, token: (await ask(names))?.token }),
  });
  const untilRunning = (...names: string[]) =>
    world.runUntil(() => names.every((each) => engine.running.includes(each)));
  return {
    world,
    engine,
    manager,
    forwarded,
    machine,
    disk,
    containers,
    services,
    gateways,
    write,
    settle,
    ask,
    begin,
    untilRunning,
    start: async (names?: string[]) => settle((await begin(names)).started),
    runner: (name: string) => assertDefined(manager.findRunner(name), name),
    close: () => settle(manager.close().then(() => containers.close())),
    output: () => manager.readOutput({}).lines.map(({ text }) => text),
  };
}
