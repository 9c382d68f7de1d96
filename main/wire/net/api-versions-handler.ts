// Handles ApiVersions (API key 18), versions 0 to 4. See KIP-35, KIP-511 (client software) and KIP-584 (features). A
// request of an unsupported version never reaches this handler, because the router responds to it directly.

import { ErrorCode } from '../protocol/errors.ts';
import type { ApiVersionsRequest, ApiVersionsResponse } from '../protocol/messages/api-versions.ts';
import type { Encodable } from '../protocol/schema.ts';
import type { Handler } from './handler.ts';
import type { AdvertisedVersions } from './route.ts';

export type AdvertisedFeatures = {
  readonly supported: readonly { readonly name: string; readonly minVersion: number; readonly maxVersion: number }[];
  readonly finalized: readonly {
    readonly name: string;
    readonly minVersionLevel: number;
    readonly maxVersionLevel: number;
  }[];
  /** Metadata offset at which the finalized levels were read, or −1 before any metadata exists. */
  readonly finalizedEpoch: number;
};

/** Valid client software names and versions (KIP-511). */
const softwarePattern = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;

export function createApiVersionsHandler(deps: {
  /**
   * Returns the version ranges that the listener advertises. This is a function because the router, which computes
   * them, is built after the handlers.
   */
  readonly advertised: () => readonly AdvertisedVersions[];
  readonly features: () => AdvertisedFeatures;
}): Handler<ApiVersionsRequest, Encodable<ApiVersionsResponse>> {
  return (context, request) => {
    const isValid =
      context.apiVersion < 3 ||
      (softwarePattern.test(request.clientSoftwareName) && softwarePattern.test(request.clientSoftwareVersion));
    if (!isValid) return { errorCode: ErrorCode.INVALID_REQUEST };
    const { supported, finalized, finalizedEpoch } = deps.features();
    return {
      apiKeys: deps.advertised(),
      // Below ApiVersions version 4, omit the features whose minimum level is 0. Older clients cannot parse that level
      // (KAFKA-17492).
      supportedFeatures: context.apiVersion >= 4 ? supported : supported.filter((each) => each.minVersion > 0),
      finalizedFeaturesEpoch: finalizedEpoch,
      // Level 0 means that the feature is disabled, and Kafka omits it.
      finalizedFeatures: finalized.filter((each) => each.maxVersionLevel > 0),
    };
  };
}
