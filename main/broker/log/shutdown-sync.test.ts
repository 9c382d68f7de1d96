// On a slow disk, a clean shutdown syncs the records but skips the files that recovery can rebuild.

import { expect, test } from 'vitest';
import { toPartitionId, toTopicId } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { logConfigFromSettings } from './log-config.ts';
import { formatLogDirectory, LogDirectory } from './log-directory.ts';
import { append, readLogContents, testStartTimeMs } from './log.test-kit.ts';

const topicId = toTopicId('CCCCCCCCCCCCCCCCCCCCCC');
const path = '/node-1';
const listPath = `${path}/.highwater-logs-to-recover`;
const logCount = 12;
const slowSyncMs = 1100;

function open(world: SimulatedWorld) {
  const { disk, clock, random } = world.runtimeFor(1);
  const config = logConfigFromSettings({ 'segment.index.bytes': '4096', 'index.interval.bytes': '1' });
  return LogDirectory.open({ disk, clock, random, path, nodeId: 1, clusterId: null, configFor: () => config });
}

/**
 * Creates a log directory with `logCount` logs, each written in leader epochs 0 and 3. Log t-1 has rolled a segment,
 * and t-2 is truncated back to epoch 0.
 */
function createDirectory(seed: number, syncDelayMs: number) {
  const world = new SimulatedWorld({ seed, wallStartMs: testStartTimeMs });
  const identity = { clusterId: 'a-cluster-of-tests-xyz', nodeId: 1, directoryId: 'DDDDDDDDDDDDDDDDDDDDDD' };
  formatLogDirectory({ disk: world.runtimeFor(1).disk, path, ...identity });
  world.disk(1).syncDelayMs = syncDelayMs;
  const directory = open(world);
  for (let index = 0; index < logCount; index++) {
    const log = directory.createLog('t', toPartitionId(index), topicId);
    append(log, ['a', 'b'], { producerId: 7, producerEpoch: 0, baseSequence: 0 }, 0);
    append(log, ['c'], {}, 0);
    if (index === 1) log.roll();
    append(log, [`d${index}`], {}, 3);
    if (index === 2) log.truncateTo(3);
  }
  return { world, directory };
}

async function stop(world: SimulatedWorld, directory: LogDirectory) {
  await world.settle(directory.syncForShutdown());
  directory.close(41);
}

function describeLogs(directory: LogDirectory) {
  return [...directory.logs.values()]
    .map((log) => ({
      name: log.name,
      topicId: log.topicId,
      records: readLogContents(log),
      epochs: [...log.epochEntries],
    }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

test('on a fast disk, a clean shutdown syncs every file, so no log needs recovery', async () => {
  const { world, directory } = createDirectory(1, 1);
  await stop(world, directory);
  expect(world.runtimeFor(1).disk.exists(listPath)).toBe(false);
  for (const log of open(world).logs.values()) expect(log.recoveryPoint).toBe(log.logEndOffset);
});

test.each(['restart', 'power loss', 'torn power loss'])(
  'records, leader epochs and producer state survive a clean shutdown on a slow disk followed by a %s',
  async (event) => {
    for (let seed = 1; seed <= 10; seed++) {
      const { world, directory } = createDirectory(seed, slowSyncMs);
      const before = describeLogs(directory);
      await stop(world, directory);
      expect(world.runtimeFor(1).disk.exists(listPath)).toBe(true);
      if (event !== 'restart') world.crash(1, { torn: event === 'torn power loss' });

      const reopened = open(world);
      expect(reopened.previousBrokerEpoch).toBe(41);
      expect(describeLogs(reopened)).toEqual(before);
      for (const log of reopened.logs.values()) {
        const endOffset = log.logEndOffset;
        append(log, ['a', 'b'], { producerId: 7, producerEpoch: 0, baseSequence: 0 }, 3);
        expect(log.logEndOffset, 'the retry is recognized as a duplicate').toBe(endOffset);
      }
    }
  },
);

test('no data is lost when a shutdown on a slow disk is followed by a second shutdown and a power loss', async () => {
  for (let seed = 1; seed <= 10; seed++) {
    const { world, directory } = createDirectory(seed, slowSyncMs);
    const before = describeLogs(directory);
    await stop(world, directory);
    world.disk(1).syncDelayMs = seed % 2 === 0 ? slowSyncMs : 1;
    await stop(world, open(world));
    world.crash(1, { torn: true });
    expect(describeLogs(open(world))).toEqual(before);
  }
});

test('a record that is appended between the sync and the close survives a power loss', async () => {
  const { world, directory } = createDirectory(1, slowSyncMs);
  await world.settle(directory.syncForShutdown());
  for (const log of directory.logs.values()) append(log, ['late'], {}, 3);
  const before = describeLogs(directory);
  directory.close(41);
  world.crash(1, { torn: false });
  expect(describeLogs(open(world))).toEqual(before);
});

test.each(['', '/00000000000000000000.log'])(
  'treats the shutdown as unclean if a log listed for recovery has lost files (missing path: t-5%s)',
  async (file) => {
    const { world, directory } = createDirectory(1, slowSyncMs);
    await stop(world, directory);
    const { disk } = world.runtimeFor(1);
    expect(Buffer.from(disk.readFile(listPath)).toString().split('\n')).toContain('t-5');
    if (file === '') disk.removeTree(`${path}/t-5`);
    else disk.remove(`${path}/t-5${file}`);
    expect(open(world).previousBrokerEpoch).toBeNull();
  },
);
