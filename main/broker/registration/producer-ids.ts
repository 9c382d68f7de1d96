// Hands out producer ids for idempotent and transactional producers, from blocks that the controller allocates.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { allocateProducerIdsApi } from '../../wire/protocol/messages/allocate-producer-ids.ts';
import type { ControllerChannel } from './controller-channel.ts';

/** The next block is prefetched when less than this fraction of the current one remains. */
const prefetchShare = 0.1;
const defaultTimeoutMs = 5000;

type Block = { next: number; readonly end: number; readonly size: number };

export class ProducerIdAllocator {
  readonly #channel: ControllerChannel;
  readonly #nodeId: number;
  readonly #brokerEpoch: () => number | null;
  readonly #timeoutMs: number;
  #block: Block = { next: 0, end: 0, size: 0 };
  #nextBlock: Block | null = null;
  #allocation: Promise<void> | null = null;

  constructor(
    channel: ControllerChannel,
    nodeId: number,
    brokerEpoch: () => number | null,
    timeoutMs = defaultTimeoutMs,
  ) {
    this.#channel = channel;
    this.#nodeId = nodeId;
    this.#brokerEpoch = brokerEpoch;
    this.#timeoutMs = timeoutMs;
  }

  /** Resolves to a unique producer id, or to null if none could be obtained from the controller. */
  async next(): Promise<number | null> {
    if (!this.#hasAvailableId()) await this.#allocate();
    // There may still be no id, because the allocation failed or because other waiting callers used up the new block.
    if (!this.#hasAvailableId()) return null;
    const id = this.#block.next++;
    const left = this.#block.end - this.#block.next;
    if (this.#nextBlock === null && left < this.#block.size * prefetchShare) void this.#allocate();
    return id;
  }

  #hasAvailableId(): boolean {
    if (this.#block.next >= this.#block.end && this.#nextBlock !== null) {
      this.#block = this.#nextBlock;
      this.#nextBlock = null;
    }
    return this.#block.next < this.#block.end;
  }

  #allocate(): Promise<void> {
    this.#allocation ??= this.#fetchBlock().finally(() => {
      this.#allocation = null;
    });
    return this.#allocation;
  }

  async #fetchBlock(): Promise<void> {
    const brokerEpoch = this.#brokerEpoch();
    if (brokerEpoch === null) return;
    const request = { brokerId: this.#nodeId, brokerEpoch };
    const response = await this.#channel
      .send(allocateProducerIdsApi, request, { timeoutMs: this.#timeoutMs })
      .catch(() => null);
    if (response === null || response.errorCode !== ErrorCode.NONE) return;
    const { producerIdStart, producerIdLen } = response;
    this.#nextBlock = { next: producerIdStart, end: producerIdStart + producerIdLen, size: producerIdLen };
  }
}
