// Renders a probe's report as terminal text.

import { formatBrokerEngine } from '../../core/broker-engine.ts';
import type { ApiUsageSummary, ProbeFaultResult, ProbeFinding, ProbeReport } from '../../contract/probe-views.ts';
import { formatCount, formatDuration } from '../../core/format.ts';
import {
  describeOutputRecordCount,
  describeFaultImpact,
  describeInjectedFault,
  faultStatus,
  formatProbeVerdict,
} from '../wording/probe-words.ts';
import { findRequestTrace, formatRequestTraceLines } from '../wording/request-trace-words.ts';

const marks = { sound: '✓', warning: '!', broken: '✗', 'not reached': '·', undecided: '?' } as const;
const examplesShown = 3;

export function probeReportText(report: ProbeReport): string {
  const { conversation, failure, findings, warnings = [], notes = [], moments } = report;
  const parts: string[] = [];
  if (report.engine !== undefined) parts.push(`Engine: ${formatBrokerEngine(report.engine)}`);
  if (conversation.length > 0) parts.push(apiUsageText(conversation));
  if (failure !== null) parts.push(`The probe failed: ${failure}`);
  for (const finding of findings) {
    const example = moments[finding.moments[0] ?? -1]?.examples.slice(0, examplesShown) ?? [];
    const ids = example.map((each) => `${each.id} (${describeOutputRecordCount(each)})`);
    parts.push(findingText(finding, report) + (ids.length === 0 ? '' : `\n  ${ids.join(', ')}`));
  }
  for (const warning of warnings) parts.push(`Warning: ${findingText(warning, report)}`);
  for (const { title, why, advice } of notes) parts.push(`Note: ${title}\n  ${why}\n  ${advice}`);
  if (moments.length > 0) parts.push(formatProbeVerdict(report));
  return parts.join('\n\n');
}

function findingText(finding: ProbeFinding, report: ProbeReport): string {
  const trace = findRequestTrace(finding, report);
  const traceLines = trace === undefined ? [] : formatRequestTraceLines(trace);
  return [finding.title, finding.why, ...traceLines, finding.advice].join('\n  ');
}

export function formatFaultResultLine(result: ProbeFaultResult): string {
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
