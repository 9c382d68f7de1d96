// The parts of the HTML report that show the verdict, except for its card.

import type { DrillRunRecord, DrillVerdict } from '../../contract/drill-views.ts';
import { escapeMarkup as text } from '../../results/words/escape-markup.ts';
import { findLongestElectionOutage, layOutElectionPhases } from '../../results/timeline/election-phases.ts';
import { describeEpisodes } from '../../results/episodes/episode-words.ts';
import { formatDuration } from '../../core/text/format.ts';
import { listGeneralNotes, listLessons } from '../../results/words/measure-words.ts';
import { buildDrillSummaryStatistics, type SummaryStatistic } from '../../results/words/verdict-figures.ts';
import { isProbeTrialId } from '../saved-runs/run-file.ts';

export const verdictCss = `
.is-ok{color:var(--ok)}.is-degraded{color:var(--warn)}.is-lost{color:var(--bad)}i.is-muted{color:var(--soft)}
.tiles{display:flex;flex-wrap:wrap;gap:8px 32px;margin:12px 0;padding:10px 16px;background:var(--panel);border-radius:4px}
.tiles dt{font-size:12px;color:var(--soft)}.tiles dd{margin:0;font-size:17px;font-weight:600}
.bars td{border:0;text-align:left;white-space:nowrap}.bars .track{width:60%;min-width:120px}.track span{display:flex;gap:1px;height:14px}
.track i{min-width:2px;background:currentColor}.track .is-ok{opacity:.45}
.episodes{margin:12px 0;padding:0;list-style:none}.episodes li{margin:8px 0}.episodes p{margin:0;overflow-wrap:anywhere}
.next{margin:32px 0;padding:12px 16px;background:var(--panel);border-radius:4px}.next h2,.next p{margin:0}`;

export function renderSummaryStatisticsHtml(figures: readonly SummaryStatistic[]): string {
  const tiles = figures.map(
    ({ label, value, tip = '', tone = 'muted' }) =>
      `<div title="${text(tip)}"><dt>${text(label)}</dt><dd class="is-${tone}">${text(value)}</dd></div>`,
  );
  return `<dl class="tiles">${tiles.join('')}</dl>`;
}

export function verdictDetailsHtml(verdict: DrillVerdict): string {
  const notes = [...listLessons(verdict), ...listGeneralNotes(verdict)].map(
    (note) => `<p class="soft">${text(note)}</p>`,
  );
  const figures = renderSummaryStatisticsHtml(buildDrillSummaryStatistics(verdict));
  return `<details><summary>All figures and notes</summary>${figures}${episodesHtml(verdict)}${phasesHtml(verdict)}${notes.join('')}</details>`;
}

function episodesHtml({ episodes, repairs, stepsEndMs }: DrillVerdict): string {
  const items = describeEpisodes(episodes, { repairs, stepsEndMs }).map(({ period, cluster, clients }) => {
    const costs = clients.map((each) => `<p class="is-${each.tone}">${text(each.text)}</p>`);
    return `<li><p><span class="soft">${text(period)}:</span> ${text(cluster.join(' '))}</p>${costs.join('')}</li>`;
  });
  return items.length === 0 ? '' : `<ol class="episodes">${items.join('')}</ol>`;
}

function phasesHtml(verdict: DrillVerdict): string {
  const outage = findLongestElectionOutage(verdict);
  if (outage === null) return '';
  const rows = layOutElectionPhases(outage).map(
    ({ name, meaning, setting, tone, ms, left, width }) =>
      `<tr title="${text(meaning)}"><td>${text(name)}</td><td class="track"><span><i class="is-${tone}" style="margin-left:${left.toFixed(2)}%;width:${width.toFixed(2)}%"></i></span></td><td>${text(formatDuration(ms))}</td><td class="soft">${text(setting ?? '')}</td></tr>`,
  );
  return `<p class="legend"><b>${text(outage.title)}: ${text(formatDuration(outage.ms))}</b></p><div class="wide"><table class="bars">${rows.join('')}</table></div>`;
}

/** Returns the drill that follows this one in the course, or null if none does. */
export type NextDrillFinder = (
  drill: string,
) => { readonly name: string; readonly lesson: { readonly title: string } } | null;

/**
 * Renders a suggestion of which drill to run next. Returns an empty string if the run was saved by a probe (a fault
 * test of a user's program).
 */
export function renderNextDrillHtml(run: DrillRunRecord, findNextDrill: NextDrillFinder): string {
  if (isProbeTrialId(run.runId)) return '';
  const next = findNextDrill(run.drill);
  const incident = run.verdict?.incident ? 'Another incident' : 'An incident with a hidden cause';
  const [description, command] =
    next === null ? [incident, 'incident'] : [`The drill ${next.name}, on “${next.lesson.title}”`, `run ${next.name}`];
  return `<div class="next"><h2>Next</h2><p>${text(description)}: <code>highwater drill ${text(command)}</code></p></div>`;
}
