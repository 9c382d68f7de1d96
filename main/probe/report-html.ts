// Renders the report of a probe (fault tests of a user's program) as a self-contained HTML file without scripts.

import { formatBrokerEngine } from '../core/settings/broker-engine.ts';
import type { ApiUsageSummary, ProbeFinding, ProbeFaultResult, ProbeReport } from '../contract/probe-views.ts';
import { escapeMarkup as text } from '../results/words/escape-markup.ts';
import { renderReportPage, formatReportTime } from '../results/words/report-page.ts';
import { describeInputRecord, describeProgramTopics } from './common/probe-topic-words.ts';
import { formatDuration, plural } from '../core/text/format.ts';
import {
  describeOutputRecordCount,
  describeFaultImpact,
  describeInjectedFault,
  describeRequestPurpose,
  faultStatus,
  formatInjectedFaultLabel,
  formatProbeVerdict,
  formatTimeLimit,
  formatProbeReportTitle,
} from '../results/words/probe-words.ts';
import { findRequestTrace } from './common/request-trace-words.ts';
import { renderRequestTrace, requestTraceCss } from './request-trace-html.ts';
import { renderLostRecordHistory, lostRecordHistoryCss } from './lost-record-history-html.ts';

const style = `${lostRecordHistoryCss}${requestTraceCss}
code,pre{font:12px/1.5 ui-monospace,monospace;overflow-wrap:anywhere}
.finding{border-left:4px solid var(--bad);background:var(--panel);padding:12px 16px;border-radius:4px;margin:16px 0;max-width:76ch}.finding p{margin:4px 0}.sound{border-color:var(--ok)}.finding.warning{border-color:var(--warn)}
.talk{border-collapse:collapse;width:100%}.talk td,.talk th{padding:0 8px;vertical-align:top;text-align:left}.talk th{color:var(--soft);font-weight:500;padding-bottom:8px}
.talk .who{width:230px;padding:8px}.talk .wire{width:150px;border:solid var(--accent);border-width:0 2px;padding:0}.talk tr.phase td{padding:12px 8px 4px;color:var(--soft)}
.talk .marks{padding:6px 8px}.wire svg{display:block;width:100%;height:56px}.wire path{stroke:var(--fg);fill:none}.wire .head{fill:var(--fg);stroke:none}
.mark{display:inline-block;border-radius:4px;padding:1px 8px;margin:2px 4px 2px 0;background:var(--ok-soft);color:var(--ok)}.mark.broken{background:var(--bad-soft);color:var(--bad);font-weight:600}.mark.warning{background:none;color:var(--warn);box-shadow:inset 0 0 0 1px;font-weight:600}.mark.none{background:none;color:var(--soft)}
table.list{border-collapse:collapse;width:100%;font-variant-numeric:tabular-nums}.list td,.list th{padding:4px 8px;border-bottom:1px solid var(--line);text-align:left}.list td:last-child{white-space:nowrap}.list th{color:var(--soft);font-weight:500}
@media(max-width:640px){.talk .wire{width:60px}.talk .who{width:120px}}`;

const marksByStatus = {
  sound: { kind: '', sign: '✓' },
  warning: { kind: 'warning', sign: '!' },
  broken: { kind: 'broken', sign: '✗' },
  'not reached': { kind: 'none', sign: '·' },
  undecided: { kind: 'none', sign: '·' },
} as const;

export function renderProbeReportHtml(report: ProbeReport): string {
  const { command, conversation, findings, warnings, passed, failure, startedWallMs, elapsedMs } = report;
  const verdictStyle = !passed ? '' : warnings.length > 0 ? 'warning' : 'sound';
  const title = formatProbeReportTitle(report);
  const body = `<p class="soft"><code>${text(command.join(' '))}</code><br>${text(describeProgramTopics(report))} · ${formatReportTime(startedWallMs)} · ${formatDuration(elapsedMs)} · ${text(formatBrokerEngine(report.engine))} · recorded by Highwater</p>
${failure === null ? '' : `<div class="finding"><pre>${text(failure)}</pre></div>`}
${findings.map((finding) => findingHtml(finding, report, '')).join('\n')}
${warnings.map((warning) => findingHtml(warning, report, 'Warning: ')).join('\n')}
${report.notes.map((note) => findingHtml(note, report, 'Note: ')).join('\n')}
${report.moments.length === 0 ? '' : `<div class="finding ${verdictStyle}">${text(formatProbeVerdict(report))}</div>`}
${lostRecordHistoryHtml(report)}
${conversation.length === 0 ? '' : sequenceDiagramHtml(report)}
${report.moments.length === 0 ? '' : listHtml(report)}
${untriedHtml(report)}`;
  return renderReportPage({ title, kind: 'probe report', style, body });
}

function findingHtml(finding: ProbeFinding, report: ProbeReport, label: string): string {
  const isWarning = label !== '';
  const { title, why, advice, moments } = finding;
  const trace = findRequestTrace(finding, report);
  const examples = isWarning ? [] : report.moments[moments[0] ?? -1]?.examples.slice(0, 3);
  const ids = examples?.map(
    (example) => `${describeInputRecord(example, report)}: ${describeOutputRecordCount(example)}`,
  );
  return `<div class="finding${isWarning ? ' warning' : ''}"><b>${label}${text(title)}</b><p>${text(why)}</p>${trace === undefined ? '' : renderRequestTrace(trace)}<p><b>Fix:</b> ${text(advice)}</p>${ids?.length ? `<p class="soft">${text(ids.join(' · '))}</p>` : ''}</div>`;
}

/** Draws the timeline of one lost record as an example, or returns an empty string if no finding has one. */
function lostRecordHistoryHtml({ findings, moments }: ProbeReport): string {
  const found = findings
    .flatMap((finding) => finding.moments.map((index) => moments[index]))
    .find((each) => each?.story);
  return found?.story === undefined ? '' : renderLostRecordHistory(found.story, found.moment);
}

function untriedHtml({ notTried, suggestedForMs }: ProbeReport): string {
  if (notTried.length === 0) return '';
  const rows = notTried.map(
    (moment) => `<tr><td>${text(describeInjectedFault(moment))}</td><td>${text(moment.api)}</td></tr>`,
  );
  return `<h2>Moments not tried</h2><p class="soft">The probe ended before ${plural(notTried.length, 'moment')}. To try one, pass its name to <code>--only</code>, or allow more time with <code>--for${suggestedForMs === undefined ? '' : ` ${formatTimeLimit(suggestedForMs)}`}</code>.</p><table class="list"><tr><th>moment</th><th>request</th></tr>${rows.join('')}</table>`;
}

/** Renders a sequence diagram, with the program on the left and the cluster on the right. */
function sequenceDiagramHtml({ conversation, moments }: ProbeReport): string {
  const rows = (phase: ApiUsageSummary['phase']): string =>
    conversation
      .filter((step) => step.phase === phase && moments.some(({ moment }) => moment.api === step.api))
      .map((step) =>
        stepHtml(
          step,
          moments.filter(({ moment }) => moment.api === step.api),
        ),
      )
      .join('');
  const part = (title: string, html: string): string =>
    html === '' ? '' : `<tr class="phase"><td>${title}</td><td class="wire"></td><td></td></tr>${html}`;
  return `<h2>Requests and the effect of each disturbance</h2>
<table class="talk"><tr><th>program</th><th style="text-align:right">cluster</th><th></th></tr>
${part('at startup', rows('start'))}${part('while processing', rows('work'))}</table>`;
}

const arrows = `<svg viewBox="0 0 150 56" preserveAspectRatio="none" aria-hidden="true"><path d="M0 16H142"/><path class="head" d="M150 16l-9-4v8z"/><path stroke-dasharray="4 3" d="M8 40H150"/><path class="head" d="M0 40l9-4v8z"/></svg>`;

function stepHtml({ api, count }: ApiUsageSummary, results: readonly ProbeFaultResult[]): string {
  const marks = (when: 'before' | 'after'): string =>
    results
      .filter(({ moment }) => moment.when === when)
      .map((result) => {
        const { moment } = result;
        const { kind, sign } = marksByStatus[faultStatus(result)];
        const hasCost = result.outcome === 'broken' || result.warnings !== undefined;
        const cost = hasCost ? `: ${describeFaultImpact({ ...result, slowestMs: null })}` : '';
        return `<span class="mark ${kind}" title="${text(describeInjectedFault(moment))}">${sign} ${text(formatInjectedFaultLabel(moment) + cost)}</span>`;
      })
      .join('');
  return `<tr><td class="who">${text(describeRequestPurpose(api))}<br><span class="soft">${text(api)}, ${plural(count, 'request')}</span></td><td class="wire">${arrows}</td><td class="marks"><div>${marks('before')}</div><div>${marks('after')}</div></td></tr>`;
}

function listHtml({ moments }: ProbeReport): string {
  const rows = moments.map(
    (result) =>
      `<tr><td><span class="mark ${marksByStatus[faultStatus(result)].kind}">${faultStatus(result).replace('sound', 'passed')}</span></td><td>${text(describeInjectedFault(result.moment))}</td><td>${result.records}</td><td>${text(describeFaultImpact(result))}</td><td>${formatDuration(result.elapsedMs)}</td></tr>`,
  );
  return `<h2>Moments</h2><table class="list"><tr><th>outcome</th><th>moment</th><th>records</th><th>effect</th><th>duration</th></tr>${rows.join('')}</table>`;
}
