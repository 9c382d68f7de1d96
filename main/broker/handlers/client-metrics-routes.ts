// Routes for GetTelemetrySubscriptions and PushTelemetry, version 0 (KIP-714).

import { defineRoute, type Route } from '../../wire/net/route.ts';
import { getTelemetrySubscriptionsApi } from '../../wire/protocol/messages/get-telemetry-subscriptions.ts';
import { pushTelemetryApi } from '../../wire/protocol/messages/push-telemetry.ts';
import type { ClientMetrics } from '../client-metrics/client-metrics.ts';

const clientListenerOnly = { listeners: ['client'] } as const;

export function clientMetricsRoutes(clientMetrics: ClientMetrics): Route[] {
  return [
    defineRoute(getTelemetrySubscriptionsApi, clientListenerOnly, (context, request) =>
      clientMetrics.getSubscriptions(context, request),
    ),
    defineRoute(pushTelemetryApi, clientListenerOnly, (context, request) => clientMetrics.push(context, request)),
  ];
}
