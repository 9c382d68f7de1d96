// Delimits the observations that belong to one episode. Each belongs to at most one, so that no cost is counted twice.

import type { Episode, Period } from '../../contract/episode-views.ts';
import type { ProducerAccount } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import type { ClusterState, EpisodeJournal } from './episode-journal.ts';
import type { GroupReads } from './group-reads.ts';
import type { ServiceExits } from './service-exits.ts';
import type { Suspensions } from './suspensions.ts';

export type ResultSources = {
  readonly journal: EpisodeJournal;
  readonly account: ProducerAccount;
  readonly reads: GroupReads;
  readonly exits: ServiceExits;
  readonly suspensions: Suspensions;
  readonly drillSteps: readonly JournalEvent[];
  readonly state: ClusterState;
  readonly nowMs: number;
  /** The start of the next episode, or Infinity. */
  readonly nextEpisodeMs: number;
};

export type EpisodeScope = {
  readonly episode: Episode;
  /** The period of the episode. `toMs` is Infinity until it has ended. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The time just before the next failure or episode, or Infinity. Late effects count until then. */
  readonly nextMs: number;
  readonly before: ClusterState;
  /** The cluster before the next failure, or at present. */
  readonly after: ClusterState;
  readonly unmeasured: readonly Period[];
};

/** The times of an episode are rounded, while those of the observations are not. */
const roundingMs = 1;

/** Returns null if the cluster was not observed before the episode. */
export function findEpisodeScope(episode: Episode, sources: ResultSources): EpisodeScope | null {
  const { journal, state, suspensions, nextEpisodeMs } = sources;
  const fromMs = episode.startMs - roundingMs;
  const toMs = (episode.endMs ?? Infinity) + roundingMs;
  const firstIndex = journal.baselines.findLastIndex(({ failureMs }) => failureMs <= episode.startMs + roundingMs);
  const before = journal.baselines[Math.max(0, firstIndex)];
  if (before === undefined || before.failureMs > toMs) return null;

  const next = journal.baselines.find(({ failureMs }) => failureMs > toMs);
  const nextMs = Math.min(next?.failureMs ?? Infinity, nextEpisodeMs) - 2 * roundingMs;
  const unmeasured = suspensions.findUnmeasured(episode, nextMs);
  return { episode, fromMs, toMs, nextMs, before, after: next ?? state, unmeasured };
}
