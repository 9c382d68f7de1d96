// ListConfigResources, versions 0 to 1. Version 0 lists only client metrics subscriptions (KIP-714), and version 1
// lists any resource type (KIP-1142).

import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  ListConfigResourcesRequest,
  ListConfigResourcesResponse,
} from '../../wire/protocol/messages/list-config-resources.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { ConfigResourceType } from '../metadata/settings-image.ts';

const supportedTypes: readonly number[] = Object.values(ConfigResourceType);

export function createListConfigResourcesHandler(deps: { readonly image: () => MetadataImage }) {
  return (context: RequestContext, request: ListConfigResourcesRequest): Encodable<ListConfigResourcesResponse> => {
    const requested = context.apiVersion === 0 ? [ConfigResourceType.CLIENT_METRICS] : request.resourceTypes;
    const types = requested.length === 0 ? supportedTypes : requested;
    if (types.some((type) => !supportedTypes.includes(type))) return { errorCode: ErrorCode.UNSUPPORTED_VERSION };
    const image = deps.image();
    const configResources = [...new Set(types)].flatMap((resourceType) =>
      resourceNames(image, resourceType).map((resourceName) => ({ resourceName, resourceType })),
    );
    return { errorCode: ErrorCode.NONE, configResources };
  };
}

function resourceNames(image: MetadataImage, type: number): string[] {
  switch (type) {
    case ConfigResourceType.TOPIC:
      return [...image.topics.byName.keys()];
    case ConfigResourceType.BROKER:
    case ConfigResourceType.BROKER_LOGGER:
      return [...image.cluster.brokers.values()]
        .filter((broker) => !broker.isFenced)
        .map((broker) => String(broker.id));
    default:
      return [...image.configs.values()]
        .filter(({ resource }) => resource.type === type)
        .map(({ resource }) => resource.name);
  }
}
