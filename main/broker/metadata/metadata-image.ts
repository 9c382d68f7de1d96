// The complete cluster metadata at one offset of the metadata log. An image is immutable, so any component can keep one
// as a consistent view. MetadataDelta builds the next image and shares the unchanged parts.
//
// The image also holds metadata that this broker does not use. Snapshots are written from the image, so anything that
// it omits is lost once old log segments are deleted.

import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { clusterToRecords, emptyClusterImage, type ClusterImage } from './cluster-image.ts';
import {
  configsToRecords,
  emptyFeaturesImage,
  featuresToRecords,
  quotasToRecords,
  type AclsImage,
  type ClientQuotasImage,
  type ConfigurationsImage,
  type DelegationTokensImage,
  type FeaturesImage,
  type ScramImage,
} from './settings-image.ts';
import { emptyTopicsImage, topicsToRecords, type TopicsImage } from './topics-image.ts';

/** Identifies the last record that an image includes. */
export type MetadataProvenance = {
  /**
   * The offset of the last replayed record, or -1 if there is none yet. While a metadata transaction is open, this
   * offset may be past some of the transaction's records, which the image does not include yet.
   */
  readonly lastContainedOffset: number;
  readonly lastContainedEpoch: number;
  readonly lastContainedLogTimeMs: number;
};

export type MetadataImage = {
  readonly provenance: MetadataProvenance;
  readonly features: FeaturesImage;
  readonly cluster: ClusterImage;
  readonly topics: TopicsImage;
  readonly configs: ConfigurationsImage;
  readonly clientQuotas: ClientQuotasImage;
  /** The first unallocated producer id, or -1 until the first block is allocated. */
  readonly nextProducerId: number;
  readonly acls: AclsImage;
  readonly scram: ScramImage;
  readonly delegationTokens: DelegationTokensImage;
};

export const emptyMetadataImage: MetadataImage = {
  provenance: { lastContainedOffset: -1, lastContainedEpoch: -1, lastContainedLogTimeMs: -1 },
  features: emptyFeaturesImage,
  cluster: emptyClusterImage,
  topics: emptyTopicsImage,
  configs: new Map(),
  clientQuotas: new Map(),
  nextProducerId: -1,
  acls: new Map(),
  scram: new Map(),
  delegationTokens: new Map(),
};

/** The records of a snapshot, in the order in which Kafka writes them. */
export function* imageToRecords(image: MetadataImage): Generator<MetadataRecord> {
  yield* featuresToRecords(image.features);
  yield* clusterToRecords(image.cluster);
  yield* topicsToRecords(image.topics);
  yield* configsToRecords(image.configs);
  yield* quotasToRecords(image.clientQuotas);
  if (image.nextProducerId >= 0) {
    const value = { brokerId: -1, brokerEpoch: -1, nextProducerId: image.nextProducerId };
    yield { name: 'ProducerIdsRecord', version: 0, value };
  }
  for (const value of image.acls.values()) yield { name: 'AccessControlEntryRecord', version: 0, value };
  for (const value of image.scram.values()) yield { name: 'UserScramCredentialRecord', version: 0, value };
  for (const value of image.delegationTokens.values()) yield { name: 'DelegationTokenRecord', version: 0, value };
}
