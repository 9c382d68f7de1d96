// Derives the first frame of a replay from the subject of its result: that partition, just before the cause.

import { type DrillRunRecord, isWaitStep } from '../../contract/drill-views.ts';
import type { Episode } from '../../contract/episode-views.ts';
import { controllerIdsOf, nameControllers } from '../../core/nodes.ts';
import { failureVerbs, formatBrokers } from '../episodes/episode-words.ts';
import { findClientTopic } from './replayed-harms.ts';
import { chooseResultSubject, type ResultSubject } from './result-subject.ts';
import { nameStepBrokers } from './step-brokers.ts';

/** `partition` is null if the result does not single one out. */
export type ReplayFocus = { readonly topic: string; readonly partition: number | null };

export type ReplayOpening = ReplayFocus & {
  readonly atMs: number;
  /** Explains why the first frame does not show what the headline states. */
  readonly caption: string;
};

/** How long before the cause a replay opens. */
const leadMs = 300;
/** Failures or steps that are at most this far apart count as one cause. */
const togetherMs = 100;

/** `cause` completes the words "just before". */
export function openBefore({ topic, partition }: ReplayFocus, causeAtMs: number, cause: string): ReplayOpening {
  return {
    topic,
    partition,
    atMs: Math.max(0, Math.round(causeAtMs) - leadMs),
    caption: `The replay starts just before ${cause}. Press Play to see how the result above came about.`,
  };
}

/** `measure` is the key of the measure that the run was opened to demonstrate. */
export function findReplayOpening(run: DrillRunRecord, measure?: string): ReplayOpening {
  const { verdict, steps, topics } = run;
  const subject = chooseResultSubject(verdict ?? { measures: {}, producers: [] }, { steps, measure });
  const clientTopic = subject.client === null ? undefined : findClientTopic(run, subject.client);
  const focus = parseFocus(subject.partition, topics) ?? { topic: clientTopic ?? topics[0] ?? '', partition: null };

  // A watch also sees losses in topics that none of its own clients use.
  const rewinds = subject.harm?.measure === 'lost' ? [] : (verdict?.watch?.rewinds ?? []);
  const rewind = rewinds.find(({ partition }) => parseFocus(partition, topics) !== null) ?? rewinds[0];
  if (rewind !== undefined)
    return openBefore(parseFocus(rewind.partition, topics) ?? focus, rewind.atMs, `${rewind.partition} lost records`);

  const readyMs = findFirstPictureMs(run, focus.topic);
  if (subject.causeAtMs === null || subject.causeAtMs <= readyMs) {
    const caption = 'The replay starts at the beginning of the run. Press Play to see how the result above came about.';
    return { ...focus, atMs: readyMs, caption };
  }
  const opening = openBefore(focus, subject.causeAtMs, describeCause(subject, run));
  return { ...opening, atMs: Math.max(opening.atMs, readyMs) };
}

/** Returns the partition of a topic that a failure of a live cluster affected most. */
export function findEpisodeFocus(episode: Episode, topic: string): ReplayFocus {
  const isOfTopic = (name: string): boolean => parseFocus(name, [topic]) !== null;
  const outages = episode.outages.filter(({ partition }) => isOfTopic(partition));
  const elections = episode.elections.filter(({ of }) => isOfTopic(of));
  const subject = chooseResultSubject({ measures: {}, producers: [], episodes: [{ ...episode, outages, elections }] });
  return parseFocus(subject.partition, [topic]) ?? { topic, partition: null };
}

/** Parses a name such as `orders-0`. Returns null unless its topic is one of `topics`. */
function parseFocus(name: string | null, topics: readonly string[]): ReplayFocus | null {
  const [, topic, partition] = /^(.+)-(\d+)$/.exec(name ?? '') ?? [];
  return topic !== undefined && topics.includes(topic) ? { topic, partition: Number(partition) } : null;
}

/** Returns the time of the first sample that includes the topic. The stage is empty before it. */
function findFirstPictureMs({ snapshot, deltas, samples, originMs }: DrillRunRecord, topic: string): number {
  const clientsMs = samples[0]?.atMs ?? 0;
  if (snapshot.partitions.some((each) => each.topic === topic)) return clientsMs;
  const first = deltas.find(({ delta }) => delta.partitions?.some((each) => each.topic === topic));
  const sampledMs = first?.delta.cluster?.monotonicMs;
  return Math.max(clientsMs, sampledMs === undefined ? (first?.atMs ?? 0) : Math.round(sampledMs - originMs));
}

/** Names the step that caused a failure. If several began together, any of them may be the cause. */
function describeCausingSteps(causeAtMs: number, steps: DrillRunRecord['steps']): string {
  const begun = steps.filter((step) => !isWaitStep(step) && step.startMs <= causeAtMs + togetherMs);
  const together = begun.filter(({ startMs }) => startMs >= causeAtMs - togetherMs);
  if (together.length > 1) return `the steps at ${(causeAtMs / 1000).toFixed(1)} s`;
  const step = begun.at(-1);
  return step === undefined ? 'the failure' : `this step: ${nameStepBrokers(step)}`;
}

function describeCause(subject: ResultSubject, { verdict, steps, snapshot }: DrillRunRecord): string {
  const { failure, causeAtMs } = subject;
  if (failure === null || failure.kind === 'fault' || failure.kind === 'client')
    return describeCausingSteps(causeAtMs ?? 0, steps);
  const brokerIds = (verdict?.episodes ?? [])
    .flatMap(({ failures }) => failures)
    .filter(({ kind, atMs }) => kind === failure.kind && Math.abs(atMs - failure.atMs) <= togetherMs)
    .flatMap(({ brokerId }) => brokerId ?? []);
  const verb = failureVerbs[failure.kind][new Set(brokerIds).size === 1 ? 0 : 1];
  return nameControllers(`${formatBrokers(brokerIds)} ${verb}`, controllerIdsOf(snapshot));
}
