// Brokers whose session is over leave their partitions in runs of a thousand: decided at once, those of a large cluster
// would keep everybody else waiting. What a broker led comes first, and is committed before the rest takes the controller's
// time. Its fencing comes last: a controller that takes over meanwhile finds it unfenced, waits for its session and begins anew.

import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { fenceBroker } from './cluster-control.ts';
import type { ControllerView } from './decision.ts';
import { leadershipChanges, type PlacedPartition } from './leadership-control.ts';

const partitionsPerRun = 1000;

type Place = { readonly topicId: string; readonly index: number };
type Places = { readonly led: Place[]; readonly followed: Place[] };

export type DepartingBrokersOptions = {
  readonly clock: Clock;
  /** Null: this node is not the active controller any more. */
  readonly image: () => MetadataImage | null;
  /** The broker was heard of again. */
  readonly hasSession: (brokerId: number) => boolean;
  /** `onWritten`: only when the controller could take the decision. Resolves when it is committed, or never will be. */
  readonly decide: (
    decision: (view: ControllerView) => readonly MetadataRecord[],
    onWritten?: () => void,
  ) => Promise<void>;
  readonly onFenced: (brokerId: number) => void;
  /** It has left, came back, or could not be fenced. */
  readonly onOver: (brokerId: number) => void;
};

export class DepartingBrokers {
  readonly #options: DepartingBrokersOptions;
  /** The first is under way: each sees what became of the one before. */
  readonly #brokers: number[] = [];
  #left: Places | null = null;

  constructor(options: DepartingBrokersOptions) {
    this.#options = options;
  }

  add(brokerId: number): void {
    this.#brokers.push(brokerId);
    if (this.#brokers.length === 1) this.#step();
  }

  #step(): void {
    const { image, hasSession, decide, clock } = this.#options;
    const [brokerId] = this.#brokers;
    const now = image();
    if (brokerId === undefined || now === null) return;
    const { led, followed } = (this.#left ??= placesOf(now, brokerId));
    if (hasSession(brokerId)) this.#next(brokerId);
    else if (led.length + followed.length > partitionsPerRun) {
      const isLastOfLed = led.length > 0 && led.length <= partitionsPerRun;
      const places = (led.length > 0 ? led : followed).splice(0, partitionsPerRun);
      const committed = decide((view) => leadershipChanges(view, { removed: brokerId }, found(view, places)));
      if (isLastOfLed) return void committed.then(() => clock.soon(() => this.#step()));
    } else {
      const fence = (view: ControllerView): readonly MetadataRecord[] => {
        const broker = view.image.cluster.brokers.get(brokerId);
        return broker === undefined || broker.isFenced ? [] : fenceBroker(view, broker);
      };
      void decide(fence, () => this.#options.onFenced(brokerId));
      this.#next(brokerId);
    }
    if (this.#brokers.length > 0) clock.soon(() => this.#step());
  }

  #next(brokerId: number): void {
    this.#brokers.shift();
    this.#left = null;
    this.#options.onOver(brokerId);
  }
}

function placesOf(image: MetadataImage, brokerId: number): Places {
  const led: Place[] = [];
  const followed: Place[] = [];
  for (const topic of image.topics.byId.values()) {
    for (const [index, { leader, inSyncReplicas }] of topic.partitions) {
      if (leader === brokerId) led.push({ topicId: topic.id, index });
      else if (inSyncReplicas.includes(brokerId)) followed.push({ topicId: topic.id, index });
    }
  }
  return { led, followed };
}

/** Those that are still there, as they are now. */
function* found(view: ControllerView, places: readonly Place[]): Generator<PlacedPartition> {
  for (const { topicId, index } of places) {
    const topic = view.image.topics.byId.get(topicId);
    const partition = topic?.partitions.get(index);
    if (topic !== undefined && partition !== undefined) yield [topic, index, partition];
  }
}
