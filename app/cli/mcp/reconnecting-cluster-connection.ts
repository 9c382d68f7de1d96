// Holds the MCP server's cluster connection. It is opened on first use, because the cluster may start later than the
// server. Each use checks it, and reconnects if the cluster has stopped responding or a different cluster now runs at
// the address, or if the saved connection has changed.

import type { McpClusterConnection } from './assistant-server.ts';

export class ReconnectingClusterConnection {
  readonly #open: () => Promise<McpClusterConnection>;
  #opened: McpClusterConnection | null = null;
  #last: Promise<unknown> = Promise.resolve();

  constructor(open: () => Promise<McpClusterConnection>) {
    this.#open = open;
  }

  /**
   * Refreshes the cluster view and returns the connection, reconnecting if necessary. Throws ClusterError if the
   * cluster is unreachable.
   */
  get(): Promise<McpClusterConnection> {
    // Serialize the calls, so that concurrent tool calls do not each open a connection.
    const got = this.#last.then(() => this.#current());
    this.#last = got.catch(() => undefined);
    return got;
  }

  async stop(): Promise<void> {
    await this.#opened?.stop();
    this.#opened = null;
  }

  async #current(): Promise<McpClusterConnection> {
    if (this.#opened !== null && !(await this.#opened.refresh())) {
      await this.#opened.stop();
      this.#opened = null;
    }
    this.#opened ??= await this.#open();
    return this.#opened;
  }
}
