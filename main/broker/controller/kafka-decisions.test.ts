// Replays metadata logs recorded from Apache Kafka. For broker lifecycle events, such as a fencing, compares Kafka's
// records with those that Highwater's controller would have written.

import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readMetadata } from '../../../tests/in-process/conformance/metadata/metadata-log.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { controllerView } from './decision.test-kit.ts';
import { processBrokerHeartbeat, fenceBroker, registerBroker } from './cluster-control.ts';
import type { ControllerDecisionContext } from './decision.ts';

const directory = 'tests/in-process/conformance/vectors/datadir';
const clusterId = 'any';

function viewOf(image: MetadataImage): ControllerDecisionContext {
  const settings = new BrokerSettings({ 'node.id': '1', 'min.insync.replicas': '2' });
  const random = { next: () => 0, below: () => 0, bytes: (count: number) => new Uint8Array(count) };
  const nextOffset = image.provenance.lastContainedOffset + 1;
  return controllerView({ image, settings, clusterId, random, nextOffset });
}

const heartbeat = { wantFence: false, wantShutDown: false, offlineLogDirs: [], cordonedLogDirs: null };

/**
 * Given a record that Kafka wrote, such as one that fences a broker, returns the records that Highwater's controller
 * writes for the same event. Returns null unless `trigger` registers a broker, or fences, unfences or shuts down a
 * known one.
 */
function decide(image: MetadataImage, trigger: MetadataRecord): readonly MetadataRecord[] | null {
  const view = viewOf(image);
  if (trigger.name === 'RegisterBrokerRecord') {
    const { brokerId, incarnationId, endPoints, features, rack, logDirs, brokerEpoch } = trigger.value;
    const request = { brokerId, clusterId, incarnationId, features, rack, logDirs, listeners: endPoints };
    const registration = { ...request, isMigratingZkBroker: false, previousBrokerEpoch: -1 };
    return registerBroker({ ...view, nextOffset: brokerEpoch }, registration).records;
  }
  if (trigger.name !== 'BrokerRegistrationChangeRecord') return null;
  const { brokerId, brokerEpoch, fenced, inControlledShutdown } = trigger.value;
  const request = { ...heartbeat, brokerId, brokerEpoch, currentMetadataOffset: 1_000_000 };
  const broker = image.cluster.brokers.get(brokerId);
  if (broker === undefined) return null;
  if (fenced === 1) return fenceBroker(view, broker);
  if (fenced === -1) return processBrokerHeartbeat(view, request).records;
  if (inControlledShutdown === 1) return processBrokerHeartbeat(view, { ...request, wantShutDown: true }).records;
  return null;
}

const toSortedJson = (records: readonly MetadataRecord[]): string[] =>
  records.map((record) => JSON.stringify(record)).sort();

it('generates the same records as Kafka when brokers register, are unfenced, are fenced or shut down', () => {
  let sameCount = 0;
  let withManyRecords = 0;
  const differences: unknown[] = [];
  for (const file of readdirSync(directory).filter((name) => name.includes('node-1') && name.endsWith('.tar.gz'))) {
    const loader = new MetadataLoader();
    for (const batch of readMetadata(`${directory}/${file}`).batches) {
      const records = batch.records.map(({ record }) => record);
      let { image } = loader;
      // One batch may contain several controller operations. Compare Kafka's records with Highwater's for one operation
      // at a time.
      for (let at = 0; at < records.length;) {
        const found = records.slice(at).flatMap((trigger) => {
          const generatedRecords = decide(image, trigger);
          if (generatedRecords === null || generatedRecords.length === 0) return [];
          const kafkaRecords = records.slice(at, at + generatedRecords.length);
          return [
            {
              trigger,
              ours: generatedRecords,
              isSame: JSON.stringify(toSortedJson(kafkaRecords)) === JSON.stringify(toSortedJson(generatedRecords)),
            },
          ];
        });
        const same = found.find((each) => each.isSame);
        if (same !== undefined) {
          sameCount++;
          if (same.ours.length > 100) withManyRecords++;
        } else if (found.length > 0 && records[at] === found[0]?.trigger) {
          differences.push({ file, batch: batch.baseOffset, at, theirs: records.slice(at, at + 3), ours: found[0] });
        }
        const consumedCount = same?.ours.length ?? 1;
        const provenance = {
          lastContainedOffset: batch.baseOffset + at + consumedCount - 1,
          lastContainedEpoch: 0,
          lastContainedLogTimeMs: 0,
        };
        image = new MetadataDelta(image).replayAll(records.slice(at, at + consumedCount)).apply(provenance);
        at += consumedCount;
      }
      loader.onCommit({ ...batch, records });
    }
  }
  expect(differences).toEqual([]);
  // Guard against a vacuous pass: many controller operations must have matched Kafka's, including some that wrote more
  // than 100 metadata records.
  expect(sameCount).toBeGreaterThan(30);
  expect(withManyRecords).toBeGreaterThanOrEqual(10);
});
