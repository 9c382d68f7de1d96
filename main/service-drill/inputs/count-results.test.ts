import { expect, test } from 'vitest';
import type { InputPlace } from '../../contract/unanswered-inputs.ts';
import { exactly, none, unknown, upTo } from '../../core/interval.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { countResults, type CountEvidence, type ObservedEffect } from './count-results.ts';

const periods = Array.from({ length: 8 }, (_, failure) => {
  const fromMs = 10_000 + failure * 22_000;
  return { failure, fromMs, untilMs: fromMs + 17_000 };
});
const endMs = 186_000;

type Input = { readonly atMs: number; readonly key: number; readonly failure: number | null; readonly order: number };
/** Returns the delays of an input's results. `order` counts the inputs of a failure from 0. */
type Service = (input: Input) => readonly number[];
type Options = Partial<CountEvidence> & { seed?: number; seen?: Record<number, Partial<ObservedEffect>> };

function count(service: Service, { keyCount = 7, seed = 1, seen = {}, ...facts }: Options = {}) {
  const random = seededRandom('counts', seed);
  const [inputs, results] = [[], []] as [(Input & { place: InputPlace })[], { key: number; atMs: number }[]];
  for (let atMs = 0; atMs < endMs; atMs += 1 + random.below(300)) {
    const failure = periods.find(({ fromMs, untilMs }) => atMs >= fromMs && atMs < untilMs)?.failure ?? null;
    const previous = inputs.at(-1);
    const input = {
      atMs,
      key: random.below(keyCount),
      failure,
      order: previous?.failure === failure ? previous.order + 1 : 0,
    };
    inputs.push({ ...input, place: { topic: 'orders', partition: 0, offset: atMs } });
    for (const delayMs of service(input))
      if (atMs + delayMs <= endMs) results.push({ key: input.key, atMs: atMs + delayMs });
  }
  const effects = periods.map(({ failure }) => ({
    failure,
    lost: none,
    duplicated: none,
    fetchedAgain: none,
    rejected: none,
    ...seen[failure],
  }));
  const evidence = { inputs, results, keyCount, unmatchedResults: [], periods, effects, isTransactional: false };
  return countResults({ ...evidence, readMs: endMs, ...facts });
}

/** Relays each input, and treats the first eight of one failure in another way. */
const except =
  (failure: number, delays: readonly number[]): Service =>
  (input) =>
    input.failure === failure && input.order < 8 ? delays : [5];
const countsOf = (judgement: ReturnType<typeof count>) => judgement?.failures.map((each) => each.count);
const noneMissing = [0, 0, 0, 0, 0, 0, 0, 0];
const eightMissing = [0, 8, 0, 0, 0, 0, 0, 0];

test.each([7, 1])('a relay with %i keys lacks nothing although failures delay its results', (keyCount) => {
  const judgement = count(({ failure, order }) => [failure !== null && order < 20 ? 9000 : 5], { keyCount });
  expect(judgement).toMatchObject({ resultsPerInput: 1, isCertain: false });
  expect(judgement?.failures).toEqual(periods.map(({ failure }) => ({ failure, count: 0, awaited: 0, places: [] })));
});

test.each([7, 1])('missing results are counted for their failure with %i keys, but are no proof', (keyCount) => {
  const judgement = count(except(1, []), { keyCount });
  expect([countsOf(judgement), judgement?.isCertain]).toEqual([eightMissing, false]);
});

test('a fan-out lacks the one result that it dropped for each input', () => {
  const judgement = count(({ failure, order }) => (failure === 1 && order < 8 ? [5, 5] : [5, 5, 5]));
  expect([judgement?.resultsPerInput, countsOf(judgement)]).toEqual([3, eightMissing]);
});

test('missing results are certain only if rejected writes account for all of them, and nothing else explains them', () => {
  const seen = { 1: { rejected: upTo(8) } };
  expect(count(except(1, []), { seen })?.isCertain).toBe(true);
  for (const options of [
    { seen: { 1: { rejected: upTo(7) } } },
    { seen: { 2: { rejected: upTo(8) } } },
    { seen, isTransactional: true },
    { seen, unmatchedResults: [[33_000]] },
  ])
    expect(count(except(1, []), options)?.isCertain).toBe(false);
  expect(count(except(7, []), { seen: { 7: { rejected: upTo(8) } } })).toMatchObject({
    isCertain: false,
    mayBecomeCertain: true,
  });
});

test('results that the brokers lost are not counted again', () => {
  expect(countsOf(count(except(1, []), { seen: { 1: { lost: exactly(8) } } }))).toEqual(noneMissing);
});

test('a result that arrives in a later failure is not missing', () => {
  expect(countsOf(count(except(1, [46_000])))).toEqual(noneMissing);
});

test('repeats in a later failure do not make up for missing results', () => {
  const [drops, repeats] = [except(1, []), except(3, [5, 3000])];
  const service: Service = (input) => (input.failure === 1 ? drops : repeats)(input);
  for (const fetchedAgain of [exactly(8), unknown])
    expect(countsOf(count(service, { keyCount: 1, seen: { 3: { fetchedAgain } } }))).toEqual(eightMissing);
});

test('further results are a surplus only beyond the inputs that were fetched again', () => {
  const readThird = (fetchedAgain: number) =>
    count(except(3, [5, 3000]), { seen: { 3: { fetchedAgain: exactly(fetchedAgain) } } })?.failures[3];
  expect(readThird(8)).toEqual({ failure: 3, count: 0, awaited: 0, places: [], hasFurtherResults: true, repeated: 8 });
  expect(readThird(5)).toMatchObject({ repeated: 5, surplus: 3 });
});

test('a service whose results end is not compared', () => {
  expect(count(({ atMs }) => (atMs < 150_000 ? [5] : []))).toBeNull();
});

test('no seeded filter passes or is accused', () => {
  for (let seed = 0; seed < 40; seed++) {
    const random = seededRandom('filter', seed);
    const share = 0.01 * 90 ** random.next();
    const judgement = count(() => (random.next() < share ? [] : [5]), { seed, keyCount: 1 + random.below(20) });
    expect(judgement === null || (!judgement.isCertain && countsOf(judgement)?.some(Boolean)), `seed ${seed}`).toBe(
      true,
    );
  }
});

test.each([
  ['were committed at two kills are certain', 5000, true],
  ['were not yet committed, as with an aggregation of its backlog, are no proof', 0, false],
])('missing results whose inputs %s', (_, committedMs, isCertain) => {
  const killed = [5, 6];
  const withExits = periods.map((period) => {
    const exit = { wallMs: period.fromMs + 5000, commits: new Map([['orders-0', period.fromMs + committedMs]]) };
    return { ...period, exits: killed.includes(period.failure) ? [exit] : [] };
  });
  const judgement = count(({ failure, order }) => (killed.includes(failure ?? 0) && order < 8 ? [] : [5]), {
    periods: withExits,
  });
  expect([judgement?.isCertain, countsOf(judgement)]).toEqual([isCertain, [0, 0, 0, 0, 0, 8, 8, 0]]);
});

test('the repeats of a crash are explained although an adjacent failure has no upper bound', () => {
  // The second failure begins as the first ends, so no checkpoint lies between them.
  const adjacent = periods.map((each) => (each.failure === 4 ? { ...each, untilMs: each.untilMs + 5000 } : each));
  const seen = { 4: { fetchedAgain: unknown }, 5: { fetchedAgain: upTo(8) } };
  const judgement = count(({ failure, order }) => (failure === 5 && order < 8 ? [5, 900] : [5]), {
    periods: adjacent,
    seen,
  });
  expect(judgement?.failures.map(({ repeated = 0, surplus = 0 }) => [repeated, surplus]).slice(4, 6)).toEqual([
    [0, 0],
    [8, 0],
  ]);
});
