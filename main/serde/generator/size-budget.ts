// Limits the size of a generated value. A short recursive schema can expand to billions of nested values. A value that
// exceeds its budget is therefore generated again with less optional nesting. Pure.

import { InvalidSchema } from '../schemas/invalid-schema.ts';

type Limits = {
  /** Beyond this depth, optional nesting is left out. */
  readonly optionalDepth: number;
  readonly valuesMax: number;
  /**
   * The maximum number of extra values generated from parts of the schema that were already visited, such as later
   * array items or recursive fields. First visits do not count, so that a schema with many fields still gets all of
   * them.
   */
  readonly repeatsMax: number;
};

const usualDepth = 4;
/** The nesting limit. It matches the Protobuf decoder's limit, so that generated values can be read back. */
const depthMax = 100;
const requiredValuesMax = 100_000;
const bytesMax = 8 * 1024 * 1024;

const attempts: readonly Limits[] = [
  ...[usualDepth, 3, 2, 1, 0].map((optionalDepth) => ({ optionalDepth, valuesMax: 3000, repeatsMax: 500 })),
  ...[0, -1].map((optionalDepth) => ({ optionalDepth, valuesMax: requiredValuesMax, repeatsMax: Infinity })),
];

class OverBudget extends Error {}

export class SizeBudget {
  readonly #limits: Limits;
  readonly #seen = new Set<unknown>();
  #values = 0;
  #bytes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  isDeep(depth: number): boolean {
    return depth > this.#limits.optionalDepth;
  }

  /**
   * Whether to prefer union branches that do not nest further. This is true beyond `optionalDepth`, but only on a retry
   * after a value was too large.
   */
  prefersLeaves(depth: number): boolean {
    return this.#limits.optionalDepth < usualDepth && this.isDeep(depth);
  }

  /** Counts one generated value for the schema node `part`. Throws OverBudget if a limit is exceeded. */
  spend(part: unknown, depth: number): void {
    const { valuesMax, repeatsMax } = this.#limits;
    if (depth > depthMax) throw new OverBudget(`more than ${depthMax} levels of nesting`);
    this.#seen.add(part);
    if (++this.#values > valuesMax || this.#values - this.#seen.size > repeatsMax) {
      throw new OverBudget(`more than ${valuesMax.toLocaleString('en')} values`);
    }
  }

  /**
   * Adds `count` to the bytes used by the generated message, and throws OverBudget beyond `bytesMax`. Call it for a
   * value whose length the schema dictates, if possible before allocating the value.
   */
  spendBytes(count: number): void {
    this.#bytes += count;
    if (this.#bytes > bytesMax) throw new OverBudget(`more than ${bytesMax / 1024 / 1024} MB`);
  }
}

/**
 * Calls `make` with a size budget, and retries with less optional nesting if the value is too large. With `isMinimal`,
 * optional parts are left out from the start. Throws InvalidSchema if even the required parts are too large.
 */
export function generateWithinBudget<Value>(make: (budget: SizeBudget) => Value, isMinimal = false): Value {
  let excess = '';
  for (const limits of isMinimal ? attempts.slice(-1) : attempts) {
    try {
      return make(new SizeBudget(limits));
    } catch (error) {
      if (!(error instanceof OverBudget)) throw error;
      excess = error.message;
    }
  }
  throw new InvalidSchema(`the schema requires ${excess} in one message, which is too large to generate`);
}
