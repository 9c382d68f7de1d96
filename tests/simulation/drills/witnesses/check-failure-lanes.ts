// Compares the timeline of a failure of broker 1 with the times of its injection, and with the producers' own sends.

import type { FailureRun } from '../../../../main/contract/failure-runs.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { buildFailurePage } from '../../../../main/results/runs/failure-page.ts';
import type { Writer } from '../../statements/writers.ts';

type Truth = {
  readonly failedMs: number;
  readonly repairedMs: number;
  readonly writers: readonly Writer[];
};

/** Covers the supervisor's wait before a kill, and the interval of the brokers' reports. */
const toleranceMs = 300;

/** Returns the false statements. */
export function checkFailureLanes(run: FailureRun, { failedMs, repairedMs, writers }: Truth): string[] {
  const { timeline, recording } = assertDefined(buildFailurePage(run).replay, 'the replay');
  const isNear = (atMs: number | null | undefined, truthMs: number): boolean =>
    Math.abs((atMs ?? NaN) + recording.originMs - truthMs) <= toleranceMs;
  const [broker, failover, other] = timeline.clusterLanes;
  const problems = [
    (broker?.label !== 'Broker 1' || failover?.label !== 'Failover' || other !== undefined) && 'Other lanes are shown.',
    !(isNear(broker?.spans[0]?.fromMs, failedMs) && isNear(broker?.spans[0]?.toMs, repairedMs)) &&
      `The broker has ${JSON.stringify(broker?.spans[0])}.`,
    !isNear(failover?.spans[0]?.fromMs, failedMs) && `The failover starts with ${JSON.stringify(failover?.spans[0])}.`,
    timeline.clientLanes.every(({ spans }) => spans.length === 0) && 'No client has a bar.',
  ];
  const takeoverMs = failover?.spans.at(-1)?.toMs ?? NaN;
  for (const { label: client, spans } of timeline.clientLanes) {
    const own = writers.filter(({ plan }) => (plan.clientId || 'No client id') === client);
    const writes = own.flatMap((each) => each.writes);
    for (const { label, fromMs, toMs } of spans) {
      const endMs = toMs ?? recording.elapsedMs;
      const middleMs = recording.originMs + (fromMs + endMs) / 2;
      const statement = `${client} has "${label}" from ${fromMs} to ${toMs} ms, and the takeover was at ${takeoverMs} ms.`;
      const isSending = writes.some(
        ({ sentMs, doneMs }) => sentMs <= middleMs + toleranceMs && !(doneMs < middleMs - toleranceMs),
      );
      if (label === 'no leader' && endMs > takeoverMs + toleranceMs) problems.push(statement);
      if (label.startsWith('still waits') && (fromMs < takeoverMs - toleranceMs || !isSending))
        problems.push(statement);
    }
  }
  return problems.filter((each) => each !== false);
}
