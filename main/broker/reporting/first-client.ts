// Detects the first request of a user's client, so that `highwater run` can warn when a command never used its cluster.

import type { ResponseObserver } from '../../wire/net/response-observer.ts';
import type { BrokerReport } from '../contract.ts';
import { isBrokerClientId } from '../listeners/connection-origin.ts';

const ownClientIdPattern = /^(?:highwater(?:-|$)|schema-registry$)/;

/** Wraps `observer`. The report is sent at once instead of with the telemetry, so that it survives a kill. */
export function reportFirstClient(observer: ResponseObserver, send: (report: BrokerReport) => void): ResponseObserver {
  let hasReported = false;
  return {
    begin: (request, path) => {
      const clientId = request.context.clientId ?? '';
      if (!hasReported && !ownClientIdPattern.test(clientId) && !isBrokerClientId(clientId)) {
        hasReported = true;
        send({ type: 'client-seen' });
      }
      return observer.begin(request, path);
    },
  };
}
