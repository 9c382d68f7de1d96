// Determines which group protocols a broker serves. Consumer and streams groups must be enabled by both the broker
// settings and the finalized features. Share groups depend only on the feature (KIP-932).

import type { MetadataImage } from '../metadata/metadata-image.ts';
import { featureLevel } from '../metadata/settings-image.ts';

export type GroupProtocolSettings = {
  /** The value of `group.coordinator.rebalance.protocols`. */
  readonly groupProtocols: readonly string[];
  readonly image: () => MetadataImage;
};

const consumerGroupsLevelMin = 1;
const shareGroupsLevelMin = 1;
const streamsGroupsLevelMin = 1;

export function servesConsumerGroups({ groupProtocols, image }: GroupProtocolSettings): boolean {
  return (
    groupProtocols.includes('consumer') && featureLevel(image().features, 'group.version') >= consumerGroupsLevelMin
  );
}

export function servesShareGroups(image: MetadataImage): boolean {
  return featureLevel(image.features, 'share.version') >= shareGroupsLevelMin;
}

export function servesStreamsGroups({ groupProtocols, image }: GroupProtocolSettings): boolean {
  return (
    groupProtocols.includes('streams') && featureLevel(image().features, 'streams.version') >= streamsGroupsLevelMin
  );
}
