export type TestRunSummary = {
  readonly passed: number;
  readonly failures: readonly { readonly name: string; readonly cause: readonly string[] }[];
};
export function summarizeVitestReport(report: unknown, root: string, platform?: NodeJS.Platform): TestRunSummary;
export function summarizePlaywrightReport(report: unknown): TestRunSummary;
