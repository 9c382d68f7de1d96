// Endpoint handlers for topic validation, configs, partitions, reassignments, leader elections, offset lookups and
// record deletion.

import type { InputOf } from '../../contract/contract.ts';
import type { ReassignmentEndpointOutputs } from '../../contract/endpoints/moves.ts';
import type { PartitionOperationResult, TopicEndpointOutputs } from '../../contract/endpoints/topics.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { errorName } from '../../wire/protocol/errors.ts';
import { createPartitionsApi } from '../../wire/protocol/messages/create-partitions.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi, type DeleteRecordsResponse } from '../../wire/protocol/messages/delete-records.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { electLeadersApi } from '../../wire/protocol/messages/elect-leaders.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { requireOk, requireOkResult } from '../cluster-error.ts';
import {
  buildDescribeAllConfigsRequest,
  toConfigView,
  configResourceType,
  isUnsafeToResend,
  buildConfigChange,
} from '../admin/config-views.ts';
import { describeBrokerFailure } from '../client/open-producers.ts';
import { sendToLeaders, listOffsets, fetchPartitionNumbers } from '../client/partition-leaders.ts';
import { estimateUncleanElectionLosses, type HighWatermarkLookup } from './election-losses.ts';
import type { ThrottleStore } from './move-throttle.ts';
import { ReassignmentHandlers } from './reassignment.ts';
import { pollUntil } from '../client/poll-until.ts';

const timeoutMs = 10_000;
const unknownOffset = -1;
/** A topic name used only in validate-only CreateTopics requests. */
const probeTopic = 'highwater.defaults';

type Deletion = TopicEndpointOutputs['topic.deleteRecords']['results'][number];

function toDeletion(response: DeleteRecordsResponse['topics'][number]['partitions'][number]): Deletion {
  const { partitionIndex: partition, lowWatermark: logStartOffset, errorCode } = response;
  return { partition, code: errorName(errorCode), message: null, logStartOffset };
}

function noResponseResult(partition: number, leader: number, error: unknown): Deletion {
  return { partition, code: 'NO_ANSWER', message: describeBrokerFailure(leader, error), logStartOffset: unknownOffset };
}

export type TopicAdminOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly throttles: ThrottleStore;
  readonly lastEndOf: HighWatermarkLookup;
};

export class TopicAdmin {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #lastHighWatermark: HighWatermarkLookup;
  readonly #reassignment: ReassignmentHandlers;

  constructor({ client, clock, throttles, lastEndOf }: TopicAdminOptions) {
    this.#client = client;
    this.#clock = clock;
    this.#lastHighWatermark = lastEndOf;
    this.#reassignment = new ReassignmentHandlers(client, clock, throttles);
  }

  /** The topics whose throttle Highwater has set, and has yet to remove. */
  get throttledTopics(): readonly string[] {
    return this.#reassignment.throttledTopics;
  }

  /** Reads the saved throttles again. Call it when a read-only connection, which ignores them, becomes writable. */
  reloadThrottles(): void {
    this.#reassignment.reloadThrottles();
  }

  close(): void {
    this.#reassignment.close();
  }

  handlers(): Pick<
    EndpointHandlers,
    Exclude<keyof TopicEndpointOutputs, 'topic.activity'> | keyof ReassignmentEndpointOutputs
  > {
    return {
      ...this.#reassignment.handlers(),
      'topic.validate': (input) => this.#validate(input),
      'topic.configs': ({ topic }) => this.#describeConfigs(topic),
      'topic.configDefaults': () => this.#fetchConfigDefaults(),
      'topic.alterConfigs': (input) => this.#alterConfigs(input),
      'topic.addPartitions': (input) => this.#addPartitions(input),
      'topic.electLeaders': (input) => this.#electLeaders(input),
      'topic.electionLosses': async ({ topic }) => ({
        losses: await estimateUncleanElectionLosses(this.#client, topic, this.#lastHighWatermark),
      }),
      'topic.offsetsAt': ({ topic, wallMs }) => this.#offsetsAt(topic, wallMs),
      'topic.deleteRecords': (input) => this.#deleteRecords(input),
    };
  }

  async #validate(input: InputOf<'topic.validate'>): Promise<null> {
    const { topic: name, partitions: numPartitions, replicationFactor } = input;
    const configs = Object.entries(input.configs).map(([key, value]) => ({ name: key, value }));
    const response = await this.#client.sendToController(
      createTopicsApi,
      { topics: [{ name, numPartitions, replicationFactor, configs }], timeoutMs, validateOnly: true },
      timeoutMs,
    );
    requireOkResult(response.topics);
    return null;
  }

  async #describeConfigs(topic: string): Promise<TopicEndpointOutputs['topic.configs']> {
    const response = await this.#client.sendToAny(
      describeConfigsApi,
      buildDescribeAllConfigsRequest(configResourceType.topic, topic),
      timeoutMs,
    );
    return { configs: requireOkResult(response.results).configs.map(toConfigView) };
  }

  /**
   * Returns the default topic configs. They are obtained with a validate-only CreateTopics request, whose response
   * lists the configs that a new topic would get.
   */
  async #fetchConfigDefaults(): Promise<TopicEndpointOutputs['topic.configDefaults']> {
    const topic = { name: probeTopic, numPartitions: 1, replicationFactor: -1 };
    const response = await this.#client.sendToController(
      createTopicsApi,
      { topics: [topic], timeoutMs, validateOnly: true },
      timeoutMs,
    );
    const configs = (requireOkResult(response.topics).configs ?? []).map((config) =>
      toConfigView({ ...config, configType: 0, documentation: null, synonyms: [] }),
    );
    return { configs };
  }

  async #alterConfigs(input: InputOf<'topic.alterConfigs'>): Promise<null> {
    const configs = [
      ...Object.entries(input.set).map(([name, value]) => buildConfigChange(name, value)),
      ...input.unset.map((name) => buildConfigChange(name, null)),
    ];
    const request = {
      resources: [{ resourceType: configResourceType.topic, resourceName: input.topic, configs }],
      validateOnly: input.validateOnly,
    };
    const response =
      input.sendsOnce === true || (!input.validateOnly && configs.some(({ name }) => isUnsafeToResend(name)))
        ? await this.#client.sendOnce(incrementalAlterConfigsApi, request, timeoutMs)
        : await this.#client.sendToAny(incrementalAlterConfigsApi, request, timeoutMs);
    requireOkResult(response.responses);
    // The change has been made, so a failure to read it back must not be reported as its refusal.
    if (!input.validateOnly) await this.#waitUntilConfigsVisible(input).catch(() => undefined);
    return null;
  }

  #waitUntilConfigsVisible({ topic, set, unset }: InputOf<'topic.alterConfigs'>): Promise<void> {
    return pollUntil(this.#clock, async () => {
      const { configs } = await this.#describeConfigs(topic);
      const overrides = new Map(
        configs.flatMap(({ name, value, source }) => (source === 'topic' ? [[name, value]] : [])),
      );
      const isSet = Object.entries(set).every(([name, value]) => overrides.get(name) === value);
      return isSet && !unset.some((name) => overrides.has(name));
    });
  }

  async #addPartitions(input: InputOf<'topic.addPartitions'>): Promise<null> {
    const { topic: name, count, validateOnly } = input;
    const assignments = input.assignment?.map((brokerIds) => ({ brokerIds })) ?? null;
    const response = await this.#client.sendToController(
      createPartitionsApi,
      { topics: [{ name, count, assignments }], timeoutMs, validateOnly },
      timeoutMs,
    );
    requireOkResult(response.results);
    return null;
  }

  async #electLeaders(input: InputOf<'topic.electLeaders'>): Promise<TopicEndpointOutputs['topic.electLeaders']> {
    const partitions = input.partitions ?? (await fetchPartitionNumbers(this.#client, input.topic));
    const response = await this.#client.sendToController(
      electLeadersApi,
      {
        electionType: input.unclean ? 1 : 0,
        topicPartitions: [{ topic: input.topic, partitions }],
        timeoutMs,
      },
      timeoutMs,
    );
    requireOk(response.errorCode);
    const results = response.replicaElectionResults.flatMap(({ partitionResult }) => partitionResult);
    return {
      results: results.map((result): PartitionOperationResult => ({
        partition: result.partitionId,
        code: errorName(result.errorCode),
        message: result.errorMessage,
      })),
    };
  }

  async #offsetsAt(topic: string, wallMs: number): Promise<TopicEndpointOutputs['topic.offsetsAt']> {
    const partitions = await fetchPartitionNumbers(this.#client, topic);
    const requested = partitions.map((partition) => ({ topic, partition }));
    const listed = await listOffsets(this.#client, requested, { timestamp: wallMs });
    for (const { errorCode } of listed) requireOk(errorCode);
    return {
      offsets: listed
        .map(({ partition, offset, timestamp }) => ({ partition, offset, timestamp }))
        .sort((a, b) => a.partition - b.partition),
    };
  }

  async #deleteRecords(input: InputOf<'topic.deleteRecords'>): Promise<TopicEndpointOutputs['topic.deleteRecords']> {
    const { topic, before } = input;
    await fetchPartitionNumbers(this.#client, topic);
    const wanted = new Map(before.map(({ partition, offset }) => [partition, offset]));
    const requested = [...wanted.keys()].map((partition) => ({ topic, partition }));
    const responses = await sendToLeaders(this.#client, requested, (leader, leaderTopics) => {
      const topics = leaderTopics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, offset: wanted.get(partitionIndex) ?? -1 })),
      }));
      return this.#client.send(leader, deleteRecordsApi, { topics, timeoutMs }).then(
        (response) => (response.topics[0]?.partitions ?? []).map(toDeletion),
        // Report the failure per partition, because the other leaders still delete their records.
        (error: unknown) =>
          leaderTopics.flatMap(({ partitions }) => partitions.map((each) => noResponseResult(each, leader, error))),
      );
    });
    return { results: responses.flat().toSorted((a, b) => a.partition - b.partition) };
  }
}
