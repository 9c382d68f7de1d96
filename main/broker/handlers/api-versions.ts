// The ApiVersions route of a listener. It reports the listener's API version ranges and the supported and finalized
// features.

import { createApiVersionsHandler } from '../../wire/net/api-versions-handler.ts';
import type { ListenerKind } from '../../wire/net/handler.ts';
import { defineRoute, type AdvertisedVersions, type Route } from '../../wire/net/route.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { supportedFeatures } from '../metadata/features.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';

export function apiVersionsRoute(
  listener: ListenerKind,
  advertised: () => readonly AdvertisedVersions[],
  image: () => MetadataImage,
  kraftVersion: () => number,
): Route {
  const supported = supportedFeatures.map((feature) => ({
    name: feature.name,
    minVersion: feature.minSupportedVersion,
    maxVersion: feature.maxSupportedVersion,
  }));
  return defineRoute(
    apiVersionsApi,
    { listeners: [listener] },
    createApiVersionsHandler({
      advertised,
      features: () => {
        const { features, provenance } = image();
        const levels: (readonly [string, number])[] = [
          ['metadata.version', features.metadataVersion ?? 0],
          ...features.finalized,
          ['kraft.version', kraftVersion()],
        ];
        const finalized = levels.map(([name, level]) => ({ name, minVersionLevel: level, maxVersionLevel: level }));
        return { supported, finalized, finalizedEpoch: provenance.lastContainedOffset };
      },
    }),
  );
}
