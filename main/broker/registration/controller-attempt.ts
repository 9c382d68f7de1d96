// A single attempt to send a request to the active controller. It has three outcomes:
// - `responded`: the controller responded with anything but a top-level NOT_CONTROLLER.
// - `not-sent`: the request was certainly not applied.
// - `unknown`: the request may have been applied.

import type { NodeConnections } from '../../wire/net/node-connections.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { NetworkError, type Clock, type Timer } from '../../runtime/runtime.ts';

export type ActiveController = { readonly leaderId: number | null; readonly epoch: number };

export type ControllerRequestAttemptOptions = {
  readonly clock: Clock;
  /** The current leader according to this node's raft client. */
  readonly activeController: () => ActiveController;
};

type Attempt<Q> = {
  readonly lane: NodeConnections;
  readonly request: Encodable<Q>;
  readonly timeoutMs: number;
  /** How long to keep waiting for the former controller's response after a new controller has been elected. */
  readonly formerLeaderTimeoutMs: number;
};

type Outcome<P> = { readonly kind: 'responded'; readonly response: P } | { readonly kind: 'not-sent' | 'unknown' };

/** How often a pending request checks whether the active controller has changed. */
const controllerCheckIntervalMs = 100;

/** Sends a request to the active controller. Returns `not-sent` immediately if there is none. */
export function attemptControllerRequest<Q, P>(
  { clock, activeController }: ControllerRequestAttemptOptions,
  api: Api<Q, P>,
  { lane, request, timeoutMs, ...rest }: Attempt<Q>,
): Promise<Outcome<P>> {
  const controller = activeController();
  const { leaderId } = controller;
  if (leaderId === null) return Promise.resolve({ kind: 'not-sent' });
  let isSent = false;
  // Called at the moment when the request is written to the connection.
  const body = (): Encodable<Q> => {
    isSent = true;
    return request;
  };
  const outcomeWithoutResponse = (): Outcome<P> => ({ kind: isSent ? 'unknown' : 'not-sent' });
  const outcome = lane.send(leaderId, api, body, { timeoutMs }).then(
    (response): Outcome<P> => (isNotController(response) ? { kind: 'not-sent' } : { kind: 'responded', response }),
    (error: unknown) => {
      if (error instanceof NetworkError) return outcomeWithoutResponse();
      throw error;
    },
  );
  const giveUp = (): Outcome<P> => {
    const known = outcomeWithoutResponse();
    // Close the connection, so that the abandoned request cannot be sent later.
    lane.close(leaderId);
    return known;
  };
  return untilControllerChanges({ clock, activeController }, controller, outcome, rest.formerLeaderTimeoutMs, giveUp);
}

/**
 * Waits for the outcome of a request. Once a new controller is elected, waits at most `formerLeaderTimeoutMs` longer,
 * because the old controller may be frozen or unreachable and never respond.
 */
function untilControllerChanges<P>(
  { clock, activeController }: ControllerRequestAttemptOptions,
  target: ActiveController,
  outcome: Promise<Outcome<P>>,
  formerLeaderTimeoutMs: number,
  giveUp: () => Outcome<P>,
): Promise<Outcome<P>> {
  return new Promise((resolve, reject) => {
    let timer: Timer | null = null;
    const schedule = (ms: number, checkController: () => void): void => {
      timer = clock.at(clock.monotonicMs() + ms, checkController);
    };
    const checkController = (): void => {
      const now = activeController();
      const hasMoved = now.leaderId !== null && (now.leaderId !== target.leaderId || now.epoch !== target.epoch);
      if (hasMoved) schedule(formerLeaderTimeoutMs, () => resolve(giveUp()));
      else schedule(controllerCheckIntervalMs, checkController);
    };
    schedule(controllerCheckIntervalMs, checkController);
    outcome.then(resolve, reject).finally(() => timer?.cancel());
  });
}

function isNotController(response: unknown): boolean {
  if (typeof response !== 'object' || response === null || !('errorCode' in response)) return false;
  return response.errorCode === ErrorCode.NOT_CONTROLLER;
}
