// Builds the supervisor's report about a message that a `hold` fault has intercepted.

import type { InterceptedMessage } from '../../runtime/faulty/message-gate.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import type { BrokerReport, CapturedBytes } from '../contract.ts';
import { captureFetchResponse } from './fetch-response.ts';
import { capturePartialFrame } from './frame-capture.ts';
import { secretResponseApis, secretRequestApis } from './secret-apis.ts';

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
    frame: keptOf(intercepted),
  };
}

function keptOf({ request, message, frame, frameBytes }: InterceptedMessage): CapturedBytes | null {
  const { apiKey, apiVersion } = request;
  if (message === 'request') return secretRequestApis.has(apiKey) ? null : capturePartialFrame(frame, frameBytes);
  if (secretResponseApis.has(apiKey)) return null;
  // A response that a `hold` fault intercepted is always a complete frame, so a Fetch response can be decoded here.
  return apiKey === ApiKey.Fetch ? captureFetchResponse(frame, apiVersion) : capturePartialFrame(frame, frameBytes);
}
