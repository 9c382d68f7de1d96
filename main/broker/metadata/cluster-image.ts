// Registered brokers and controllers at one offset of the metadata log. Immutable.

import type {
  BrokerRegistrationChangeRecord,
  MetadataRecord,
  RegisterBrokerRecord,
  RegisterControllerRecord,
} from '../../wire/protocol/messages/metadata-records.ts';

export type Endpoint = {
  /** Listener name, e.g. PLAINTEXT. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly securityProtocol: number;
};

export type SupportedFeature = {
  readonly name: string;
  readonly minSupportedVersion: number;
  readonly maxSupportedVersion: number;
};

export type BrokerRegistration = {
  readonly id: number;
  /**
   * The broker epoch. It is the metadata log offset at which this run of the broker first registered, so it increases
   * with every restart.
   */
  readonly epoch: number;
  /** An id that is unique to each run of the broker process. */
  readonly incarnationId: string;
  readonly endpoints: readonly Endpoint[];
  readonly features: readonly SupportedFeature[];
  readonly rack: string | null;
  readonly isFenced: boolean;
  readonly inControlledShutdown: boolean;
  /** The ids of the broker's online log directories. */
  readonly directories: readonly string[];
  /**
   * The online directories that get no new replicas (KIP-1066). Null if the broker has not reported them since it last
   * registered.
   */
  readonly cordonedDirectories: readonly string[] | null;
};

export type ControllerRegistration = {
  readonly id: number;
  readonly incarnationId: string;
  readonly zkMigrationReady: boolean;
  readonly endpoints: readonly Endpoint[];
  readonly features: readonly SupportedFeature[];
};

export type ClusterImage = {
  readonly brokers: ReadonlyMap<number, BrokerRegistration>;
  readonly controllers: ReadonlyMap<number, ControllerRegistration>;
};

export const emptyClusterImage: ClusterImage = { brokers: new Map(), controllers: new Map() };

/** Whether the broker may lead partitions: it is unfenced and not shutting down. */
export function isBrokerActive(broker: BrokerRegistration): boolean {
  return !broker.isFenced && !broker.inControlledShutdown;
}

export function brokerFromRecord(record: RegisterBrokerRecord): BrokerRegistration {
  return {
    id: record.brokerId,
    epoch: record.brokerEpoch,
    incarnationId: record.incarnationId,
    endpoints: record.endPoints,
    features: record.features,
    rack: record.rack,
    isFenced: record.fenced,
    inControlledShutdown: record.inControlledShutdown,
    directories: record.logDirs,
    cordonedDirectories: record.cordonedLogDirs,
  };
}

export function brokerToRecord(broker: BrokerRegistration): MetadataRecord {
  return {
    name: 'RegisterBrokerRecord',
    version: 4,
    value: {
      brokerId: broker.id,
      isMigratingZkBroker: false,
      incarnationId: broker.incarnationId,
      brokerEpoch: broker.epoch,
      endPoints: broker.endpoints,
      features: broker.features,
      rack: broker.rack,
      fenced: broker.isFenced,
      inControlledShutdown: broker.inControlledShutdown,
      logDirs: broker.directories,
      cordonedLogDirs: broker.cordonedDirectories,
    },
  };
}

/**
 * Applies a BrokerRegistrationChangeRecord. In its flag fields, 1 sets the state and 0 leaves it unchanged. The
 * `fenced` field also uses -1, which unfences the broker.
 */
export function applyBrokerChangeRecord(
  before: BrokerRegistration,
  change: BrokerRegistrationChangeRecord,
): BrokerRegistration {
  return {
    ...before,
    isFenced: change.fenced === 0 ? before.isFenced : change.fenced === 1,
    inControlledShutdown: change.inControlledShutdown === 1 ? true : before.inControlledShutdown,
    directories: change.logDirs.length > 0 ? change.logDirs : before.directories,
    cordonedDirectories: change.cordonedLogDirs ?? before.cordonedDirectories,
  };
}

export function controllerFromRecord(record: RegisterControllerRecord): ControllerRegistration {
  return {
    id: record.controllerId,
    incarnationId: record.incarnationId,
    zkMigrationReady: record.zkMigrationReady,
    endpoints: record.endPoints,
    features: record.features,
  };
}

export function* clusterToRecords(image: ClusterImage): Generator<MetadataRecord> {
  for (const broker of image.brokers.values()) yield brokerToRecord(broker);
  for (const controller of image.controllers.values()) {
    yield {
      name: 'RegisterControllerRecord',
      version: 0,
      value: {
        controllerId: controller.id,
        incarnationId: controller.incarnationId,
        zkMigrationReady: controller.zkMigrationReady,
        endPoints: controller.endpoints,
        features: controller.features,
      },
    };
  }
}
