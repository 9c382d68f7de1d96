// Compares the counts of a verdict with the witnesses.

import { findLostIds, type Judge, type WitnessedDrill } from '../witnessed-drill.ts';

export function checkCounts(drill: WitnessedDrill, judge: Judge): void {
  const { verdict, writes, logs, deliveries } = drill;
  const stored = logs.flatMap(({ deleted, kept }) => [...deleted, ...kept]);
  /** An unknown count is not a false one. */
  const compare = (name: string, least: number, most = least): void => {
    const count = verdict.measures[name] ?? null;
    const kind = `${name.split('.')[0]}${count === null ? ' unknown' : count > 0 ? ' above 0' : ' is 0'}`;
    judge(kind, count === null || (count >= least && count <= most), `${name} is ${count}, not ${least} to ${most}`);
  };
  for (const { producer, unverified = 0 } of verdict.producers) {
    const acknowledged = writes.filter((each) => each.client === producer && each.isAcknowledged);
    const acknowledgedIds = new Set(acknowledged.flatMap(({ ids }) => ids));
    const copies = stored.map(({ id }) => id).filter((id) => id.startsWith(`${producer}#`));
    const truths = {
      lost: findLostIds(drill, producer).size,
      duplicated: copies.length - new Set(copies).size,
      failedButWritten: [...new Set(copies)].filter((id) => !acknowledgedIds.has(id)).length,
    };
    compare(`acknowledged.${producer}`, acknowledgedIds.size);
    // If the verdict names unverified records, a count above 0 is a lower bound.
    for (const [name, truth] of Object.entries(truths))
      compare(`${name}.${producer}`, unverified > 0 ? Math.min(truth, 1) : truth, truth);
  }
  compare('skipped.billing', ...boundSkipped(drill));
  // The generated failures break a guarantee only by removing records that were committed.
  const storedKeys = new Set(
    logs.flatMap(({ deleted, kept }, partition) =>
      [...deleted, ...kept].map(({ offset, id }) => `${partition} ${offset} ${id}`),
    ),
  );
  const isCommittedRemoved =
    deliveries.some(({ partition, offset, id }) => !storedKeys.has(`${partition} ${offset} ${id}`)) ||
    writes.some(
      ({ acks, isAcknowledged, partition, offset, ids }) =>
        acks === -1 && isAcknowledged && !storedKeys.has(`${partition} ${offset} ${ids[0]}`),
    );
  judge('violations', isCommittedRemoved || verdict.violations.length === 0, verdict.violations[0] ?? '');
}

/** Returns the least and the most records that the group can have skipped. */
export function boundSkipped({ logs, deliveries }: WitnessedDrill): readonly [number, number] {
  const countUnread = (received: typeof deliveries): number => {
    const keys = new Set(received.map(({ partition, offset, id }) => `${partition} ${offset} ${id}`));
    return logs.flatMap(({ deleted, kept }, partition) => {
      // The records beyond the group's final position are lag.
      const position = Math.max(0, ...deliveries.flatMap((each) => (each.partition === partition ? each.offset : [])));
      const passed = [...deleted, ...kept.filter(({ offset }) => offset <= position)];
      return passed.filter(({ offset, id }) => !keys.has(`${partition} ${offset} ${id}`));
    }).length;
  };
  // A consumer that stops can drop records that it has received. A later fetch proves that it has processed them.
  return [countUnread(deliveries), countUnread(deliveries.filter(({ passedMs }) => passedMs !== null))];
}
