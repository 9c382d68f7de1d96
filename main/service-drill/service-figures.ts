// Selects the figures of one service from the results of one failure.

import type { ClientResult, FailureResultView } from '../contract/episode-views.ts';
import type { ServiceEffect } from '../contract/service-drill.ts';
import { findLikelyMs } from '../contract/waits.ts';
import { atLeast, between, mayBePositive, sumIntervals, unknown, type Interval } from '../core/interval.ts';
import { findLongestWait } from './common/figures.ts';
import type { ServiceExposure } from './service-exposure.ts';
import type { WatchedService } from './service-watcher.ts';

type Figures = Pick<
  ServiceEffect,
  'lost' | 'duplicated' | 'fetchedAgain' | 'waitedMs' | 'exitCount' | 'hasLostCoordinator'
>;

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
  const exits = results
    .flatMap(({ claims = [] }) => claims)
    .filter(
      ({ measure, subject }) => measure === 'exits' && subject.kind === 'service' && subject.name === service.name,
    );
  const repeats = [...rows.flatMap((row) => row.fetchedAgain ?? []), ...unmeasured];
  const fetchedAgain = service.groups.size === 0 ? null : limit(sumIntervals(repeats));
  const duplicated = count('duplicated');
  return {
    lost: count('lost'),
    // The logs show the copies of a retry. A result that is written again for a repeated input looks like a new record.
    duplicated: duplicated && fetchedAgain && mayBePositive(fetchedAgain) ? atLeast(duplicated.least) : duplicated,
    fetchedAgain,
    waitedMs: limit(findLongestWait([...rows.map(({ pauseMs }) => pauseMs), ...unmeasured])),
    hasLostCoordinator: exposure.hasLostCoordinator(longest?.role === 'group' ? longest.name : null),
    exitCount: exits.reduce((sum, { bounds }) => sum + bounds.least, 0),
  };
}
