// One sentence of the explanation of a loss, a pause or another outcome.

import type { EpisodeFailure } from '../../contract/episode-views.ts';

/** The ways in which a step of the operator can pause a client. */
export type Mechanism = 'tooFewReplicas' | 'quota' | 'rejection' | 'throttledMove';

type SentenceFacts = {
  /** The kind of failure that the sentence names, so that the headline does not name it again, or `step` for any other step. */
  readonly names?: EpisodeFailure['kind'] | 'step';
  readonly mechanism?: Mechanism;
};

export type StatedCause = SentenceFacts & { readonly text: string };

/** A sentence whose evidence is missing is false. */
export type CauseSentence = string | false | StatedCause;

export const withFacts = (text: string | false, facts: SentenceFacts): CauseSentence =>
  text !== false && { text, ...facts };

/** Marks a sentence that names a step of the drill, such as the crash of a consumer. */
export const namingStep = (text: string | false): CauseSentence => withFacts(text, { names: 'step' });

export const listStated = (sentences: readonly CauseSentence[]): readonly StatedCause[] =>
  sentences.filter((each) => each !== false).map((each) => (typeof each === 'string' ? { text: each } : each));
