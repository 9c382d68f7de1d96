// Renders runs as JUnit XML for CI: each drill is a test suite and each expectation a test case.

import { formatRunEngine } from '../../results/words/run-engine.ts';
import type { DrillRunRecord } from '../../contract/drill-views.ts';
import { stripTerminalCodes } from '../../core/text/terminal-codes.ts';
import { describeAnswer } from '../../results/words/drill-answer.ts';
import { writeJunit, type JunitCase, type JunitSuite } from '../../results/words/junit-xml.ts';
import { formatMeasureValue } from '../../results/words/measure-words.ts';
import { unexpectedLossNote } from '../../results/words/subject-words.ts';
import { renderWatchText } from './watch-report.ts';

function toSuite(run: DrillRunRecord): JunitSuite {
  const { verdict } = run;
  // Most CI systems do not display a suite's properties, so the name must distinguish a simulated run.
  const className = verdict?.isSimulated ? `${run.drill} (simulated)` : run.drill;
  const toCase = (name: string, outcome: 'failure' | 'error', problem: string | null): JunitCase =>
    problem === null
      ? { className, name, outcome: null }
      : { className, name, outcome, content: stripTerminalCodes(problem) };
  const failure =
    verdict === null ? 'no verdict' : verdict.disturbance === undefined ? verdict.failure : verdict.summary;
  const answer = verdict && describeAnswer(verdict);
  return {
    name: className,
    elapsedMs: run.elapsedMs,
    properties: { seed: run.seed, engine: formatRunEngine(run) },
    cases: [
      ...(verdict?.expectations ?? []).map(({ measure, expected, actual, passed }) => {
        const problem = passed ? null : `${measure} is ${formatMeasureValue(measure, actual)}, expected ${expected}`;
        return toCase(`${measure}: ${expected}`, 'failure', problem);
      }),
      ...(verdict?.unmatchedFaults ?? []).map((each) => toCase('a fault takes effect', 'failure', each)),
      ...(verdict?.isLossUnexpected ? [toCase('loses no record', 'error', unexpectedLossNote)] : []),
      toCase('runs to its end', 'error', failure),
    ],
    outputs: [
      ...(answer ? [`${answer.question} ${answer.sentence}`] : []),
      // A watch has findings that no expectation covers, such as a stalled group.
      ...(verdict?.watch ? [renderWatchText(verdict, verdict.watch)] : []),
    ],
  };
}

export const renderJunitReport = (runs: readonly DrillRunRecord[]): string => writeJunit(runs.map(toSuite));
