// Client metrics subscriptions (KIP-714), read from the CLIENT_METRICS config resources. A subscription defines which
// clients push which metrics, and how often.

import { compileTopicRegex, type TopicRegex } from '../../wire/protocol/topic-regex.ts';
import { parseListSetting } from '../metadata/configs/config-definition.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { ConfigResourceType } from '../metadata/settings-image.ts';

export const pushIntervalMsDefault = 300_000;
const allMetrics = '*';

/** The client attributes that a subscription's `match` can test, such as `client_id`. */
export type ClientAttributes = ReadonlyMap<string, string>;

export type ClientMetricsSubscription = {
  readonly metrics: readonly string[];
  readonly intervalMs: number;
  readonly match: readonly (readonly [attribute: string, pattern: Pick<TopicRegex, 'matches'>])[];
};

export function readMetricsSubscriptions(image: MetadataImage): ClientMetricsSubscription[] {
  const found: ClientMetricsSubscription[] = [];
  for (const { resource, values } of image.configs.values()) {
    if (resource.type === ConfigResourceType.CLIENT_METRICS && values.size > 0) found.push(subscriptionOf(values));
  }
  return found;
}

function subscriptionOf(values: ReadonlyMap<string, string>): ClientMetricsSubscription {
  return {
    metrics: parseListSetting(values.get('metrics') ?? ''),
    intervalMs: Number(values.get('interval.ms') ?? pushIntervalMsDefault),
    // A `match` pattern that does not compile matches no client. Highwater's controller rejects such patterns, but a
    // metadata log written by Apache Kafka may contain one.
    match: parseListSetting(values.get('match') ?? '').map((pattern) => {
      const [attribute = '', expression = ''] = pattern.split('=');
      return [attribute.trim(), compileOrMatchNothing(expression.trim())];
    }),
  };
}

function compileOrMatchNothing(expression: string): Pick<TopicRegex, 'matches'> {
  try {
    return compileTopicRegex(expression);
  } catch {
    return { matches: () => false };
  }
}

/**
 * Merges all subscriptions that match a client. The result has the union of their metrics and their shortest interval,
 * which is capped at the default of five minutes.
 */
export function mergeSubscriptions(
  client: ClientAttributes,
  subscriptions: readonly ClientMetricsSubscription[],
): { readonly metrics: readonly string[]; readonly intervalMs: number } {
  const metrics = new Set<string>();
  let intervalMs = pushIntervalMsDefault;
  for (const subscription of subscriptions) {
    const isMatch = subscription.match.every(([name, pattern]) => {
      const attribute = client.get(name);
      return attribute !== undefined && pattern.matches(attribute);
    });
    if (!isMatch) continue;
    for (const metric of subscription.metrics) metrics.add(metric);
    intervalMs = Math.min(intervalMs, subscription.intervalMs);
  }
  return { metrics: metrics.has(allMetrics) ? [allMetrics] : [...metrics], intervalMs };
}
