// Refuses a change if a fact that its preview showed no longer holds. Local and external clusters both use this check.
//
// The facts are read from the cluster, because a polled view can be as old as the preview. Kafka has no conditional
// requests, so a change by another client between this check and the request itself cannot be detected.

import type { EndpointHandlers } from '../../contract/host.ts';
import type { Previewed, PreviewedFact } from '../../contract/previewed.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, outdatedPreviewError } from '../cluster-error.ts';
import { isBoundEndpoint } from '../../contract/bindings.ts';

type FactSources = {
  readonly client: ClusterClient;
  readonly handlers: EndpointHandlers;
  readonly currentClusterId: () => string | null;
};

/** Returns a description of the first difference from the preview, or null if there is none. */
type FactCheck = (previewed: Previewed, sources: FactSources) => Promise<string | null> | string | null;

/** `offsets` is checked by the reset itself, against the same committed offsets that it saves for its undo. */
const factChecks: Readonly<Record<Exclude<PreviewedFact, 'offsets'>, FactCheck>> = {
  clusterId({ clusterId }, { currentClusterId }) {
    const current = currentClusterId();
    if (clusterId === undefined || current === null || current === clusterId) return null;
    return `this is a different cluster now (id ${current} instead of ${clusterId})`;
  },

  async topics({ topics = [] }, { client }) {
    if (topics.length === 0) return null;
    await client.refresh(topics.map(({ topic }) => topic));
    for (const { topic, topicId } of topics) {
      // A missing topic is reported by the change itself. Before Kafka 2.8, topics have no id.
      const currentId = client.topic(topic)?.topicId ?? zeroUuid;
      if (currentId !== zeroUuid && currentId !== topicId) return `topic ${topic} was deleted and created again`;
    }
    return null;
  },

  async configs({ configs = [] }, { handlers }) {
    for (const [topic, edited] of Map.groupBy(configs, (each) => each.topic)) {
      const current = await handlers['topic.configs']({ topic });
      for (const { name, value } of edited) {
        const currentValue = current.configs.find((each) => each.name === name)?.value ?? null;
        if (currentValue !== value) return `${name} of ${topic} is now ${currentValue || 'empty'}`;
      }
    }
    return null;
  },

  async brokerConfigs({ brokerConfigs = [] }, { handlers }) {
    for (const [brokerId, edited] of Map.groupBy(brokerConfigs, (each) => each.brokerId)) {
      const current = await handlers['broker.configs']({ brokerId });
      for (const { name, value } of edited) {
        const currentValue = current.configs.find((each) => each.name === name)?.value ?? null;
        if (currentValue !== value) return `${name} of broker ${brokerId} is now ${currentValue || 'empty'}`;
      }
    }
    return null;
  },

  async records({ records = [] }, { handlers }) {
    for (const { topic, partition, offset, leaderEpoch } of records) {
      try {
        const { batch } = await handlers['messages.one']({ topic, partition, offset });
        if (batch.leaderEpoch !== leaderEpoch)
          return `${topic}-${partition} now has another record at offset ${offset}`;
      } catch (error) {
        // The copy reports each record that it cannot read, and still sends the others.
        if (!(error instanceof ClusterError)) throw error;
      }
    }
    return null;
  },

  async candidates({ candidates = [] }, { handlers }) {
    for (const [topic, chosen] of Map.groupBy(candidates, (each) => each.topic)) {
      const { losses } = await handlers['topic.electionLosses']({ topic });
      for (const { partition, brokerId } of chosen) {
        const current = losses.find((each) => each.partition === partition);
        if (current?.brokerId !== brokerId)
          return `broker ${brokerId} would no longer be elected for ${topic}-${partition}`;
      }
    }
    return null;
  },

  async schemas({ schemas = [] }, { handlers }) {
    for (const { subject, id, text } of schemas) {
      const current = await handlers['schemas.resolve']({ subject, reference: id, bypassesCache: true });
      if (current === null) return `schema ${id} of ${subject} is no longer in the registry`;
      if (current.text !== text) return `the id ${id} now belongs to another schema`;
    }
    return null;
  },

  async latestVersions({ latestVersions = [] }, { handlers }) {
    for (const { subject, version, id } of latestVersions) {
      const [latest] = (await handlers['schemas.subject']({ subject })).versions;
      if (latest?.version !== version || latest.id !== id) return `the latest version of ${subject} has changed`;
    }
    return null;
  },
};

export type BoundInput = { readonly previewed?: Previewed };

/**
 * Throws ClusterError if the cluster differs from the preview. Returns the input without the facts that were checked,
 * because some handlers store their input.
 */
export async function requirePreviewedFacts(
  { previewed = {}, ...input }: BoundInput,
  sources: FactSources,
): Promise<BoundInput> {
  for (const check of Object.values(factChecks)) {
    const difference = await check(previewed, sources);
    if (difference !== null) throw outdatedPreviewError(difference);
  }
  const { offsets } = previewed;
  return offsets === undefined ? input : { ...input, previewed: { offsets } };
}

/** Wraps a cluster's handlers, so that each checks the facts that its request carries before it runs. */
export function bindToPreviews(sources: FactSources): EndpointHandlers {
  type Handler = (input: BoundInput) => unknown;
  const handlers = sources.handlers as unknown as Readonly<Record<string, Handler>>;
  const bind =
    (handler: Handler): Handler =>
    (input) =>
      input.previewed === undefined ? handler(input) : requirePreviewedFacts(input, sources).then(handler);
  const bound = Object.entries(handlers).filter(([endpoint]) => isBoundEndpoint(endpoint));
  return { ...sources.handlers, ...Object.fromEntries(bound.map(([endpoint, handler]) => [endpoint, bind(handler)])) };
}
