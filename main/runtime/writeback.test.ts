import { describe, expect, it, onTestFinished } from 'vitest';
import { FaultyDisk } from './faulty/faulty-disk.ts';
import { createTemporaryDisk } from './node/temporary-disk.test-kit.ts';
import type { Disk } from './runtime.ts';
import { seededRandom } from './simulated/seeded-random.ts';
import { SimulatedWorld } from './simulated/simulated-world.ts';

type Machine = {
  readonly world: SimulatedWorld;
  readonly disk: Disk;
  readonly root: string;
  /** Cuts the power, and returns the disk as the next process sees it. */
  losePower(isTorn: boolean): Disk;
};

function simulatedMachine(seed: number): Machine {
  const world = new SimulatedWorld({ seed });
  const losePower = (torn: boolean): Disk => {
    world.crash(1, { torn });
    return world.runtimeFor(1).disk;
  };
  return { world, disk: world.runtimeFor(1).disk, root: '', losePower };
}

function machineWithRealFiles(seed: number): Machine {
  const world = new SimulatedWorld({ seed });
  const { root, disk: base, dispose } = createTemporaryDisk();
  onTestFinished(dispose);
  const disk = new FaultyDisk({ base, clock: world.runtimeFor(1).clock, block: () => undefined });
  const losePower = (isTorn: boolean): Disk => {
    disk.losePower(isTorn ? world.random : null);
    return base;
  };
  return { world, disk, root, losePower };
}

function append(disk: Disk, path: string, text: string): void {
  const file = disk.open(path, 'create');
  file.write(Buffer.from(text), file.size());
  file.close();
}

const read = (disk: Disk, path: string): string | null =>
  disk.exists(path) ? Buffer.from(disk.readFile(path)).toString() : null;

describe.each([
  ['the simulated disk', simulatedMachine],
  ['real files', machineWithRealFiles],
])('a power loss on %s', (_, createMachine) => {
  it('loses only the last 30 s of a log that was written for eight minutes', async () => {
    const { world, disk, root, losePower } = createMachine(1);
    for (let second = 0; second < 480; second++) {
      append(disk, `${root}/log`, 'x');
      await world.runFor(1000);
    }
    expect(read(losePower(false), `${root}/log`)).toHaveLength(450);
  });

  it.each([false, true])('keeps old creations, renames and removals (torn: %s)', async (isTorn) => {
    const { world, disk, root, losePower } = createMachine(1);
    disk.writeFileAtomic(`${root}/removed`, Buffer.from('synced'));
    disk.makeDirectory(`${root}/topic`);
    append(disk, `${root}/topic/draft`, 'old');
    disk.rename(`${root}/topic/draft`, `${root}/topic/log`);
    disk.remove(`${root}/removed`);
    await world.runFor(35_000);
    const after = losePower(isTorn);
    expect([read(after, `${root}/topic/log`), read(after, `${root}/removed`)]).toEqual(['old', null]);
  });

  it('undoes a recent overwrite, removal and creation, back to the written-back state', async () => {
    const { world, disk, root, losePower } = createMachine(1);
    for (const name of ['changed', 'removed']) append(disk, `${root}/${name}`, 'old');
    await world.runFor(60_000);
    const file = disk.open(`${root}/changed`, 'write');
    file.write(Buffer.from('newer'), 0);
    file.close();
    disk.remove(`${root}/removed`);
    append(disk, `${root}/created`, 'new');
    await world.runFor(29_000);
    const after = losePower(false);
    expect(['changed', 'removed', 'created'].map((name) => read(after, `${root}/${name}`))).toEqual([
      'old',
      'old',
      null,
    ]);
  });

  it('keeps an old truncation, and still loses the recent appends after it', async () => {
    const { world, disk, root, losePower } = createMachine(1);
    const file = disk.open(`${root}/log`, 'create');
    file.write(Buffer.from('kept diverged'), 0);
    file.syncNow();
    file.truncate(4);
    file.close();
    await world.runFor(20_000);
    append(disk, `${root}/log`, ' recent');
    await world.runFor(20_000);
    expect(read(losePower(false), `${root}/log`)).toBe('kept');
  });

  it('ages each of thousands of closed files separately', async () => {
    const { world, disk, root, losePower } = createMachine(1);
    append(disk, `${root}/both`, 'old');
    append(disk, `${root}/old`, 'old');
    await world.runFor(20_000);
    append(disk, `${root}/both`, ' new');
    for (let index = 0; index < 1100; index++) append(disk, `${root}/new-${index}`, 'new');
    await world.runFor(20_000);
    const after = losePower(false);
    expect(['both', 'old', 'new-0'].map((name) => read(after, `${root}/${name}`))).toEqual(['old', 'old', null]);
  });

  it('keeps every synced append and those older than 35 s, and no other one younger than 30 s', async () => {
    for (let seed = 1; seed <= 25; seed++) {
      const random = seededRandom('writeback', seed);
      const { world, disk, root, losePower } = createMachine(seed);
      const file = disk.open(`${root}/log`, 'create');
      const writeTimesMs: number[] = [];
      let syncedCount = 0;
      for (let step = 0; step < 40; step++) {
        file.write(Buffer.from('x'), writeTimesMs.push(world.nowMs) - 1);
        if (random.below(20) === 0) {
          file.syncNow();
          syncedCount = writeTimesMs.length;
        }
        await world.runFor(random.below(random.below(8) === 0 ? 50_000 : 4000));
      }
      file.close();
      const countOlderThan = (ageMs: number): number =>
        Math.max(syncedCount, writeTimesMs.filter((timeMs) => world.nowMs - timeMs >= ageMs).length);
      const keptCount = read(losePower(false), `${root}/log`)?.length ?? 0;
      expect(keptCount, `seed ${seed}`).toBeGreaterThanOrEqual(countOlderThan(35_000));
      expect(keptCount, `seed ${seed}`).toBeLessThanOrEqual(countOlderThan(30_000));
    }
  });
});
