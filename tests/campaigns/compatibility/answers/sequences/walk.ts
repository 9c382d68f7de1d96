// Support for random sequences of client actions. Every choice depends only on the seed and on earlier responses, so
// two clusters that behave alike are tested with the same actions.

import { pickRandom } from '../../../../in-process/fuzz/fuzz-target.ts';
import type { Random } from '../../../../../main/runtime/runtime.ts';
import { seededRandom } from '../../../../../main/runtime/simulated/seeded-random.ts';
import type { ClusterSetup } from '../settings.ts';
import type { RequestScenario, ScenarioClient } from '../side.ts';

/**
 * One action of a random sequence. An action that is not possible in the current state resolves with false, and the
 * sequence then picks another action.
 */
export type RandomClientAction = () => Promise<boolean | void>;

export class RandomRequestSequence {
  readonly side: ScenarioClient;
  readonly random: Random;
  /** A prefix that makes topic and group names unique to this sequence and seed. */
  readonly mark: string;
  #steps = 0;

  constructor(side: ScenarioClient, name: string, seed: number) {
    this.side = side;
    this.random = seededRandom(name, seed);
    this.mark = `${name}-${seed}`;
  }

  /** Returns a unique, numbered name for the next step. */
  stepName(description: string): string {
    this.#steps += 1;
    return `${this.#steps}. ${description}`;
  }

  pick<T>(values: readonly T[]): T {
    return pickRandom(this.random, values);
  }

  /** Returns true with the given odds. For example, `chance(1, 3)` is true one time in three. */
  chance(times: number, outOf: number): boolean {
    return this.random.below(outOf) < times;
  }

  /** Performs `count` actions, each chosen at random from `moves` according to its weight. */
  async runActions(
    count: number,
    moves: readonly (readonly [often: number, move: RandomClientAction])[],
  ): Promise<void> {
    const bag = moves.flatMap(([often, move]) => Array.from({ length: often }, () => move));
    for (let performed = 0; performed < count;) if ((await this.pick(bag)()) !== false) performed += 1;
  }
}

export type SeededScenarioFactory = (seed: number) => RequestScenario;

/**
 * Defines a test that sends a seeded, random sequence of requests. By default it runs on one node with short timeouts
 * (see settings.ts).
 */
export function defineRandomRequestSequence(
  name: string,
  run: (walk: RandomRequestSequence) => Promise<void>,
  setup: ClusterSetup = 'one node in a hurry',
): SeededScenarioFactory {
  return (seed) => ({
    name: `${name}, seed ${seed}`,
    setup,
    run: (side) => run(new RandomRequestSequence(side, name.toLowerCase().replaceAll(/\W+/g, '-'), seed)),
  });
}
