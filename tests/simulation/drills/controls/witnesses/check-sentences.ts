// Passes each sentence about a harm to the rule for its mechanism or its figures. A sentence without a rule is reported
// under the kind `unchecked cause`, so that the coverage is known.

import type { ResultSubject } from '../../../../../main/results/timeline/result-subject.ts';
import type { Judge } from '../../witnessed-drill.ts';
import { findCleanUpMs, findMoment, listMoments, marginMs, type CheckedRun } from '../casual-run.ts';
import { figureRules, type FigureContext, type FigureRule } from './check-figures.ts';
import { mechanismRules, type MechanismRule, type PauseTruth } from './check-mechanisms.ts';
import { topic } from '../generate-casual-drill.ts';

const mechanisms = Object.entries<MechanismRule>(mechanismRules).map(([name, rule]) => ({
  ...rule,
  kind: `mechanism: ${name}`,
}));
const figures = Object.entries<FigureRule>(figureRules).map(([name, rule]) => ({ ...rule, kind: `figure: ${name}` }));
const sameResult = 'figure: same result';

export const sentenceRuleNames: readonly string[] = [
  ...[...mechanisms, ...figures].map(({ kind }) => kind),
  sameResult,
];

const splitSentences = (text: string): readonly string[] => text.split(/(?<=\.) /);
const pauseMeasures: readonly string[] = ['writesUnavailableMs', 'readsUnavailableMs'];

export function checkSentences(text: string, subject: ResultSubject, checked: CheckedRun, judge: Judge): void {
  const sentences = splitSentences(text);
  const context = { checked, client: subject.client ?? '', pause: subject.pause };
  // The sentences after the main cause are about other partitions. One that names none continues the previous one.
  const ownCount = 1 + (subject.harm?.cause ? splitSentences(subject.harm.cause).length : 0);
  let partition = subject.partition;
  for (const [index, sentence] of sentences.entries()) {
    const statement = `“${sentence}” in: ${text}`;
    const named = new RegExp(String.raw`${topic}-\d+`).exec(sentence)?.[0];
    if (index >= ownCount) partition = named ?? partition;
    const isAboutPause = index > 0 && pauseMeasures.includes(subject.harm?.measure ?? '') && partition !== null;
    const mechanism = isAboutPause ? mechanisms.find(({ pattern }) => pattern.test(sentence)) : undefined;
    const figure = checkFigure(sentence, context);
    const ties = sentence.endsWith(' had the same result.') ? checkTies(sentence, sentences[0] ?? '', context) : null;
    if (mechanism !== undefined) {
      const truth = findPauseTruth(subject, partition ?? '', checked);
      const words = mechanism.pattern.exec(sentence)?.groups ?? {};
      const isTrue = (named ?? partition) === partition && truth !== null && mechanism.isTrue(truth, words, sentence);
      judge(mechanism.kind, isTrue, statement);
    } else if (figure !== null) judge(figure.kind, figure.isTrue, statement);
    else if (ties !== null) judge(sameResult, ties, statement);
    else judge('unchecked cause', true, sentence);
  }
}

function checkFigure(
  sentence: string,
  context: FigureContext,
): { readonly kind: string; readonly isTrue: boolean } | null {
  const rule = figures.find(({ pattern }) => pattern.test(sentence));
  return rule ? { kind: rule.kind, isTrue: rule.isTrue(context, rule.pattern.exec(sentence)?.groups ?? {}) } : null;
}

/** Checks the first sentence again for each other client with the same result. Returns null if it has no rule. */
function checkTies(sentence: string, first: string, context: FigureContext): boolean | null {
  const results = [...sentence.matchAll(/“(\w+)”/g)].map(([quoted, client = '']) => {
    const result = checkFigure(first.replace(/“\w+”/, quoted), { ...context, client, pause: null });
    return result && result.isTrue && client !== context.client;
  });
  return results.includes(null) ? null : results.every(Boolean);
}

/** Returns the truth during the client's pause on a partition, or null if it had none beside the subject's pause. */
function findPauseTruth(subject: ResultSubject, name: string, checked: CheckedRun): PauseTruth | null {
  const { drill, run, verdict } = checked;
  const { harm, client } = subject;
  const [startMs, endMs] = [subject.pause?.fromMs ?? 0, subject.pause?.toMs ?? Infinity];
  const overlapOf = ({ fromMs, toMs }: { readonly fromMs: number; readonly toMs: number }): number =>
    Math.min(toMs, endMs) - Math.max(fromMs, startMs);
  const [other] = verdict.gaps
    .filter((gap) => gap.client === client && gap.partition === name && overlapOf(gap) > 0)
    .sort((one, next) => overlapOf(next) - overlapOf(one));
  const pause = name === subject.partition ? subject.pause : other;
  if (client === null || !pause?.toMs) return null;
  const partition = Number(name.split('-').at(-1));
  // A result gives the length of an unresolved pause up to the clean-up.
  const toMs = harm?.kind === 'unresolved' ? Math.min(pause.toMs, findCleanUpMs(checked)) : pause.toMs;
  return {
    checked,
    client,
    fromMs: run.originMs + pause.fromMs,
    toMs: run.originMs + pause.toMs,
    moments: listMoments(checked, partition, pause.fromMs, toMs),
    before: findMoment(checked, partition, pause.fromMs - marginMs),
    end: findMoment(checked, partition, pause.toMs + 1),
    after: findMoment(checked, partition, pause.toMs + marginMs),
    leaderIds: new Set(listMoments(checked, partition, 0, pause.toMs).map(({ leader }) => leader)),
    voterIds: drill.voterIds,
  };
}
