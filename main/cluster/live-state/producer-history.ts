// Remembers which client ids have written to which topics since the cluster was started, including clients that have
// exited. It is fed by the brokers' regular telemetry and read only on request, so it does no periodic work.

import type { ProducerReport, WriteOutcome } from '../../broker/contract.ts';
import {
  maxRememberedProducers,
  type ProducerHistoryView,
  type ProducerTotals,
} from '../../contract/producer-views.ts';

export class ProducerHistory {
  /** Ordered by the latest request, so that the first entry has been silent for the longest time. */
  readonly #totals = new Map<string, ProducerTotals>();
  #isTruncated = false;

  add(report: ProducerReport, nowMs: number): void {
    // A report without requests only indicates that a connection was closed.
    if (report.outcomes.length === 0) return;
    const { clientId, topic, acks, outcomes } = report;
    const count = (kind: WriteOutcome['kind']): number =>
      outcomes.reduce((sum, each) => sum + (each.kind === kind ? each.records : 0), 0);
    // A client that exits right after its write closes the connection before the broker can confirm that it has read the
    // acknowledgement. Its records are in the log all the same.
    const stored = outcomes.reduce((sum, each) => sum + (each.isStored ? each.records : 0), 0);
    const { error = null, atMs = nowMs } = outcomes.findLast((each) => each.error !== null) ?? {};
    const key = `${topic} ${clientId}`;
    const known = this.#totals.get(key);
    const unconfirmedRecords = outcomes.reduce(
      (sum, each) => sum + (each.kind === 'rejected' && each.mayBeUnread ? each.records : 0),
      known?.unconfirmedRecords ?? 0,
    );
    this.#totals.delete(key);
    this.#totals.set(key, {
      clientId,
      topic,
      acks,
      records: (known?.records ?? 0) + count('accepted') + stored,
      rejectedRecords: (known?.rejectedRecords ?? 0) + count('rejected'),
      ...(unconfirmedRecords > 0 && { unconfirmedRecords }),
      failedRequests: (known?.failedRequests ?? 0) + report.failedRequests,
      lastSentMs: Math.max(nowMs, known?.lastSentMs ?? nowMs),
      isUnidentified: known?.isUnidentified,
      lastError: error === null ? (known?.lastError ?? null) : { name: error, atMs },
    });
    if (this.#totals.size <= maxRememberedProducers) return;
    const [oldest = key] = this.#totals.keys();
    this.#totals.delete(oldest);
    this.#isTruncated = true;
  }

  /** Takes the result of the lookups for a report that has been added. */
  noteOrigin({ clientId, topic }: ProducerReport, isUnidentified: boolean): void {
    const key = `${topic} ${clientId}`;
    const known = this.#totals.get(key);
    if (known !== undefined && known.isUnidentified !== false) this.#totals.set(key, { ...known, isUnidentified });
  }

  /** Adjusts the rejected records by those that got a retriable error and have not been accepted since. */
  addUnconfirmed(clientId: string, topic: string, change: number): void {
    const key = `${topic} ${clientId}`;
    const known = this.#totals.get(key);
    if (known === undefined) return;
    const rejectedRecords = Math.max(0, known.rejectedRecords + change);
    const unconfirmedRecords = Math.max(0, (known.unconfirmedRecords ?? 0) + change);
    this.#totals.set(key, { ...known, rejectedRecords, unconfirmedRecords });
  }

  forgetTopic(topic: string): void {
    for (const [key, totals] of this.#totals) if (totals.topic === topic) this.#totals.delete(key);
  }

  view(): ProducerHistoryView {
    return { producers: [...this.#totals.values()], isTruncated: this.#isTruncated };
  }
}
