// Changes what the results of an act state, and leaves the truth about the act as it is.

import type { ClaimMeasure } from '../../../main/contract/claims.ts';
import type { ClientPeriod, ClientResult, Episode } from '../../../main/contract/episode-views.ts';
import type { Wait } from '../../../main/contract/waits.ts';
import type { Interval } from '../../../main/core/interval.ts';
import type { ActRecord, StatedResult } from './witnesses/act-record.ts';

export type Falsify = (act: ActRecord) => ActRecord;

export const changeResults =
  (change: (result: StatedResult) => Partial<StatedResult>): Falsify =>
  (act) => ({ ...act, results: act.results.map((result) => ({ ...result, ...change(result) })) });

export const changeEpisodes = (change: (episode: Episode) => Partial<Episode>): Falsify =>
  changeResults(({ episode }) => ({ episode: { ...episode, ...change(episode) } }));

export const changeRow = (name: string, change: (row: ClientResult) => Partial<ClientResult>): Falsify =>
  changeResults(({ clients }) => ({
    clients: clients.map((row) => (row.name === name ? { ...row, ...change(row) } : row)),
  }));

export const removeRow = (name: string): Falsify =>
  changeResults(({ clients }) => ({ clients: clients.filter((row) => row.name !== name) }));

export const changePeriods = (name: string, change: (period: ClientPeriod) => Partial<ClientPeriod>): Falsify =>
  changeRow(name, ({ periods = [] }) => ({ periods: periods.map((each) => ({ ...each, ...change(each) })) }));

export const changeClaims = (measure: ClaimMeasure, change: (bounds: Interval) => Interval): Falsify =>
  changeResults(({ claims = [] }) => ({
    claims: claims.map((each) => (each.measure === measure ? { ...each, bounds: change(each.bounds) } : each)),
  }));

const scale =
  (factor: number) =>
  (bounds: Wait | null): Interval => ({
    least: factor * (bounds?.estimate ?? bounds?.least ?? 0),
    most: bounds?.most === null ? null : factor * (bounds?.most ?? 0),
  });
export const double = scale(2);
export const halve = scale(0.5);

/** Replaces the first match in each of the result's sentences and notes. */
export function reword(pattern: RegExp, replace: string | ((match: string) => string)): Falsify {
  const change = (text = ''): string =>
    text.replace(pattern, (match) => (typeof replace === 'string' ? replace : replace(match)));
  return changeResults(({ summary, headline, cause, sentences }) => ({
    summary: change(summary),
    headline: change(headline),
    cause: change(cause),
    sentences: sentences.map((each) => change(each)),
  }));
}

/** Doubles the number that follows the pattern. */
export const doubleAfter = (pattern: string): Falsify =>
  reword(new RegExp(`(?<=${pattern})[\\d.]*\\d`), (number) =>
    (2 * Number(number)).toFixed(number.includes('.') ? 1 : 0),
  );

export const addSentence = (sentence: string): Falsify =>
  changeResults(({ sentences }) => ({ sentences: [...sentences, sentence] }));
