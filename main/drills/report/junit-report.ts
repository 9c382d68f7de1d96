// Renders runs as JUnit XML for CI: each drill is a test suite and each expectation a test case.

import { formatRunEngine } from '../../results/words/run-engine.ts';
import type { DrillRunRecord } from '../../contract/drill-views.ts';
import { stripTerminalCodes } from '../../core/text/terminal-codes.ts';
import { describeAnswer } from '../../results/words/drill-answer.ts';
import { escapeMarkup } from '../../results/words/escape-markup.ts';
import { formatMeasureValue } from '../../results/words/measure-words.ts';
import { unexpectedLossNote } from '../../results/words/subject-words.ts';
import { renderWatchText } from './watch-report.ts';

export function renderJunitReport(runs: readonly DrillRunRecord[]): string {
  const suites = runs.map((run) => {
    const { verdict } = run;
    const expectations = verdict?.expectations ?? [];
    // Most CI systems do not display a suite's properties, so the name must distinguish a simulated run.
    const name = escapeMarkup(verdict?.isSimulated ? `${run.drill} (simulated)` : run.drill);
    const cases = expectations.map(({ measure, expected, actual, passed }) => {
      const title = escapeMarkup(`${measure}: ${expected}`);
      const message = escapeMarkup(`${measure} is ${formatMeasureValue(measure, actual)}, expected ${expected}`);
      const body = passed ? '' : `<failure message="${message}">${message}</failure>`;
      return `    <testcase classname="${name}" name="${title}">${body}</testcase>`;
    });
    const unmatchedFaults = verdict?.unmatchedFaults ?? [];
    for (const each of unmatchedFaults) {
      const message = escapeMarkup(stripTerminalCodes(each));
      cases.push(
        `    <testcase classname="${name}" name="a fault takes effect"><failure message="${message}">${message}</failure></testcase>`,
      );
    }
    const failure =
      verdict === null ? 'no verdict' : verdict.disturbance === undefined ? verdict.failure : verdict.summary;
    const isLossUnexpected = verdict?.isLossUnexpected === true;
    if (isLossUnexpected)
      cases.push(
        `    <testcase classname="${name}" name="loses no record">${renderError(unexpectedLossNote)}</testcase>`,
      );
    const ending = failure === null ? '' : renderError(stripTerminalCodes(failure));
    cases.push(`    <testcase classname="${name}" name="runs to its end">${ending}</testcase>`);
    const failures = expectations.filter((each) => !each.passed).length + unmatchedFaults.length;
    const answer = verdict && describeAnswer(verdict);
    const time = (run.elapsedMs / 1000).toFixed(3);
    return [
      `  <testsuite name="${name}" tests="${cases.length}" failures="${failures}" errors="${failure === null && !isLossUnexpected ? 0 : 1}" time="${time}">`,
      `    <properties><property name="seed" value="${escapeMarkup(run.seed)}"/><property name="engine" value="${escapeMarkup(formatRunEngine(run))}"/></properties>`,
      ...cases,
      ...(answer ? [`    <system-out>${escapeMarkup(`${answer.question} ${answer.sentence}`)}</system-out>`] : []),
      // A watch has findings that no expectation covers, such as a stalled group.
      ...(verdict?.watch
        ? [`    <system-out>${escapeMarkup(renderWatchText(verdict, verdict.watch))}</system-out>`]
        : []),
      '  </testsuite>',
    ].join('\n');
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="highwater drills">\n${suites.join('\n')}\n</testsuites>\n`;
}

/** GitLab shows only the content. An attribute cannot hold line breaks, so it has only the first line. */
function renderError(failure: string): string {
  const [reason = ''] = failure.split('\n');
  return `<error message="${escapeMarkup(reason)}">${escapeMarkup(failure)}</error>`;
}
