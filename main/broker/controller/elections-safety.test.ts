// Randomized test of the election safety property: a cleanly elected leader has every acknowledged record.
//
// Each seed produces a random sequence of events: brokers crash, lose unflushed writes, restart and fall behind, while
// replicas are reassigned and configs change. A model tracks the replicas that still hold every acknowledged record. At
// the end the fenced brokers restart, and every partition must have a leader.

import { expect, it } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { bootstrapRecords, supportedFeatures } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import { ConfigResourceType } from '../metadata/settings-image.ts';
import { noLeader, type PartitionRegistration } from '../metadata/topics-image.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { Random } from '../../runtime/runtime.ts';
import { controllerView } from './decision.test-kit.ts';
import { processBrokerHeartbeat, fenceBroker, registerBroker } from './cluster-control.ts';
import type { ControllerDecisionContext } from './decision.ts';
import { alterPartition } from './isr-control.ts';
import { incrementalAlterConfigs } from './configuration-control.ts';
import { electLeaders } from './leadership-control.ts';
import { alterPartitionReassignments } from './reassignment-control.ts';
import { createTopics } from './topic-control.ts';

const brokerIds = [1, 2, 3, 4];

type Model = {
  /** Replicas that have every acknowledged record. */
  holders: Set<number>;
  before: PartitionRegistration;
};

class History {
  image: MetadataImage = emptyMetadataImage;
  readonly #random: Random;
  readonly #models = new Map<number, Model>();
  readonly #incarnations = new Map<number, number>();
  /** The partitions that had no ISR when a change of min.insync.replicas cleared their candidates. */
  readonly #stranded = new Set<number>();
  #offset = 0;
  #minInSyncReplicas = 2;

  constructor(seed: number) {
    this.#random = seededRandom(seed, 'elections');
    this.#replay(bootstrapRecords());
    for (const id of brokerIds) this.#start(id, 'clean');
    const topics = [{ name: 't', numPartitions: 3, replicationFactor: 3, assignments: [], configs: [] }];
    this.#replay(createTopics(this.#view, { topics, timeoutMs: 1, validateOnly: false }).records);
    for (const [index, partition] of this.#partitions) {
      this.#models.set(index, { holders: new Set(partition.replicas), before: partition });
    }
  }

  get #view(): ControllerDecisionContext {
    const settings = new BrokerSettings({ 'node.id': '1', 'min.insync.replicas': '2' });
    const nextOffset = this.#offset;
    return controllerView({ image: this.image, settings, clusterId: 'c', random: this.#random, nextOffset });
  }

  get #partitions(): ReadonlyMap<number, PartitionRegistration> {
    return this.image.topics.byName.get('t')?.partitions ?? new Map();
  }

  #replay(records: readonly MetadataRecord[]): void {
    if (records.length === 0) return;
    this.#offset += records.length;
    const provenance = { lastContainedOffset: this.#offset - 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 };
    this.image = new MetadataDelta(this.image).replayAll(records).apply(provenance);
    this.#check();
  }

  #start(id: number, previousShutdown: 'clean' | 'unclean'): void {
    const incarnation = (this.#incarnations.get(id) ?? 0) + 1;
    this.#incarnations.set(id, incarnation);
    const uuid = (prefix: string): string => `${prefix}${id}-${incarnation}`.padEnd(21, '-') + 'A';
    const previous = this.image.cluster.brokers.get(id);
    const registered = registerBroker(this.#view, {
      brokerId: id,
      clusterId: 'c',
      incarnationId: uuid('incarnation'),
      listeners: [],
      features: supportedFeatures,
      rack: null,
      isMigratingZkBroker: false,
      logDirs: [`directory-${id}`.padEnd(21, '-') + 'A'],
      previousBrokerEpoch: previousShutdown === 'clean' ? (previous?.epoch ?? -1) : -1,
    });
    if (previousShutdown === 'unclean') {
      // Simulate a power loss: each of the broker's replicas has a 50% chance of losing acknowledged records.
      for (const model of this.#models.values()) if (this.#random.below(2) === 0) model.holders.delete(id);
    }
    this.#replay(registered.records);
    const request = {
      brokerId: id,
      brokerEpoch: registered.response.brokerEpoch,
      currentMetadataOffset: this.#offset,
      wantFence: false,
      wantShutDown: false,
      offlineLogDirs: [],
      cordonedLogDirs: [],
    };
    this.#replay(processBrokerHeartbeat(this.#view, request).records);
  }

  /** Applies one random event. */
  step(): void {
    const roll = this.#random.below(13);
    const id = brokerIds[this.#random.below(brokerIds.length)] ?? 1;
    const broker = this.image.cluster.brokers.get(id);
    if (broker === undefined) return;
    if (roll < 3) {
      if (!broker.isFenced) this.#replay(fenceBroker(this.#view, broker));
    } else if (roll < 6) {
      if (broker.isFenced) this.#start(id, this.#random.below(2) === 0 ? 'clean' : 'unclean');
    } else if (roll < 9) this.#changeIsr();
    else if (roll < 11) this.#reassign();
    else if (roll < 12) this.#changeMinInSync();
    else {
      const request = { electionType: 0, topicPartitions: null, timeoutMs: 1 };
      this.#replay(electLeaders(this.#view, request).records);
      this.#electStranded();
    }
  }

  /** As in Kafka, only an unclean election gives a stranded partition a leader. */
  #electStranded(): void {
    const partitions = [...this.#stranded];
    for (const index of partitions) expect(this.#partitions.get(index)?.leader).toBe(noLeader);
    const request = { electionType: 1, topicPartitions: [{ topic: 't', partitions }], timeoutMs: 1 };
    this.#replay(electLeaders(this.#view, request).records);
    for (const index of partitions) if (this.#partitions.get(index)?.leader !== noLeader) this.#stranded.delete(index);
  }

  /** Simulates a leader that shrinks its ISR, or expands it with a follower that has caught up. */
  #changeIsr(): void {
    const partitions = [...this.#partitions];
    const [index, partition] = partitions[this.#random.below(partitions.length)] ?? [];
    if (index === undefined || partition === undefined || partition.leader === noLeader) return;
    const { leader, replicas, inSyncReplicas } = partition;
    const other = replicas[this.#random.below(replicas.length)] ?? leader;
    if (other === leader) return;
    const newIsr = inSyncReplicas.includes(other)
      ? inSyncReplicas.filter((id) => id !== other)
      : [...inSyncReplicas, other];
    const epochOf = (id: number): number => this.image.cluster.brokers.get(id)?.epoch ?? -1;
    const requested = {
      partitionIndex: index,
      leaderEpoch: partition.leaderEpoch,
      newIsr: [],
      newIsrWithEpochs: newIsr.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) })),
      leaderRecoveryState: 0,
      partitionEpoch: partition.partitionEpoch,
    };
    const topicId = this.image.topics.byName.get('t')?.id ?? '';
    const request = { brokerId: leader, brokerEpoch: epochOf(leader), topics: [{ topicId, partitions: [requested] }] };
    const { records } = alterPartition(this.#view, request, 3);
    // A replica that joins the ISR has all acknowledged records. Update the model first, because replaying the ISR
    // change may make this replica the leader.
    if (records.length > 0 && newIsr.includes(other)) this.#models.get(index)?.holders.add(other);
    this.#replay(records);
  }

  #reassign(): void {
    const partitionIndex = this.#random.below(this.#partitions.size);
    const count = 1 + this.#random.below(3);
    const first = this.#random.below(brokerIds.length);
    const replicas = [...brokerIds, ...brokerIds].slice(first, first + count);
    const topics = [
      { name: 't', partitions: [{ partitionIndex, replicas: this.#random.below(4) === 0 ? null : replicas }] },
    ];
    const request = { timeoutMs: 1, allowReplicationFactorChange: true, topics };
    this.#replay(alterPartitionReassignments(this.#view, request).records);
  }

  #changeMinInSync(): void {
    this.#minInSyncReplicas = 1 + this.#random.below(3);
    const configs = [{ name: 'min.insync.replicas', configOperation: 0, value: String(this.#minInSyncReplicas) }];
    const resources = [{ resourceType: ConfigResourceType.TOPIC, resourceName: 't', configs }];
    const { records } = incrementalAlterConfigs(this.#view, { resources, validateOnly: false });
    this.#replay(records);
    for (const [index, partition] of this.#partitions) {
      if (records.length > 0 && partition.inSyncReplicas.length === 0) this.#stranded.add(index);
      const model = this.#models.get(index);
      if (model !== undefined && partition.leader !== noLeader) this.#acknowledge(model, partition);
    }
  }

  end(): void {
    for (const id of brokerIds) if (this.image.cluster.brokers.get(id)?.isFenced === true) this.#start(id, 'clean');
    this.#electStranded();
    expect([...this.#partitions.values()].map(({ leader }) => leader)).not.toContain(noLeader);
  }

  #check(): void {
    for (const [index, now] of this.#partitions) {
      const model = this.#models.get(index);
      if (model === undefined || model.before === now) continue;
      const { before } = model;
      // A broker that is removed from the replica set deletes its log.
      for (const id of model.holders) if (!now.replicas.includes(id)) model.holders.delete(id);
      expect(now.partitionEpoch).toBeGreaterThan(before.partitionEpoch);
      const leaderEpochMin = before.leaderEpoch + (now.leader === before.leader ? 0 : 1);
      expect(now.leaderEpoch).toBeGreaterThanOrEqual(leaderEpochMin);
      expect(now.leader === noLeader || now.inSyncReplicas.includes(now.leader)).toBe(true);
      expect(now.inSyncReplicas.every((id) => now.replicas.includes(id))).toBe(true);
      expect(now.eligibleLeaderReplicas.some((id) => now.inSyncReplicas.includes(id))).toBe(false);
      const isElection = now.leaderEpoch !== before.leaderEpoch && now.leader !== noLeader;
      if (isElection && now.leaderRecoveryState === 1) {
        // An unclean election may lose acknowledged records. From here on, only the records of the new leader count.
        model.holders = new Set([now.leader]);
      } else if (isElection) {
        expect(
          model.holders.has(now.leader),
          `partition ${index}: ${now.leader} leads without all that was acknowledged`,
        ).toBe(true);
      }
      if (now.leader !== noLeader) this.#acknowledge(model, now);
      model.before = now;
    }
  }

  /** Simulates a write. If the ISR is large enough, the write is acknowledged and replicas outside the ISR miss it. */
  #acknowledge(model: Model, now: PartitionRegistration): void {
    // Every ISR member has all of the leader's records.
    for (const id of now.inSyncReplicas) model.holders.add(id);
    const needed = Math.min(this.#minInSyncReplicas, now.replicas.length);
    if (now.inSyncReplicas.length >= needed) model.holders = new Set(now.inSyncReplicas);
  }
}

it.each(Array.from({ length: 100 }, (_, seed) => seed))(
  'a cleanly elected leader has every acknowledged record (seed %i)',
  (seed) => {
    const history = new History(seed);
    for (let count = 0; count < 150; count++) history.step();
    history.end();
  },
);
