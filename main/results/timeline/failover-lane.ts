// Builds the lane of the failovers. It divides each one into its phases, and names the timeout that governs a phase
// beside Kafka's default, because a local cluster's timeouts are usually much shorter.

import type { ElectionRecord } from '../../contract/episode-views.ts';
import {
  defaultBrokerTimeoutsMs,
  type BrokerTimeoutName,
  type BrokerTimeouts,
} from '../../core/settings/broker-timeouts.ts';
import { formatDuration } from '../../core/text/format.ts';
import { listTakeoverPhases, type ElectionPhase } from './election-phases.ts';
import type { TimelineSpan } from './lane-types.ts';
import { overlay, type ScrubberLane } from './scrubber-lanes.ts';

const timeoutNames: Readonly<Partial<Record<BrokerTimeoutName, string>>> = {
  'controller.quorum.fetch.timeout.ms': 'fetch timeout',
  'broker.session.timeout.ms': 'session',
};

/** Returns no lane if no leader failed. All times are on the run's clock. */
export function buildFailoverLanes(
  elections: readonly ElectionRecord[],
  timeoutsMs: BrokerTimeouts = {},
  failuresMs: readonly number[] = [],
): ScrubberLane[] {
  const timeouts = new Set<string>();
  const spans = listFailovers(elections, failuresMs).flatMap((election) => {
    let fromMs = election.faultAtMs ?? election.decidedAtMs;
    return listTakeoverPhases(election, elections).map((phase): TimelineSpan => {
      const timeout = describeTimeout(phase, timeoutsMs);
      if (timeout !== null) timeouts.add(timeout);
      const shortLabel = phase.label ?? phase.name;
      const period = { fromMs, toMs: (fromMs += phase.ms) };
      const setting = timeout === null ? '' : ` It is governed by ${phase.setting}, the ${timeout}.`;
      const text = `${phase.name}: ${formatDuration(phase.ms)}, ${phase.meaning}.${setting}`;
      return { ...period, tone: 'accent', label: timeout ?? shortLabel, shortLabel, text };
    });
  });
  return spans.length === 0 ? [] : [{ id: 'failover', label: 'Failover', spans: overlay(spans), notes: [...timeouts] }];
}

/**
 * Returns the last election that each failure caused. One of a partition is preferred, because it includes the quorum's
 * phases. A partition that had to wait for a repair must not hide the failover of the others.
 */
function listFailovers(elections: readonly ElectionRecord[], failuresMs: readonly number[]): ElectionRecord[] {
  // A requested election, such as that of the preferred leaders, replaces a leader that still works.
  const caused = elections.filter(
    ({ faultAtMs, trigger, waits = [] }) =>
      faultAtMs !== null &&
      (trigger !== 'other' || waits.length > 0 || failuresMs.some((atMs) => Math.abs(atMs - faultAtMs) <= 1)),
  );
  const rankOf = ({ of, waits = [] }: ElectionRecord): number => (of === 'quorum' ? 2 : Number(waits.length > 0));
  const endOf = ({ decidedAtMs, metadataMs }: ElectionRecord): number => decidedAtMs + (metadataMs ?? 0);
  return [...Map.groupBy(caused, ({ faultAtMs }) => faultAtMs).values()]
    .flatMap((together) =>
      together.toSorted((one, other) => rankOf(one) - rankOf(other) || endOf(other) - endOf(one)).slice(0, 1),
    )
    .sort((one, other) => (one.faultAtMs ?? 0) - (other.faultAtMs ?? 0));
}

function describeTimeout({ setting }: ElectionPhase, timeoutsMs: BrokerTimeouts): string | null {
  const [name, words] = Object.entries(timeoutNames).find(([each]) => each === setting) ?? [];
  if (name === undefined) return null;
  const [valueMs, defaultMs] = [timeoutsMs, defaultBrokerTimeoutsMs].map((all) => all[name as BrokerTimeoutName]);
  if (valueMs === undefined || defaultMs === undefined) return null;
  const kafka = valueMs === defaultMs ? 'Kafka’s default' : `Kafka: ${formatTimeout(defaultMs)}`;
  return `${words}: ${formatTimeout(valueMs)} (${kafka})`;
}

const formatTimeout = (ms: number): string => `${ms / 1000} s`;
