// Renders a drill of the user's services as JSON, as JUnit XML and as a page. No report holds the content of a record.

import type { ComparedDrill, ServiceDrill } from '../../contract/service-drill.ts';
import type { Interval } from '../../core/interval.ts';
import { formatBrokerEngine } from '../../core/settings/broker-engine.ts';
import { formatDuration } from '../../core/text/format.ts';
import { escapeMarkup } from '../../results/words/escape-markup.ts';
import { formatReportTime, renderReportPage } from '../../results/words/report-page.ts';
import { listChanges, type DrillChange } from './changes.ts';
import { describeProfile } from './failure-words.ts';
import { listEncounters, sumFigures } from './figures.ts';
import { describeDrill, explainVerdict } from './headline.ts';
import { buildDrillTable, type DrillCell } from './table.ts';
import { judgeDrill, judgeService } from './verdict.ts';

export const formatCell = ({ text, detail }: DrillCell): string => (detail === null ? text : `${text}, ${detail}`);

export const formatAdvice = ({ settings, advice }: DrillChange): string | null =>
  settings.length > 0 ? `Set ${settings.join('  ')}` : advice;

export function summarizeDrill(drill: ServiceDrill) {
  const { drillId, startedWallMs, elapsedMs, profile, engine, problem } = drill;
  const { title, detail } = describeDrill(drill);
  const toBounds = (figure: Interval | null) => figure && { least: figure.least, most: figure.most };
  const services = buildDrillTable({ drill, previous: null }).rows.map(({ service, verdict }) => {
    const isMeasured = verdict !== 'notTested';
    const { lost, duplicated, withoutResult, waitedMs } = sumFigures(isMeasured ? listEncounters(drill, service) : []);
    const figures = { lost, duplicated, withoutResult, waitedMs: toBounds(waitedMs) };
    return { name: service.name, verdict, reason: explainVerdict(drill, service), ...figures };
  });
  const failures = drill.failures.map(({ kind, brokerIds, state, runIds }) => ({ kind, brokerIds, state, runIds }));
  const summary = `${title} ${detail}`.trim();
  return {
    verdict: judgeDrill(drill),
    summary,
    problem,
    services,
    failures,
    drillId,
    startedWallMs,
    elapsedMs,
    profile,
    engine,
  };
}

function renderJunit(drill: ServiceDrill): string {
  const { columns, rows } = buildDrillTable({ drill, previous: null });
  const outcomes = { passed: null, failed: 'failure', undecided: 'error', notTested: 'skipped' } as const;
  const tests = rows.flatMap(({ service, cells }) =>
    columns.map(({ kind, title }, index) => {
      const verdict = judgeService(drill, service, kind);
      // A service that was named must be tested.
      const outcome = verdict === 'notTested' && drill.criteria.names.length > 0 ? 'error' : outcomes[verdict];
      const cell = cells[index];
      return { className: service.name, name: title, outcome, message: cell ? formatCell(cell) : '' };
    }),
  );
  const { title, detail } = describeDrill(drill);
  const hasVerdict = drill.problem === null && judgeDrill(drill) !== 'undecided';
  const all = [
    ...tests,
    {
      className: 'the drill',
      name: 'reaches a verdict',
      outcome: hasVerdict ? null : 'error',
      message: `${title} ${detail}`,
    },
  ];
  const count = (outcome: string): number => all.filter((each) => each.outcome === outcome).length;
  const totals = `tests="${all.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites name="highwater drills">',
    `  <testsuite name="your services" ${totals} time="${(drill.elapsedMs / 1000).toFixed(3)}">`,
    `    <properties><property name="profile" value="${escapeMarkup(drill.profile)}"/><property name="engine" value="${escapeMarkup(formatBrokerEngine(drill.engine))}"/></properties>`,
    ...all.map(({ className, name, outcome, message }) => {
      const text = escapeMarkup(message);
      const body = outcome === null ? `<system-out>${text}</system-out>` : `<${outcome} message="${text}"/>`;
      return `    <testcase classname="${escapeMarkup(className)}" name="${escapeMarkup(name)}">${body}</testcase>`;
    }),
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

const style = `
.scroll{overflow-x:auto}table{border-collapse:separate;border-spacing:6px;width:100%;margin-top:16px}
th,td{text-align:left;vertical-align:top;padding:8px 10px}td{background:var(--panel);border-radius:6px}
small{display:block;font-weight:400;color:var(--soft)}dt{font-weight:600;margin-top:12px}dd{margin:0}
td.lost{background:var(--bad-soft)}.lost{color:var(--bad)}.degraded{color:var(--warn)}.improved{color:var(--ok)}.muted{color:var(--soft)}`;

function renderHtml(compared: ComparedDrill): string {
  const { drill } = compared;
  const { title, detail } = describeDrill(drill);
  const { columns, rows } = buildDrillTable(compared);
  const twoLines = (text: string, second: string | null): string =>
    `${escapeMarkup(text)}<small>${escapeMarkup(second ?? '')}</small>`;
  const head = columns.map((each) => `<th>${twoLines(each.title, each.detail)}</th>`).join('');
  const body = rows.map((row) => {
    const cells = row.cells.map((cell) => `<td class="${cell.tone}">${twoLines(cell.text, cell.detail)}</td>`);
    return `<tr><th>${twoLines(row.service.name, row.detail)}</th>${cells.join('')}</tr>`;
  });
  const changes = listChanges(drill).map(
    (each) =>
      `<dt class="${each.tone}">${escapeMarkup(each.service.name)}</dt><dd>${twoLines(each.observation, formatAdvice(each))}</dd>`,
  );
  const facts = `${formatReportTime(drill.startedWallMs)}, ${formatDuration(drill.elapsedMs)}, on ${formatBrokerEngine(drill.engine)}. ${describeProfile(drill)}`;
  return renderReportPage({
    title,
    kind: 'drill of services',
    style,
    body: [
      `<p>${escapeMarkup(detail)}</p><p class="soft">${escapeMarkup(facts)}</p>`,
      `<div class="scroll"><table><tr><th></th>${head}</tr>${body.join('\n')}</table></div>`,
      changes.length === 0 ? '' : `<h2>What to change</h2><dl>${changes.join('\n')}</dl>`,
    ].join('\n'),
  });
}

export function renderReport(compared: ComparedDrill, form: 'html' | 'json' | 'junit') {
  const { drill } = compared;
  if (form === 'html') return { fileName: `${drill.drillId}.html`, text: renderHtml(compared) };
  if (form === 'junit') return { fileName: `${drill.drillId}.xml`, text: renderJunit(drill) };
  return { fileName: `${drill.drillId}.json`, text: `${JSON.stringify(summarizeDrill(drill), null, 1)}\n` };
}
