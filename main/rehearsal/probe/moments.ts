// Lists the trials ("moments") of a probe, starting with those most likely to lose or duplicate records. Each injects
// one fault before or after one kind of request.

import type { ApiUsageSummary, Disturbance, ProbeMoment } from '../../contract/probe-views.ts';

/**
 * The APIs that decide whether a record is lost or duplicated. Faults at these requests are the most likely to expose a
 * bug in the program.
 */
const decisive = ['OffsetCommit', 'Produce', 'EndTxn', 'TxnOffsetCommit'];
/** Routine requests that client libraries send continuously and retry transparently. */
const upkeep = ['Fetch', 'Heartbeat', 'ConsumerGroupHeartbeat', 'Metadata', 'FindCoordinator'];
/**
 * The APIs for version negotiation, authentication and telemetry. They do not affect records, so no fault is injected
 * at them.
 */
const ignored = ['ApiVersions', 'SaslHandshake', 'SaslAuthenticate', 'GetTelemetrySubscriptions', 'PushTelemetry'];

type Rank = { readonly disturbance: Disturbance; readonly when: ProbeMoment['when']; readonly rank: number };

/** The faults to inject at commits and writes. Lower ranks are tried first. */
const atWork: readonly Rank[] = [
  { disturbance: 'kill', when: 'after', rank: 0 },
  { disturbance: 'kill', when: 'before', rank: 1 },
  { disturbance: 'drop', when: 'after', rank: 4 },
  { disturbance: 'drop', when: 'before', rank: 5 },
  { disturbance: 'freeze', when: 'after', rank: 6 },
  { disturbance: 'refuse', when: 'before', rank: 8 },
  { disturbance: 'join', when: 'before', rank: 9 },
  { disturbance: 'broker', when: 'after', rank: 10 },
  { disturbance: 'broker', when: 'before', rank: 13 },
  { disturbance: 'late', when: 'before', rank: 14 },
];

/**
 * The faults to inject at routine requests such as Fetch and Heartbeat. Faults that would have the same effect as these
 * are omitted.
 */
const atUpkeep: readonly Rank[] = [
  { disturbance: 'kill', when: 'after', rank: 7 },
  { disturbance: 'drop', when: 'after', rank: 12 },
];

const atStart: readonly Rank[] = [
  { disturbance: 'kill', when: 'after', rank: 11 },
  { disturbance: 'drop', when: 'after', rank: 15 },
  { disturbance: 'drop', when: 'before', rank: 16 },
];

/** Returns the trials for the APIs that the program uses. `canFreeze` is whether the platform can freeze a process. */
export function listProbeTrials(steps: readonly ApiUsageSummary[], canFreeze: boolean): readonly ProbeMoment[] {
  const ranked = steps
    .filter(({ api }) => !ignored.includes(api))
    .flatMap(({ api, phase }) => {
      const place = decisive.indexOf(api);
      const ranks = place >= 0 ? atWork : phase === 'start' ? atStart : atUpkeep;
      if (upkeep.includes(api) && phase === 'start') return [];
      return (
        ranks
          .filter(({ disturbance }) => disturbance !== 'freeze' || canFreeze)
          // The `refuse` fault applies only to Produce requests.
          .filter(({ disturbance }) => disturbance !== 'refuse' || api === 'Produce')
          .map(({ disturbance, when, rank }) => ({
            moment: { disturbance, api, when },
            rank: rank + (place < 0 ? 0.5 : place / 10),
          }))
      );
    });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ moment }) => moment);
}
