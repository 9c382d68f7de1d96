// Words the findings about a service, as the label of a cell and as the predicate of a sentence.

import type { Absence } from '../../contract/service-drill.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { formatInterval, isUnknown, none, unknown, type Interval } from '../../core/interval.ts';
import { formatCount, plural } from '../../core/text/format.ts';
import { formatDuplicates, formatLoss, formatPause } from '../../results/claims/claim-words.ts';
import { longPauseMsMin } from '../../results/claims/stated-wait.ts';
import { sumFigures, type Encounter } from './figures.ts';
import type { Finding } from './verdict.ts';

const absenceWords: Readonly<Record<Absence, string>> = {
  ended: 'exited',
  reads: 'stopped reading',
  writes: 'stopped writing',
};

const formatNumber = (count: Interval): string => formatInterval(count, formatCount);

/** Both texts begin in lower case. The subject of `predicate` is the service. */
export function wordFinding(
  { kind }: Pick<Finding, 'kind'>,
  encounters: readonly Encounter[],
): { readonly label: string; readonly predicate: string } {
  const figures = sumFigures(encounters);
  const [lost, duplicated] = [figures.lost ?? unknown, figures.duplicated ?? none];
  const same = (text: string) => ({ label: text, predicate: text });
  switch (kind) {
    case 'lost':
      return { label: `${formatNumber(lost)} lost`, predicate: formatLoss(lost, true) };
    case 'mayHaveLost':
      return isUnknown(lost)
        ? { label: 'losses unknown', predicate: 'may have lost records' }
        : { label: `may have lost ${formatNumber(lost)}`, predicate: formatLoss(lost, true) };
    case 'withoutResult': {
      const { least, most } = figures.withoutResult ?? none;
      const bound = least === most ? '' : 'at least ';
      return {
        label: `${bound}${formatCount(least)} without a result`,
        predicate: `left ${bound}${plural(least, 'input')} without a result`,
      };
    }
    case 'awaitedResult': {
      const count = figures.withoutResult?.most ?? 0;
      return {
        label: `${formatCount(count)} without a result so far`,
        predicate: `had no result yet for ${plural(count, 'committed input')}`,
      };
    }
    case 'absence': {
      const absence = absenceWords[encounters.find((each) => each.absence !== null)?.absence ?? 'ended'];
      return { label: absence, predicate: `${absence} and did not come back` };
    }
    case 'duplicated':
      return { label: `${formatNumber(duplicated)} duplicated`, predicate: formatDuplicates(duplicated) };
    case 'wait': {
      // A long wait keeps its own figure, although the wait in another failure may have no upper bound.
      const all = figures.waitedMs ?? unknown;
      const longest = findWorstEncounter({ kind }, encounters)?.waitedMs ?? all;
      return same(`waited ${formatPause(findLikelyMs(longest) > longPauseMsMin ? longest : all)}`);
    }
    case 'exits':
      return same(figures.exitCount === 1 ? 'exited once' : `exited ${formatCount(figures.exitCount)} times`);
  }
}

/** Returns the failure that contributed most to a finding. */
export function findWorstEncounter(
  { kind }: Pick<Finding, 'kind'>,
  encounters: readonly Encounter[],
): Encounter | undefined {
  const measure = (each: Encounter): number => {
    if (kind === 'wait') return findLikelyMs(each.waitedMs);
    if (kind === 'absence') return Number(each.absence !== null);
    if (kind === 'mayHaveLost') return each.lost === null ? 0 : (each.lost.most ?? Number.MAX_VALUE);
    if (kind === 'awaitedResult') return each.withoutResult?.most ?? 0;
    return kind === 'exits' ? each.exitCount : (each[kind]?.least ?? 0);
  };
  return encounters.toSorted((one, other) => measure(other) - measure(one))[0];
}
