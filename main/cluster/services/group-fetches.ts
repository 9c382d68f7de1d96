// Attributes the brokers' responses with records to groups. A fetch names no group, so it belongs to the group that its
// process joined. Without a process, only its client id connects it with a group.

import { LatestDeliveries, type Delivery, type GroupFetchSource } from '../../core/clients/deliveries.ts';
import type { ServedRange } from '../../core/clients/reads.ts';
import { HeldReports } from './held-reports.ts';
import { ReadLog } from './read-log.ts';
import { findProcessClient, isInDoubt, type Sender } from './senders.ts';
import type { ServiceDirectory } from './service-directory.ts';

/** Separates the client id in a fetcher's key from the number of its process's client. */
const separator = '\0';

/** The offsets that one client received. `service` is null if its process is unknown. */
export type ServedFetch = ServedRange & {
  readonly partition: string;
  readonly clientId: string;
  readonly service: string | null;
};

export class GroupFetches implements GroupFetchSource {
  /** The deliveries to all processes with a client id. */
  readonly byClientId = new LatestDeliveries();
  readonly reads = new ReadLog();
  readonly #directory: ServiceDirectory;
  readonly #held = new HeldReports();
  readonly #listeners = new Set<(fetch: ServedFetch) => void>();

  constructor(directory: ServiceDirectory) {
    this.#directory = directory;
  }

  add(brokerId: number, delivery: Delivery, nowMs: number): void {
    const { clientId, partition, socketId } = delivery;
    const sender = this.#directory.findSender(brokerId, socketId, clientId);
    if (hasRecords(delivery)) this.byClientId.add(delivery);
    const apply = (): void => this.#addReads(brokerId, delivery, sender);
    const key = `${partition} ${clientId}`;
    if (this.#held.mustHold(key, [sender])) this.#held.hold(key, { senders: [sender], atMs: nowMs, apply });
    else apply();
  }

  #addReads(brokerId: number, { clientId, partition, highWatermark, served = [] }: Delivery, sender: Sender): void {
    const groupIds = findProcessClient(sender)?.groupIds ?? (isInDoubt(sender) ? 'unresolved' : 'hidden');
    const readerKey = typeof groupIds === 'string' ? `${clientId}${separator}${groupIds}` : toFetcher(sender);
    for (const range of served) {
      const end = range === served.at(-1) ? highWatermark : range.toOffset;
      this.reads.add(readerKey, { ...range, brokerId, clientId, partition, groupIds }, end);
      const service = findProcessClient(sender)?.service ?? null;
      for (const listener of this.#listeners) listener({ ...range, partition, clientId, service });
    }
  }

  /** Reports every fetch from now on, and returns the function that ends the reports. */
  listen(listener: (fetch: ServedFetch) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  release(): void {
    this.#held.release();
  }

  lacksProcess(groupId: string, clientId: string): boolean {
    const members = this.#directory.listMembers(groupId, clientId);
    return members.length === 0 || members.some((member) => findProcessClient(member) === null);
  }
}

const hasRecords = ({ served }: Delivery): boolean => served?.some((each) => each.toOffset > each.fromOffset) ?? true;

function toFetcher(sender: Sender): string {
  const client = findProcessClient(sender);
  return client === null ? sender.clientId : `${sender.clientId}${separator}${client.number}`;
}
