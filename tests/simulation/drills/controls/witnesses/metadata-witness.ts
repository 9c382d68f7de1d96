// Follows the leaders and ISRs of a simulated cluster in the metadata that its nodes have applied. A verdict reads the
// journal and the sampled view instead.

import { MetadataLoader } from '../../../../../main/broker/metadata/metadata-loader.ts';
import type { MetadataImage } from '../../../../../main/broker/metadata/metadata-image.ts';
import { configResourceKey } from '../../../../../main/broker/metadata/settings-image.ts';
import type { SimulatedWorld } from '../../../../../main/runtime/simulated/simulated-world.ts';

const topicResourceType = 2;

export type TrueState = {
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
};

export class MetadataWitness {
  readonly #images: { readonly atMs: number; readonly image: MetadataImage }[] = [];
  /** Stops following. The witness replaces a method of every node, so this must precede the next simulation. */
  readonly close: () => void;

  constructor(world: SimulatedWorld) {
    const { onCommit } = MetadataLoader.prototype;
    const images = this.#images;
    let newestOffset = -1;
    MetadataLoader.prototype.onCommit = function (this: MetadataLoader, batch) {
      onCommit.call(this, batch);
      if (this.lastOffset <= newestOffset) return;
      newestOffset = this.lastOffset;
      images.push({ atMs: world.nowMs, image: this.image });
    };
    this.close = () => (MetadataLoader.prototype.onCommit = onCommit);
  }

  stateAt(topic: string, partition: number, atMs: number): TrueState {
    return (
      this.#imageAt(atMs)?.topics.byName.get(topic)?.partitions.get(partition) ?? {
        leader: -1,
        replicas: [],
        inSyncReplicas: [],
      }
    );
  }

  /** Returns the value of a config that is set on a topic. */
  configAt(topic: string, name: string, atMs: number): string | undefined {
    return this.#imageAt(atMs)?.configs.get(configResourceKey(topicResourceType, topic))?.values.get(name);
  }

  /** Returns a value that changes whenever a new process of the broker registers. */
  incarnationAt(brokerId: number, atMs: number): string | undefined {
    return this.#imageAt(atMs)?.cluster.brokers.get(brokerId)?.incarnationId;
  }

  /** `atMs` is on the world's clock. */
  #imageAt(atMs: number): MetadataImage | undefined {
    return this.#images.findLast((each) => each.atMs <= atMs)?.image;
  }
}
