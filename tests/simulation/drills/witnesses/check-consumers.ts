// Holds every frame of the Consumers view to the requests on the simulated network, and its marks to the logs that the
// drill read back.

import { expect } from 'vitest';
import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
import { countOffsets } from '../../../../main/core/collections/offset-spans.ts';
import {
  type ConsumerPicture,
  type ConsumerRow,
  listRows,
} from '../../../../renderer/features/stage/consumers/consumer-picture.ts';
import { RecordedConsumers } from '../../../../renderer/features/stage/consumers/recorded-consumers.ts';
import type { SeenOffset } from './offset-witness.ts';

export function checkConsumers(run: DrillRunRecord, offsets: readonly SeenOffset[]): void {
  const recorded = new RecordedConsumers(run.samples);
  const seen = Map.groupBy(
    offsets.map((each) => ({ ...each, atMs: each.atMs - run.originMs })),
    ({ group, partition }) => `${group} ${partition}`,
  );
  const latest = new Map<string, { picture: ConsumerPicture; atMs: number }>();
  const recreation = run.steps.find(({ text }) => text.endsWith('and create it again'));
  const faults: string[] = [];
  for (const { atMs, groups, copiers, topics } of run.samples) {
    for (const picture of run.topics.flatMap((topic) => recorded.at(atMs, topic))) {
      const { name, topic, mode, members } = picture;
      if ((groups[name] ?? copiers?.[name])?.reading === undefined) continue;
      const before = latest.get(name);
      const rows = listRows(picture);
      for (const row of rows) {
        // The deletion of a topic also deletes its committed offsets, at some moment during that step.
        const isDeleted = recreation !== undefined && atMs > recreation.startMs && row.committed === null;
        const all = seen.get(`${name} ${row.partition}`) ?? [];
        const wire = isDeleted
          ? all.filter((each) => each.kind !== 'committed' || each.atMs > (recreation.endMs ?? 0))
          : all;
        const earlier = before && listRows(before.picture).find(({ partition }) => partition === row.partition);
        const ownedSinceMs = before && earlier?.owner === row.owner ? before.atMs : atMs;
        const fields = findFalseFields(row, wire, { atMs, ownedSinceMs, isCopier: mode !== undefined });
        if (fields.length > 0) faults.push(`${fields.join()} of ${name} at ${atMs}: ${JSON.stringify(row)}`);
      }
      const end = rows.reduce((sum, row) => sum + (row.end ?? NaN), 0);
      if (end > 0 && end !== topics?.[topic]?.highWatermark) faults.push(`end of ${topic} at ${atMs}: ${end}`);
      for (const member of members) {
        const crashMs =
          run.marks.find(({ client, kind }) => client === member.name && kind === 'crashed')?.atMs ?? Infinity;
        if (crashMs !== atMs && crashMs < atMs !== (member.status.text === 'crashed'))
          faults.push(`${member.name} is ${member.status.text} at ${atMs}`);
      }
      latest.set(name, { picture, atMs });
    }
  }
  expect.soft(faults.slice(0, 3)).toEqual([]);
  const last = run.samples.at(-1);
  expect([...latest.keys()].sort()).toEqual(Object.keys({ ...last?.groups, ...last?.copiers }).sort());
  for (const { picture } of latest.values())
    checkMarks(picture, run, (partition) => seen.get(`${picture.name} ${partition}`) ?? []);
}

type Moment = { readonly atMs: number; readonly ownedSinceMs: number; readonly isCopier: boolean };

function findFalseFields(
  row: ConsumerRow,
  wire: readonly SeenOffset[],
  { atMs, ownedSinceMs, isCopier }: Moment,
): string[] {
  // A sample's time is rounded, so a message within a millisecond of it may have come before or after it.
  const current = (events: readonly SeenOffset[]): number[] => [
    events.findLast((each) => each.atMs < atMs - 1)?.offset ?? -1,
    ...events.filter((each) => Math.abs(each.atMs - atMs) <= 1).map(({ offset }) => offset),
  ];
  const fetches = wire.filter(({ kind, client }) => kind !== 'committed' && (isCopier || client === row.owner));
  // After an assignment or a seek, the position first appears on the network in the next request.
  const next = fetches.find((each) => each.kind === 'requested' && each.atMs >= atMs)?.offset ?? row.committed ?? 0;
  const positions = [...current(fetches), ...(row.fetched === row.processed ? [next] : [])];
  const requests = wire.filter(
    (each) => each.kind === 'requested' && each.atMs > ownedSinceMs + 1 && each.atMs < atMs - 1,
  );
  const { fetched, owner } = row;
  const checks = {
    committed: current(wire.filter(({ kind }) => kind === 'committed')).includes(row.committed ?? -1),
    // A copier takes only one batch of work from a response, and a zombie may read beside its successor.
    fetched:
      owner === null ||
      fetched === null ||
      positions.includes(fetched) ||
      (isCopier &&
        [...Map.groupBy(fetches, ({ client }) => client).values()].flatMap(current).some((end) => fetched <= end)),
    owner: owner === null || isCopier || requests.every(({ client }) => client === owner),
  };
  return Object.entries(checks).flatMap(([field, isTrue]) => (isTrue ? [] : field));
}

function checkMarks(
  picture: ConsumerPicture,
  { verdict }: DrillRunRecord,
  wireOf: (partition: number) => readonly SeenOffset[],
): void {
  const { name, mode } = picture;
  const rows = listRows(picture);
  const measure = (key: string) => verdict?.measures[`${key}.${name}`];
  for (const { partition, repeated = [] } of rows) {
    for (const edge of repeated.flatMap(({ from, to }) => [from, to - 1])) {
      const deliveries = wireOf(partition).filter(({ from = Infinity, offset }) => from <= edge && edge < offset);
      expect.soft(deliveries.length, `deliveries of offset ${edge} to ${name}`).toBeGreaterThan(1);
    }
  }
  const skipped = countOffsets(rows.flatMap((row) => row.skipped ?? []));
  if (mode === undefined) {
    const repeated = countOffsets(rows.flatMap((row) => row.repeated ?? []));
    expect.soft(skipped, `skipped by ${name}`).toBe(measure('skipped'));
    expect.soft(repeated, `repeated by ${name}`).toBe(measure('deliveredAgain'));
    return;
  }
  const again = countOffsets(rows.flatMap(({ copies = [] }) => copies.filter(({ kind }) => kind === 'again')));
  const matcher = rows.some((row) => row.hasUnknownCopies) ? 'toBeGreaterThanOrEqual' : 'toBe';
  expect.soft(measure('copiesLost'), `missing copies of ${name}`)[matcher](skipped);
  expect.soft(measure('copiesDuplicated'), `second copies of ${name}`)[matcher](again);
}
