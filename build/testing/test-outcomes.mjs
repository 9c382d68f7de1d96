// What the JSON reports of Vitest and Playwright say, for the last lines of `npm test`. CI keeps only the end of the output:
// a failed test must be named there, with its cause.
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const causeLinesMax = 6;
const lineLengthMax = 240;

/** The beginning of a message and of its stack, without the frames of libraries. */
function causeOf(message) {
  return stripVTControlCharacters(message ?? '')
    .split('\n')
    .map((line) => line.trim().slice(0, lineLengthMax))
    .filter((line) => line !== '' && !/^at .*(node_modules|node:|\(<anonymous>\))/.test(line))
    .slice(0, causeLinesMax);
}

/** A test that was skipped counts as failed. So does a file that failed outside of its tests. */
export function vitestOutcome(report, root) {
  const failures = report.testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(root, name).replaceAll('\\', '/');
    const failed = assertionResults
      .filter((test) => test.status !== 'passed')
      .map((test) => ({
        name: `${file}: ${test.fullName}`,
        cause: causeOf(test.failureMessages?.[0] ?? (message || test.status)),
      }));
    return failed.length === 0 && status === 'failed' ? [{ name: file, cause: causeOf(message) }] : failed;
  });
  return { passed: report.numPassedTests, failures };
}

/** A test that was skipped, or passed only when it was repeated, counts as failed. */
export function playwrightOutcome(report) {
  const specsOf = (suite) => [...(suite.specs ?? []), ...(suite.suites ?? []).flatMap(specsOf)];
  const failures = specsOf(report).flatMap(({ file, line, title, tests }) =>
    tests
      .filter(({ status }) => status !== 'expected')
      .map(({ status, results }) => ({
        name: `${file}:${line}: ${title}`,
        cause: causeOf(results[0]?.error?.message ?? status),
      })),
  );
  return { passed: report.stats.expected, failures };
}
