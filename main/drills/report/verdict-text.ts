// Renders the result of a drill (pass or fail, with its measurements) and its event log as terminal text.

import { formatRunEngine } from '../../results/words/run-engine.ts';
import type { DrillRunRecord, DrillVerdict, ElectionRecord, ExpectationResult } from '../../contract/drill-views.ts';
import { wereWritesSlow } from '../../results/claims/drill-claims.ts';
import { classifyElection, describeEpisodes } from '../../results/episodes/episode-words.ts';
import { measureElection } from '../../results/timeline/election-durations.ts';
import { buildDrillResultHeadline, listStepRemarks } from '../../results/words/verdict-headline.ts';
import { describeAnswer, formatAnswerFigures } from '../../results/words/drill-answer.ts';
import { compareWithOriginal } from '../../results/words/original-result.ts';
import { plural, formatCount } from '../../core/text/format.ts';
import {
  formatWaitCaveat,
  describeRecordCounts,
  listGeneralNotes,
  sumRecordCounts,
  unverifiedText,
  extractCopierMeasures,
} from '../../results/words/measure-words.ts';
import { formatIncidentReport } from '../on-call/incident-text.ts';
import { DrillCommentaryGenerator } from '../../results/words/drill-commentary-generator.ts';
import { renderWatchText } from './watch-report.ts';
import { formatCheckedValue, formatPauseLength } from '../../results/words/claim-figures.ts';
import { withNewCauses } from '../../results/words/subject-words.ts';
import { formatMeasureKey, type MeasureName } from '../../contract/measures.ts';

const ms = (value: number | null) => (value === null ? '–' : `${value} ms`);

/** Returns the result with each fact once. `verdictText` adds the figures behind it. */
export function briefVerdictText(verdict: DrillVerdict): string {
  const { expectations, failure } = verdict;
  const failed = expectations.filter(({ passed }) => !passed);
  // Every run is checked for violations, so that check counts only if it is listed as failed.
  const counted = expectations.filter(({ measure, passed }) => measure !== 'violations' || !passed);
  const isJudged = failure === null && expectations.some(({ measure }) => measure !== 'violations');
  const tally = `${counted.length - failed.length} of ${plural(counted.length, 'expectation')} held. `;
  return joinParagraphs([
    ...listOpeningParagraphs(verdict),
    verdict.original?.leftOut ?? [],
    failed.map((each) => formatExpectation(verdict, each)),
    failed.some(({ measure }) => measure === 'violations') ? listViolations(verdict) : [],
    [`${isJudged ? tally : ''}Add --details for all figures and notes.`],
  ]);
}

export function verdictText(verdict: DrillVerdict): string {
  if (verdict.watch) return renderWatchText(verdict, verdict.watch);
  const episodes = describeEpisodes(verdict.episodes, verdict).map(({ period, cluster, clients }) => [
    `${period}: ${cluster.join(' ')}`,
    ...clients.map(({ text }) => `  ${text}`),
  ]);
  const questions = verdict.questions.map(({ ask, actual, because, predicted }) => {
    const prediction = predicted === null ? '' : ` Your prediction: ${predicted}.`;
    return `  ? ${ask} ${actual} (${because}).${prediction}`;
  });
  return joinParagraphs([
    ...listOpeningParagraphs(verdict),
    ...episodes,
    listFigures(verdict),
    listGeneralNotes(verdict),
    [...verdict.expectations.map((each) => formatExpectation(verdict, each)), ...questions, ...listViolations(verdict)],
  ]);
}

type Paragraph = readonly string[];

function joinParagraphs(paragraphs: readonly Paragraph[]): string {
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function listOpeningParagraphs(verdict: DrillVerdict): Paragraph[] {
  const { status, outcome, sentence, cause, others, notes, output } = buildDrillResultHeadline(verdict);
  const hasNoJudgement = outcome === 'finished' || outcome === 'disturbed' || outcome === 'stopped';
  const label = hasNoJudgement ? status : verdict.passed ? 'Passed' : 'Failed';
  const qualifiers = `${verdict.isSimulated ? 'Simulated. ' : ''}${status === label ? '' : `${status}. `}`;
  const comparison = compareWithOriginal(verdict).map(
    ({ label, original, drill }) => `  ${label}: ${original} originally, ${drill} in this drill`,
  );
  const answer = describeAnswer(verdict);
  return [
    answer === null ? [] : [answer.question, answer.sentence, formatAnswerFigures(answer)],
    [`${label.toUpperCase()}  ${qualifiers}${sentence}`, ...(cause === null ? [] : [cause])],
    output === null ? [] : [output],
    listStepRemarks(verdict).map((each) => `! ${each.sentence}`),
    withNewCauses(others, cause).map((line) => `• ${line}`),
    notes,
    verdict.original ? [`Original failure: ${verdict.original.summary}`, ...comparison] : [],
    verdict.incident ? [formatIncidentReport(verdict.incident)] : [],
  ];
}

function formatExpectation(verdict: DrillVerdict, { measure, expected, actual, passed }: ExpectationResult): string {
  return `  ${passed ? '✓' : '✗'} ${measure}: ${formatCheckedValue(verdict, measure, actual)} (expected ${expected})`;
}

const listViolations = ({ violations }: DrillVerdict): Paragraph =>
  violations.slice(0, 10).map((each) => `  ! ${each}`);

function listFigures(verdict: DrillVerdict): Paragraph {
  const lines: string[] = [];
  const pause = (measure: MeasureName, client: string): string =>
    formatPauseLength(verdict, formatMeasureKey(measure, client));
  const isRead = verdict.measures['lost'] !== null;
  for (const each of verdict.producers) {
    const deliveryText = isRead
      ? describeRecordCounts(sumRecordCounts([each], verdict.measures), String) +
        (each.unverified ? `, ${each.unverified} ${unverifiedText}` : '')
      : 'losses are unknown: the logs were not read';
    lines.push(
      `producer ${each.producer} (${each.preset}, acks=${each.acks}): ${each.sent} sent, ${each.acknowledged} acknowledged, ` +
        `${each.failed} failed, ${deliveryText}; ` +
        `writes ${wereWritesSlow(verdict, each.producer) ? 'slow' : 'paused'} for ${pause('writesUnavailableMs', each.producer)}${formatWaitCaveat(each)}` +
        (verdict.isSimulated ? '' : `; latency p50 ${ms(each.latencyP50Ms)}, p99 ${ms(each.latencyP99Ms)}`),
    );
  }
  for (const each of verdict.groups) {
    const drained =
      each.drainMs === null || verdict.unresolvedMs?.[`drainMs.${each.group}`] !== undefined
        ? 'not drained by the end'
        : `drained in ${ms(each.drainMs)}`;
    lines.push(
      `group ${each.group} (${each.assignor}): ${each.consumed} read, ${each.deliveredAgain} delivered again; ` +
        `highest lag ${each.maxLag}${each.maxLag === 0 ? '' : `, ${drained}`}; reads paused for ${pause('readsUnavailableMs', each.group)}; ` +
        `${plural(each.rebalances, 'rebalance')}, ${plural(each.partitionsMoved, 'partition')} moved, unassigned for ${ms(each.unownedMs)}`,
    );
  }
  for (const { client, copies, copiesLost, copiesDuplicated } of extractCopierMeasures(verdict.measures)) {
    lines.push(
      `copier ${client}: ${formatCount(copies)} copied, ${formatCount(copiesLost)} not copied, ` +
        `${formatCount(copiesDuplicated)} duplicated; paused for ${pause('copiesUnavailableMs', client)}`,
    );
  }
  for (const each of verdict.elections) lines.push(electionText(each, verdict));
  const { isrRecoveryMs = null, truncatedRecords = null } = verdict.measures;
  const replication = [
    ...(isrRecoveryMs === null ? [] : [`ISR complete again after ${ms(isrRecoveryMs)}`]),
    ...(truncatedRecords === null ? [] : [`${plural(truncatedRecords, 'record')} truncated`]),
  ];
  if (replication.length > 0) lines.push(replication.join('; '));
  return lines;
}

function electionText(each: ElectionRecord, { episodes }: DrillVerdict): string {
  const kind = { clean: '', unclean: ', UNCLEAN', returned: ', returned' }[classifyElection(each, episodes)];
  const leaderText = each.leader < 0 ? 'no leader' : `${each.of === 'quorum' ? 'node' : 'broker'} ${each.leader}`;
  const { detectionMs, voteMs, metadataMs, discoveryMs, refusedMs, repairMs } = measureElection(each);
  const parts = [
    `noticed ${ms(detectionMs)}`,
    ...(repairMs === null ? [] : [`waiting for a repair ${ms(repairMs)}`]),
    ...(voteMs === null ? [] : [`vote ${ms(voteMs)}`]),
    `metadata ${ms(metadataMs)}`,
    ...(each.of === 'quorum' ? [] : [`next write ${ms(discoveryMs)} later`]),
    ...(refusedMs === null ? [] : [`refused with NOT_ENOUGH_REPLICAS ${ms(refusedMs)}`]),
  ];
  const title = each.of === 'quorum' ? 'controller election' : `election of ${each.of}`;
  return `${title}: ${leaderText}, epoch ${each.epoch}${kind}; ${ms(each.totalMs)} after the fault (${parts.join(', ')})`;
}

/** Lists a run's steps, cluster events and client events in chronological order, followed by the verdict. */
export function formatDrillRunLog(run: DrillRunRecord): string {
  const lines: { atMs: number; text: string }[] = [];
  for (const { startMs, text, outcome, detail } of run.steps) {
    const tail = outcome === 'failed' ? `  ✗ ${detail}` : detail === '' ? '' : `  (${detail})`;
    lines.push({ atMs: startMs, text: `▶ ${text}${tail}` });
  }
  const narrator = new DrillCommentaryGenerator(run);
  for (const event of run.events) {
    const narrated = narrator.narrate(event);
    if (narrated !== null && event.atMs >= 0) lines.push({ atMs: event.atMs, text: `  ${narrated.sentence}` });
  }
  for (const { atMs, client, text, count, untilMs } of run.marks) {
    const repeatText = count === 1 ? '' : ` (${count} times until ${seconds(untilMs)})`;
    lines.push({ atMs, text: `    ${client}: ${text}${repeatText}` });
  }
  lines.sort((a, b) => a.atMs - b.atMs);
  const setup = run.verdict?.watch ? '' : `seed ${run.seed}  ·  profile ${run.profile}  ·  `;
  const head = `${run.title}  ·  ${setup}${formatRunEngine(run)}  ·  ${seconds(run.elapsedMs)}`;
  const body = lines.map(({ atMs, text }) => `${seconds(atMs).padStart(9)}  ${text}`);
  return [head, '', ...body, '', run.verdict === null ? 'no verdict' : verdictText(run.verdict)].join('\n');
}

function seconds(valueMs: number): string {
  return `${(valueMs / 1000).toFixed(3)} s`;
}
