// Selects the figures of one service from the results of one failure.

import type { ClientResult, FailureResultView } from '../contract/episode-views.ts';
import type { ServiceEffect } from '../contract/service-drill.ts';
import { findLikelyMs } from '../contract/waits.ts';
import { atLeast, between, mayBePositive, sumIntervals, unknown, type Interval } from '../core/interval.ts';
import { isLongPause, warnsOfFailedSends } from '../results/claims/stated-wait.ts';
import { findLongestWait } from './common/figures.ts';
import type { ServiceExposure } from './service-exposure.ts';
import type { WatchedService } from './watched-service.ts';

type Figures = Pick<
  ServiceEffect,
  'lost' | 'duplicated' | 'fetchedAgain' | 'waitedMs' | 'exitCount' | 'hasLostCoordinator' | 'rejected'
> & { readonly isPauseLong: boolean; readonly mayHaveExpired: boolean };

const isRowOf = (service: WatchedService, { role, name }: ClientResult): boolean =>
  role === 'group' ? service.groups.has(name) : role === 'producer' && name === service.name;

/** A result has no row for an unharmed producer. Records that no row accounts for can still be any producer's. */
function countRecords(result: FailureResultView, service: WatchedService, measure: 'lost' | 'duplicated'): Interval {
  const sum = (rows: readonly ClientResult[]): Interval => sumIntervals(rows.flatMap((row) => row[measure] ?? []));
  const own = sum(result.clients.filter((row) => isRowOf(service, row)));
  // A row with one of its client ids can be a connection of the service whose process was not found.
  const mayBeOwn = (row: ClientResult): boolean =>
    row.role === 'producer' && !isRowOf(service, row) && service.clientIds.has(row.name);
  const [ofRows, total] = [sum(result.clients.filter((row) => !mayBeOwn(row))), result.totals?.[measure] ?? unknown];
  if (own.most === null || ofRows.most === null) return own;
  return between(own.least, total.most === null ? null : own.most + Math.max(0, total.most - ofRows.most));
}

/** Unless `isComplete` is set, a later report could still raise a figure, so none has an upper bound. */
export function selectFigures(
  exposure: ServiceExposure,
  results: readonly FailureResultView[],
  isComplete: boolean,
): Figures {
  const { service, areReadsMeasured } = exposure;
  const rows = results.flatMap(({ clients }) => clients.filter((row) => isRowOf(service, row)));
  const [longest] = rows.toSorted((one, other) => findLikelyMs(other.pauseMs) - findLikelyMs(one.pauseMs));
  const limit = <Figure extends Interval>(figure: Figure): Figure => (isComplete ? figure : { ...figure, most: null });
  const count = (measure: 'lost' | 'duplicated'): Interval | null =>
    service.writtenTopics.size === 0
      ? null
      : limit(sumIntervals(results.map((result) => countRecords(result, service, measure))));
  const unmeasured = areReadsMeasured ? [] : [atLeast(0)];
  const claims = results
    .flatMap((result) => result.claims ?? [])
    .filter(({ subject }) => 'name' in subject && subject.name === service.name);
  // A job that recurs exits without any failure.
  const exits = claims.filter(({ measure }) => measure === 'exits' && !service.isRecurring);
  const ofWrites = claims.filter(({ subject }) => subject.kind === 'producer');
  const rejections = ofWrites.filter(({ measure, cause }) => measure === 'rejected' && cause !== null);
  const rejected = sumIntervals(rejections.map(({ bounds }) => bounds));
  const repeats = [...rows.flatMap((row) => row.fetchedAgain ?? []), ...unmeasured];
  const fetchedAgain = service.groups.size === 0 ? null : limit(sumIntervals(repeats));
  const duplicated = count('duplicated');
  return {
    lost: count('lost'),
    // The logs show the copies of a retry. A result that is written again for a repeated input looks like a new record.
    duplicated: duplicated && fetchedAgain && mayBePositive(fetchedAgain) ? atLeast(duplicated.least) : duplicated,
    fetchedAgain,
    ...(mayBePositive(rejected) && { rejected }),
    mayHaveExpired: ofWrites.some((claim) => claim.measure === 'failed' && warnsOfFailedSends(claim)),
    isPauseLong: rows.some(isLongPause),
    waitedMs: limit(findLongestWait([...rows.map(({ pauseMs }) => pauseMs), ...unmeasured])),
    hasLostCoordinator: exposure.hasLostCoordinator(longest?.role === 'group' ? longest.name : null),
    exitCount: exits.reduce((sum, { bounds }) => sum + bounds.least, 0),
  };
}

/** Returns the records that were certainly lost, are in no service's figures, and may belong to a judged service. */
export function countUnattributedLoss(
  results: readonly FailureResultView[],
  effects: readonly ServiceEffect[],
  judgedIds: readonly number[],
): number {
  const sumLeast = (figures: readonly (Interval | null | undefined)[]): number =>
    figures.reduce((sum, figure) => sum + (figure?.least ?? 0), 0);
  const ofDemo = results.flatMap(({ clients }) => clients.filter(({ role }) => role === 'workload'));
  const known = sumLeast([...effects, ...ofDemo].map(({ lost }) => lost));
  const mayBeJudged =
    judgedIds.length === effects.length ||
    effects.some(({ serviceId, lost }) => judgedIds.includes(serviceId) && lost !== null && lost.most !== lost.least);
  return mayBeJudged ? Math.max(0, sumLeast(results.map(({ totals }) => totals?.lost)) - known) : 0;
}
