// Makes brokers fail beside the user's services, and repairs them, also after an error or an interruption. A drill of the
// services runs a series of failures, whereas Repeat and the proof of a fix each run one.

import { onAbort } from '../cluster/operations/job-runner.ts';
import type { FailureResultView } from '../contract/episode-views.ts';
import type { RepetitionLink } from '../contract/failure-runs.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { LeaderFailure } from '../contract/producer-losses.ts';
import type { ClusterView, PartitionView } from '../contract/views.ts';
import { errorMessage } from '../core/error-message.ts';
import { partitionName } from '../core/ids.ts';
import { pause, waitAtMost } from '../runtime/pause.ts';
import type { Clock } from '../runtime/runtime.ts';

export type FailureControl = {
  readonly clock: Clock;
  readonly view: () => ClusterView;
  readonly handlers: () => Pick<
    EndpointHandlers,
    `broker.${'kill' | 'stop' | 'pause' | 'resume' | 'start'}` | 'fault.add' | 'fault.replace'
  >;
};

export type Outage = {
  /** Each of these brokers gets all the `failures`. */
  readonly brokerIds: readonly number[];
  readonly failures: readonly LeaderFailure[];
  /** The first repair waits until other brokers lead these partitions, and then for `holdMs`. */
  readonly partitions: readonly Pick<PartitionView, 'topic' | 'partition'>[];
  readonly holdMs: number;
  /** Polled after the failover. The first repair begins as soon as it returns true, even if `holdMs` has not passed. */
  readonly mayEndEarly?: () => boolean;
  /** The run whose failure this one repeats. */
  readonly link: RepetitionLink | null;
  /** Called just before the first repair. */
  readonly beforeRepair?: () => void;
};

export type Attempt = {
  readonly link: RepetitionLink | null;
  readonly startMs: number;
  /** The time at which the brokers were back in sync, or Infinity until then. */
  endMs: number;
  /** The error that kept the failure or its repair from running as planned. */
  problem: string | null;
};

const endpoints = { killed: 'broker.kill', stopped: 'broker.stop', frozen: 'broker.pause' } as const;
const failoverWait = { maxMs: 15_000, pollMs: 200 };
/** The times of an episode are rounded. */
const roundingMs = 2;

export class FailureRunner {
  readonly #control: FailureControl;
  #latest: Attempt | null = null;

  constructor(control: FailureControl) {
    this.#control = control;
  }

  /** The run that is being repeated now. */
  get link(): RepetitionLink | null {
    return this.#latest?.endMs === Infinity ? this.#latest.link : null;
  }

  /** Begins the outage. `repaired` never rejects. The caller's job must exclude other failures. */
  start(outage: Outage, signal: AbortSignal): { readonly attempt: Attempt; readonly repaired: Promise<void> } {
    const { clock } = this.#control;
    const attempt: Attempt = { link: outage.link, startMs: clock.monotonicMs(), endMs: Infinity, problem: null };
    this.#latest = attempt;
    // Each outage listens to a signal of its own, so that a long drill collects no listeners.
    const repaired = applyOutage(this.#control, outage, AbortSignal.any([signal]))
      .catch((error: unknown) => void (attempt.problem = errorMessage(error)))
      .then(() => void (attempt.endMs = clock.monotonicMs()));
    return { attempt, repaired };
  }

  /** Returns the results of the episodes that have begun since the attempt did, oldest first. */
  listResults({ startMs }: Attempt, view = this.#control.view()): readonly FailureResultView[] {
    return (view.results ?? []).filter(({ episode }) => episode.startMs >= startMs - roundingMs);
  }
}

/** Returns the functions that cause and repair one failure of one broker. */
function prepareFailure({ view, handlers }: FailureControl, brokerId: number, failure: LeaderFailure) {
  let undo: (() => Promise<unknown>) | null = null;

  /** The user may have repaired the broker meanwhile, so its present state decides. */
  async function revive(): Promise<void> {
    const state = view().brokers.find(({ id }) => id === brokerId)?.process;
    if (failure.kind === 'frozen' && state === 'paused') await handlers()['broker.resume']({ brokerId });
    if (failure.kind !== 'frozen' && (state === 'killed' || state === 'stopped' || state === 'crashed'))
      await handlers()['broker.start']({ brokerId });
  }

  return {
    async cause(): Promise<void> {
      if (failure.kind === 'cut') {
        const { kind, peer, direction } = failure;
        const { id } = await handlers()['fault.add']({ fault: { kind, brokerId, peer, direction } });
        undo = async () => handlers()['fault.replace']({ clear: [id], add: [] });
      } else {
        undo = revive;
        await handlers()[endpoints[failure.kind]]({ brokerId });
      }
    },
    async repair(): Promise<void> {
      const repairing = undo?.();
      undo = null;
      await repairing;
    },
  };
}

async function applyOutage(control: FailureControl, outage: Outage, signal: AbortSignal): Promise<void> {
  const { clock, view } = control;
  const { brokerIds, failures } = outage;
  const repairs: Promise<unknown>[] = [];
  const prepared = failures.map((failure) => {
    const targets = brokerIds.map((brokerId) => prepareFailure(control, brokerId, failure));
    const cause = async (): Promise<void> => {
      // A repair must not begin while the failure of another broker is still being applied.
      const outcomes = await Promise.allSettled(targets.map((each) => each.cause()));
      for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
    };
    // A start is awaited only at the end, because it cannot finish while the broker is cut off.
    const repair = (): void => {
      const repairing = Promise.all(targets.map((each) => each.repair()));
      repairing.catch(() => undefined);
      repairs.push(repairing);
    };
    return { ...failure, cause, repair };
  });
  const steps = prepared
    .flatMap(({ fromMs, toMs, cause, repair }) => [
      { atMs: fromMs, run: cause },
      { atMs: toMs, run: async () => repair() },
    ])
    .sort((one, other) => one.atMs - other.atMs);
  const aborted = new Promise<void>((resolve) => onAbort(signal, resolve));
  const lastFailureMs = Math.max(...failures.map(({ fromMs }) => fromMs));
  const firstRepair = steps.find(({ atMs }) => atMs > lastFailureMs);
  const watched = new Set(outage.partitions.map(({ topic, partition }) => partitionName(topic, partition)));

  async function waitForPartitions(isReady: (state: PartitionView) => boolean): Promise<void> {
    const deadlineMs = clock.monotonicMs() + failoverWait.maxMs;
    const isPending = (): boolean =>
      view().partitions.some((each) => watched.has(partitionName(each.topic, each.partition)) && !isReady(each));
    while (clock.monotonicMs() < deadlineMs && isPending()) await pause(clock, failoverWait.pollMs);
  }

  async function hold(): Promise<void> {
    const { holdMs, mayEndEarly } = outage;
    if (mayEndEarly === undefined) return waitAtMost(clock, holdMs, aborted);
    const deadlineMs = clock.monotonicMs() + holdMs;
    while (clock.monotonicMs() < deadlineMs && !signal.aborted && !mayEndEarly())
      await pause(clock, failoverWait.pollMs);
  }

  const startMs = clock.monotonicMs();
  try {
    for (const step of steps) {
      await waitAtMost(clock, Math.max(0, startMs + step.atMs - clock.monotonicMs()), aborted);
      if (step === firstRepair) {
        // A failover can take longer than the first time, for example if this broker is also the active controller.
        await waitForPartitions(({ leader }) => signal.aborted || !brokerIds.includes(leader));
        await hold();
        outage.beforeRepair?.();
      }
      if (signal.aborted) break;
      await step.run();
    }
  } finally {
    for (const { repair } of prepared) repair();
    await Promise.all(repairs);
    // The cluster may stop next, and the former leader must have stepped down by then.
    await waitForPartitions(({ replicas, inSyncReplicas }) =>
      replicas.every(({ brokerId }) => !brokerIds.includes(brokerId) || inSyncReplicas.includes(brokerId)),
    );
  }
}
