// Builds the report that a broker sends to the supervisor when an injected `hold` fault pauses a request or response.

import type { InterceptedMessage } from '../../runtime/faulty/message-gate.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import type { BrokerReport, CapturedBytes } from '../contract.ts';
import { captureFetchResponse } from './fetch-response.ts';
import { capturePartialFrame } from './frame-capture.ts';
import { apisWithSensitiveResponses, apisWithSensitiveRequests } from './secret-apis.ts';

export function buildHeldMessageReport(intercepted: InterceptedMessage): BrokerReport {
  const { holdId, from, request, frameBytes } = intercepted;
  const { apiVersion, clientId } = request;
  return {
    type: 'message-held',
    faultId: holdId,
    from,
    clientId,
    apiVersion,
    bytes: frameBytes,
    frame: captureHeldFrame(intercepted),
  };
}

function captureHeldFrame({ request, message, frame, frameBytes }: InterceptedMessage): CapturedBytes | null {
  const { apiKey, apiVersion } = request;
  if (message === 'request')
    return apisWithSensitiveRequests.has(apiKey) ? null : capturePartialFrame(frame, frameBytes);
  if (apisWithSensitiveResponses.has(apiKey)) return null;
  // `captureFetchResponse` needs a complete frame. A held response is always complete, unlike a held request.
  return apiKey === ApiKey.Fetch ? captureFetchResponse(frame, apiVersion) : capturePartialFrame(frame, frameBytes);
}
