// Formats the client matrix for the terminal and for tests/campaigns/figures.

import type { OutputDifference } from './programs/differences.ts';
import type { ProgramResult } from './programs/program.ts';
import { clientCompatibilitySteps, type StepOutcome, type OutcomesByStep } from './scenario.ts';

export type ClientMatrixRow =
  | { readonly name: string; readonly version: string; readonly outcomes: OutcomesByStep }
  | { readonly name: string; readonly version: null; readonly missing: string };

const outcomeLabels: Record<StepOutcome['is'], string> = {
  ok: 'ok',
  failed: 'FAILED',
  without: '–',
  'not-reached': '…',
};

function cells(row: ClientMatrixRow): string[] {
  if ('missing' in row) return [row.name, 'not available', ...clientCompatibilitySteps.map(() => '')];
  return [row.name, row.version, ...clientCompatibilitySteps.map((step) => outcomeLabels[row.outcomes[step].is])];
}

export function formatClientMatrixTable(rows: readonly ClientMatrixRow[]): string {
  const lines = [['client', 'version', ...clientCompatibilitySteps], ...rows.map(cells)];
  const widths = lines[0]?.map((_, column) => Math.max(...lines.map((line) => line[column]?.length ?? 0))) ?? [];
  const format = (line: readonly string[]): string =>
    `| ${line.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`;
  const rule = `| ${widths.map((width) => '-'.repeat(width)).join(' | ')} |`;
  const [head = [], ...body] = lines;
  return [format(head), rule, ...body.map(format)].join('\n');
}

/** The data shown in tests/campaigns/figures. */
export type ClientReportData = {
  readonly rows: readonly ClientMatrixRow[];
  readonly results: readonly ProgramResult[];
  /**
   * Differences between the output of third-party programs on Highwater and on Apache Kafka, or null if no comparison
   * was made.
   */
  readonly differences: readonly OutputDifference[] | null;
  /** Number of cases that have a result in both the Highwater run and the Kafka run. */
  readonly comparedCases: number;
  readonly product: string;
};

export function renderReport({ rows, results, differences, comparedCases, product }: ClientReportData): string {
  const cases = results.reduce((sum, each) => sum + ('cases' in each ? each.cases.length : 0), 0);
  const failures = [...rows.flatMap(failuresOfRow), ...results.flatMap(failuresOfProgram)];
  return `On ${product}, each client runs ${clientCompatibilitySteps.length} steps, which cover topics, codecs, groups, commits and transactions. "Without" names the steps that the client does not support, or that were not tested with it.

${rows.map(summarizeClient).join('\n')}

### Programs

Each case asserts on record contents, offsets and error names.

${results.map(summarizeProgram).join('\n')}

### Differences from Apache Kafka 4.3.1

${differences === null ? 'Not compared in this run.' : `Both products ran ${comparedCases} of the ${cases} cases.\n\n${formatDifferenceList(differences)}`}
${failures.length === 0 ? '' : `\n### Failures\n\n${failures.join('\n')}\n`}`;
}

/** Maximum number of lines shown from each cluster's output for a difference that has a known reason. */
const explainedLinesMax = 4;

export function formatDifferenceList(differences: readonly OutputDifference[]): string {
  if (differences.length === 0) return 'There were no differences in the output.';
  return differences
    .map(({ program, case: name, ours, kafkas, reason }) => {
      const shown = (lines: readonly string[], label: string): string[] => {
        const limit = reason === null ? lines.length : explainedLinesMax;
        const truncationNote = lines.length > limit ? [`    - and ${lines.length - limit} more lines`] : [];
        return [...lines.slice(0, limit).map((line) => `    - ${label}: ${line}`), ...truncationNote];
      };
      const lines = [...shown(ours, 'ours'), ...shown(kafkas, 'Kafka')];
      return [`- **${program}, ${name}**: ${reason ?? 'NOT EXPLAINED'}`, ...lines].join('\n');
    })
    .join('\n');
}

function summarizeClient(row: ClientMatrixRow): string {
  if ('missing' in row) return `- ${row.name}: not available`;
  const stepsWith = (outcome: StepOutcome['is']): string[] =>
    clientCompatibilitySteps.filter((step) => row.outcomes[step].is === outcome);
  const list = (label: string, steps: readonly string[]): string =>
    steps.length === 0 ? '' : `, ${label} ${steps.join(', ')}`;
  const others =
    list('without', stepsWith('without')) +
    list('**FAILED**', stepsWith('failed')) +
    list('did not reach', stepsWith('not-reached'));
  return `- ${row.name} ${row.version}: ${stepsWith('ok').length} passed${others}`;
}

function summarizeProgram(result: ProgramResult): string {
  if ('missing' in result) return `- ${result.name}: not available`;
  const { name, version, cases } = result;
  return `- ${name} ${version}: ${cases.filter(({ is }) => is === 'ok').length} of ${cases.length} passed`;
}

function failuresOfProgram(result: ProgramResult): string[] {
  if ('missing' in result) return [`- **${result.name}** is not available: ${oneLine(result.missing)}`];
  return result.cases.flatMap((each) =>
    each.is === 'failed' ? [`- **${result.name}, ${each.name}**: ${oneLine(each.why)}`] : [],
  );
}

function failuresOfRow(row: ClientMatrixRow): string[] {
  if ('missing' in row) return [`- **${row.name}** is not available: ${oneLine(row.missing)}`];
  return clientCompatibilitySteps.flatMap((step) => {
    const outcome = row.outcomes[step];
    return outcome.is === 'failed' ? [`- **${row.name}, ${step}**: ${oneLine(outcome.why)}`] : [];
  });
}

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').slice(0, 500);
