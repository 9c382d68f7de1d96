// A pool of connections to the controllers. Each pool entry ("lane") has its own connections and carries one request at
// a time, so a connection that hangs or breaks affects only that request.

import { NetworkError, type Clock, type Timer } from '../../runtime/runtime.ts';
import type { NodeConnections } from '../../wire/net/node-connections.ts';

/**
 * Options for the controller connection pool. Once all connections are in use, further requests wait for one to be
 * released.
 */
export type ControllerConnectionPoolOptions = {
  readonly clock: Clock;
  readonly open: () => NodeConnections;
  readonly controllerLanesMax: number;
};

export class ControllerConnectionPool {
  readonly #options: ControllerConnectionPoolOptions;
  readonly #idle: NodeConnections[] = [];
  readonly #all: NodeConnections[] = [];
  readonly #waiting = new Set<(lane: NodeConnections | null) => void>();
  #isClosed = false;

  constructor(options: ControllerConnectionPoolOptions) {
    this.#options = options;
  }

  /**
   * Acquires a connection from the pool, which the caller must release. Resolves to null if none is free before the
   * deadline. Throws NetworkError once the pool is closed.
   */
  async take(deadlineMs: number): Promise<NodeConnections | null> {
    if (this.#isClosed) throw new NetworkError('closed', 'the connections to the controllers are closed');
    const { clock, open, controllerLanesMax } = this.#options;
    const idle = this.#idle.pop();
    if (idle !== undefined) return idle;
    if (this.#all.length < controllerLanesMax) {
      const lane = open();
      this.#all.push(lane);
      return lane;
    }
    let timer: Timer | null = null;
    const given = new Promise<NodeConnections | null>((resolve) => {
      this.#waiting.add(resolve);
      timer = clock.at(deadlineMs, () => {
        this.#waiting.delete(resolve);
        resolve(null);
      });
    });
    return given.finally(() => timer?.cancel());
  }

  release(lane: NodeConnections): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#idle.push(lane);
      return;
    }
    this.#waiting.delete(next);
    next(lane);
  }

  closeAll(): void {
    this.#isClosed = true;
    for (const lane of this.#all) lane.closeAll();
  }
}
