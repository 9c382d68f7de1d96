// Explains why a producer gave up on records.

import { capitalize, formatCount, formatPeriod } from '../../core/text/format.ts';
import { maxBlockMs } from '../clients/client-producer.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import type { FailureReason } from '../clients/producer/producer-batch.ts';
import type { Findings } from './findings.ts';
import { describeErrors } from './refusals.ts';

/** Returns one sentence for each reason, in the order of their first records. Each of several has its count. */
export function explainFailures({ plan: { settings }, sentRecords }: PacedProducer, findings: Findings): string[] {
  const byReason = Map.groupBy(sentRecords, ({ failureReason }) => failureReason);
  byReason.delete(undefined);
  return [...byReason].flatMap(([reason, records]) => {
    const errors = describeErrors(records, findings);
    const clauses: Readonly<Record<FailureReason, string>> = {
      expired: `its delivery.timeout.ms of ${formatPeriod(settings.deliveryTimeoutMs)} expired`,
      blocked: `its buffer stayed full until max.block.ms of ${formatPeriod(maxBlockMs)} expired`,
      retries: `it got ${errors}, and had no retry left (retries=${settings.retries})`,
      rejected: `the broker ${byReason.size > 1 ? 'responded' : 'rejected them'} with ${errors}`,
      closed: 'the drill closed the producer while it was still retrying',
    };
    if (reason === undefined) return [];
    return byReason.size === 1
      ? `${capitalize(clauses[reason])}.`
      : `For ${formatCount(records.length)} of them, ${clauses[reason]}.`;
  });
}
