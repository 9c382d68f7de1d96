// Caches recent responses by request, so that a reopened screen can show them immediately while it refreshes them. The
// cache is bounded and is discarded when the user leaves the cluster's page.

import type { EngineTransport, Endpoint, InputOf, OutputOf } from '../../main/contract/contract.ts';

const responsesMax = 64;

export class ResponseCache {
  readonly #bridge: EngineTransport;
  /** Responses by request key, oldest first. */
  readonly #known = new Map<string, unknown>();
  readonly #topicIdOf: (topic: string) => string | undefined;

  constructor(bridge: EngineTransport, topicIdOf: (topic: string) => string | undefined = () => undefined) {
    this.#bridge = bridge;
    this.#topicIdOf = topicIdOf;
  }

  /** Returns the cached response, or null if there is none. */
  last<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>): OutputOf<Name> | null {
    return (this.#known.get(this.#keyOf(endpoint, input)) as OutputOf<Name> | undefined) ?? null;
  }

  async request<Name extends Endpoint>(endpoint: Name, input: InputOf<Name>): Promise<OutputOf<Name>> {
    const key = this.#keyOf(endpoint, input);
    const output = await this.#bridge.request(endpoint, input);
    this.#known.delete(key);
    this.#known.set(key, output);
    for (const oldest of this.#known.keys()) {
      if (this.#known.size <= responsesMax) break;
      this.#known.delete(oldest);
    }
    return output;
  }

  /** The key includes the topic's id, so that a recreated topic never shows the responses of its predecessor. */
  #keyOf(endpoint: Endpoint, input: object): string {
    const topicId = 'topic' in input && typeof input.topic === 'string' ? this.#topicIdOf(input.topic) : undefined;
    return `${endpoint} ${topicId ?? ''} ${JSON.stringify(input)}`;
  }
}
