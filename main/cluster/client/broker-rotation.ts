// Orders the brokers for requests that any broker can serve. A broker that is cut off from the controller still responds
// to clients, but from metadata that no longer changes. A client that stayed with such a broker would never learn of a
// new leader or coordinator, so it moves to the next broker whenever a response was of no use.

import { ErrorCode } from '../../wire/protocol/errors.ts';

/**
 * How long a broker is tried last after a request to it has failed. Trying a frozen broker costs a whole timeout, so
 * it must not get its turn while another broker responds.
 */
const failurePenaltyMs = 30_000;

/** The errors with which a broker reports that it cannot reach the controller or a coordinator. */
const isolationErrorCodes: ReadonlySet<unknown> = new Set([
  ErrorCode.REQUEST_TIMED_OUT,
  ErrorCode.NOT_CONTROLLER,
  ErrorCode.COORDINATOR_NOT_AVAILABLE,
  ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
]);

export class BrokerRotation {
  /** The brokers whose responses may have been stale, starting with the one that was passed over longest ago. */
  readonly #passedOver = new Set<number>();
  readonly #failedAtMs = new Map<number, number>();

  /** Moves a broker behind the others that respond. */
  passOver(nodeId: number): void {
    this.#passedOver.delete(nodeId);
    this.#passedOver.add(nodeId);
  }

  recordFailure(nodeId: number, nowMs: number): void {
    this.#failedAtMs.set(nodeId, nowMs);
  }

  recordResponse(nodeId: number): void {
    this.#failedAtMs.delete(nodeId);
  }

  /** Returns the brokers in the order in which to try them. Among those that respond, a lower load comes first. */
  order(nodeIds: readonly number[], nowMs: number, loadOf: (nodeId: number) => number = () => 0): number[] {
    const passedOver = [...this.#passedOver];
    const hasFailed = (id: number) => Number(nowMs - (this.#failedAtMs.get(id) ?? -Infinity) < failurePenaltyMs);
    return nodeIds.toSorted(
      (a, b) => hasFailed(a) - hasFailed(b) || loadOf(a) - loadOf(b) || passedOver.indexOf(a) - passedOver.indexOf(b),
    );
  }
}

/**
 * Whether a response suggests that its broker is cut off from the cluster. Kafka's responses carry error codes either
 * at the top level or in a top-level list with one result per topic, key or resource.
 */
export function suggestsIsolation(response: unknown): boolean {
  const hasCode = (value: unknown): boolean =>
    typeof value === 'object' && value !== null && 'errorCode' in value && isolationErrorCodes.has(value.errorCode);
  if (typeof response !== 'object' || response === null) return false;
  return hasCode(response) || Object.values(response).some((field) => Array.isArray(field) && field.some(hasCode));
}
