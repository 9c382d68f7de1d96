// The immutable metadata images of features, configs, quotas, ACLs, SCRAM credentials and delegation tokens.

import type {
  AccessControlEntryRecord,
  DelegationTokenRecord,
  MetadataRecord,
  UserScramCredentialRecord,
} from '../../wire/protocol/messages/metadata-records.ts';

export const metadataVersionFeature = 'metadata.version';
/** The name of the feature that enables eligible leader replicas (KIP-966). */
export const elrFeature = 'eligible.leader.replicas.version';

export type FeaturesImage = {
  /** Null until the first metadata.version record is replayed. */
  readonly metadataVersion: number | null;
  /** The finalized level of each feature except metadata.version and kraft.version. Features at level 0 are omitted. */
  readonly finalized: ReadonlyMap<string, number>;
};

/** The resource type codes used by ConfigRecord and the config APIs. */
export const ConfigResourceType = {
  TOPIC: 2,
  BROKER: 4,
  BROKER_LOGGER: 8,
  CLIENT_METRICS: 16,
  GROUP: 32,
} as const;

export type ConfigResource = { readonly type: number; readonly name: string };

export type ConfigurationsImage = ReadonlyMap<string, ConfigurationImage>;

export type ConfigurationImage = { readonly resource: ConfigResource; readonly values: ReadonlyMap<string, string> };

export function configResourceKey(type: number, name: string): string {
  return `${type}:${name}`;
}

const noValues: ReadonlyMap<string, string> = new Map();

/** The dynamic configs of one resource, or an empty map if it has none. */
export function configValues(image: ConfigurationsImage, type: number, name: string): ReadonlyMap<string, string> {
  return image.get(configResourceKey(type, name))?.values ?? noValues;
}

/**
 * A quota entity, such as a user combined with a client id. A null `entityName` means the default entity of that type.
 */
export type QuotaEntity = readonly { readonly entityType: string; readonly entityName: string | null }[];
export type ClientQuotaImage = { readonly entity: QuotaEntity; readonly quotas: ReadonlyMap<string, number> };
export type ClientQuotasImage = ReadonlyMap<string, ClientQuotaImage>;

export function quotaEntityKey(entity: QuotaEntity): string {
  return [...entity]
    .sort((a, b) => (a.entityType < b.entityType ? -1 : 1))
    .map((part) => JSON.stringify([part.entityType, part.entityName]))
    .join();
}

/** SCRAM credentials, keyed by `scramCredentialMapKey`. */
export type ScramImage = ReadonlyMap<string, UserScramCredentialRecord>;
/** ACLs, keyed by ACL id. */
export type AclsImage = ReadonlyMap<string, AccessControlEntryRecord>;
/** Delegation tokens, keyed by token id. */
export type DelegationTokensImage = ReadonlyMap<string, DelegationTokenRecord>;

export function scramCredentialMapKey(mechanism: number, user: string): string {
  return `${mechanism}:${user}`;
}

export const emptyFeaturesImage: FeaturesImage = { metadataVersion: null, finalized: new Map() };

/**
 * The finalized level of a feature, or 0 if it is disabled. Do not use this for kraft.version, which raft tracks
 * outside the image.
 */
export function featureLevel(image: FeaturesImage, name: string): number {
  return name === metadataVersionFeature ? (image.metadataVersion ?? 0) : (image.finalized.get(name) ?? 0);
}

export function featureRecord(name: string, level: number): MetadataRecord {
  return { name: 'FeatureLevelRecord', version: 0, value: { name, featureLevel: level } };
}

export function* featuresToRecords(image: FeaturesImage): Generator<MetadataRecord> {
  if (image.metadataVersion !== null) yield featureRecord(metadataVersionFeature, image.metadataVersion);
  for (const [name, level] of image.finalized) yield featureRecord(name, level);
}

export function* configsToRecords(image: ConfigurationsImage): Generator<MetadataRecord> {
  for (const { resource, values } of image.values()) {
    for (const [name, value] of values) {
      yield {
        name: 'ConfigRecord',
        version: 0,
        value: { resourceType: resource.type, resourceName: resource.name, name, value },
      };
    }
  }
}

export function* quotasToRecords(image: ClientQuotasImage): Generator<MetadataRecord> {
  for (const { entity, quotas } of image.values()) {
    for (const [key, value] of quotas) {
      yield { name: 'ClientQuotaRecord', version: 0, value: { entity, key, value, remove: false } };
    }
  }
}
