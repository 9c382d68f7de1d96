// Compares the caption at each stop of a replay with the witnesses. A sentence that no rule covers is false if it names
// a client or has a figure. Any other is reported under the kind `unchecked caption`, so that the coverage is known.

import { ReplayStageBuilder } from '../../../../../renderer/features/stage/replay/replay-stage.ts';
import { SubjectCaptions } from '../../../../../renderer/features/stage/captions/subject-captions.ts';
import { topic } from '../../generate-drill.ts';
import type { Judge, WitnessedDrill } from '../../witnessed-drill.ts';
import { parseIds, type CaptionRule, type Evidence } from './caption-rule.ts';
import { ClientFacts } from './client-facts.ts';
import { clientRules } from './client-rules.ts';
import { ClusterFacts } from './cluster-facts.ts';
import { nodeRules } from './node-rules.ts';
import { partitionRules } from './partition-rules.ts';

/**
 * The times count from the start of the run. A replay also stops where a group's commits pause or resume, and the caption
 * then still describes the last event. `eventMs` is the time of that event's own stop.
 */
export type Frame = { readonly stopMs: number; readonly eventMs: number; readonly caption: string };

const rules = Object.entries<CaptionRule>({ ...nodeRules, ...partitionRules, ...clientRules }).map(
  ([name, { pattern, isTrue }]) => ({ kind: `caption: ${name}`, pattern: new RegExp(`^(?:${pattern})\\.$`), isTrue }),
);
const missingRule = 'caption: has a rule';

export const captionRuleNames: readonly string[] = [...rules.map(({ kind }) => kind), missingRule];

export const gatherEvidence = (drill: WitnessedDrill): Evidence => ({
  drill,
  cluster: new ClusterFacts(drill),
  clients: new ClientFacts(drill),
});

export function listFrames({ run }: WitnessedDrill): readonly Frame[] {
  const replay = new ReplayStageBuilder(run);
  const commitStopsMs = new SubjectCaptions(run).listSubjectStops();
  const stopsMs = [...replay.stops(topic), run.elapsedMs];
  const findEventMs = (stopMs: number): number =>
    stopsMs.findLast((each) => each <= stopMs && !commitStopsMs.includes(each)) ?? stopMs;
  return stopsMs.map((stopMs) => ({
    stopMs,
    eventMs: findEventMs(stopMs),
    caption: replay.at(stopMs, topic).caption.text,
  }));
}

export function checkFrame({ stopMs, eventMs, caption }: Frame, evidence: Evidence, judge: Judge): void {
  const { run, plan } = evidence.drill;
  const names = [...plan.producers, ...plan.groups].map(({ name }) => name);
  for (const sentence of caption.split(/(?<=\.) /)) {
    const statement = `at ${stopMs} ms: "${sentence}" in "${caption}"`;
    const rule = rules.find(({ pattern }) => pattern.test(sentence));
    if (rule !== undefined) {
      const words = rule.pattern.exec(sentence)?.groups ?? {};
      const isTrueAt = (atMs: number): boolean =>
        rule.isTrue({ atMs: run.originMs + atMs, words, ids: parseIds(words['nodes']), caption }, evidence);
      judge(rule.kind, isTrueAt(stopMs) || (!/commit offsets/.test(sentence) && isTrueAt(eventMs)), statement);
    } else if (/\d|Producer |Group /.test(sentence) || names.some((name) => sentence.includes(name)))
      judge(missingRule, false, statement);
    else judge('unchecked caption', true, sentence);
  }
}

export function checkCaptions(drill: WitnessedDrill, judge: Judge): void {
  const evidence = gatherEvidence(drill);
  for (const frame of listFrames(drill)) checkFrame(frame, evidence, judge);
}
