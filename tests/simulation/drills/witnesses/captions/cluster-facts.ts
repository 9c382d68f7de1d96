// Derives the state of the nodes and the network at a time from the witnesses and the journal. It shares no code with
// the stage. All times are on the world's clock.

import type { JournalEntry } from '../../../../../main/contract/views.ts';
import type { FaultTarget } from '../../../../../main/core/faults/faults.ts';
import type { TrueState } from '../../controls/witnesses/metadata-witness.ts';
import { brokerIds, topic } from '../../generate-drill.ts';
import type { WitnessedDrill } from '../../witnessed-drill.ts';

type Kind = JournalEntry['kind'];
/** `sourceId` is the node that recorded the entry. */
type Recorded<Of extends Kind> = JournalEntry & { readonly kind: Of; readonly atMs: number; readonly sourceId: number };
/** One direction of the traffic between two nodes, or between a node and `clientsId`. */
export type Link = `${number}>${number}`;

export const clientsId = 0;
/** The time of a frame is rounded to a whole millisecond. */
export const roundingMs = 1;
/** A caption merges a chain of events that are at most 80 ms apart, and has the time of the last one. */
const chainMsMax = 500;
const diskSampleMs = 20;

export const listLinks = (from: readonly number[], to: readonly number[]): readonly Link[] =>
  from.flatMap((one) => to.flatMap((other): Link[] => (one === other ? [] : [`${one}>${other}`])));

export class ClusterFacts {
  readonly voterIds: readonly number[];
  readonly nodeIds: readonly number[];
  readonly #drill: WitnessedDrill;

  constructor(drill: WitnessedDrill) {
    this.#drill = drill;
    this.voterIds = drill.run.snapshot.controllers?.map(({ id }) => id) ?? brokerIds;
    this.nodeIds = [...new Set([...brokerIds, ...this.voterIds])];
  }

  /** Returns the entries up to a time, oldest first, without those of other topics. */
  history<Of extends Kind>(atMs: number, ...kinds: readonly Of[]): readonly Recorded<Of>[] {
    const isOfKind = (entry: JournalEntry): entry is JournalEntry & { kind: Of } =>
      kinds.some((kind) => kind === entry.kind);
    return this.#drill.run.events
      .flatMap(({ entry, monotonicMs, source }) => {
        if (monotonicMs > atMs + roundingMs || ('topic' in entry && entry.topic !== topic) || !isOfKind(entry))
          return [];
        return [{ ...entry, atMs: monotonicMs, sourceId: Number(/\d+$/.exec(source)?.[0]) }];
      })
      .sort((one, other) => one.atMs - other.atMs);
  }

  /** Returns the entries that a caption at this time can present as news. */
  news<Of extends Kind>(atMs: number, ...kinds: readonly Of[]): readonly Recorded<Of>[] {
    return this.history(atMs, ...kinds).filter((each) => each.atMs >= atMs - chainMsMax);
  }

  /** Returns the states of a partition in the metadata just before a frame and just after it. */
  statesNear(partition: number, atMs: number): readonly TrueState[] {
    return [-roundingMs, roundingMs].map((shiftMs) => this.#drill.metadata.stateAt(topic, partition, atMs + shiftMs));
  }

  logEndOf(id: number, partition: number, atMs: number): number {
    return this.#sampleAt(atMs)?.logEnds.get(`${id} ${partition}`) ?? -1;
  }

  /** Whether one of the two samples around a time shows the process alive, or dead if `isAlive` is false. */
  isSeen(id: number, atMs: number, isAlive: boolean): boolean {
    return [-diskSampleMs, roundingMs].some((shiftMs) => this.#sampleAt(atMs + shiftMs)?.alive.has(id) === isAlive);
  }

  processHistory(id: number, atMs: number) {
    const ends = ['process.killed', 'process.powerLost', 'process.exited', 'process.stopping'] as const;
    return this.history(atMs, 'process.started', 'process.paused', 'process.resumed', ...ends).filter(
      ({ brokerId }) => brokerId === id,
    );
  }

  isFrozen(id: number, atMs: number): boolean {
    return this.processHistory(id, atMs).at(-1)?.kind === 'process.paused';
  }

  /** Whether a process is down, frozen or shutting down, or has started and not yet taken up its role. */
  isOutOfService(id: number, atMs: number, role: 'broker' | 'voter'): boolean {
    const history = this.processHistory(id, atMs);
    if (!/started|resumed/.test(history.at(-1)?.kind ?? 'started')) return true;
    const startMs = history.findLast(({ kind }) => kind === 'process.started')?.atMs ?? -Infinity;
    if (startMs < this.#drill.run.originMs) return false;
    const earlierMs = atMs - 2 * roundingMs;
    const signs =
      role === 'broker'
        ? this.history(earlierMs, 'broker.unfenced').filter(({ brokerId }) => brokerId === id)
        : this.history(earlierMs, 'quorum.following', 'quorum.leaderElected').filter(({ sourceId }) => sourceId === id);
    return !signs.some((each) => each.atMs > startMs);
  }

  /** Whether a broker is out of service or has a cut link, just before a frame or at it. */
  isImpaired(id: number, atMs: number): boolean {
    return [atMs - 2 * roundingMs, atMs].some(
      (timeMs) =>
        this.isOutOfService(id, timeMs, 'broker') ||
        this.cutLinks(timeMs).some((link) => link.split('>').includes(`${id}`)),
    );
  }

  cutLinks(atMs: number): readonly Link[] {
    const latest = new Map(this.history(atMs, 'fault.added', 'fault.cleared').map((each) => [each.faultId, each]));
    return [...latest.values()].flatMap(({ kind, fault }) =>
      kind === 'fault.added' && fault.kind === 'cut' ? this.linksOf(fault) : [],
    );
  }

  linksOf({ brokerId, peer, direction }: FaultTarget): readonly Link[] {
    const groups = { brokers: this.nodeIds, clients: [clientsId], everyone: [clientsId, ...this.nodeIds] };
    const peers = typeof peer === 'number' ? [peer] : groups[peer];
    return [
      ...(direction === 'in' ? [] : listLinks([brokerId], peers)),
      ...(direction === 'out' ? [] : listLinks(peers, [brokerId])),
    ];
  }

  #sampleAt(atMs: number) {
    const { samples } = this.#drill;
    return samples.find((each) => each.atMs >= atMs) ?? samples.at(-1);
  }
}
