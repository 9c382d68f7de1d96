// Creates missing topics on demand: topics that clients name in Metadata requests, and internal topics such as
// `__consumer_offsets`. At most one CreateTopics request per topic is in flight. Clients get a retriable error while
// the topic is being created.

import { errorMessage } from '../../core/error-message.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { createTopicsApi, type CreateTopicsRequest } from '../../wire/protocol/messages/create-topics.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { findTopicNameError } from '../controller/topic-names.ts';
import type { ControllerChannel } from '../registration/controller-channel.ts';
import type { CreationHolds } from './creation-holds.ts';

type CreatableTopic = CreateTopicsRequest['topics'][number];

/**
 * The maximum number of topics being created at once. A topic beyond the limit is skipped until a client requests it
 * again.
 */
const inFlightMax = 1000;
/** The maximum size of `#failures`. A full map is cleared, so the same failures may be logged again. */
const failuresMax = 1000;
const timeoutMs = 30_000;

export class AutoTopicCreation {
  readonly #channel: Pick<ControllerChannel, 'send'>;
  readonly #settings: BrokerSettings;
  readonly #warn: (text: string) => void;
  readonly #holds: CreationHolds | undefined;
  readonly #inFlight = new Set<string>();
  /** The last logged failure of each topic. Clients retry constantly, so repeats are not logged. */
  readonly #failures = new Map<string, string>();

  /**
   * `warn` logs why a topic could not be created. The log is the only place that shows the cause, because clients just
   * see an unknown topic or an unavailable coordinator.
   */
  constructor(
    channel: Pick<ControllerChannel, 'send'>,
    settings: BrokerSettings,
    warn: (text: string) => void,
    holds?: CreationHolds,
  ) {
    this.#channel = channel;
    this.#settings = settings;
    this.#warn = warn;
    this.#holds = holds;
  }

  isHeld(name: string): boolean {
    return this.#holds?.has(name) === true;
  }

  /** Starts creating the topics, and immediately returns the error code to send to the client for each one. */
  request(names: readonly string[]): ReadonlyMap<string, number> {
    const errors = new Map<string, number>();
    const wanted: string[] = [];
    for (const name of names) {
      const isValid = findTopicNameError(name) === null;
      errors.set(name, isValid ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.INVALID_TOPIC_EXCEPTION);
      if (!isValid || this.#inFlight.has(name) || this.#inFlight.size >= inFlightMax) continue;
      if (this.isHeld(name)) continue;
      this.#inFlight.add(name);
      wanted.push(name);
    }
    if (wanted.length > 0) void this.#create(wanted);
    return errors;
  }

  async #create(names: readonly string[]): Promise<void> {
    const topics = names.map((name) => this.#toCreatableTopic(name));
    const request = { topics, timeoutMs };
    try {
      const response = await this.#channel.send(createTopicsApi, request, { timeoutMs });
      for (const { name, errorCode, errorMessage: reason } of response.topics) {
        if (errorCode === ErrorCode.NONE || errorCode === ErrorCode.TOPIC_ALREADY_EXISTS) this.#failures.delete(name);
        else this.#recordFailure(name, `with error '${errorName(errorCode)}': ${reason ?? ''}`);
      }
    } catch (error) {
      for (const name of names) this.#recordFailure(name, `with exception: ${errorMessage(error)}`);
    }
    for (const name of names) this.#inFlight.delete(name);
  }

  #recordFailure(name: string, reason: string): void {
    if (this.#failures.get(name) === reason) return;
    if (this.#failures.size >= failuresMax) this.#failures.clear();
    this.#failures.set(name, reason);
    this.#warn(`Auto topic creation failed for ${name} ${reason}`);
  }

  #toCreatableTopic(name: string): CreatableTopic {
    const setting = (key: string): string => this.#settings.text(key) ?? '';
    const topic = (partitions: string, factor: string, configs: Readonly<Record<string, string>>): CreatableTopic => ({
      name,
      numPartitions: this.#settings.number(partitions),
      replicationFactor: this.#settings.number(factor),
      assignments: [],
      configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
    });
    switch (name) {
      case '__consumer_offsets':
        return topic('offsets.topic.num.partitions', 'offsets.topic.replication.factor', {
          'compression.type': 'producer',
          'cleanup.policy': 'compact',
          'segment.bytes': setting('offsets.topic.segment.bytes'),
        });
      case '__transaction_state':
        return topic('transaction.state.log.num.partitions', 'transaction.state.log.replication.factor', {
          'compression.type': 'uncompressed',
          'cleanup.policy': 'compact',
          'min.insync.replicas': setting('transaction.state.log.min.isr'),
          'segment.bytes': setting('transaction.state.log.segment.bytes'),
          'unclean.leader.election.enable': 'false',
        });
      case '__share_group_state':
        return topic(
          'share.coordinator.state.topic.num.partitions',
          'share.coordinator.state.topic.replication.factor',
          {
            'compression.type': 'producer',
            'cleanup.policy': 'delete',
            'min.insync.replicas': setting('share.coordinator.state.topic.min.isr'),
            'segment.bytes': setting('share.coordinator.state.topic.segment.bytes'),
            'retention.ms': '-1',
          },
        );
      default:
        return topic('num.partitions', 'default.replication.factor', {});
    }
  }
}
