// A simulated computer with a stopped cluster and a saved connection, on which several Highwater processes can run.

import type { InputOf } from '../../../main/contract/contract.ts';
import { createStoppedCheckpointHandlers } from '../../../main/host/checkpoints/checkpoint-service.ts';
import { WorkspaceManager } from '../../../main/host/workspaces/workspace-manager.ts';
import type { Processes } from '../../../main/runtime/processes.ts';
import { LockHeldError } from '../../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { observeWrites, type WriteObserver } from './observed-disk.ts';

const root = '/home';
type Settings = InputOf<'workspaces.create'>['settings'];
export const local: Extract<Settings, { kind: 'local' }> = {
  kind: 'local',
  brokers: 2,
  racks: [],
  profile: 'laptop',
  port: 20_000,
  configs: {},
};
export const connection = {
  kind: 'external',
  bootstrap: 'old.example:9093',
  protocol: 'SASL_SSL',
  mechanism: 'PLAIN',
  user: 'app',
  authority: null,
  certificate: null,
  environment: 'test',
  readOnly: false,
} as const;

export type HighwaterProcess = ReturnType<Laptop['launch']>;

export class Laptop {
  readonly world = new SimulatedWorld({ seed: 1, sharesDisk: true });
  readonly disk = this.world.runtimeFor(1).disk;
  readonly #lockHolders = new Map<string, number>();
  #lastPid = 1;
  #originalId = '';

  /** The cluster `shop` has records, a checkpoint, a restore that can be undone, and a file of the user's. */
  static async create(): Promise<Laptop> {
    const laptop = new Laptop();
    const { api, end } = laptop.launch();
    const fill = async () => {
      await api['workspaces.create']({ name: 'shop', settings: local });
      await api['workspaces.create']({ name: 'remote', settings: connection, secrets: { password: 'old' } });
      laptop.#originalId = JSON.parse(laptop.#read(`${root}/shop/highwater/cluster.json`)).clusterId;
      laptop.write('shop/notes.txt', 'a file of the user');
      laptop.write('shop/highwater/applied-project.json', '{}');
      laptop.#writeRecords('saved');
      await api['checkpoints.save']({ name: 'good', replace: false });
      laptop.#writeRecords('replaced');
      await api['checkpoints.restore']({ name: 'good' });
      laptop.#writeRecords('present');
    };
    await laptop.settle(fill());
    end();
    return laptop;
  }

  launch(beforeWrite: WriteObserver = () => undefined) {
    const pid = ++this.#lastPid;
    const runtime = this.world.runtimeFor(pid);
    const { disk } = runtime;
    const holders = this.#lockHolders;
    observeWrites(disk, beforeWrite);
    disk.lock = (path) => {
      // Another process can run during this write, so the check for a holder must follow it.
      disk.open(path, 'create').close();
      const holder = holders.get(path);
      if (holder !== undefined) throw new LockHeldError(path, holder);
      holders.set(path, pid);
      return {
        release() {
          disk.remove(path);
          holders.delete(path);
        },
      };
    };
    const processes = { pid, lockHolder: (path: string) => holders.get(path) ?? null } as Processes;
    const open = () => Promise.reject(new Error('these tests start no broker'));
    const home = { dataDir: `${root}/shop`, ephemeral: false, cluster: null, reopen: open };
    const app = new WorkspaceManager({
      runtime,
      processes,
      root,
      home,
      open,
      isRootEphemeral: false,
      brokerScript: '',
      checkConfigs: () => [],
    });
    const end = () => {
      for (const [path, holder] of holders) if (holder === pid) holders.delete(path);
      this.world.kill(pid);
    };
    const checkpoints = createStoppedCheckpointHandlers({ runtime, processes }, `${root}/shop`);
    return { app, api: { ...app.handlers, ...checkpoints }, end };
  }

  /** Runs the world until `work` settles. It has no virtual deadline, because loading a module takes real time. */
  async settle<Result>(work: Promise<Result>): Promise<Result> {
    const progress = { isSettled: false };
    void Promise.allSettled([work]).then(() => (progress.isSettled = true));
    while (!progress.isSettled) await this.world.runFor(1);
    return work;
  }

  /** Opens the app, and returns its list of clusters. */
  async reopen(beforeWrite?: WriteObserver) {
    const { app, end } = this.launch(beforeWrite);
    return this.settle(app.resume().then(() => app.list())).finally(end);
  }

  write(path: string, text: string): void {
    this.disk.makeDirectory(`${root}/${path}`.replace(/\/[^/]+$/, ''));
    this.disk.writeFileAtomic(`${root}/${path}`, Buffer.from(text));
  }

  /**
   * Returns every file with its content, without random ids and times. It omits the notes for the next start, a stale
   * lock, and the highest issued ids, which may rise at any time.
   */
  snapshot(): string {
    const list = (path: string): string[] =>
      this.disk.isDirectory(path)
        ? this.disk.list(path).flatMap((name) => list(`${path}/${name}`))
        : [`${path}: ${this.#read(path).replaceAll(/\s+/g, ' ')}`];
    let text = list(root)
      .filter((line) => !/^\S+\/(recovered\.\S+|lock|issued-ids\.json):/.test(line))
      .join('\n');
    const ids = new Set([
      this.#originalId,
      ...[...text.matchAll(/"clusterId": "(.+?)"/g)].map((match) => match[1] ?? ''),
    ]);
    for (const [index, id] of [...ids].entries()) text = text.replaceAll(id, `cluster-${index}`);
    return text.replaceAll(/\d{13}/g, 'time');
  }

  #read(path: string): string {
    return Buffer.from(this.disk.readFile(path)).toString();
  }

  #writeRecords(text: string): void {
    for (const node of ['node-1', 'node-2']) {
      this.write(`shop/${node}/meta.properties`, `cluster.id=${this.#originalId}\n`);
      // One topic sorts before meta.properties and one after it, because that file identifies a log directory.
      for (const topic of ['billing', 'orders']) this.write(`shop/${node}/${topic}-0/0.log`, text);
    }
    this.write('shop/highwater/seeds.json', text);
  }
}
