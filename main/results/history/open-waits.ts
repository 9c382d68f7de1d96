// Describes the writes that an episode still blocks. They are not part of a result, because their duration keeps changing.

import type { ClientSubject } from '../../contract/claims.ts';
import type { Episode } from '../../contract/episode-views.ts';
import { listServiceWrites, nameWriter } from '../../contract/service-views.ts';
import { exactly, upTo, type Interval } from '../../core/interval.ts';
import { formatDuration } from '../../core/text/format.ts';
import { formatSubject } from '../claims/claim-words.ts';
import type { ClusterState } from '../episodes/episode-journal.ts';
import { listBlockedWriters } from '../episodes/open-blocks.ts';
import { type ClientKey, findStateAt, selectHistory } from './client-history.ts';
import { listWaitHistories } from './live-history.ts';

type OpenBlock = {
  readonly subject: ClientSubject;
  readonly durationMs: Interval;
  /** Whether the producer still writes to other partitions. */
  readonly isPartial: boolean;
};

/** Returns the waits of the blocked writers, with the longest proven one first. `ageMs` is the time since the sample. */
export function findOpenBlocks(episode: Episode, facts: ClusterState['facts'], ageMs = 0): readonly OpenBlock[] {
  const nowMs = facts.monotonicMs + ageMs;
  const blocked = listBlockedWriters(episode, facts);
  const histories = blocked.length === 0 ? [] : listWaitHistories(facts);
  const blocks = blocked.map(({ subject, fromMs }): OpenBlock => {
    const client: ClientKey = { role: subject.kind === 'demo' ? 'workload' : 'producer', name: subject.name };
    const pause = findStateAt(selectHistory(histories, client), nowMs, ({ state }) => state === 'paused');
    const own = listServiceWrites(facts).filter(
      (each) => client.role === 'producer' && nameWriter(each) === client.name,
    );
    return {
      subject,
      durationMs: pause === null ? upTo(nowMs - fromMs) : exactly(pause.durationMs),
      isPartial: own.some(({ recordsPerSecond }) => (recordsPerSecond ?? 0) > 0),
    };
  });
  return blocks.sort(
    ({ durationMs: one }, { durationMs: other }) => other.least - one.least || (other.most ?? 0) - (one.most ?? 0),
  );
}

/** Describes the first block, or returns '' if no write is known to wait. */
export function describeOpenBlocks([block]: readonly OpenBlock[]): string {
  if (block === undefined || block.durationMs.least === 0) return '';
  const { subject, durationMs, isPartial } = block;
  return `${isPartial ? 'Some writes' : 'Writes'} from ${formatSubject(subject)} have been paused for ${formatDuration(durationMs.least)}.`;
}
