// Caches recent responses by request, so that a reopened screen can show them immediately while it refreshes them. The
// cache is bounded and is discarded when the user leaves the cluster's page.

import type { EngineTransport, Endpoint, InputOf, OutputOf } from '../../main/contract/contract.ts';

const responsesMax = 64;

export class ResponseCache {
  readonly #bridge: EngineTransport;
  /** Responses by request key, oldest first. */
  readonly #known = new Map<string, unknown>();

  constructor(bridge: EngineTransport) {
    this.#bridge = bridge;
  }

  /** Returns the cached response, or null if there is none. */
  last<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>): OutputOf<Name> | null {
    return (this.#known.get(keyOf(endpoint, input)) as OutputOf<Name> | undefined) ?? null;
  }

  async request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>): Promise<OutputOf<Name>> {
    const output = await this.#bridge.request(endpoint, input);
    const key = keyOf(endpoint, input);
    this.#known.delete(key);
    this.#known.set(key, output);
    for (const oldest of this.#known.keys()) {
      if (this.#known.size <= responsesMax) break;
      this.#known.delete(oldest);
    }
    return output;
  }
}

function keyOf(endpoint: Endpoint, input: unknown): string {
  return `${endpoint} ${JSON.stringify(input)}`;
}
