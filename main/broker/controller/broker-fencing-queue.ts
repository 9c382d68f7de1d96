// Fences brokers whose session has expired. Fencing removes a broker from leaderships and ISRs. If that affects more
// than 1,000 partitions, it is done in steps, because one large step would block every other controller request.
//
// The partitions that the broker leads come first, so that they get new leaders as early as possible. The fencing
// record is written last. If the controller fails over midway, the broker is therefore still unfenced, and the new
// controller starts over when the session expires again.

import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { fenceBroker } from './cluster-control.ts';
import type { ControllerDecisionContext } from './decision.ts';
import { generateLeaderAndIsrUpdates, type TopicPartitionEntry } from './leadership-control.ts';

const partitionsPerRun = 1000;

type PartitionRef = { readonly topicId: string; readonly index: number };
type BrokerPartitions = { readonly led: PartitionRef[]; readonly followed: PartitionRef[] };

export type BrokerFencingQueueOptions = {
  readonly clock: Clock;
  /** Returns the controller's latest metadata image, or null once this node is no longer the active controller. */
  readonly image: () => MetadataImage | null;
  /** Whether the broker has resumed heartbeating. */
  readonly hasSession: (brokerId: number) => boolean;
  /**
   * Calls `decision` and appends the records that it returns to the metadata log. `onWritten` is called after a
   * successful append. The promise resolves once the records are committed or the attempt has failed.
   */
  readonly decide: (
    decision: (view: ControllerDecisionContext) => readonly MetadataRecord[],
    onWritten?: () => void,
  ) => Promise<void>;
  readonly onFenced: (brokerId: number) => void;
  /**
   * Called when the queue stops processing a broker, because the broker was fenced, resumed heartbeating, or could not
   * be fenced.
   */
  readonly onFinished: (brokerId: number) => void;
};

export class BrokerFencingQueue {
  readonly #options: BrokerFencingQueueOptions;
  /**
   * The ids of the brokers to fence, starting with the one in progress. They are processed one at a time, so that each
   * step sees the partition changes made for earlier brokers.
   */
  readonly #brokers: number[] = [];
  #remaining: BrokerPartitions | null = null;

  constructor(options: BrokerFencingQueueOptions) {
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
    const { led, followed } = (this.#remaining ??= partitionsOfBroker(now, brokerId));
    if (hasSession(brokerId)) this.#finishBroker(brokerId);
    else if (led.length + followed.length > partitionsPerRun) {
      const isLastLeaderBatch = led.length > 0 && led.length <= partitionsPerRun;
      const partitions = (led.length > 0 ? led : followed).splice(0, partitionsPerRun);
      const committed = decide((view) =>
        generateLeaderAndIsrUpdates(view, { removed: brokerId }, lookUpPartitions(view, partitions)),
      );
      if (isLastLeaderBatch) return void committed.then(() => clock.soon(() => this.#step()));
    } else {
      const fence = (view: ControllerDecisionContext): readonly MetadataRecord[] => {
        const broker = view.image.cluster.brokers.get(brokerId);
        return broker === undefined || broker.isFenced ? [] : fenceBroker(view, broker);
      };
      void decide(fence, () => this.#options.onFenced(brokerId));
      this.#finishBroker(brokerId);
    }
    if (this.#brokers.length > 0) clock.soon(() => this.#step());
  }

  #finishBroker(brokerId: number): void {
    this.#brokers.shift();
    this.#remaining = null;
    this.#options.onFinished(brokerId);
  }
}

function partitionsOfBroker(image: MetadataImage, brokerId: number): BrokerPartitions {
  const led: PartitionRef[] = [];
  const followed: PartitionRef[] = [];
  for (const topic of image.topics.byId.values()) {
    for (const [index, { leader, inSyncReplicas }] of topic.partitions) {
      if (leader === brokerId) led.push({ topicId: topic.id, index });
      else if (inSyncReplicas.includes(brokerId)) followed.push({ topicId: topic.id, index });
    }
  }
  return { led, followed };
}

/** Looks up the current state of the given partitions, skipping any that have been deleted. */
function* lookUpPartitions(
  view: ControllerDecisionContext,
  partitions: readonly PartitionRef[],
): Generator<TopicPartitionEntry> {
  for (const { topicId, index } of partitions) {
    const topic = view.image.topics.byId.get(topicId);
    const partition = topic?.partitions.get(index);
    if (topic !== undefined && partition !== undefined) yield [topic, index, partition];
  }
}
