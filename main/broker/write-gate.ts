// Holds back Produce requests while the supervisor stops the cluster or moves its leaders. Kafka has no such step, so it
// can lose the records that a leader acknowledged with acks=1 just before the change. A held request is not
// acknowledged, and is handled in its original order once the gate opens. Apache Kafka's sidecar uses the same gate.

import { partitionName } from '../core/ids.ts';
import type { Clock } from '../runtime/runtime.ts';
import type { Route } from '../wire/net/route.ts';
import { ApiKey } from '../wire/protocol/api-keys.ts';
import type { ProduceRequest } from '../wire/protocol/messages/produce.ts';
import type { LedPartition } from './contract.ts';

export class WriteGate {
  readonly #clock: Clock;
  readonly #mayHaveBeenFrozen: () => boolean;
  /** The held requests and responses. Each connection limits its requests in flight, which bounds this queue. */
  readonly #held: (() => void)[] = [];
  /** The requests with acks=1 that have passed the gate and may not have been appended yet. */
  readonly #inFlight = new Set<Promise<unknown>>();
  #isClosed = false;

  /**
   * A process that resumes after a freeze reads its clients' requests before the supervisor's command to close the gate.
   * While `mayHaveBeenFrozen` returns true, a request with acks=1 therefore waits for the next event-loop iteration.
   */
  constructor(clock: Clock, mayHaveBeenFrozen: () => boolean) {
    this.#clock = clock;
    this.#mayHaveBeenFrozen = mayHaveBeenFrozen;
  }

  /** Holds all later requests, and resolves when every record that can still be acknowledged with acks=1 is in the log. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#inFlight);
  }

  open(): void {
    this.#isClosed = false;
    this.#runHeld();
  }

  wrapRoutes(routes: readonly Route[]): Route[] {
    return routes.map((route) =>
      route.api.key === ApiKey.Produce
        ? {
            ...route,
            handler: (context, body) => this.pass(body as ProduceRequest, () => route.handler(context, body)),
          }
        : route,
    );
  }

  pass<Result>({ acks }: ProduceRequest, handle: () => Result): Result | Promise<Awaited<Result>> {
    const mustWait = this.#isClosed || this.#held.length > 0 || (acks === 1 && this.#mayHaveBeenFrozen());
    if (mustWait) return this.#hold(() => this.#run(acks, handle));
    const response = this.#run(acks, handle);
    if (acks !== 1) return response;
    if (!(response instanceof Promise)) return this.#acknowledge(response);
    return response.then((settled: Awaited<Result>) => this.#acknowledge(settled));
  }

  /** A freeze can begin in the middle of an append, so the partition may have another leader by the time it ends. */
  #acknowledge<Result>(response: Result): Result | Promise<Awaited<Result>> {
    return this.#mayHaveBeenFrozen() ? this.#hold(() => response) : response;
  }

  #hold<Result>(proceed: () => Result): Promise<Awaited<Result>> {
    // The first callback still runs in the current event-loop iteration, which may have polled for input before the
    // freeze. Only the second one follows a poll that is certain to find the supervisor's command.
    if (!this.#isClosed) this.#clock.soon(() => this.#clock.soon(() => this.#runHeld()));
    const run = async (): Promise<Awaited<Result>> => await proceed();
    return new Promise((resolve) => this.#held.push(() => resolve(run())));
  }

  #runHeld(): void {
    if (!this.#isClosed) for (const run of this.#held.splice(0)) run();
  }

  #run<Result>(acks: number, handle: () => Result): Result {
    const response = handle();
    if (acks === 1 && response instanceof Promise) {
      const forget = (): void => void this.#inFlight.delete(response);
      this.#inFlight.add(response);
      response.then(forget, forget);
    }
    return response;
  }
}

/**
 * Counts the records that the next leader of a partition may lack. A clean election keeps every record below the high
 * watermark. An unclean election can choose a replica outside the ISR, which may lack any record.
 */
export function describeLedPartition(
  { topic, partition }: { readonly topic: string; readonly partition: number },
  log: { readonly logStartOffset: number; readonly highWatermark: number; readonly logEndOffset: number },
  canElectUncleanly: boolean,
): LedPartition {
  const safeOffset = canElectUncleanly ? log.logStartOffset : log.highWatermark;
  return { name: partitionName(topic, partition), recordsAtRisk: log.logEndOffset - safeOffset };
}
