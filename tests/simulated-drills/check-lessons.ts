// Plays the replay of each lesson that uses a drill, and checks what its tasks and answers promise at every pause.

import { expect } from 'vitest';
import type { DrillRunRecord } from '../../main/contract/drill-views.ts';
import { assertDefined } from '../../main/core/assert.ts';
import { lessons } from '../../main/course/course.ts';
import { lessonSeed } from '../../main/course/lesson.ts';
import { findReplayOpening } from '../../main/results/timeline/replay-opening.ts';
import { ReplayStageBuilder } from '../../renderer/features/stage/replay-stage.ts';

function readFrame(run: DrillRunRecord, atMs: number) {
  const opening = findReplayOpening(run);
  const replay = new ReplayStageBuilder(run, opening);
  const stage = replay.at(atMs, opening.topic);
  const sample = assertDefined(
    run.samples.findLast((each) => each.atMs <= atMs),
    'sample',
  );
  const rowsOf = (client: string) =>
    assertDefined((sample.groups[client] ?? sample.copiers?.[client])?.reading, `reading of ${client}`).partitions;
  const copiesOf = (client: string) => rowsOf(client).flatMap(({ copies = [] }) => copies.map(({ kind }) => kind));
  return { stage, caption: stage.caption.text, rowsOf, copiesOf };
}

type Frame = ReturnType<typeof readFrame>;
type Observation = { first: Frame; last: Frame; measures: Readonly<Record<string, number | null>> };

const promises: Readonly<Record<string, (observation: Observation) => void>> = {
  'power-loss'({ first, measures }) {
    expect(first.caption).toMatch(/lacks \d+ acknowledged records/);
    expect(measures['lost.bookkeeper']).toBe(0);
  },
  'leader-crash'({ first, last, measures }) {
    expect(first.caption).toContain('was killed');
    expect(last.caption).toContain('took over');
    expect(measures['lost']).toBe(0);
  },
  'slow-follower'({ first, last, measures }) {
    expect(first.caption).toContain('is cut');
    expect(last.caption).toContain('is writing again');
    expect(measures).toMatchObject({ elections: 0, isrShrinks: 1 });
  },
  'frozen-leader'({ first, last }) {
    expect(first.caption).toContain('in epoch 1');
    expect(last.caption).toMatch(/truncated .* None of them had been acknowledged/);
  },
  'acks-one-loses'({ first, last, measures }) {
    expect(first.caption).toContain('are frozen');
    expect(last.caption).toMatch(/\d+ acknowledged records/);
    expect(measures).toMatchObject({ 'lost.safe': 0, 'failed.quick': 0 });
  },
  'min-isr-refuses'({ first }) {
    expect(JSON.stringify(first.stage)).toContain('NOT_ENOUGH_REPLICAS');
  },
  'controller-crash'({ first, last, measures }) {
    expect(first.caption).toContain('There is no active controller');
    expect(last.caption).toContain('won a majority');
    expect(measures['writesUnavailableMs']).toBe(0);
  },
  pull({ first, measures }) {
    for (const { fault, end, fetched } of first.rowsOf('billing'))
      expect(Number(end) - Number(fetched) > 50).toBe(fault !== undefined);
    expect(measures['writesUnavailableMs']).toBe(0);
  },
  'consumer-crash-eager'({ first, last, measures }) {
    const { committed, processed } = assertDefined(first.rowsOf('billing')[1], 'partition 1');
    expect(last.rowsOf('billing')[1]?.repeated).toEqual([{ from: committed, to: processed }]);
    expect(measures['skipped']).toBe(0);
  },
  'compare-rebalances'({ first }) {
    expect(first.rowsOf('billing').flatMap(({ unownedMs }) => (unownedMs ? Math.round(unownedMs / 1000) : []))).toEqual(
      [6, 6],
    );
  },
  'offset-reset'({ first, measures }) {
    for (const { committed, skipped } of first.rowsOf('mailer'))
      expect([committed !== null, skipped?.[0]?.from]).toEqual([true, 0]);
    expect(measures['skipped.audit']).toBe(0);
  },
  'delivery-semantics'({ first, measures }) {
    expect(first.rowsOf('most').some(({ skipped }) => skipped)).toBe(true);
    expect(first.copiesOf('least')).toContain('again');
    expect(measures['copiesLost.least']).toBe(0);
  },
  'compare-delivery'({ first, measures }) {
    expect(first.copiesOf('exact')).toContain('aborted');
    expect(measures).toMatchObject({ 'copiesLost.exact': 0, 'copiesDuplicated.exact': 0 });
    expect(measures['workedAgain.exact']).toBeGreaterThan(0);
  },
  'hot-partition'({ first, last, measures }) {
    const countHotOwners = ({ rowsOf }: Frame): number =>
      new Set(rowsOf('fulfilment').flatMap(({ hotKeys, owner }) => (hotKeys ? [owner] : []))).size;
    expect([first, last].map(countHotOwners)).toEqual([1, 2]);
    expect(measures['overtaken']).toBe(0);
  },
};

export function checkLessons(run: DrillRunRecord): void {
  for (const { id, picture } of lessons.flatMap(({ steps }) => steps)) {
    if (picture.kind !== 'drill' || picture.drill !== run.drill) continue;
    expect(run.seed).toBe(lessonSeed);
    const pausesMs = picture.tasks.map(({ text, findMs }) => assertDefined(findMs(run), `moment of “${text}”`));
    const timesMs = [findReplayOpening(run).atMs, ...pausesMs, Math.floor(run.elapsedMs)];
    expect(timesMs, id).toEqual([...new Set(timesMs.map(Math.round))].sort((a, b) => a - b));
    assertDefined(
      promises[id],
      `check of the step ${id}`,
    )({
      first: readFrame(run, Math.min(...pausesMs)),
      last: readFrame(run, Math.max(...pausesMs)),
      measures: assertDefined(run.verdict, 'verdict').measures,
    });
  }
}
