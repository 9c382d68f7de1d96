// The parts of a lesson. Each of its steps is a picture, tasks in that picture, and a checked question.
//
// In every text, *stars* mark a term and `backticks` mark a setting or a name in Kafka. The glossary must find both.

import type { BatchControl, BatchFact, BatchSetup } from '../../../contract/batch-views.ts';
import type { DrillRunRecord } from '../../../contract/drill-views.ts';
import type { KeySkewLabSetup, KeySkewLabTuning } from '../../../contract/lab-views.ts';
import type { StorageFact } from '../../../contract/storage-lab.ts';
import type { ReadLog } from '../models/log-reader.ts';

/** Drills are simulated with one seed, so that no answer depends on the machine's load. */
export const lessonSeed = 1;

/** The `replica.lag.time.max.ms` of the simulated cluster. */
export const lessonReplicaLagMs = 2000;

/** A task is done once its picture has reported a fact that meets it. */
export type Task<Fact> = { readonly text: string; readonly isMetBy: (fact: Fact) => boolean };

/** Returns the time of a moment in a run, or undefined if it did not happen. */
export type MomentFinder = (run: DrillRunRecord) => number | undefined;

export type ReplayDetail = 'fetches' | 'commits' | 'owners' | 'lag-timer' | 'votes';

type ReplayTask = {
  readonly text: string;
  readonly findMs: MomentFinder;
  /** Replaces the stage's caption at this pause, if the latest event is not the subject of the step. */
  readonly caption?: string;
};

export type DrillPicture = {
  readonly kind: 'drill';
  /** The name of a bundled drill. */
  readonly drill: string;
  /** Adds a strip above the replay. */
  readonly detail?: ReplayDetail;
  /** The replay pauses at the moment of each task, and the task is done once the replay has reached it. */
  readonly tasks: readonly ReplayTask[];
};

export type KeyFact = { readonly key: string; readonly layout: KeySkewLabTuning };

export type KeyPicture = {
  readonly kind: 'keys';
  readonly setup: KeySkewLabSetup;
  readonly controls: readonly ('key' | 'partitions' | 'members' | 'keying')[];
  readonly tasks: readonly Task<KeyFact>[];
};

type ReaderPicture = { readonly kind: 'reader'; readonly tasks: readonly Task<ReadLog>[] };

type LogPicture = {
  readonly kind: 'log';
  readonly scenario: 'segments' | 'retention' | 'compaction';
  readonly tasks: readonly Task<StorageFact>[];
};

type BatchPicture = {
  readonly kind: 'batches';
  readonly start: Partial<BatchSetup>;
  readonly controls: readonly BatchControl[];
  readonly tasks: readonly Task<BatchFact>[];
};

export type Answer = { readonly text: string; readonly isRight: boolean; readonly explanation: string };

export type CourseStep = {
  /** The id is stored in the user's progress, so it must not change. */
  readonly id: string;
  /** The ids of released steps that were merged into this one. Their saved progress counts for it. */
  readonly formerIds?: readonly string[];
  readonly title: string;
  readonly introduction: string;
  readonly picture: DrillPicture | KeyPicture | ReaderPicture | LogPicture | BatchPicture;
  readonly question: string;
  readonly answers: readonly Answer[];
  /** A screen that shows the same subject on real brokers. */
  readonly link?: {
    readonly label: string;
    readonly screen: 'labs' | 'quorum' | 'producers';
    readonly path?: readonly string[];
    readonly query?: Readonly<Record<string, string>>;
  };
};

export type Lesson = {
  readonly id: string;
  readonly title: string;
  readonly steps: readonly CourseStep[];
  /** The names of optional drills on the same subject. */
  readonly furtherDrills: readonly string[];
};

export const right = (text: string, explanation: string): Answer => ({ text, isRight: true, explanation });
export const wrong = (text: string, explanation: string): Answer => ({ text, isRight: false, explanation });

type TextPart = { readonly kind: 'plain' | 'term' | 'code'; readonly text: string };

export function splitLessonText(text: string): TextPart[] {
  return text.split(/(\*[^*]+\*|`[^`]+`)/).map((part, index) => {
    if (index % 2 === 0) return { kind: 'plain', text: part };
    return { kind: part.startsWith('*') ? 'term' : 'code', text: part.slice(1, -1) };
  });
}

export function listMarkedTerms(text: string): string[] {
  return splitLessonText(text).flatMap((part) => (part.kind === 'plain' ? [] : part.text));
}
