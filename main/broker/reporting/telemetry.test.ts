import { expect, test } from 'vitest';
import { toTopicId } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import type { BrokerReport } from '../contract.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import { TelemetryReporter } from './telemetry.ts';

const provenance = { lastContainedOffset: 0, lastContainedEpoch: 0, lastContainedLogTimeMs: 0 };

/**
 * A fake node with a real TelemetryReporter. The test controls its metadata and whether it is the active controller.
 */
class Node {
  isActive = false;
  readonly #reports: BrokerReport[] = [];
  readonly #world = new SimulatedWorld({ seed: 1 });
  #image: MetadataImage = emptyMetadataImage;
  readonly #telemetry = new TelemetryReporter(
    this.#world.runtimeFor(1).clock,
    100,
    {
      events: () => [],
      replicas: () => ({ changed: [], removed: [] }),
      groups: () => ({ changed: [], removed: [] }),
      quorum: () => null,
      counters: () => ({}) as never,
      isActiveController: () => this.isActive,
      image: () => this.#image,
    },
    (report) => this.#reports.push(report),
  );

  /** Deletes and creates topics in a single metadata delta. */
  change(deletedIds: readonly string[], created: readonly { readonly name: string; readonly topicId: string }[]): void {
    const delta = new MetadataDelta(this.#image);
    for (const topicId of deletedIds) delta.replay({ name: 'RemoveTopicRecord', version: 0, value: { topicId } });
    for (const value of created) delta.replay({ name: 'TopicRecord', version: 0, value });
    this.#image = delta.apply(provenance);
    this.#telemetry.publisher().onUpdate(delta, this.#image, { offset: 0, epoch: 0 });
  }

  /** Runs the TelemetryReporter for 100 ms and returns the topics that it reports as existing and as removed. */
  async report() {
    this.#telemetry.start();
    await this.#world.runFor(100);
    this.#telemetry.stop();
    const telemetry = this.#reports.flatMap((report) => (report.type === 'telemetry' ? [report] : []));
    return {
      there: telemetry.flatMap(({ topics }) => topics.map(({ topic }) => topic)),
      gone: telemetry.flatMap(({ removedTopics }) => removedTopics),
    };
  }
}

const idOf = (index: number): string => toTopicId(String(index).padStart(22, 'A'));

test('a standby controller remembers only the 10,000 most recently deleted topics', async () => {
  const node = new Node();
  const topics = Array.from({ length: 10_100 }, (_, index) => ({ name: `run-${index}`, topicId: idOf(index) }));
  node.change([], topics);
  node.change(
    topics.map(({ topicId }) => topicId),
    [],
  );
  node.isActive = true;
  const { gone } = await node.report();
  expect(gone).toHaveLength(10_000);
  expect(gone.at(-1)).toBe('run-10099');
});

test('a topic that is deleted and recreated in one delta is reported as existing', async () => {
  const node = new Node();
  node.isActive = true;
  node.change([], [{ name: 'orders', topicId: idOf(1) }]);
  node.change([idOf(1)], [{ name: 'orders', topicId: idOf(2) }]);
  expect(await node.report()).toEqual({ there: ['orders'], gone: [] });
});
