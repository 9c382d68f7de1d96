// Renders a drill of the user's services as JSON, as JUnit XML and as a page. No report holds the content of a record.

import type { DeclaredService } from '../../contract/declared-services.ts';
import {
  toPlannedFailure,
  type ComparedDrill,
  type DrilledService,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { none, type Interval } from '../../core/interval.ts';
import { formatBrokerEngine } from '../../core/settings/broker-engine.ts';
import { formatDuration } from '../../core/text/format.ts';
import { quoteShellWord } from '../../core/text/quote-shell-word.ts';
import { escapeMarkup } from '../../results/words/escape-markup.ts';
import { writeJunit, type JunitCase } from '../../results/words/junit-xml.ts';
import { formatReportTime, renderReportPage } from '../../results/words/report-page.ts';
import type { DrillCell } from './cells.ts';
import { listDrillChanges, nameServices, type DrillChange } from './changes.ts';
import { describeProfile, nameKind } from './failure-words.ts';
import { listEncounters, sumFigures } from './figures.ts';
import { isLeftUnchecked, lacksComparison } from './service-findings.ts';
import { describeDrill } from './headline.ts';
import { explainVerdict, findDoubt } from './reasons.ts';
import { buildDrillTable } from './result-table.ts';
import { appliesTo, countUnattributedLost, isTested, judgeDrill, judgeService } from './service-verdict.ts';

export const formatCell = ({ text, detail }: DrillCell): string =>
  [text || 'Unharmed', detail].filter(Boolean).join(', ');

export const formatOption = (option: string, value: string): string =>
  `${option}${value.startsWith('-') ? '=' : ' '}${quoteShellWord(value)}`;

/** Outside the app, a service is left unchecked with an option. */
export function formatAdvice({ subjects, advice, unchecking }: DrillChange): string | null {
  const options = subjects.map(({ service }) => formatOption('--unchecked', service.name));
  return unchecking === 'offered' ? `${advice} The option for that is ${options.join(' ')}.` : advice;
}

function describeComparison(drill: ServiceDrill, service: DrilledService) {
  if (isLeftUnchecked(drill, service)) return 'leftUnchecked';
  return lacksComparison(service) ? 'notChecked' : (service.evidence ?? null);
}

export function summarizeDrill(drill: ServiceDrill) {
  const { drillId, startedWallMs, elapsedMs, profile, engine, problem } = drill;
  const { title, detail } = describeDrill(drill);
  const toBounds = (figure: Interval | null) => figure && { least: figure.least, most: figure.most };
  const services = buildDrillTable({ drill, previous: null }).rows.map(({ service, verdict }) => {
    const isMeasured = verdict !== 'notTested';
    const encounters = isMeasured ? listEncounters(drill, service) : [];
    const { waitedMs, lost, duplicated, fetchedAgain, withoutResult, rejected } = sumFigures(encounters);
    const timeouts = encounters.flatMap(
      ({ session, failure }) => (failure.kind === 'deploy' && session?.timeoutMs) || [],
    );
    return {
      name: service.name,
      verdict,
      reason: explainVerdict(drill, service),
      nextStep: findDoubt(drill, service)?.step ?? null,
      comparison: isMeasured ? describeComparison(drill, service) : null,
      expect: service.expect ?? null,
      lost,
      duplicated,
      fetchedAgain,
      withoutResult,
      rejected: lost && (rejected ?? none),
      waitedMs: toBounds(waitedMs),
      deployExitCode: encounters.find(({ exitCode }) => exitCode !== undefined)?.exitCode ?? null,
      derivedDeployPauseMs: timeouts.length === 0 ? null : Math.max(...timeouts),
    };
  });
  const failures = drill.failures.map((each) => ({
    brokerIds: [],
    ...toPlannedFailure(each),
    state: each.state,
    runIds: each.runIds,
  }));
  const summary = `${title} ${detail}`.trim();
  return {
    verdict: judgeDrill(drill),
    summary,
    problem,
    unattributedLost: countUnattributedLost(drill),
    services,
    failures,
    drillId,
    startedWallMs,
    elapsedMs,
    profile,
    engine,
    grownFrom: drill.grownFrom ?? null,
  };
}

function renderJunit(drill: ServiceDrill): string {
  const { columns, rows } = buildDrillTable({ drill, previous: null });
  const outcomes = { passed: null, failed: 'failure', undecided: 'error', notTested: 'skipped' } as const;
  const tests = rows.flatMap(({ service, cells }) =>
    columns.map(({ kind }, index): JunitCase => {
      const title = nameKind(kind);
      const verdict = judgeService(drill, service, kind);
      // A service that was named must be tested.
      const isRequired = drill.criteria.names.length > 0 && appliesTo(drill, service, kind);
      const outcome = verdict === 'notTested' && isRequired ? 'error' : outcomes[verdict];
      const cell = cells[index];
      const message = cell ? formatCell(cell) : '';
      const reason = [explainVerdict(drill, service), findDoubt(drill, service)?.step].filter(Boolean).join(' ');
      const content = outcome === null ? message : `${title}: ${message}. ${reason}`;
      return { className: service.name, name: title, outcome, message, content };
    }),
  );
  const { title, detail } = describeDrill(drill);
  const hasVerdict = drill.problem === null && judgeDrill(drill) !== 'undecided';
  const summary = `${title} ${detail}`;
  const ofDrill = { className: 'the drill', message: summary, content: summary };
  const cases: JunitCase[] = [
    ...tests,
    ...(countUnattributedLost(drill) > 0 ? [{ ...ofDrill, name: 'loses no record', outcome: 'failure' } as const] : []),
    { ...ofDrill, name: 'reaches a verdict', outcome: hasVerdict ? null : 'error' },
  ];
  const properties = { profile: drill.profile, engine: formatBrokerEngine(drill.engine) };
  return writeJunit([{ name: 'your services', elapsedMs: drill.elapsedMs, properties, cases, canSkip: true }]);
}

const style = `
.scroll{overflow-x:auto}table{border-collapse:separate;border-spacing:6px;width:100%;margin-top:16px}
th,td{text-align:left;vertical-align:top;padding:8px 10px}td{background:var(--panel);border-radius:6px}
small{display:block;font-weight:400;color:var(--soft)}dt{font-weight:600;margin-top:12px}dd{margin:0}dd pre{margin:4px 0}
td.lost{background:var(--bad-soft)}.lost{color:var(--bad)}.degraded{color:var(--warn)}td.unchecked{background:none;outline:1px dashed var(--soft);outline-offset:-1px}td.verdict{background:none;font-weight:600}
.failed{color:var(--bad)}.improved,.passed{color:var(--ok)}.undecided{font-weight:600}.muted,.unchecked{color:var(--soft)}`;

function renderHtml(compared: ComparedDrill): string {
  const { drill } = compared;
  const { title, detail } = describeDrill(drill);
  const { columns, rows } = buildDrillTable(compared);
  const twoLines = (text: string, second: string | null): string =>
    `${escapeMarkup(text)}<small>${escapeMarkup(second ?? '')}</small>`;
  const head = columns.map((each) => `<th>${twoLines(each.title, each.detail)}</th>`).join('');
  const body = rows.map((row) => {
    const cells = row.cells.map(
      ({ tone, text, detail: second }) =>
        `<td class="${tone}">${twoLines(tone === 'unharmed' ? `✓ ${text}` : text, second)}</td>`,
    );
    const verdict = `<td class="verdict ${row.verdict}">${row.label ?? ''}</td>`;
    return `<tr><th>${twoLines(row.service.name, [row.detail, row.note].filter(Boolean).join(', '))}</th>${verdict}${cells.join('')}</tr>`;
  });
  const changes = listDrillChanges(drill).map((each) => {
    const code = each.settings.length === 0 ? '' : `<pre>${escapeMarkup(each.settings.join('\n'))}</pre>`;
    const text = twoLines(each.observation, formatAdvice(each));
    const fixes = each.code.map(
      ({ title: library, lines }) =>
        `<small>In ${escapeMarkup(library)}:</small><pre>${escapeMarkup(lines.join('\n'))}</pre>`,
    );
    return `<dt class="${each.tone}">${escapeMarkup(nameServices(each))}</dt><dd>${text}${code}${fixes.join('')}</dd>`;
  });
  const facts = `${formatReportTime(drill.startedWallMs)}, ${formatDuration(drill.elapsedMs)}, on ${formatBrokerEngine(drill.engine)}. ${describeProfile(drill)}`;
  return renderReportPage({
    title,
    kind: 'drill of services',
    style,
    body: [
      `<p>${escapeMarkup(detail)}</p><p class="soft">${escapeMarkup(facts)}</p>`,
      `<div class="scroll"><table><tr><th>Service</th><th>Verdict</th>${head}</tr>${body.join('\n')}</table></div>`,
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

/** Whether the project file starts every service that the drill tested, so that CI needs no command for that. */
export const isStartedByFile = (drill: ServiceDrill, declared: readonly DeclaredService[]): boolean =>
  declared.some(({ isTraffic }) => !isTraffic) &&
  drill.services.filter(isTested).every((service) => declared.some(({ name }) => name === service.name));

/** Returns the command that repeats a drill in CI. `file` is the path of the project file, if the cluster has one. */
export function formatCiCommand(
  drill: ServiceDrill,
  file: string | null,
  declared: readonly DeclaredService[],
): string {
  const services = drill.services.filter(isTested);
  const unchecked = services.filter(({ name }) => drill.criteria.unchecked.includes(name));
  const needsCommand = file === null || !isStartedByFile(drill, declared);
  const judged = declared.filter(({ isTraffic }) => !isTraffic);
  const named = needsCommand || services.length < judged.length ? services : [];
  return [
    'highwater drill services',
    ...(file === null ? [] : [formatOption('--file', file)]),
    ...(file === null && drill.profile === 'kafka' ? ['--profile kafka'] : []),
    ...(needsCommand && file !== null && declared.length > 0 ? ['--services'] : []),
    ...named.map(({ name }) => formatOption('--service', name)),
    ...unchecked.map(({ name }) => formatOption('--unchecked', name)),
    '--junit drill.xml',
    ...(needsCommand ? ['-- ./start.sh'] : []),
  ].join(' ');
}
