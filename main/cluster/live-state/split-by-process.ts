// Divides a broker's report about one client id and topic among the processes behind its connections.

import type { ProducerReport } from '../../broker/contract.ts';
import { findProcessClient, type ProcessClient, type Sender } from '../services/senders.ts';

/** `client` is null for the connections whose process is unknown. */
export type ReportPart = { readonly client: ProcessClient | null; readonly report: ProducerReport };

/** `senderOf` takes the id of one of the report's connections. */
export function splitByProcess(
  report: ProducerReport,
  senderOf: (connectionId: number | undefined) => Sender,
): readonly ReportPart[] {
  const clientOf = (connectionId: number | undefined): ProcessClient | null =>
    findProcessClient(senderOf(connectionId));
  const connections = Map.groupBy(report.connections, ({ id }) => clientOf(id));
  if (connections.size === 0 || (connections.size === 1 && connections.has(null))) return [{ client: null, report }];
  const outcomes = Map.groupBy(report.outcomes, ({ connectionId }) => clientOf(connectionId));
  const receipts = Map.groupBy(report.receipts, ({ connectionId }) => clientOf(connectionId));
  return [...connections].map(([client, own]) => {
    const latest = own.reduce((one, other) => (other.lastRequestMs > one.lastRequestMs ? other : one));
    const ownOutcomes = outcomes.get(client) ?? [];
    const part = {
      clientId: report.clientId,
      topic: report.topic,
      acks: latest.acks,
      timeoutMs: latest.timeoutMs,
      software: latest.software,
      failedRequests: ownOutcomes.filter(({ isFirstError }) => isFirstError).length,
      outcomes: ownOutcomes,
      receipts: receipts.get(client) ?? [],
      isConnected: own.some(({ isConnected }) => isConnected),
      connections: own,
    };
    return { client, report: part };
  });
}
