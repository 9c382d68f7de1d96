export type Outcome = {
  readonly passed: number;
  readonly failures: readonly { readonly name: string; readonly cause: readonly string[] }[];
};
export function vitestOutcome(report: unknown, root: string): Outcome;
export function playwrightOutcome(report: unknown): Outcome;
