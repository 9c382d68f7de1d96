// Looks up and caches registry schemas by id or GUID. Lookups are batched, and each schema is requested only once
// unless the request fails.

import type { SchemaForReading } from '../../../main/contract/endpoints/schemas.ts';
import type { Bridge, Refusal } from '../../../main/contract/contract.ts';
import { toRefusal } from '../../engine/engine-link.ts';

const schemasAtOnce = 200;

export class RegistrySchemas {
  /** The error of the last registry request, or null. */
  problem = $state.raw<Refusal | null>(null);
  readonly #byId: Lookup<number>;
  readonly #byGuid: Lookup<string>;

  constructor(bridge: Bridge) {
    const onProblem = (problem: Refusal | null): void => void (this.problem = problem);
    this.#byId = new Lookup(
      (ids) => bridge.request('schemas.byIds', { ids }),
      ({ id }) => id,
      onProblem,
    );
    this.#byGuid = new Lookup(
      (guids) => bridge.request('schemas.byGuids', { guids }),
      ({ guid }) => guid ?? '',
      onProblem,
    );
  }

  /** The schemas loaded so far. */
  get known(): readonly SchemaForReading[] {
    return [...this.#byId.known.values(), ...this.#byGuid.known.values()];
  }

  /** Returns null if the schema is unknown or still loading. Reactive callers run again when it arrives. */
  find(id: number): SchemaForReading | null {
    // A schema that was loaded by GUID is later looked up by its id.
    return [...this.#byGuid.known.values()].find((schema) => schema.id === id) ?? this.#byId.find(id);
  }

  /** Retries the lookups that failed. */
  retry(): void {
    this.#byId.retry();
    this.#byGuid.retry();
  }

  findByGuid(guid: string): SchemaForReading | null {
    return this.#byGuid.find(guid);
  }
}

class Lookup<Name extends string | number> {
  known = $state.raw<ReadonlyMap<Name, SchemaForReading>>(new Map());
  readonly #request: (names: Name[]) => Promise<readonly SchemaForReading[]>;
  readonly #nameOf: (schema: SchemaForReading) => Name;
  readonly #onProblem: (problem: Refusal | null) => void;
  readonly #asked = new Set<Name>();
  readonly #failed = new Set<Name>();
  #waiting: Name[] = [];

  constructor(
    request: (names: Name[]) => Promise<readonly SchemaForReading[]>,
    nameOf: (schema: SchemaForReading) => Name,
    onProblem: (problem: Refusal | null) => void,
  ) {
    this.#request = request;
    this.#nameOf = nameOf;
    this.#onProblem = onProblem;
  }

  find(name: Name): SchemaForReading | null {
    const schema = this.known.get(name) ?? null;
    if (schema === null && !this.#asked.has(name)) {
      this.#want(name);
    }
    return schema;
  }

  retry(): void {
    const names = [...this.#failed];
    this.#failed.clear();
    for (const name of names) if (!this.#asked.has(name)) this.#want(name);
  }

  #want(name: Name): void {
    this.#asked.add(name);
    if (this.#waiting.push(name) === 1) queueMicrotask(() => void this.#ask());
  }

  async #ask(): Promise<void> {
    const names = this.#waiting;
    this.#waiting = [];
    for (let from = 0; from < names.length; from += schemasAtOnce) {
      const some = names.slice(from, from + schemasAtOnce);
      const found = await this.#request(some).then(
        (schemas) => {
          this.#onProblem(null);
          // The registry is responding again, so retry earlier failures too.
          this.retry();
          return schemas;
        },
        (error: unknown): readonly SchemaForReading[] => {
          // Affected messages are shown as raw bytes for now. The next lookup requests their schemas again.
          for (const name of some) {
            this.#asked.delete(name);
            this.#failed.add(name);
          }
          this.#onProblem(toRefusal(error));
          return [];
        },
      );
      if (found.length === 0) continue;
      this.known = new Map([...this.known, ...found.map((schema) => [this.#nameOf(schema), schema] as const)]);
    }
  }
}
