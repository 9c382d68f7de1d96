// Forwards administrative requests, such as CreateTopics and ElectLeaders, to the active controller, which validates
// and executes them. Each of these APIs supports the versions that Kafka 4.3.1 serves on the client listener.

import { assertDefined } from '../../core/assert.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { defineRoute, type Route } from '../../wire/net/route.ts';
import { readResponseHeader } from '../../wire/protocol/headers.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { addRaftVoterApi } from '../../wire/protocol/messages/add-raft-voter.ts';
import { alterConfigsApi } from '../../wire/protocol/messages/alter-configs.ts';
import { describeQuorumApi } from '../../wire/protocol/messages/describe-quorum.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { isNonIdempotent } from '../../wire/protocol/non-idempotent-apis.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { WireReader } from '../../wire/protocol/wire-reader.ts';
import { controllerApis, type ControllerApi } from '../controller/controller-apis.ts';
import { ControllerUnavailableError, type ControllerChannel } from '../registration/controller-channel.ts';

type ForwardedApi = Pick<ControllerApi, 'api' | 'failed'>;

/**
 * The maximum time for which a broker retries a forwarded request, even if the request has a longer timeout. An attempt
 * that is in flight may end later, because each attempt waits up to `controller.socket.timeout.ms`.
 */
const forwardTimeoutMsMax = 60_000;
const defaultForwardTimeoutMs = 30_000;

/**
 * The quorum APIs that a broker forwards. On the active controller they are handled by Raft, not by the
 * QuorumController.
 */
const quorumApis: readonly ForwardedApi[] = [
  { api: describeQuorumApi as Api, failed: (_request, { errorCode }) => ({ errorCode }) },
  { api: addRaftVoterApi as Api, failed: (_request, failure) => failure },
  { api: removeRaftVoterApi as Api, failed: (_request, failure) => failure },
];

/** APIs that config-changes.ts validates locally before forwarding them. */
const locallyValidatedApis: ReadonlySet<number> = new Set([incrementalAlterConfigsApi.key, alterConfigsApi.key]);
const forwardedApis: readonly ForwardedApi[] = [...controllerApis.filter((each) => each.isForwarded), ...quorumApis];

export function forwardingRoutes(channel: ControllerChannel): Route[] {
  return forwardedApis
    .filter(({ api }) => !locallyValidatedApis.has(api.key))
    .map(({ api }) =>
      defineRoute(api, { listeners: ['client'] }, (context, request) =>
        forwardToController(channel, api, context, request),
      ),
    );
}

/**
 * Forwards the request in `context.requestFrame` to the active controller and returns its response. If the controller
 * is unavailable, returns a REQUEST_TIMED_OUT response.
 */
export async function forwardToController<Request, Response>(
  channel: ControllerChannel,
  api: Api<Request, Response>,
  context: RequestContext,
  request: Request,
): Promise<Encodable<Response>> {
  const served = assertDefined(
    forwardedApis.find((each) => each.api.key === api.key),
    `${api.name} among the APIs of the controller`,
  );
  return (await forwardAndDecode(channel, served, context, request)) as Encodable<Response>;
}

async function forwardAndDecode(
  channel: ControllerChannel,
  served: ForwardedApi,
  context: RequestContext,
  request: unknown,
): Promise<Encodable<unknown>> {
  try {
    const frame = await channel.forward(context, {
      apiName: served.api.name,
      timeoutMs: timeoutOf(request),
      isRepeatable: !isNonIdempotent(served.api),
    });
    const reader = new WireReader(frame);
    readResponseHeader(reader, served.api, context.apiVersion);
    return served.api.response.decode(reader, context.apiVersion) as Encodable<unknown>;
  } catch (error) {
    if (!(error instanceof ControllerUnavailableError)) throw error;
    return served.failed(
      request,
      { errorCode: ErrorCode.REQUEST_TIMED_OUT, errorMessage: error.message },
      context.apiVersion,
    );
  }
}

function timeoutOf(request: unknown): number {
  const given = typeof request === 'object' && request !== null && 'timeoutMs' in request ? request.timeoutMs : null;
  if (typeof given !== 'number' || given <= 0) return defaultForwardTimeoutMs;
  return Math.min(given, forwardTimeoutMsMax);
}
