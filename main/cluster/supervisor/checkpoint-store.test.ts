// Tests checkpoints on a simulated disk, with a kill or a full disk at every single disk operation.

import { expect, test } from 'vitest';
import { DiskError, type Clock, type Disk } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { CheckpointStore } from './checkpoint-store.ts';
import { LockedDirectory } from './locked-directory.ts';
import type { Topology } from './topology.ts';

const broker = (id: number, isObserver = false) => ({ id, port: id, controllerPort: id, rack: null, isObserver });
const topology: Topology = {
  formatVersion: 1,
  clusterId: 'first',
  profile: 'laptop',
  host: '127.0.0.1',
  brokers: [broker(1), broker(2)],
  configs: {},
};
const proceed = () => undefined;
const soon = (run: () => void) => queueMicrotask(run);
const at = (_: number, run: () => void) => soon(run);
const clock = { wallMs: () => 1000, monotonicMs: () => 0, soon, at } as unknown as Clock;
const writes = ['write', 'truncate', 'makeDirectory', 'writeFileAtomic'];

/** Calls `before` ahead of every operation of the disk and its files, and makes the asynchronous syncs immediate. */
function intercept(disk: Disk, before: (operation: string) => void): Disk {
  const wrap = <Target extends object>(target: Target, replaced: Partial<Target>): Target =>
    new Proxy(target, {
      get: (_, name) => {
        const member: unknown = Reflect.get(replaced, name) ?? Reflect.get(target, name);
        if (typeof member !== 'function') return member;
        return (...args: unknown[]): unknown => {
          before(String(name));
          return Reflect.apply(member, target, args);
        };
      },
    });
  return wrap(disk, {
    syncDirectoryAsync: async (path) => disk.syncDirectory(path),
    open: (path, mode) => {
      const file = disk.open(path, mode);
      return wrap(file, { sync: async () => file.syncNow() });
    },
  });
}

function createCluster() {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const write = (path: string, text: string) => {
    disk.makeDirectory(`/data/${path}`.replace(/\/[^/]+$/, ''));
    disk.writeFileAtomic(`/data/${path}`, Buffer.from(text));
  };
  const setState = (state: string, nodeIds = [1, 2]) => {
    for (const id of nodeIds) {
      disk.removeTree(`/data/node-${id}`);
      write(`node-${id}/meta.properties`, 'cluster.id=first\n');
      write(`node-${id}/${state}-0/0.log`, state);
    }
    write('highwater/seeds.json', state);
  };
  const read = (path = '/data'): string[] => {
    if (!disk.isDirectory(path)) return [`${path}=${Buffer.from(disk.readFile(path)).toString()}`];
    return disk
      .list(path)
      .flatMap((name) => (['checkpoints', 'restored.json'].includes(name) ? [] : read(`${path}/${name}`)));
  };
  const directory = LockedDirectory.lock(disk, '/data');
  const open = (before: (operation: string) => void = proceed) =>
    new CheckpointStore({ disk: intercept(disk, before), clock }, directory);
  return { disk, write, setState, read, open, store: open() };
}

test('a restore brings back the saved files, and can be undone once', async () => {
  const { store, setState, write, read } = createCluster();
  write('notes.txt', 'the user’s own file');
  setState('early');
  const early = read();
  await store.save('clean', topology, proceed);
  setState('late', [1, 2, 3]);
  write('highwater/offsets.json', 'late');
  const late = read();
  const grown = { ...topology, brokers: [...topology.brokers, broker(3, true)] };

  await store.restore('clean', grown, proceed);
  expect(read()).toEqual(early);
  expect(store.list()).toMatchObject({ checkpoints: [{ name: 'clean' }], undo: { name: 'clean' } });
  await store.restore(null, grown, proceed);
  expect(read()).toEqual(late);
  expect(store.list()).toMatchObject({ checkpoints: [{ name: 'clean' }], undo: null });
  await expect(store.restore(null, grown, proceed)).rejects.toThrow('there is no restore to undo');
});

test('a restore after a reset keeps the new cluster id', async () => {
  const { store, setState, read } = createCluster();
  setState('early');
  await store.save('clean', topology, proceed);
  await store.restore('clean', { ...topology, clusterId: 'second' }, proceed);
  expect(read()).toContain('/data/node-2/meta.properties=cluster.id=second\n');
});

test('refuses a taken or invalid name, and a checkpoint that needs other nodes', async () => {
  const { store, setState } = createCluster();
  setState('early', [1, 2, 3]);
  await store.save('../a name', { ...topology, brokers: [...topology.brokers, broker(3, true)] }, proceed);
  expect(() => store.requireSavable('../a name', false)).toThrow('exists');
  expect(() => store.requireSavable('../a name', true)).not.toThrow();
  for (const name of ['', ' a', 'a\nb', 'a'.repeat(61)])
    expect(() => store.requireSavable(name, true)).toThrow('valid');
  expect(() => store.requireRestorable('other', topology)).toThrow('there is no checkpoint "other"');
  expect(() => store.requireRestorable('../a name', topology)).toThrow('has data on removed brokers (3)');
  expect(() => store.requireRestorable('../a name', { ...topology, brokers: [broker(1)] })).toThrow('quorum voters');
});

test('deleting the cluster deletes its checkpoints', async () => {
  const { store, setState, disk } = createCluster();
  setState('early');
  await store.save('clean', topology, proceed);
  store.directory.removeCluster('delete');
  store.directory.abandon();
  expect(disk.exists('/data')).toBe(false);
});

test('a checkpoint with an empty manifest is listed as damaged', async () => {
  const { store, setState, write } = createCluster();
  setState('early');
  await store.save('clean', topology, proceed);
  write('highwater/checkpoints/1.hwcheckpoint/checkpoint.json', '');
  expect(store.list().damaged).toEqual(['/data/highwater/checkpoints/1.hwcheckpoint']);
});

test('a copy keeps a file’s zeros without writing them', async () => {
  const { store, setState, write, read } = createCluster();
  setState('early');
  write('node-1/early-0/0.index', `entry${'\0'.repeat(3_000_000)}`);
  const early = read();
  expect((await store.save('clean', topology, proceed)).bytes).toBeLessThan(50_000);
  await store.restore('clean', topology, proceed);
  expect(read().join() === early.join()).toBe(true);
});

test('a checkpoint leaves out the replicas that are waiting for their removal', async () => {
  const { store, setState, write, read } = createCluster();
  setState('early');
  write(`node-1/kept-0.${'a'.repeat(32)}-stray/0.log`, 'stray');
  const early = read();
  write(`node-1/gone-0.${'a'.repeat(32)}-delete/0.log`, 'deleted');
  await store.save('clean', topology, proceed);
  await store.restore('clean', topology, proceed);
  expect(read()).toEqual(early);
});

/** Restores a checkpoint while its second rename fails `failures` times, as if a virus scanner held the directory. */
async function restoreWhileLocked(failures: number) {
  const { store, setState, read, open } = createCluster();
  setState('early');
  const early = read();
  await store.save('clean', topology, proceed);
  setState('late');
  let renames = 0;
  const locked = open((operation) => {
    if (operation === 'rename' && ++renames > 1 && renames <= 1 + failures) {
      throw new DiskError('denied', '/data/node-2', 'not permitted: check owner and mode');
    }
  });
  return { store, read, early, restoring: locked.restore('clean', topology, proceed) };
}

test('a restore waits for a locked directory', async () => {
  const { read, early, restoring } = await restoreWhileLocked(200);
  await restoring;
  expect(read()).toEqual(early);
});

test('a restore that stays locked reports that the data is safe, and the next start finishes it', async () => {
  const { store, read, early, restoring } = await restoreWhileLocked(Infinity);
  await expect(restoring).rejects.toMatchObject({
    message: expect.stringContaining('/data/node-2 is in use by another program'),
    advice: expect.stringContaining('no data is lost'),
  });
  store.recover();
  expect(read()).toEqual(early);
});

const operations = {
  'replacing a checkpoint': (store: CheckpointStore) => store.save('clean', topology, proceed),
  'a restore': (store: CheckpointStore) => store.restore('clean', topology, proceed),
  'an undo': (store: CheckpointStore) => store.restore(null, topology, proceed),
};

for (const [title, operate] of Object.entries(operations)) {
  test.each(['kill', 'full disk'])(
    `a %s at any point of ${title} leaves the old or the new state whole`,
    async (kind) => {
      /** Returns the cluster's files, those that an undo gives, and those of the checkpoint. */
      const runWithFailureAt = async (limit: number) => {
        const { store, setState, read, open } = createCluster();
        setState('saved');
        await store.save('clean', topology, proceed);
        setState('replaced');
        await store.restore('clean', topology, proceed);
        setState('present');
        let count = 0;
        const failing = open((operation) => {
          if (kind === 'kill' && ++count > limit) throw new Error('killed');
          if (kind === 'full disk' && writes.includes(operation) && ++count > limit) {
            throw new DiskError('no-space', '/data', 'no space left');
          }
        });
        const isComplete = await operate(failing).then(
          () => true,
          () => false,
        );
        if (kind === 'kill') store.recover();
        const states = [read()];
        for (const name of [null, 'clean']) {
          if (name !== null || store.list().undo !== null) await store.restore(name, topology, proceed);
          states.push(read());
        }
        return { isComplete, states };
      };
      const outcomes = [(await runWithFailureAt(0)).states, (await runWithFailureAt(Infinity)).states];
      expect(outcomes[0]).not.toEqual(outcomes[1]);
      for (let limit = 1; ; limit++) {
        const { isComplete, states } = await runWithFailureAt(limit);
        if (isComplete) return expect(states).toEqual(outcomes[1]);
        expect(kind === 'kill' ? outcomes : outcomes.slice(0, 1), `operation ${limit}`).toContainEqual(states);
      }
    },
  );
}
