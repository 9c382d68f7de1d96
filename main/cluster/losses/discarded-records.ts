// Remembers the records that a broker acknowledged as a retry and discarded, although they differed from the original.
//
// They leave no trace in a log, and give only upper bounds. A discarded record is lost unless another attempt stored it.
// Its acknowledgement also ends the doubt about the original batch, which the client may then send with new numbers.

import type { ProducerReport } from '../../broker/contract.ts';
import type { HarmQuery } from '../../contract/producer-views.ts';

type Entry = { readonly clientId: string; readonly topic: string; readonly atMs: number; records: number };

const entriesMax = 10_000;
/** The reports about one producer share an entry for this long, but never across a failure. */
const mergedMsMax = 1000;

export class DiscardedRecords {
  #entries: Entry[] = [];

  /** Returns whether the report has any such records. */
  add({ clientId, topic, connections }: ProducerReport, failureMs: number, atMs: number): boolean {
    const records = connections.reduce((sum, each) => sum + (each.discardedRecords ?? 0), 0);
    if (records === 0) return false;
    const last = this.#entries.findLast((each) => each.clientId === clientId && each.topic === topic);
    if (last !== undefined && last.atMs > Math.max(failureMs, atMs - mergedMsMax)) last.records += records;
    else this.#entries.push({ clientId, topic, atMs, records });
    if (this.#entries.length > entriesMax) this.#entries.shift();
    return true;
  }

  countByClient(topic: string, { fromMs, toMs }: Pick<HarmQuery, 'fromMs' | 'toMs'>): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const each of this.#entries)
      if (each.topic === topic && each.atMs >= fromMs && each.atMs < toMs)
        counts.set(each.clientId, (counts.get(each.clientId) ?? 0) + each.records);
    return counts;
  }

  forgetTopic(topic: string): void {
    this.#entries = this.#entries.filter((each) => each.topic !== topic);
  }
}
