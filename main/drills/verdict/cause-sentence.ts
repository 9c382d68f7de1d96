// One sentence of the explanation of a loss, a pause or another outcome.

import type { EpisodeFailure } from '../../contract/episode-views.ts';

/**
 * A sentence whose evidence is missing is false. One that names failures states their kind, so that the headline does
 * not name them again.
 */
export type CauseSentence = string | false | { readonly text: string; readonly names: EpisodeFailure['kind'] };
