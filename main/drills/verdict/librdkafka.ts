// Names the most serious way in which librdkafka would have fared differently from the drill's Java-like clients. Each
// sentence rests on a scenario of the witness campaign (docs/measurements.md).

import type { DrillVerdictInput } from './evidence.ts';
import type { DrillMeasures } from './measures.ts';

export function describeLibrdkafka(
  { clients, recreations = [] }: DrillVerdictInput,
  measures: DrillMeasures,
): string | false {
  const has = (measure: string): boolean => (measures[measure] ?? 0) > 0;
  const [producers, groups] = [[...clients.producers.values()], [...clients.groups.values()]];
  const idempotent = producers.filter(({ plan }) => plan.settings.enableIdempotence);
  const hasIncident = (wanted: string): boolean =>
    groups.some(({ observations }) => observations.incidents.some(({ kind }) => kind === wanted));

  if (has('uncleanElections') && idempotent.some(({ plan }) => has(`lost.${plan.name}`)))
    return 'An idempotent librdkafka producer can stop with a fatal error after such a loss.';
  if (has('unsent')) return 'With a full buffer, librdkafka rejects each further record instead of blocking.';
  if ((has('elections') || has('isrShrinks')) && idempotent.some(({ failureCounts }) => failureCounts.has('expired')))
    return 'When its delivery timeout expires in such a failure, librdkafka can duplicate records despite idempotence.';
  const hasTimedOut = producers.some(({ expiredTimeouts }) => expiredTimeouts.has('request.timeout.ms'));
  if (has('elections') && (hasTimedOut || hasIncident('fetchTimeout')))
    return 'By default, librdkafka waits 60 s for a leader that does not respond, twice as long as Java.';
  const lacksCoordinator = groups.some(
    ({ plan: { name, settings } }) =>
      (measures[`commitsUnavailableMs.${name}`] ?? 0) >= Math.min(settings.sessionTimeoutMs, settings.requestTimeoutMs),
  );
  if (lacksCoordinator)
    return 'A librdkafka consumer stops reading once its coordinator has not responded for a whole session timeout.';
  return (
    recreations.length > 0 &&
    hasIncident('truncated') &&
    'With auto.offset.reset=earliest, a librdkafka consumer reads a recreated topic from its start.'
  );
}
