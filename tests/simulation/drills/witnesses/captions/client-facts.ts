// Derives the fate of the producers' records from the witnesses of the network and the disk. All times are on the
// world's clock.

import type { Delivery, Write } from '../wire-witness.ts';
import { findLostIds, type WitnessedDrill } from '../../witnessed-drill.ts';

/** The period in which a batch was waiting. The partition is unknown for a record that expired before it was sent. */
type Wait = { readonly partition: number | null; readonly fromMs: number; readonly toMs: number };

const numberOf = (id = ''): number => Number(id.split('#')[1]);

export class ClientFacts {
  readonly lostIds: ReadonlySet<string>;
  readonly #drill: WitnessedDrill;
  readonly #waits: ReadonlyMap<string, readonly Wait[]>;

  constructor(drill: WitnessedDrill) {
    this.#drill = drill;
    this.lostIds = findLostIds(drill);
    this.#waits = new Map(
      drill.plan.producers.map(({ name, settings }) => [name, this.#listWaits(name, settings.deliveryTimeoutMs)]),
    );
  }

  writesOf(client = ''): readonly Write[] {
    return this.#drill.writes.filter((each) => each.client === client);
  }

  acknowledgedBetween(fromMs: number, toMs: number): readonly Write[] {
    return this.#drill.writes.filter(({ isAcknowledged, endMs }) => isAcknowledged && endMs >= fromMs && endMs <= toMs);
  }

  /** Whether the surviving log held a write at its acknowledged offset. A copy from another attempt does not count. */
  hasSurvived({ partition, offset, ids }: Write): boolean {
    const { deleted = [], kept = [] } = this.#drill.logs[partition] ?? {};
    return [deleted, kept].some((records) => records.some((each) => each.offset === offset && each.id === ids[0]));
  }

  /** Whether one batch of a producer was waiting during the whole period. */
  wasWaiting(client: string, partition: number, fromMs: number, toMs: number): boolean {
    return (this.#waits.get(client) ?? []).some(
      (each) => (each.partition ?? partition) === partition && each.fromMs <= fromMs && each.toMs >= toMs,
    );
  }

  /** Counts the lost records that had been acknowledged by a time. */
  countLost(atMs: number, client?: string): number {
    const own = this.acknowledgedBetween(0, atMs).filter((each) => each.client === (client ?? each.client));
    return new Set(own.flatMap(({ ids }) => ids.filter((id) => this.lostIds.has(id)))).size;
  }

  /** A producer numbers its records from 0, so the count includes those that never reached the network. */
  countUnacknowledged(client: string): number {
    const sent = Math.max(-1, ...this.writesOf(client).map(({ ids }) => numberOf(ids.at(-1)))) + 1;
    return sent - this.acknowledgedIds(client).size;
  }

  acknowledgedIds(client: string): ReadonlySet<string> {
    return new Set(this.writesOf(client).flatMap(({ ids, isAcknowledged }) => (isAcknowledged ? ids : [])));
  }

  /** Returns the ids of a producer's records in each partition's log, including those that retention deleted. */
  storedIds(client: string): readonly (readonly string[])[] {
    return this.#drill.logs.map(({ deleted, kept }) =>
      [...deleted, ...kept]
        .sort((one, other) => one.offset - other.offset)
        .flatMap(({ id }) => (id.startsWith(`${client}#`) ? id : [])),
    );
  }

  /** Counts the records whose first copy follows a record that was sent later. */
  countReordered(client: string): number {
    return this.storedIds(client).flatMap((ids) => {
      const numbers = [...new Set(ids)].map((id) => numberOf(id));
      return numbers.filter((number, index) => numbers.slice(0, index).some((earlier) => earlier > number));
    }).length;
  }

  /** Counts the records that first arrived after a later record with the same producer and key. */
  countOvertaken(received: readonly Delivery[]): number {
    const series = new Map(
      this.#drill.writes.flatMap(({ client, ids, keys }) => ids.map((id, index) => [id, `${client} ${keys[index]}`])),
    );
    const ids = [...new Set(received.map(({ id }) => id))];
    return ids.filter((id, index) =>
      ids.slice(0, index).some((earlier) => series.get(earlier) === series.get(id) && numberOf(earlier) > numberOf(id)),
    ).length;
  }

  /** Counts the extra copies in the log that the producer had sent by a time. */
  countDuplicates(client: string, atMs: number): number {
    const stored = this.storedIds(client).flat();
    const sent = this.writesOf(client).flatMap(({ ids, sentMs }) => (sentMs <= atMs ? ids : []));
    const copiesIn = (ids: readonly string[], id: string): number => ids.filter((each) => each === id).length;
    const repeated = new Set(stored.filter((id, index) => stored.indexOf(id) < index));
    return [...repeated].reduce(
      (sum, id) => sum + Math.max(0, Math.min(copiesIn(stored, id), copiesIn(sent, id)) - 1),
      0,
    );
  }

  #listWaits(client: string, deliveryTimeoutMs: number): readonly Wait[] {
    const writes = this.writesOf(client);
    const acknowledgedMs = new Map(writes.flatMap((each) => (each.isAcknowledged ? [[each.ids[0], each.endMs]] : [])));
    const batches = writes
      .map(({ ids, partition, createdWallMs }) => {
        const fromMs = createdWallMs - this.#drill.wallStartMs;
        const toMs = acknowledgedMs.get(ids[0]) ?? fromMs + deliveryTimeoutMs;
        return { number: numberOf(ids[0]), partition, fromMs, toMs };
      })
      .sort((one, other) => one.number - other.number);
    const sent = new Set(writes.flatMap(({ ids }) => ids.map((id) => numberOf(id))));
    // A number that the network never saw belongs to a record that was created between two batches, and then expired.
    const unsent = batches.flatMap(({ number, fromMs }, index) => {
      const next = batches[index + 1];
      if (next === undefined) return [];
      const between = Array.from({ length: next.number - number }, (_, offset) => number + offset);
      return between.every((each) => sent.has(each))
        ? []
        : { partition: null, fromMs, toMs: next.fromMs + deliveryTimeoutMs };
    });
    return [...batches, ...unsent];
  }
}
