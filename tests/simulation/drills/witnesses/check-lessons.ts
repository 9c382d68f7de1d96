// Plays the replay of each lesson that uses a drill, and checks what its tasks and answers promise at every pause.

import { expect } from 'vitest';
import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { lessons } from '../../../../main/learn/common/course/course.ts';
import { lessonReplicaLagMs, lessonSeed, type ReplayDetail } from '../../../../main/learn/common/course/lesson.ts';
import { findReplayOpening } from '../../../../main/results/timeline/replay-opening.ts';
import { detailBuilders } from '../../../../renderer/features/learn/replay-details.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';

function readFrame(run: DrillRunRecord, atMs: number, detail: ReplayDetail | undefined) {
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
  const cells = detail ? detailBuilders[detail](run, atMs).cells : [];
  const partition = assertDefined(stage.partitions[0], 'first partition');
  return { stage, cells, partition, caption: stage.caption.text, rowsOf, copiesOf };
}

type Frame = ReturnType<typeof readFrame>;
type Observation = {
  first: Frame;
  frames: readonly Frame[];
  last: Frame;
  measures: Readonly<Record<string, number | null>>;
};

const promises: Readonly<Record<string, (observation: Observation) => void>> = {
  'power-loss'({ first, measures }) {
    expect(first.caption).toMatch(/lacks \d+ acknowledged records/);
    expect(first.partition).toMatchObject({ leader: 1, replicas: [{ logEndOffset: 0 }] });
    expect(measures['lost.bookkeeper']).toBe(0);
  },
  'leader-crash'({ first, last, measures }) {
    expect(first.caption).toContain('was killed');
    expect(last.caption).toContain('took over');
    expect(last.partition.highWatermark).toBe(first.partition.highWatermark);
    expect(measures['lost']).toBe(0);
  },
  'slow-follower'({ first, last, measures }) {
    expect(first.caption).toContain('is cut');
    expect(last.caption).toContain('is writing again');
    expect(first.cells[0]?.shareLeft).toBeCloseTo(0.5);
    expect(last.cells[0]?.value).toContain('Removed from the ISR after 2.9 s');
    expect(measures['writesUnavailableMs']).toBeGreaterThan(lessonReplicaLagMs);
    expect(measures).toMatchObject({ elections: 0, isrShrinks: 1 });
  },
  'frozen-leader'({ first, frames, last }) {
    for (const { logEndOffset } of first.partition.replicas) expect(logEndOffset).toBe(first.partition.highWatermark);
    const oldLeader = frames[1]?.partition.replicas.find(({ brokerId }) => brokerId === 1);
    expect(last.caption).toContain(
      `truncated ${Number(oldLeader?.logEndOffset) - Number(oldLeader?.divergesAt)} records`,
    );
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
    expect(last.cells).toMatchObject([
      { label: 'Voter 1, in quorum epoch 2', value: 'Follows 2', note: 'voted for 2' },
      { label: 'Voter 2, in quorum epoch 2', value: 'Active controller', note: 'voted for itself' },
      { label: 'Voter 3, in quorum epoch 1', value: 'Down', note: '' },
    ]);
    expect(measures['writesUnavailableMs']).toBe(0);
  },
  pull({ first, measures }) {
    expect(first.stage.caption.isStep).toBe(true);
    for (const { fault, end, fetched } of first.rowsOf('billing'))
      expect(Number(end) - Number(fetched) > 50).toBe(fault !== undefined);
    expect(measures['writesUnavailableMs']).toBe(0);
  },
  'consumer-crash-eager'({ first, last, measures }) {
    const { committed, processed } = assertDefined(first.rowsOf('billing')[1], 'partition 1');
    expect(last.rowsOf('billing')[1]?.repeated).toEqual([{ from: committed, to: processed }]);
    // The new owner has processed the records, but they count as lag until it commits.
    expect(last.cells[1]?.note).toMatch(/^lag 4\d\d$/);
    expect(measures['skipped']).toBe(0);
  },
  'compare-rebalances'({ first }) {
    expect(
      first.cells
        .map(({ value }) => value)
        .toSorted()
        .join(' '),
    ).toBe('kept kept kept kept moved moved');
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
    expect(first.copiesOf('billing')).toContain('aborted');
    expect(measures).toMatchObject({ 'copiesLost.billing': 0, 'copiesDuplicated.billing': 0 });
    expect(measures['workedAgain.billing']).toBeGreaterThan(0);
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
    const frames = pausesMs.map((atMs) => readFrame(run, atMs, picture.detail));
    assertDefined(
      promises[id],
      `check of the step ${id}`,
    )({
      frames,
      first: assertDefined(frames[0], 'first pause'),
      last: assertDefined(frames.at(-1), 'last pause'),
      measures: assertDefined(run.verdict, 'verdict').measures,
    });
  }
}
