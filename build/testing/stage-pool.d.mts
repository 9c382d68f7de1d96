export type PooledStage = {
  readonly name: string;
  /** The expected duration. */
  readonly seconds: number;
  /** The part of the pool's capacity that the stage takes. */
  readonly load: number;
  /** The stages that must finish first, if they are part of the run. */
  readonly after: readonly string[];
};
export function runInPool(
  stages: readonly PooledStage[],
  capacity: number,
  runStage: (name: string) => Promise<unknown>,
): Promise<void>;
