// Runs a third-party program against a cluster, case by case. Each case makes its own assertions, and returns a text
// that should be the same on Highwater and on Kafka.

import type { BenchmarkCluster } from '../../benchmarks/clusters/cluster.ts';
import { ClusterObserver } from '../../benchmarks/observer.ts';
import type { InstallOptions } from '../clients.ts';

export type ProgramTestContext = {
  readonly cluster: BenchmarkCluster;
  readonly bootstrap: string;
  /** A temporary directory for this run's files, removed afterwards. */
  readonly directory: string;
};

export type ProgramTestCase = {
  /** The name of the case, which must be unique within its program. */
  readonly name: string;
  /** Returns the text to compare between clusters: normalized output or a summary. Throws if an assertion fails. */
  run(): Promise<string>;
};

export type ThirdPartyProgram = {
  readonly name: string;
  /**
   * Installs the program into the cache directory. Throws MissingPrerequisiteError if the machine lacks a required
   * tool, such as Java.
   */
  prepare(setting: InstallOptions): Promise<InstalledThirdPartyProgram>;
};

export type InstalledThirdPartyProgram = {
  readonly version: string;
  cases(context: ProgramTestContext): readonly ProgramTestCase[];
};

export type ProgramTestCaseResult = { readonly name: string; readonly ms: number } & (
  | { readonly is: 'ok'; readonly answer: string }
  | { readonly is: 'failed'; readonly why: string }
);

export type ProgramResult = { readonly name: string } & (
  | { readonly version: string; readonly cases: readonly ProgramTestCaseResult[] }
  | { readonly version: null; readonly missing: string }
);

/** Runs all cases in order. It continues after a failure, since most cases are independent. */
export async function runCases(
  cases: readonly ProgramTestCase[],
  onResult: (result: ProgramTestCaseResult) => void,
): Promise<readonly ProgramTestCaseResult[]> {
  const results: ProgramTestCaseResult[] = [];
  for (const each of cases) {
    const startedMs = performance.now();
    const ms = (): number => Math.round(performance.now() - startedMs);
    let result: ProgramTestCaseResult;
    try {
      const output = await each.run();
      result = { name: each.name, is: 'ok', answer: output, ms: ms() };
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      result = { name: each.name, is: 'failed', why: reason, ms: ms() };
    }
    results.push(result);
    onResult(result);
  }
  return results;
}

/** Throws an error that contains `expectation` and `found` if the condition is false. */
export function expectThat(isSatisfied: boolean, expectation: string, found: string): void {
  if (!isSatisfied) throw new Error(`expected ${expectation}; found: ${found}`);
}

export function expectMatch(text: string, ...patterns: readonly RegExp[]): void {
  for (const pattern of patterns) expectThat(pattern.test(text), String(pattern), text);
}

export function expectEqual(found: string, expected: string, label: string): void {
  expectThat(found === expected, `${label}: ${expected}`, found);
}

/** Runs `action` with a temporary ClusterObserver, for example to create topics or read end offsets. */
export async function withClusterObserver<T>(
  { cluster }: ProgramTestContext,
  action: (observer: ClusterObserver) => Promise<T>,
): Promise<T> {
  const observer = new ClusterObserver(cluster.nodes);
  try {
    return await action(observer);
  } finally {
    observer.close();
  }
}
