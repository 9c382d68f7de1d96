// Builds the supervisor's report about a message that a `hold` fault has intercepted.

import type { CaughtMessage } from '../../runtime/faulty/message-gate.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import type { BrokerReport, KeptBytes } from '../contract.ts';
import { keepFetchAnswer } from './fetch-answer.ts';
import { keepBeginning } from './kept-bytes.ts';
import { secretAnswers, secretApis } from './secret-apis.ts';

export function heldReport(caught: CaughtMessage): BrokerReport {
  const { holdId, from, request, frameBytes } = caught;
  const { apiVersion, clientId } = request;
  return {
    type: 'message-held',
    faultId: holdId,
    from,
    clientId,
    apiVersion,
    bytes: frameBytes,
    frame: keptOf(caught),
  };
}

function keptOf({ request, message, frame, frameBytes }: CaughtMessage): KeptBytes | null {
  const { apiKey, apiVersion } = request;
  if (message === 'request') return secretApis.has(apiKey) ? null : keepBeginning(frame, frameBytes);
  if (secretAnswers.has(apiKey)) return null;
  // Held responses are always complete, so they can be decoded.
  return apiKey === ApiKey.Fetch ? keepFetchAnswer(frame, apiVersion) : keepBeginning(frame, frameBytes);
}
