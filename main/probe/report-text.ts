// Renders a probe's report as terminal text.

import { formatBrokerEngine } from '../core/settings/broker-engine.ts';
import type { ApiUsageSummary, ProbeFaultResult, ProbeFinding, ProbeReport } from '../contract/probe-views.ts';
import { formatCount, formatDuration, plural } from '../core/text/format.ts';
import {
  describeOutputRecordCount,
  describeFaultImpact,
  describeInjectedFault,
  faultStatus,
  splitProbeVerdict,
} from '../results/words/probe-words.ts';
import { findRequestTrace, formatRequestTraceLines } from './common/request-trace-words.ts';

const marks = { sound: '✓', warning: '!', broken: '✗', 'not reached': '·', undecided: '?' } as const;
const examplesShown = 3;
/** Folded rows are printed once they cover this much time, so that a long probe still shows progress. */
const foldedMsMax = 30_000;

/** Prints a probe while it runs: it folds uneventful rows, and explains each finding once, when it is confirmed. */
export class ProbePrinter {
  readonly #print: (text: string) => void;
  readonly #foldsRows: boolean;
  readonly #explained = new Map<string, string>();
  #folded: ProbeFaultResult[] = [];

  constructor(print: (text: string) => void, { foldsRows }: { readonly foldsRows: boolean }) {
    let endsWithBlankLine = false;
    this.#print = (text) => {
      print(endsWithBlankLine ? text.trimStart() : text);
      endsWithBlankLine = text.endsWith('\n');
    };
    this.#foldsRows = foldsRows;
  }

  printResult(result: ProbeFaultResult): void {
    const hasRemark = result.note !== undefined || result.notes !== undefined;
    if (this.#foldsRows && faultStatus(result) === 'sound' && !hasRemark) {
      this.#folded.push(result);
      if (this.#foldedMs >= foldedMsMax) this.#printFolded();
      return;
    }
    this.#printFolded();
    this.#print(formatFaultResultLine(result));
  }

  printFindings(findings: readonly ProbeFinding[], moments: readonly ProbeFaultResult[]): void {
    for (const finding of findings.filter(({ cause }) => !this.#explained.has(cause))) {
      this.#explained.set(finding.cause, finding.title);
      this.#printFolded();
      this.#print(`\n${findingWithExamples(finding, { moments })}\n`);
    }
  }

  printReport(report: ProbeReport): void {
    this.#printFolded();
    for (const [cause, title] of this.#explained) {
      if (!report.findings.some((each) => each.cause === cause))
        this.#print(`Later results overturned this finding: ${title}`);
    }
    const findings = report.findings.filter(({ cause }) => !this.#explained.has(cause));
    this.#print(`\n${probeReportText(report, findings)}`);
  }

  get #foldedMs(): number {
    return this.#folded.reduce((sum, { elapsedMs }) => sum + elapsedMs, 0);
  }

  #printFolded(): void {
    const { length } = this.#folded;
    const time = formatDuration(this.#foldedMs).padStart(6);
    if (length > 1) this.#print(`${marks.sound} ${time}  ${plural(length, 'moment')} passed`);
    else for (const result of this.#folded) this.#print(formatFaultResultLine(result));
    this.#folded = [];
  }
}

export function probeReportText(report: ProbeReport, findings = report.findings): string {
  const { conversation, failure, warnings, notes, moments } = report;
  const parts: string[] = [];
  if (report.engine !== undefined) parts.push(`Engine: ${formatBrokerEngine(report.engine)}`);
  if (conversation.length > 0) parts.push(apiUsageText(conversation));
  if (failure !== null) parts.push(`The probe failed: ${failure}`);
  for (const finding of findings) parts.push(findingWithExamples(finding, report));
  for (const warning of warnings) parts.push(`Warning: ${findingText(warning, report)}`);
  for (const { title, why, advice } of notes) parts.push(`Note: ${title}\n  ${why}\n  ${advice}`);
  const { verdict, remarks } = splitProbeVerdict(report);
  if (moments.length > 0) parts.push([...remarks, verdict].join('\n'));
  return parts.join('\n\n');
}

function findingWithExamples(finding: ProbeFinding, report: Pick<ProbeReport, 'moments'>): string {
  const examples = report.moments[finding.moments[0] ?? -1]?.examples.slice(0, examplesShown) ?? [];
  const ids = examples.map((each) => `${each.id} (${describeOutputRecordCount(each)})`);
  return findingText(finding, report) + (ids.length === 0 ? '' : `\n  ${ids.join(', ')}`);
}

function findingText(finding: ProbeFinding, report: Pick<ProbeReport, 'moments'>): string {
  const trace = findRequestTrace(finding, report);
  const traceLines = trace === undefined ? [] : formatRequestTraceLines(trace);
  return [finding.title, finding.why, ...traceLines, finding.advice].join('\n  ');
}

function formatFaultResultLine(result: ProbeFaultResult): string {
  const at = formatDuration(result.elapsedMs).padStart(6);
  const mark = marks[faultStatus(result)];
  return `${mark} ${at}  ${describeInjectedFault(result.moment).padEnd(56)} ${describeFaultImpact(result)}`.trimEnd();
}

function apiUsageText(steps: readonly ApiUsageSummary[]): string {
  const list = (phase: ApiUsageSummary['phase']): string =>
    steps
      .filter((step) => step.phase === phase)
      .map(({ api, count }) => `${api} ${formatCount(count)}`)
      .join(', ');
  return `Requests at startup:   ${list('start')}\nRequests afterwards:   ${list('work')}`;
}
