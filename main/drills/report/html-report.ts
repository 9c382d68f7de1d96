// Renders a run as a self-contained HTML file for readers without the app. The file loads no external resources, and
// its only script plays the animated replay.

import { measureElection } from '../../results/timeline/election-durations.ts';
import { classifyElection } from '../../results/episodes/episode-words.ts';
import { describeNodeCounts } from '../../core/nodes.ts';
import { formatRunEngine } from '../../results/words/run-engine.ts';
import type { DrillRunRecord, DrillVerdict } from '../../contract/drill-views.ts';
import { renderReportPage, formatReportTime } from '../../results/words/report-page.ts';
import { escapeMarkup as text } from '../../results/words/escape-markup.ts';
import { formatDuration, plural } from '../../core/text/format.ts';
import { extractCopierMeasures, formatMeasureLabel, sumRecordCounts } from '../../results/words/measure-words.ts';
import { buildDrillCharts, chooseMainChart } from '../../results/timeline/run-charts.ts';
import { buildDrillTimelineLanes, timelineInputFromRun } from '../../results/timeline/run-lanes.ts';
import { DrillCommentaryGenerator } from '../../results/words/drill-commentary-generator.ts';
import { parseDrillFile } from '../file-format/parse-drill-file.ts';
import { buildAnswerCard, buildDrillCard } from '../../results/words/drill-card.ts';
import { cardCss, renderCardHtml } from './card-html.ts';
import { chartHtml, renderTimelineSvg, legendHtml } from './charts.ts';
import { clientOutagesHtml, clientOutagesCss } from './clients.ts';
import { incidentCss, incidentHtml } from './incident-html.ts';
import { rebalancesHtml, rebalancesCss } from './rebalances.ts';
import { outageRehearsalCss, renderOutageRehearsalHtml } from './rehearsal-report.ts';
import { renderDrillReplayHtml, renderReplayHtml, type ReportAnimationScript } from './replay.ts';
import { verdictDetailsHtml, renderNextDrillHtml, verdictCss, type NextDrillFinder } from './verdict-html.ts';
import type { FailureRun } from '../../contract/failure-runs.ts';
import { buildFailureRunCard } from '../../results/runs/failure-page.ts';
import { buildRunPage } from '../../results/runs/repeated-run.ts';
import { formatDrillRunLog } from './verdict-text.ts';
import { renderWatchHtml, watchCss } from './watch-report.ts';
import { formatCheckedValue } from '../../results/words/claim-figures.ts';
import { listReportedGaps } from '../../results/timeline/client-gaps.ts';
import { listSubjectCommitPauses } from '../../results/timeline/commit-pauses.ts';
import { findStatedValue } from '../../results/claims/drill-claims.ts';

const style = `
table{border-collapse:collapse;width:100%;font-variant-numeric:tabular-nums}th,td{text-align:right;padding:4px 8px;border-bottom:1px solid var(--line)}
th{color:var(--soft);font-weight:500}th:first-child,td:first-child{text-align:left}td.text,th.text{text-align:left}
.ok{color:var(--ok)}.bad{color:var(--bad)}.wide>svg{display:block;width:100%;height:auto;margin:4px 0}
svg text{font:11px system-ui,sans-serif;fill:var(--soft)}svg .bar-label{fill:var(--fg);stroke:color-mix(in srgb,var(--tone) 25%,var(--bg));stroke-width:3;stroke-linejoin:round;paint-order:stroke}svg .outage{fill:var(--bad)}.legend b{color:var(--fg)}pre{background:var(--panel);padding:12px;white-space:pre-wrap;overflow-wrap:anywhere;font-size:12px;border-radius:4px}.wide{overflow-x:auto}.wide>svg{min-width:760px}.legend svg{display:inline-block;width:14px;margin:0 6px 0 0;vertical-align:-2px}.story{max-width:72ch}summary{font-size:15px;font-weight:700;margin:24px 0 8px;cursor:pointer}
.course{margin:0;padding:0;list-style:none;font-variant-numeric:tabular-nums}.course li{display:flex;gap:12px;padding:2px 0}.course time{flex:none;width:56px;text-align:right;color:var(--soft)}
${verdictCss}${cardCss}${incidentCss}${clientOutagesCss}${rebalancesCss}${outageRehearsalCss}${watchCss}`;

/**
 * A column header: `{ words }` for a left-aligned column, or a string for the default alignment (right, except in the
 * first column).
 */
type ColumnHeader = string | { readonly words: string };

/** The maximum number of events listed under "Main events". */
const keyEventsMax = 24;

export function renderHtmlReport(
  run: DrillRunRecord,
  player: ReportAnimationScript | null = null,
  findNextDrill: NextDrillFinder = () => null,
): string {
  const { verdict } = run;
  const lanes = buildDrillTimelineLanes(timelineInputFromRun(run));
  const charts = buildDrillCharts(
    { samples: run.samples, gaps: listReportedGaps(verdict) },
    listSubjectCommitPauses(verdict),
  );
  const mainKind = chooseMainChart(verdict, charts);
  const chartsHtml = (isMain: boolean): string =>
    charts.map((chart) => ((chart.kind === mainKind) === isMain ? chartHtml(run, chart, isMain) : '')).join('');
  const lanesHtml = `<h2>Timeline</h2><div class="wide">${renderTimelineSvg(run, lanes)}</div>${legendHtml(lanes)}`;
  if (verdict?.watch) {
    const body = `<p class="soft">${formatReportTime(run.startedWallMs)} · ${plural(run.brokers, 'broker')} · ${formatDuration(run.elapsedMs)} · recorded by Highwater</p>
${renderCardHtml(buildDrillCard(verdict))}${renderWatchHtml(verdict, verdict.watch)}
<h2>Replay</h2>${renderDrillReplayHtml(run, null, lanesHtml, player)}${chartsHtml(true)}${chartsHtml(false)}
<details><summary>Full log</summary><pre>${text(formatDrillRunLog(run))}</pre></details>`;
    return renderReportPage({ title: run.title, kind: 'watch report', style, body, scriptSha256: player?.sha256 });
  }
  const card = verdict && buildAnswerCard(verdict);
  const body = `<p class="soft">${text(run.drill)} · ${verdict?.isSimulated ? 'simulated' : formatReportTime(run.startedWallMs)} · ${text(describeNodeCounts(run.brokers, run.snapshot.controllers?.length))} · ${text(formatRunEngine(run))} · profile ${text(run.profile)} · ${(run.elapsedMs / 1000).toFixed(1)} s · recorded by Highwater</p>
${renderDrillReplayHtml(run, card, (card ? renderCardHtml(card) : '<p>No verdict.</p>') + lanesHtml, player)}
${verdict?.rehearsal ? renderOutageRehearsalHtml(verdict.rehearsal) : ''}
${chartsHtml(true)}
${verdict?.incident ? incidentHtml(verdict.incident) : ''}
${verdict === null ? '' : verdictDetailsHtml(verdict)}
${aboutHtml(run)}
${keyEventsHtml(run)}
<h2>More charts</h2>${chartsHtml(false)}
${rebalancesHtml(run)}
<details${verdict?.passed === true ? '' : ' open'}><summary>Details</summary>
${verdict === null ? '' : verdictHtml(verdict)}
${clientOutagesHtml(run)}
<h2>Steps</h2>${stepsTable(run)}</details>
<details><summary>Full log</summary><pre>${text(formatDrillRunLog(run))}</pre></details>
${verdict?.rehearsal ? '' : repeatHtml(run, findNextDrill)}`;
  return renderReportPage({ title: run.title, kind: 'drill report', style, body, scriptSha256: player?.sha256 });
}

/** `earlier` is the run that this one repeats, if it is still kept. */
export function renderFailureReport(
  run: FailureRun,
  earlier: FailureRun | null,
  player: ReportAnimationScript | null,
): string {
  const { card, replay } = buildRunPage(run, earlier);
  // Without its script, the report has no timeline, so the card must have the figures.
  const cardHtml = renderCardHtml(card.tables.length > 0 ? card : { ...card, tables: buildFailureRunCard(run).tables });
  const timeouts = replay?.recording.snapshot.profile === 'laptop' ? ' · timeouts shorter than Kafka’s' : '';
  const body = `<p class="soft">${formatReportTime(run.startedWallMs)}${timeouts} · recorded by Highwater</p>
${replay === null ? cardHtml : renderReplayHtml({ card, run: replay.recording, opening: replay.opening, timeline: replay.timeline }, cardHtml, player)}`;
  return renderReportPage({ title: run.title, kind: 'failure report', style, body, scriptSha256: player?.sha256 });
}

/** Renders the drill's YAML source, the command that repeats the run, and a suggestion for which drill to run next. */
function repeatHtml(run: DrillRunRecord, findNextDrill: NextDrillFinder): string {
  return `<details><summary>The drill file: run it again with “highwater drill run FILE${run.verdict?.isSimulated ? ' --engine simulation' : ''} --seed ${text(run.seed)}”</summary><pre>${text(run.source)}</pre></details>
${renderNextDrillHtml(run, findNextDrill)}`;
}

/** Renders the drill's description, or nothing if this version cannot parse the drill file. */
function aboutHtml({ source }: DrillRunRecord): string {
  try {
    const { story, outage } = parseDrillFile(source, 'the drill').file;
    const report = outage && `<p class="story">${text(outage.leavesOut)} Source: ${text(outage.source)}</p>`;
    return story === '' ? '' : `<h2>The scenario</h2><p class="story">${text(story)}</p>${report ?? ''}`;
  } catch {
    return '';
  }
}

/** Summarizes the run by its most important events. */
function keyEventsHtml(run: DrillRunRecord): string {
  const narrator = new DrillCommentaryGenerator(run);
  const lines = run.events
    .flatMap((event) => {
      const narrated = narrator.narrate(event);
      return narrated?.weight === 3 && event.atMs >= 0 ? [{ atMs: event.atMs, sentence: narrated.sentence }] : [];
    })
    .sort((one, other) => one.atMs - other.atMs);
  if (lines.length === 0) return '';
  const items = lines
    .slice(0, keyEventsMax)
    .map(({ atMs, sentence }) => `<li><time>${(atMs / 1000).toFixed(2)} s</time><span>${text(sentence)}</span></li>`);
  const overflowNote =
    lines.length > keyEventsMax ? `<p class="soft">And ${lines.length - keyEventsMax} more, below.</p>` : '';
  return `<h2>Main events</h2><ol class="course">${items.join('')}</ol>${overflowNote}`;
}

function verdictHtml(verdict: DrillVerdict): string {
  const cells = (values: readonly (string | number | null)[]) =>
    values
      .map(
        (value) =>
          `<td>${typeof value === 'number' ? value.toLocaleString('en-US', { maximumFractionDigits: 1 }) : text(value ?? '–')}</td>`,
      )
      .join('');
  const isRead = verdict.measures['lost'] !== null;
  const producers = verdict.producers.map(
    (each) =>
      `<tr>${cells([each.producer, each.preset, each.acks, each.sent, each.acknowledged, each.failed, ...Object.values(sumRecordCounts([each], verdict.measures)).map((count) => (isRead ? count : null)), findStatedValue(verdict, `writesUnavailableMs.${each.producer}`), each.latencyP99Ms])}</tr>`,
  );
  const groups = verdict.groups.map(
    (each) =>
      `<tr>${cells([each.group, each.assignor, each.consumed, each.deliveredAgain, each.maxLag, each.drainMs, findStatedValue(verdict, `readsUnavailableMs.${each.group}`), each.rebalances, each.unownedMs])}</tr>`,
  );
  const copiers = extractCopierMeasures(verdict.measures).map(
    (each) =>
      `<tr>${cells([each.client, each.copies, each.copiesLost, each.copiesDuplicated, each.workedAgain, each.fenced, findStatedValue(verdict, `copiesUnavailableMs.${each.client}`)])}</tr>`,
  );
  const elections = verdict.elections.map((each) => {
    const { detectionMs, repairMs, voteMs, metadataMs, discoveryMs, refusedMs } = measureElection(each);
    return `<tr>${cells([each.of, each.epoch, each.leader, classifyElection(each, verdict.episodes), detectionMs, repairMs, voteMs, metadataMs, discoveryMs, refusedMs, each.totalMs])}</tr>`;
  });
  const expectations = verdict.expectations.map(
    ({ measure, expected, actual, passed }) =>
      `<tr><td>${passed ? '✓ met' : '<span class="bad">✗ not met</span>'}</td><td class="text">${text(formatMeasureLabel(measure))}</td><td>${text(formatCheckedValue(verdict, measure, actual))}</td><td>${text(expected)}</td></tr>`,
  );
  const questions = verdict.questions.map(
    ({ ask, actual, because, predicted }) =>
      `<tr><td>${text(ask)}</td><td class="text">${text(predicted ?? '–')}</td><td class="text">${text(actual)}</td><td class="text soft">${text(because)}</td></tr>`,
  );
  const headCell = (head: ColumnHeader) =>
    typeof head === 'string' ? `<th>${head}</th>` : `<th class="text">${head.words}</th>`;
  const table = (head: readonly ColumnHeader[], rows: readonly string[]) =>
    rows.length === 0
      ? ''
      : `<div class="wide"><table><tr>${head.map(headCell).join('')}</tr>${rows.join('')}</table></div>`;
  return `<h2>Expectations</h2>${table(['', { words: 'what' }, 'seen', 'expected'], expectations)}
${questions.length === 0 ? '' : `<h2>Predictions</h2>${table(['question', { words: 'predicted' }, { words: 'happened' }, { words: 'because' }], questions)}`}
${producers.length === 0 ? '' : `<h2>Producers</h2>${table(['producer', 'preset', 'acks', 'sent', 'acknowledged', 'failed', 'lost', 'duplicated', 'reordered', 'longest wait, ms', 'p99, ms'], producers)}`}
${groups.length === 0 ? '' : `<h2>Groups</h2>${table(['group', 'assignor', 'read', 'again', 'highest lag', 'drained, ms', 'reads paused, ms', 'rebalances', 'unassigned, ms'], groups)}`}
${copiers.length === 0 ? '' : `<h2>Copy programs</h2>${table(['program', 'copies', 'not copied', 'extra copies', 'processed again', 'fenced', 'paused, ms'], copiers)}`}
${elections.length === 0 ? '' : `<h2>Elections</h2>${table(['of', 'epoch', 'leader', 'kind', 'detection, ms', 'repair, ms', 'vote, ms', 'metadata, ms', 'clients, ms', 'refused, ms', 'total, ms'], elections)}`}
${replicasHtml(verdict)}
${verdict.violations.length === 0 ? '' : `<h2>Violated guarantees</h2><pre>${text(verdict.violations.join('\n'))}</pre>`}`;
}

function replicasHtml({ measures }: DrillVerdict): string {
  const { isrRecoveryMs = null, truncatedRecords = null } = measures;
  const cut =
    truncatedRecords === null || truncatedRecords === 0
      ? ''
      : ` ${text(plural(truncatedRecords, 'record'))} ${truncatedRecords === 1 ? 'was' : 'were'} truncated on replicas that had diverged.`;
  return isrRecoveryMs === null
    ? ''
    : `<p>All replicas were in sync again after ${text(formatDuration(isrRecoveryMs))}.${cut}</p>`;
}

function stepsTable(run: DrillRunRecord): string {
  const rows = run.steps.map(({ index, text: stepText, startMs, endMs, outcome, detail }) => {
    const took = endMs === null ? '–' : `${Math.round(endMs - startMs)}`;
    return `<tr><td>${text(index + 1)}. ${text(stepText)}</td><td class="text soft">${text(detail)}</td><td>${(startMs / 1000).toFixed(2)}</td><td>${took}</td><td class="${outcome === 'failed' ? 'bad' : ''}">${text(outcome)}</td></tr>`;
  });
  return `<div class="wide"><table><tr><th>step</th><th class="text">result</th><th>at, s</th><th>duration, ms</th><th>outcome</th></tr>${rows.join('')}</table></div>`;
}
