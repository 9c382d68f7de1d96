// The waits of a drill: for its services to begin, for the calm period, and for the services to pass a mark.

import { aftermathMs, resumeMsMax } from '../core/clients/pauses.ts';
import type { DrillObserver } from './drill-observer.ts';
import { activeMs } from './plan-failures.ts';
import { findShortfall, viewLagMs } from './promises/comes-back.ts';
import { controlSize } from './promises/every-result.ts';
import type { Mark } from './promises/history.ts';
import { commitsRegularly, findFirstPosition, findPosition } from './promises/progress.ts';
import type { WatchedService } from './watched-service.ts';

const startWait = { quietMs: 10_000, declaredMs: 60_000, maxMs: 5 * 60_000 };
/** A writer counts as paused between these two lengths of its silence. After that, it may simply have finished. */
const writerPauseMs = { min: 3000, max: 60_000 };
/** A service that still works on its backlog after this long is left behind. */
const backlogMsMax = 2 * resumeMsMax;

/** A failure that begins while a source has paused meets no traffic, and would leave every service undecided. */
function listPausedWriters({ watcher, recorder, nowMs }: DrillObserver): string[] {
  return watcher.services.flatMap((service) => {
    const { name, writes, groups, endedMs, process } = service;
    const isSource =
      groups.size === 0 && (recorder.recordOf(service).writesMs.length > 1 || process?.isDeclared === true);
    const silentMs = nowMs - writes.lastMs;
    return isSource && endedMs === null && silentMs > writerPauseMs.min && silentMs < writerPauseMs.max ? name : [];
  });
}

/** The wait ends when traffic has been seen for a while, and no service is missing or has just begun its work. */
export async function waitForServices(observer: DrillObserver): Promise<void> {
  const { criteria, repetition } = observer.drill;
  const names = [...criteria.names, ...(repetition?.failures.flatMap((each) => each.names) ?? [])];
  await observer.watchUnlessInterrupted(startWait.maxMs, () => {
    const { services, drill, recorder, nowMs } = observer;
    const activeSinceMs = services.map(({ firstActiveMs }) => firstActiveMs).filter(Number.isFinite);
    const changedMs = Math.max(...activeSinceMs, ...services.map(({ firstSeenMs }) => firstSeenMs));
    const givenUp = drill.services.flatMap(({ name, hasGivenUp }) => (hasGivenUp ? name : []));
    const awaited = names.filter((name) => !givenUp.includes(name));
    if (names.length > 0 && awaited.length === 0) return true;
    const isComplete = awaited.every((name) => services.some((each) => each.name === name));
    const isStarting = recorder.nowMs < startWait.declaredMs && drill.services.some((each) => each.isStarting);
    const pausedWriters = listPausedWriters(observer);
    observer.drill = { ...drill, pausedWriters };
    const isSettled = activeSinceMs.length > 0 && nowMs >= changedMs + startWait.quietMs;
    return isComplete && !isStarting && isSettled && pausedWriters.length === 0;
  });
  const { pausedWriters: _, ...drill } = observer.drill;
  observer.drill = drill;
}

/** The calm period shows whether a service commits, and which results an input gets while nothing fails. */
export async function waitForCalmWork(observer: DrillObserver): Promise<void> {
  const { recorder } = observer;
  const hasShownEnough = (service: WatchedService): boolean => {
    const history = recorder.describe(service);
    if (service.endedMs !== null || service.reads.lastMs === -Infinity) return true;
    const usesCommits = commitsRegularly(recorder.timeline, history);
    const mayYetCommit = !usesCommits && service.groups.size > 0 && observer.nowMs < service.firstActiveMs + activeMs;
    const handledCount = Object.values(history.partitions).reduce(
      (sum, each) => sum + findPosition(each, usesCommits, Infinity) - findFirstPosition(each),
      0,
    );
    const hasResults = history.writesResults || history.hasCheck;
    return !mayYetCommit && (!hasResults || handledCount >= controlSize);
  };
  await observer.watchUnlessInterrupted(resumeMsMax, () => observer.services.every(hasShownEnough));
}

type Passage = {
  /** The failure that has just been repaired, or null. */
  readonly failure: number | null;
  readonly services: readonly WatchedService[];
  /** Ends the wait early. */
  readonly isOver?: () => boolean;
};

/** Sets a mark, and waits until each service has passed it or certainly will not. */
export async function passMark(observer: DrillObserver, { failure, services, isOver }: Passage): Promise<Mark> {
  const { recorder, results } = observer;
  const mark = await observer.watchDuring(results.findMark(observer.services, failure));
  await observer.watchUnlessInterrupted(backlogMsMax, () => {
    const { timeline, nowMs } = recorder;
    const awaited = services.filter(
      (each) => findShortfall(timeline, recorder.describe(each), mark, nowMs)?.isCertain === false,
    );
    observer.awaited = nowMs > mark.atMs + viewLagMs + aftermathMs ? awaited : [];
    return isOver?.() === true || (awaited.length === 0 && (failure === null || nowMs >= mark.atMs + viewLagMs));
  });
  observer.awaited = [];
  return { ...mark, untilMs: recorder.nowMs };
}
