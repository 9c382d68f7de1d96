// Limits the size of a generated value. A recursive schema of ten lines can describe billions of values within a few
// levels, so a value that exceeds its budget is generated again with fewer optional levels. Pure.

import { InvalidSchema } from '../schemas/invalid-schema.ts';

type Limits = {
  /** Beyond this depth, only what the schema requires is generated. */
  readonly optionalDepth: number;
  readonly valuesMax: number;
  /**
   * The limit on repeated values, such as further array items. The first value of each schema node does not count, so
   * that a wide schema still gets all its fields.
   */
  readonly repeatsMax: number;
};

const usualDepth = 4;
/** The nesting limit. The decoders could not read a more deeply nested value. */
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
   * Whether to choose schema alternatives that do not nest further. This is true only at deep levels, and only when an
   * earlier attempt produced a value that was too large.
   */
  prefersLeaves(depth: number): boolean {
    return this.#limits.optionalDepth < usualDepth && this.isDeep(depth);
  }

  /** Charges one generated value for the schema node `part` to the budget. Throws OverBudget if a limit is exceeded. */
  spend(part: unknown, depth: number): void {
    const { valuesMax, repeatsMax } = this.#limits;
    if (depth > depthMax) throw new OverBudget(`more than ${depthMax} levels of nesting`);
    this.#seen.add(part);
    if (++this.#values > valuesMax || this.#values - this.#seen.size > repeatsMax) {
      throw new OverBudget(`more than ${valuesMax.toLocaleString('en')} values`);
    }
  }

  /** Charges text or bytes whose length the schema dictates to the size budget, before they are allocated. */
  spendBytes(count: number): void {
    this.#bytes += count;
    if (this.#bytes > bytesMax) throw new OverBudget(`more than ${bytesMax / 1024 / 1024} MB`);
  }
}

/**
 * Calls `make` with a size budget, and retries with fewer optional levels if the value is too large. `isMinimal` leaves
 * out everything optional. Throws InvalidSchema if even the required parts are too large.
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
