// Fetches and caches the retention settings of topics.

import { errorMessage } from '../../core/error-message.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { configResourceType } from '../admin/config-views.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

export type TopicRetention =
  | { readonly kind: 'known'; readonly retentionMs: number | 'never'; readonly hasSizeLimit: boolean }
  | { readonly kind: 'failed'; readonly problem: string };

const configurationKeys = ['cleanup.policy', 'retention.ms', 'retention.bytes'];
const lifetimeMs = 30_000;

export class TopicRetentionCache {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  #retentionByTopic = new Map<string, TopicRetention>();
  #expiresMs = -Infinity;

  constructor(client: ClusterClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  /**
   * Returns the retention settings by topic, fetching those that are not cached. If a topic's settings cannot be
   * fetched, its entry has the kind `failed`.
   */
  async fetch(topics: ReadonlySet<string>): Promise<ReadonlyMap<string, TopicRetention>> {
    if (this.#clock.monotonicMs() >= this.#expiresMs) {
      this.#retentionByTopic = new Map();
      this.#expiresMs = this.#clock.monotonicMs() + lifetimeMs;
    }
    const known = this.#retentionByTopic;
    const missing = [...topics].filter((topic) => !known.has(topic));
    if (missing.length === 0) return known;
    const resourceType = configResourceType.topic;
    const resources = missing.map((resourceName) => ({ resourceType, resourceName, configurationKeys }));
    try {
      const { results } = await this.#client.sendToAny(describeConfigsApi, { resources });
      for (const { resourceName, errorCode, configs } of results) {
        const failed = { kind: 'failed', problem: errorName(errorCode) } as const;
        known.set(resourceName, errorCode === ErrorCode.NONE ? retentionOf(configs) : failed);
      }
    } catch (error) {
      for (const topic of missing) known.set(topic, { kind: 'failed', problem: errorMessage(error) });
    }
    return known;
  }
}

function retentionOf(configs: readonly { readonly name: string; readonly value: string | null }[]): TopicRetention {
  const [policy, time, size] = configurationKeys.map((key) => configs.find(({ name }) => name === key)?.value ?? null);
  if (typeof policy !== 'string') return { kind: 'failed', problem: 'cleanup.policy was not reported' };
  if (!policy.includes('delete')) return { kind: 'known', retentionMs: 'never', hasSizeLimit: false };
  if (typeof time !== 'string') return { kind: 'failed', problem: 'retention.ms was not reported' };
  const isUnlimited = Number(time) < 0 || !Number.isSafeInteger(Number(time));
  return { kind: 'known', retentionMs: isUnlimited ? 'never' : Number(time), hasSizeLimit: Number(size ?? -1) >= 0 };
}
