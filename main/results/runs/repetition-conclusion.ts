// Words the result of a repeated failure. A change gets credit for a difference only if chance does not explain it.

import type { ClaimMeasure } from '../../contract/claims.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import { findLikelyMs, type Wait } from '../../contract/waits.ts';
import { formatCount, formatList, plural } from '../../core/text/format.ts';
import { formatPause } from '../claims/claim-words.ts';
import { longPauseMsMin } from '../claims/stated-wait.ts';
import { isUnrecovered } from '../episodes/result-headline.ts';
import { buildFailureCard } from '../words/failure-card.ts';
import type { ResultCard } from '../words/result-card.ts';
import {
  describeCircumstances,
  hasMetFailure,
  nameRowService,
  wasShorter,
  type RecordedRun,
  type ServiceChanges,
} from './run-differences.ts';

type Pair = { readonly service: string; readonly before: ClientResult; readonly now: ClientResult };

/** A figure that is clearly better than before. `doubt` is the reason why no change gets credit for it. */
type Improvement = {
  readonly service: string;
  readonly measure: ClaimMeasure;
  readonly sentence: string;
  readonly doubt: string | null;
};

/** Waits vary by a few seconds between identical runs, because they depend on the clients' timers. */
const gainMsMin = 3000;
const remainingShareMax = 0.7;

/** Pairs the rows of the clients that met the failure again. */
function pairRows(before: RecordedRun, now: RecordedRun): readonly Pair[] {
  return before.result.clients.flatMap((earlier) => {
    const later = now.result.clients.find(({ role, name }) => role === earlier.role && name === earlier.name);
    return later === undefined || !hasMetFailure(now, later)
      ? []
      : { service: nameRowService(now, later), before: earlier, now: later };
  });
}

const isClearlyShorter = (before: Wait, { most }: Wait): boolean =>
  most !== null && most <= findLikelyMs(before) * remainingShareMax && findLikelyMs(before) - most >= gainMsMin;

const hasShorterWait = ({ before, now }: Pair): boolean => isClearlyShorter(before.pauseMs, now.pauseMs);

const hasChanged = (changes: ServiceChanges | undefined): boolean =>
  changes !== undefined && changes.seen.length + changes.stated.length > 0;

/** A change of a service's producer does not explain the waits of its group, and vice versa. */
function hasOwnChange({ service, now }: Pair, changes: ReadonlyMap<string, ServiceChanges>): boolean {
  const { seen = [], stated = [] } = changes.get(service) ?? {};
  const isGroup = now.role === 'group';
  return (!isGroup && seen.length > 0) || stated.some(({ activity }) => (activity === 'reads') === isGroup);
}

function listImprovements(
  before: RecordedRun,
  now: RecordedRun,
  changes: ReadonlyMap<string, ServiceChanges>,
): readonly Improvement[] {
  const pairs = pairRows(before, now);
  const findDoubt = (pair: Pair, isChanged: boolean): string | null => {
    if (wasShorter(before, now)) return 'The failure was shorter this time, so this proves no fix.';
    if (!isChanged) return `No change that would explain this was seen in ${pair.service}, so it may be chance.`;
    return null;
  };
  const ofLosses = pairs
    .filter((pair) => (pair.before.lost?.least ?? 0) > 0 && pair.now.lost?.most === 0)
    .map((pair): Improvement => ({
      service: pair.service,
      measure: 'lost',
      sentence: `${pair.service} lost no acknowledged record, instead of ${formatCount(pair.before.lost?.least ?? 0)}.`,
      doubt: findDoubt(pair, changes.get(pair.service)?.nowWaitsForReplicas === true),
    }));
  const ofWaits = pairs.filter(hasShorterWait).map((pair): Improvement => {
    const activity = pair.now.role === 'group' ? 'reads' : 'writes';
    const lucky = pairs.find(
      (each) => each.now.role === pair.now.role && !hasOwnChange(each, changes) && hasShorterWait(each),
    );
    const luck = lucky && `The unchanged ${lucky.service} also waited less, so it may be chance.`;
    return {
      service: pair.service,
      measure: pair.now.role === 'group' ? 'readsWaitedMs' : 'writesWaitedMs',
      sentence: `The ${activity} of ${pair.service} waited ${formatPause(pair.now.pauseMs)} instead of ${formatPause(pair.before.pauseMs)}.`,
      doubt: findDoubt(pair, hasOwnChange(pair, changes)) ?? luck ?? null,
    };
  });
  return [...ofLosses, ...ofWaits].toSorted((one, other) => Number(one.doubt !== null) - Number(other.doubt !== null));
}

const isLossFree = ({ result }: RecordedRun): boolean =>
  result.claims?.every(({ measure, bounds }) => measure !== 'lost' || bounds.most === 0) === true;

function describeLosses(before: RecordedRun, now: RecordedRun): string | false {
  if (isLossFree(before) && isLossFree(now)) return 'No acknowledged record was lost in either run.';
  const lost = before.result.clients.reduce((sum, row) => sum + (row.lost?.least ?? 0), 0);
  return now.result.hasLoss && lost > 0 && `The previous run lost ${plural(lost, 'record')}.`;
}

function describeLongWaits(now: RecordedRun, except: string): string | false {
  const waiting = now.result.clients.filter((row) => findLikelyMs(row.pauseMs) >= longPauseMsMin);
  const names = [...new Set(waiting.map((row) => nameRowService(now, row)))].filter((name) => name !== except);
  return names.length > 0 && `This time, ${formatList(names)} waited for more than ${longPauseMsMin / 1000} s.`;
}

/** Names the services that the earlier failure harmed, and that did not meet this one. */
function describeUntested(before: RecordedRun, now: RecordedRun): string | false {
  const tested = new Set(pairRows(before, now).map((pair) => pair.before));
  const harmed = before.result.clients.filter(
    (row) => !tested.has(row) && ((row.lost?.least ?? 0) > 0 || findLikelyMs(row.pauseMs) >= longPauseMsMin),
  );
  const names = [...new Set(harmed.map((row) => nameRowService(before, row)))];
  const [was, it] = names.length === 1 ? ['was', 'it'] : ['were', 'they'];
  return (
    names.length > 0 && `${formatList(names)} ${was} not tested, because ${it} did not meet the failure this time.`
  );
}

export type CreditedFigure = Pick<Improvement, 'service' | 'measure'>;

/** `credited` lists the figures that a change improved. */
export function concludeRepetition(
  before: RecordedRun,
  now: RecordedRun,
  changes: ReadonlyMap<string, ServiceChanges>,
): Pick<ResultCard, 'headline' | 'cause' | 'remarks' | 'tone'> & { readonly credited: readonly CreditedFigure[] } {
  const own = buildFailureCard(now.result);
  const improvements = listImprovements(before, now, changes);
  const credited = improvements.filter(({ doubt }) => doubt === null);
  const circumstances = describeCircumstances(before, now, [...changes.keys()]).join(' ');
  const remarks = [
    ...(circumstances === '' ? [] : [{ sentence: circumstances, tone: 'muted' } as const]),
    ...(own.remarks ?? []),
  ];
  const join = (sentences: readonly (string | false | null | undefined)[]) => sentences.filter(Boolean).join(' ');
  const [best] = improvements;
  const untested = describeUntested(before, now);
  // A run without the harmed service is no evidence of its fix.
  const tone = untested && own.tone === 'ok' ? 'muted' : own.tone;
  const isAlarming = now.result.hasLoss || now.result.mayHaveLoss || now.result.claims?.some(isUnrecovered) === true;
  // A loss or a service that has not returned leads, even if another service has improved.
  if (best === undefined || isAlarming) {
    const isUnchanged = best === undefined && !untested && [...changes.values()].some(hasChanged);
    const losses = now.result.hasLoss && describeLosses(before, now);
    const cause = join([
      own.cause,
      losses,
      best?.sentence,
      best?.doubt,
      isUnchanged && 'No change made a clear difference.',
    ]);
    const headline = join(isAlarming ? [own.headline, untested] : [untested, own.headline]);
    return { headline, cause, remarks, tone, credited };
  }
  const cause = join([
    best.doubt,
    untested,
    describeLosses(before, now),
    describeLongWaits(now, best.measure === 'lost' ? '' : best.service),
  ]);
  return { headline: best.sentence, cause: cause || null, remarks, tone, credited };
}
