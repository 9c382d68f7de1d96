// DescribeCluster, versions 0 to 2. The client listener returns brokers, and the controller listener returns
// controllers (KIP-919). Fenced brokers are included on request (KIP-1073).

import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { DescribeClusterRequest, DescribeClusterResponse } from '../../wire/protocol/messages/describe-cluster.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { Endpoint } from '../metadata/cluster-image.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { allClusterOperationBits, authorizedOperationsOmitted } from './authorized-operations.ts';

const EndpointType = { UNKNOWN: 0, BROKER: 1, CONTROLLER: 2 } as const;

type Node = {
  readonly brokerId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly isFenced: boolean;
};

export function createDescribeClusterHandler(deps: {
  readonly image: () => MetadataImage;
  readonly clusterId: string;
  readonly controllerListenerName: string;
  readonly activeController: () => number | null;
}) {
  return (context: RequestContext, request: DescribeClusterRequest): Encodable<DescribeClusterResponse> => {
    const image = deps.image();
    const isOnController = context.listener === 'controller';
    const localEndpointType = isOnController ? EndpointType.CONTROLLER : EndpointType.BROKER;
    if (request.endpointType !== localEndpointType) {
      const refusal = endpointTypeError(request.endpointType, isOnController);
      // DescribeCluster version 0 predates endpoint types and their error codes, so return INVALID_REQUEST instead.
      return context.apiVersion === 0 ? { ...refusal, errorCode: ErrorCode.INVALID_REQUEST } : refusal;
    }
    const nodes = isOnController
      ? controllerNodes(image, deps.controllerListenerName)
      : brokerNodes(image, context.listenerName, request.includeFencedBrokers);
    const active = deps.activeController();
    return {
      errorCode: ErrorCode.NONE,
      endpointType: localEndpointType,
      clusterId: deps.clusterId,
      controllerId: nodes.some((node) => node.brokerId === active) ? (active ?? -1) : (nodes[0]?.brokerId ?? -1),
      // The `isFenced` field only exists from version 2 on.
      brokers: context.apiVersion >= 2 ? nodes : nodes.map((node) => ({ ...node, isFenced: false })),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? allClusterOperationBits
        : authorizedOperationsOmitted,
    };
  };
}

function endpointTypeError(requested: number, isOnController: boolean): Encodable<DescribeClusterResponse> {
  if (requested !== EndpointType.BROKER && requested !== EndpointType.CONTROLLER) {
    return { errorCode: ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, errorMessage: `Unsupported endpoint type ${requested}` };
  }
  const errorMessage = isOnController
    ? 'The request was sent to an endpoint of type CONTROLLER, but we wanted an endpoint of type BROKER'
    : 'The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER';
  return { errorCode: ErrorCode.MISMATCHED_ENDPOINT_TYPE, errorMessage };
}

function brokerNodes(image: MetadataImage, listenerName: string, includesFenced: boolean): Node[] {
  return [...image.cluster.brokers.values()].flatMap(({ id, endpoints, rack, isFenced }) => {
    const endpoint = findEndpoint(endpoints, listenerName);
    if (endpoint === null || (isFenced && !includesFenced)) return [];
    return [{ brokerId: id, host: endpoint.host, port: endpoint.port, rack, isFenced }];
  });
}

function controllerNodes(image: MetadataImage, listenerName: string): Node[] {
  return [...image.cluster.controllers.values()].flatMap(({ id, endpoints }) => {
    const endpoint = findEndpoint(endpoints, listenerName);
    return endpoint === null
      ? []
      : [{ brokerId: id, host: endpoint.host, port: endpoint.port, rack: null, isFenced: false }];
  });
}

function findEndpoint(endpoints: readonly Endpoint[], name: string): Endpoint | null {
  return endpoints.find((endpoint) => endpoint.name === name) ?? null;
}
