import { describe, expect, it, test } from 'vitest';
import type { Disk } from '../runtime.ts';
import { SimulatedWorld } from './simulated-world.ts';

function text(disk: Disk, path: string): string {
  return Buffer.from(disk.readFile(path)).toString();
}

function newDisk(seed: number | string = 1): { world: SimulatedWorld; disk: () => Disk } {
  const world = new SimulatedWorld({ seed });
  return { world, disk: () => world.runtimeFor(1).disk };
}

function put(disk: Disk, path: string, content: string, isSynced: boolean): void {
  const file = disk.open(path, 'create');
  file.truncate(0);
  file.write(Buffer.from(content), 0);
  if (isSynced) file.syncNow();
  file.close();
}

describe('SimulatedDisk on power loss', () => {
  it('reverts unsynced writes and restores the last synced contents', () => {
    const { world, disk } = newDisk();
    put(disk(), '/f', 'one two', true);
    const file = disk().open('/f', 'write');
    file.write(Buffer.from('ONE'), 0);
    file.write(Buffer.from(' more'), 7);
    world.crash(1);
    expect(text(disk(), '/f')).toBe('one two');
  });

  it('undoes an unsynced truncation and keeps a synced one', () => {
    const { world, disk } = newDisk();
    put(disk(), '/f', 'one two', true);
    disk().open('/f', 'write').truncate(3);
    expect(text(disk(), '/f')).toBe('one');
    world.crash(1);
    expect(text(disk(), '/f')).toBe('one two');
    const file = disk().open('/f', 'write');
    file.truncate(3);
    file.syncNow();
    world.crash(1);
    expect(text(disk(), '/f')).toBe('one');
  });

  it('loses bytes that were appended while a sync was running', async () => {
    const { world, disk } = newDisk();
    world.disk(1).syncDelayMs = 20;
    const file = disk().open('/f', 'create');
    file.write(Buffer.from('before '), 0);
    const syncing = file.sync();
    file.write(Buffer.from('after'), 7);
    await world.settle(syncing);
    expect(world.nowMs).toBe(20);
    world.crash(1);
    expect(text(disk(), '/f')).toBe('before ');
  });

  it('loses bytes whose sync had not finished', async () => {
    const { world, disk } = newDisk();
    world.disk(1).syncDelayMs = 20;
    put(disk(), '/f', '', true);
    const file = disk().open('/f', 'write');
    file.write(Buffer.from('bytes'), 0);
    let isDone = false;
    file
      .sync()
      .then(() => (isDone = true))
      .catch(() => undefined);
    await world.run(19);
    world.crash(1);
    await world.run(100);
    expect([isDone, text(disk(), '/f')]).toEqual([false, '']);
  });

  it('undoes renames and removals unless their directory was synced', () => {
    const { world, disk } = newDisk();
    disk().makeDirectory('/d');
    disk().syncDirectory('/d');
    put(disk(), '/d/a', 'a', true);
    put(disk(), '/d/b', 'b', true);
    disk().remove('/d/a');
    disk().rename('/d/b', '/d/c');
    world.crash(1);
    expect(disk().list('/d')).toEqual(['a', 'b']);
    disk().rename('/d/b', '/d/c');
    disk().syncDirectory('/d');
    world.crash(1);
    expect(disk().list('/d')).toEqual(['a', 'c']);
    expect(text(disk(), '/d/c')).toBe('b');
  });

  it('loses a file that was never synced, and the directories created for it', () => {
    const { world, disk } = newDisk();
    disk().makeDirectory('/d/e');
    put(disk(), '/d/e/f', 'x', false);
    world.crash(1);
    expect(disk().exists('/d')).toBe(false);
  });

  it('keeps the complete content of writeFileAtomic, even in a power loss with torn writes', () => {
    for (let seed = 0; seed < 20; seed++) {
      const { world, disk } = newDisk(seed);
      disk().makeDirectory('/d');
      disk().writeFileAtomic('/d/f', Buffer.from('old'));
      disk().writeFileAtomic('/d/f', Buffer.from('new'));
      world.crash(1, { torn: true });
      expect(text(disk(), '/d/f')).toBe('new');
      expect(disk().list('/d')).toEqual(['f']);
    }
  });

  it('the part added by extending a file reads as zeros, before and after a power loss', () => {
    for (const torn of [false, true]) {
      const { world, disk } = newDisk();
      put(disk(), '/f', 'one', false);
      const file = disk().open('/f', 'write');
      file.truncate(10_000);
      const bytes = Buffer.alloc(8, 'x');
      expect(file.read(bytes, 0, 8, 1)).toBe(8);
      expect(bytes.toString()).toBe('ne\0\0\0\0\0\0');
      file.syncNow();
      world.crash(1, { torn });
      expect(text(disk(), '/f')).toBe(`one${'\0'.repeat(9997)}`);
      disk().open('/f', 'write').write(Buffer.from('end'), 9997);
      expect(text(disk(), '/f')).toBe(`one${'\0'.repeat(9994)}end`);
    }
  });

  it('a power loss with torn writes keeps all synced bytes and an arbitrary subset of the unsynced ones', () => {
    const outcomes = new Set<string>();
    for (let seed = 0; seed < 40; seed++) {
      const { world, disk } = newDisk(seed);
      const file = disk().open('/f', 'create');
      file.write(Buffer.alloc(5000, 'S'), 0);
      file.syncNow();
      file.write(Buffer.alloc(20_000, 'u'), 5000);
      world.crash(1, { torn: true });
      const content = text(disk(), '/f');
      expect(content.slice(0, 5000)).toBe('S'.repeat(5000));
      expect(content.length).toBeLessThanOrEqual(25_000);
      // A few bits of the unsynced data may have flipped.
      expect(content.slice(5000).replaceAll(/[u\0]/g, '').length).toBeLessThan(50);
      outcomes.add(content);
    }
    expect(outcomes.size).toBeGreaterThan(20);
  });
});

describe('SimulatedDisk faults', () => {
  it('a full disk rejects a write that exceeds its capacity, but allows smaller writes, reads and removals', () => {
    const { world, disk } = newDisk();
    put(disk(), '/f', 'abc', true);
    world.disk(1).capacityBytes = 5;
    const file = disk().open('/f', 'write');
    expect(() => file.write(Buffer.from('defg'), 3)).toThrow(expect.objectContaining({ code: 'no-space' }));
    file.write(Buffer.from('xy'), 3);
    expect(text(disk(), '/f')).toBe('abcxy');
    expect(disk().volume('/').usableBytes).toBe(0);
    disk().remove('/f');
    expect(disk().volume('/').usableBytes).toBe(5);
  });

  it('an I/O fault fails operations until it is removed', () => {
    const { world, disk } = newDisk();
    put(disk(), '/f', 'abc', true);
    const file = disk().open('/f', 'write');
    world.disk(1).fault = 'io';
    expect(() => file.syncNow()).toThrow(expect.objectContaining({ code: 'io' }));
    expect(() => disk().readFile('/f')).toThrow(expect.objectContaining({ code: 'io' }));
    world.disk(1).fault = null;
    file.syncNow();
  });

  it('without free descriptors, opening fails but open files keep working', () => {
    const { world, disk } = newDisk();
    put(disk(), '/f', 'abc', true);
    const file = disk().open('/f', 'write');
    world.disk(1).fault = 'too-many-files';
    const refused = expect.objectContaining({
      code: 'exhausted',
      message: expect.stringContaining('too many open files'),
    });
    expect(() => disk().open('/f', 'read')).toThrow(refused);
    expect(() => disk().readFile('/f')).toThrow(refused);
    expect(() => disk().list('/')).toThrow(refused);
    expect(() => disk().writeFileAtomic('/g', Buffer.from('x'))).toThrow(refused);
    file.write(Buffer.from('d'), 3);
    file.syncNow();
    world.disk(1).fault = null;
    expect(text(disk(), '/f')).toBe('abcd');
  });

  it('a lock is exclusive and is released when the process dies', () => {
    const { world, disk } = newDisk();
    const lock = disk().lock('/lock');
    expect(() => disk().lock('/lock')).toThrow(expect.objectContaining({ code: 'busy' }));
    lock.release();
    disk().lock('/lock');
    world.kill(1);
    disk().lock('/lock').release();
  });
});

test('a case-insensitive disk ignores case in lookups but preserves it in listings', () => {
  const { world, disk } = newDisk();
  world.disk(1).ignoresCase = true;
  disk().makeDirectory('/data/Orders');
  put(disk(), '/data/orders/File', 'one', true);
  disk().makeDirectory('/DATA/ORDERS');
  put(disk(), '/data/Orders/file', 'two', true);
  expect([disk().list('/data'), disk().list('/data/ORDERS')]).toEqual([['Orders'], ['File']]);
  disk().rename('/data/Orders', '/data/orders');
  world.crash(1);
  expect(text(disk(), '/data/Orders/FILE')).toBe('two');
  disk().syncDirectory('/');
  disk().rename('/data/orders/file', '/data/orders/FILE');
  expect(disk().list('/data/orders')).toEqual(['FILE']);
  disk().remove('/data/orders/file');
  expect(disk().exists('/data/orders/FILE')).toBe(false);
});
