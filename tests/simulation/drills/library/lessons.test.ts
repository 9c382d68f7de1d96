// Follows the instructions of the lessons on logs, batches and keys. check-lessons.ts does the same for the lessons
// that replay a drill, as part of the library's tests, which have simulated those drills already.

import { expect, test } from 'vitest';
import { type BatchRun, type BatchSetup, defaultBatchSetup } from '../../../../main/contract/batch-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { lessons } from '../../../../main/learn/common/course/course.ts';
import type { CourseStep, KeyFact, Task } from '../../../../main/learn/common/course/lesson.ts';
import { simulateBatches } from '../../../../main/host/simulation/simulate-batches.ts';
import { openSimulatedStorageLab } from '../../../../main/host/simulation/storage-lab.test-kit.ts';
import { computeBrokerLoads } from '../../../../main/learn/common/models/broker-load.ts';
import { computeKeyLoadDistribution, findPartitionsForKey } from '../../../../main/learn/common/models/key-load.ts';
import { listKeysByTraffic } from '../../../../main/learn/common/models/key-stream.ts';
import { applyToLog, firstReadLog } from '../../../../main/learn/common/models/log-reader.ts';

type Picture = CourseStep['picture'];

const listDone = <Fact>(tasks: readonly Task<Fact>[], facts: readonly Fact[]): boolean[] =>
  tasks.map(({ isMetBy }) => facts.some(isMetBy));

/** The first fact is that of the untouched picture. Each later one must tick exactly one more task. */
function expectTicksInOrder<Fact>(tasks: readonly Task<Fact>[], facts: readonly Fact[]): void {
  expect(facts).toHaveLength(tasks.length + 1);
  for (const count of facts.keys())
    expect(listDone(tasks, facts.slice(0, count + 1))).toEqual(tasks.map((_, index) => index < count));
}

async function followLog(
  picture: Picture,
  follow: (lab: Awaited<ReturnType<typeof openSimulatedStorageLab>>) => Promise<void>,
) {
  if (picture.kind !== 'log') expect.fail('the step has another picture');
  const lab = await openSimulatedStorageLab(picture.scenario);
  await lab.wait(1000);
  expect(listDone(picture.tasks, lab.facts)).not.toContain(true);
  await follow(lab);
  expect(listDone(picture.tasks, lab.facts)).not.toContain(false);
}

async function followBatches(picture: Picture, first: Partial<BatchSetup>, second?: Partial<BatchSetup>) {
  if (picture.kind !== 'batches') expect.fail('the step has another picture');
  expect(picture.controls).toEqual(expect.arrayContaining(Object.keys({ ...first, ...second })));
  const before = await simulateBatches({ ...defaultBatchSetup, ...picture.start });
  const changed = await simulateBatches({ ...before.setup, ...first });
  const last = second ? await simulateBatches({ ...changed.setup, ...second }) : changed;
  expectTicksInOrder(picture.tasks, second ? [before, changed, last] : [before, changed]);
  return { before, changed, last };
}

function followKeys(picture: Picture, key: string, ...changes: Partial<KeyFact['layout']>[]) {
  if (picture.kind !== 'keys') expect.fail('the step has another picture');
  const { setup, tasks } = picture;
  const keys = listKeysByTraffic(setup.stream);
  const facts = changes.map((change) => ({ key, layout: { ...setup.layout, ...change } }));
  expectTicksInOrder(tasks, [{ key: '', layout: setup.layout }, ...facts]);
  return facts.map(({ layout }) => ({
    partitions: findPartitionsForKey(setup, keys, layout, key),
    isOverloaded: computeBrokerLoads(setup, computeKeyLoadDistribution(setup, keys, layout)).some(
      ({ utilisation }) => utilisation > 1,
    ),
  }));
}

function countPartitionChanges({ batches }: BatchRun): number {
  const records = batches.flatMap(({ partition, recordsMs }) => recordsMs.map((atMs) => ({ partition, atMs })));
  records.sort((a, b) => a.atMs - b.atMs);
  return records.slice(1).filter(({ partition }, index) => partition !== records[index]?.partition).length;
}

const learners: Readonly<Record<string, (picture: Picture) => Promise<void> | void>> = {
  'write-log'(picture) {
    if (picture.kind !== 'reader') expect.fail('the step has another picture');
    const written = applyToLog(firstReadLog, 'write');
    const read = (['read', 'read', 'read'] as const).reduce(applyToLog, written);
    expectTicksInOrder(picture.tasks, [firstReadLog, written, read]);
    expect(applyToLog(read, 'rewind')).toEqual(written);
  },
  'inspect-segments': (picture) =>
    followLog(picture, async (lab) => {
      await lab.act({ kind: 'write' });
      await lab.act({ kind: 'write' });
      const { found, offsetIndex } = assertDefined((await lab.find({ offset: 375 })).detail, 'segment');
      expect(offsetIndex.entries[offsetIndex.used]?.offset).toBeLessThan(375);
      expect(found?.batchesScanned).toBeGreaterThan(1);
    }),
  'find-time': (picture) =>
    followLog(picture, async (lab) => {
      const { timestamp } = assertDefined((await lab.find({ offset: 375 })).detail?.found, 'record');
      const { timeIndex, offsetIndex } = assertDefined((await lab.find({ timestamp })).detail, 'segment');
      expect([timeIndex.used, offsetIndex.used]).not.toContain(-1);
    }),
  'watch-retention': (picture) =>
    followLog(picture, async (lab) => {
      await lab.act({ kind: 'set-retention', retentionMs: 120_000 });
      await lab.wait(3000);
      expect((await lab.picture()).segments[0]?.baseOffset).toBe(240);
    }),
  'watch-compaction': (picture) =>
    followLog(picture, async (lab) => {
      await lab.act({ kind: 'delete-key' });
      await lab.act({ kind: 'write' });
      await lab.wait(15_000);
    }),
  'look-up-key'(picture) {
    const [before, after] = followKeys(picture, 'phones', {}, { partitions: 16 });
    expect(after?.partitions).not.toEqual(before?.partitions);
  },
  'fix-skew'(picture) {
    const loads = followKeys(
      picture,
      'shoes',
      { members: 12 },
      { members: 12, keying: { kind: 'composite', suffixes: 12 } },
    );
    expect(loads.map(({ isOverloaded }) => isOverloaded)).toEqual([true, false]);
    expect(loads[1]?.partitions.length).toBeGreaterThan(1);
  },
  async 'sticky-partitioner'(picture) {
    const { before, changed } = await followBatches(picture, { hasKeys: false });
    expect(countPartitionChanges(before)).toBeGreaterThan(20);
    expect(countPartitionChanges(changed)).toBeOneOf([1, 2]);
    expect(changed.figures.batches).toBeLessThan(before.figures.batches);
  },
  async 'lost-answers'(picture) {
    const { last } = await followBatches(picture, { losesResponse: true }, { isIdempotent: true });
    expect(last.figures).toMatchObject({ duplicates: 0, failed: 0 });
  },
  async 'measure-presets'(picture) {
    const { before, changed, last } = await followBatches(picture, { lingerMs: 20 }, { batchSize: 4096 });
    for (const { figures } of [before, last]) {
      expect(figures.requests).toBeGreaterThan(changed.figures.requests);
      expect(figures.medianWaitMs).toBeLessThan(changed.figures.medianWaitMs);
    }
    expect(last.batches[0]?.reason).toBe('full');
  },
  async compression(picture) {
    const { before, changed, last } = await followBatches(picture, { compression: 'lz4' }, { lingerMs: 20 });
    expect(changed.figures.sentBytes).toBeLessThan(before.figures.sentBytes);
    expect(last.figures.sentBytes).toBeLessThan(0.8 * changed.figures.sentBytes);
  },
  async 'max-in-flight'(picture) {
    const { before, changed } = await followBatches(picture, { maxInFlight: 1 });
    expect(changed.figures.batches).toBeLessThan(before.figures.batches / 2);
    for (const { recordsMs, reason } of changed.batches) if (recordsMs.length > 1) expect(reason).toBe('held');
  },
};

test.each(lessons.flatMap(({ steps }) => steps).filter(({ picture }) => picture.kind !== 'drill'))(
  'following the step $id ticks its tasks and shows the promised effect',
  async ({ id, picture }) => {
    expect.hasAssertions();
    await assertDefined(learners[id], `check of the step ${id}`)(picture);
  },
);
