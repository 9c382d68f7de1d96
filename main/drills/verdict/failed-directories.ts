// Describes a log directory that failed while its broker kept running, and explains the pause that follows.

import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import type { EpisodeFailure } from '../../contract/episode-views.ts';
import type { FinishedPeriod } from '../clients/pause-meter.ts';
import type { Findings } from './findings.ts';
import { lacksReplicas, listStates } from './partition-states.ts';

function listSurvivedFailures({ episodes }: Findings): readonly EpisodeFailure[] {
  const failures = episodes.flatMap((episode) => episode.failures);
  const hasCrashed = ({ brokerId, atMs }: EpisodeFailure): boolean =>
    failures.some((each) => each.kind === 'crashed' && each.brokerId === brokerId && each.atMs >= atMs);
  return failures.filter((each) => each.kind === 'logDirectoryFailed' && !hasCrashed(each));
}

export function describeFailedDirectories(findings: Findings): readonly string[] {
  return listSurvivedFailures(findings).map(
    ({ brokerId }) =>
      `A log directory of broker ${brokerId} failed. The broker kept running, and only the replicas in that directory went offline.`,
  );
}

/**
 * The controller takes such a follower out of the ISR at once. Its broker is not fenced, however, so the leader's high
 * watermark waits for it as for any replica that is about to join the ISR. Apache Kafka does the same.
 */
export function explainOfflineFollower(partition: string, pause: FinishedPeriod, findings: Findings): string | false {
  const states = listStates(partition, pause, findings).map(({ state }) => state);
  if (states.some((state) => state.leader < 0 || state.leader !== states[0]?.leader || lacksReplicas(state)))
    return false;
  const failure = listSurvivedFailures(findings).find(
    ({ brokerId, atMs }) =>
      Math.abs(atMs - pause.fromMs) <= announcedPauseMsMin &&
      states.some(({ replicas }) => replicas.some((each) => each.brokerId === brokerId && each.state === 'offline')),
  );
  return (
    failure !== undefined &&
    `The follower of ${partition} on broker ${failure.brokerId} lost its log directory. While its broker is up, a leader waits for such a follower, even outside the ISR, until the first write after replica.lag.time.max.ms has passed.`
  );
}
