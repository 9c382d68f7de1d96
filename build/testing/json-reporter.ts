// Writes Vitest's JSON report, with the diff of each failed assertion added to the test's `meta`.

import { JsonReporter, type TestModule } from 'vitest/node';

/** Vitest's own report has only the error's message, which abbreviates the values that were compared. */
export default class JsonReporterWithDiffs extends JsonReporter {
  override onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    for (const test of modules.flatMap(({ children }) => [...children.allTests('failed')]))
      Object.assign(test.meta(), { diff: test.result().errors?.[0]?.diff });
    return super.onTestRunEnd(modules);
  }
}
