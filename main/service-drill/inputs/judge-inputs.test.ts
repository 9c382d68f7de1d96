import { describe, expect, test } from 'vitest';
import type { Random } from '../../runtime/runtime.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { MatchedInput } from './input-timing.ts';
import { judgeInputs, type InputEvidence, type InputJudgement } from './judge-inputs.ts';

const periods = Array.from({ length: 9 }, (_, failure) => {
  const fromMs = 10_000 + failure * 22_000;
  return { failure, fromMs, untilMs: fromMs + 17_000 };
});
const endMs = 208_000;
/** Each failure delays the inputs of one partition for this long. */
const stallMs = 9000;

type Handled = {
  readonly atMs: number;
  readonly ageMs: number;
  readonly number: number;
  readonly failure: number | null;
  readonly sinceFailureMs: number;
};
/** Returns the timestamp of the input's result. */
type Service = (input: Handled) => number | null;

function drill(random: Random, service: Service, intervalMs = 150): InputEvidence {
  const arrivals = [];
  for (let writtenMs = 0, number = 0; writtenMs < endMs; writtenMs += 1 + random.below(2 * intervalMs), number++) {
    const partition = random.below(3);
    const stall = periods.find(({ fromMs }) => writtenMs >= fromMs && writtenMs < fromMs + stallMs);
    const readMs = stall !== undefined && stall.failure % 3 === partition ? stall.fromMs + stallMs : writtenMs;
    arrivals.push({ partition, writtenMs, readMs, number });
  }
  const partitions: MatchedInput[][] = [[], [], []];
  let atMs = 0;
  for (const { partition, writtenMs, readMs, number } of arrivals.sort((one, other) => one.readMs - other.readMs)) {
    atMs = Math.max(atMs, readMs) + 1;
    const period = periods.find(({ fromMs, untilMs }) => atMs >= fromMs && atMs <= untilMs);
    const sinceFailureMs = period === undefined ? Infinity : atMs - period.fromMs;
    const resultMs = service({
      atMs,
      ageMs: atMs - writtenMs,
      number,
      failure: period?.failure ?? null,
      sinceFailureMs,
    });
    partitions[partition]?.push({ topic: 'orders', partition, offset: number, writtenMs, resultMs });
  }
  return { partitions, unmatchedResults: [], hasOtherInputs: false, periods, lostRecords: [], readMs: endMs + 3000 };
}

const keeps =
  (accepts: (input: Handled) => boolean): Service =>
  (input) =>
    accepts(input) ? input.atMs : null;
const dropsIn = (...failures: number[]): Service =>
  keeps(({ failure, sinceFailureMs }) => !failures.includes(failure ?? -1) || sinceFailureMs > 1000);
const evidenceOf = (service: Service): InputEvidence => drill(seededRandom('example'), service);
const countsOf = (judgement: InputJudgement | null): readonly number[] =>
  judgement?.failures.map(({ count }) => count) ?? [];

describe('a service that drops results as failures begin', () => {
  const evidence = evidenceOf(dropsIn(1, 3, 5));
  const counts = countsOf(judgeInputs(evidence));

  test('is accused, and each dropped input is listed with its failure', () => {
    const judgement = judgeInputs(evidence);
    const dropped = evidence.partitions.flat().filter(({ resultMs }) => resultMs === null);
    expect(judgement?.isCertain).toBe(true);
    expect(counts.flatMap((count, failure) => (count > 0 ? failure : []))).toEqual([1, 3, 5]);
    const listed = judgement?.failures.flatMap(({ places }) => places.map(({ offset }) => offset));
    expect(new Set(listed)).toEqual(new Set(dropped.map(({ offset }) => offset)));
  });

  test('has its latest drops awaited, and not forgotten, if an earlier result was written 30 s late', () => {
    const drops = dropsIn(1, 8);
    const late = evidenceOf((input) => (input.number === 100 ? input.atMs + 30_000 : drops(input)));
    const dropped = late.partitions.flat().filter(({ resultMs }) => resultMs === null).length;
    const { 1: first, 8: last } = judgeInputs(late)?.failures ?? [];
    expect(last).toMatchObject({ count: 0, awaited: dropped - (first?.count ?? 0) });
    expect(last?.awaited).toBeGreaterThan(0);
    expect(judgeInputs({ ...late, readMs: late.readMs + 60_000 })?.failures[8]).toMatchObject({
      count: last?.awaited,
      awaited: 0,
    });
  });

  test('is not accused of results that the brokers lost', () => {
    const lostRecords = counts.map((count, failure) => ({ failure, least: count, most: count }));
    const judgement = judgeInputs({ ...evidence, lostRecords });
    expect(judgement?.isCertain).toBe(false);
    expect(judgement?.failures).toEqual(periods.map(({ failure }) => ({ failure, count: 0, awaited: 0, places: [] })));
  });

  test('is not accused while the number of its lost results has no upper bound', () => {
    const lostRecords = periods.map(({ failure }) => ({ failure, least: 0, most: null }));
    const judgement = judgeInputs({ ...evidence, lostRecords });
    expect([judgement?.isCertain, countsOf(judgement)]).toEqual([false, counts]);
  });

  test('is not accused if it may join its inputs with other records', () => {
    expect(judgeInputs({ ...evidence, hasOtherInputs: true })?.isCertain).toBe(false);
  });

  test('is not accused if results that name no input appear only during failures', () => {
    expect(judgeInputs({ ...evidence, unmatchedResults: [[33_000]] })?.isCertain).toBe(false);
    expect(judgeInputs({ ...evidence, unmatchedResults: [[5000, 33_000]] })?.isCertain).toBe(true);
  });

  test('is accused although it began to read after the first inputs', () => {
    const service = dropsIn(1, 3, 5);
    const judgement = judgeInputs(evidenceOf((input) => (input.atMs < 3000 ? null : service(input))));
    expect([judgement?.isCertain, countsOf(judgement)]).toEqual([true, counts]);
  });

  test('gets no figure if an input outside the failures has no result either', () => {
    const service = dropsIn(1, 3, 5);
    expect(judgeInputs(evidenceOf((input) => (input.number === 30 ? null : service(input))))).toBeNull();
  });
});

test('drops in a single failure are thin evidence', () => {
  const judgement = judgeInputs(evidenceOf(dropsIn(4)));
  expect(judgement?.isCertain).toBe(false);
  expect(countsOf(judgement)[4]).toBeGreaterThan(0);
});

test('a service whose results end gets no figure', () => {
  expect(judgeInputs(evidenceOf(keeps(({ atMs }) => atMs < 100_000)))).toBeNull();
});

test('results are not missing while earlier ones took as long', () => {
  const retries: Service = ({ atMs, sinceFailureMs }) => {
    const resultMs = sinceFailureMs < 1000 ? atMs + 90_000 : atMs;
    return resultMs < endMs ? resultMs : null;
  };
  expect(countsOf(judgeInputs(evidenceOf(retries)))).toEqual(periods.map(() => 0));
});

const between = (random: Random, least: number, most: number): number => least * (most / least) ** random.next();
const harmless: Readonly<Record<string, (random: Random) => Service>> = {
  'a filter': (random) => {
    const share = between(random, 0.001, random.next() < 0.5 ? 0.005 : 0.9);
    return keeps(() => random.next() >= share);
  },
  'a filter of bursts': (random) => {
    let left = 0;
    return keeps(() => (left = random.next() < 0.002 ? 2 + random.below(20) : left - 1) <= 0);
  },
  'a drifting filter': (random) => {
    const [peakMs, share] = [random.below(endMs), between(random, 0.01, 0.9)];
    return keeps(({ atMs }) => random.next() >= share * (1 - Math.abs(atMs - peakMs) / 20_000));
  },
  'a filter by age': (random) => {
    const ageMsMax = between(random, 100, stallMs);
    const hasInputTimestamps = random.next() < 0.3;
    return ({ atMs, ageMs }) => (ageMs > ageMsMax ? null : atMs - (hasInputTimestamps ? ageMs : 0));
  },
  'a limit per second': (random) => {
    const [limit, phaseMs] = [between(random, 10, 30), random.below(1000)];
    let [second, count] = [0, 0];
    return keeps(({ atMs }) => {
      const current = Math.floor((atMs + phaseMs) / 1000);
      [second, count] = [current, current === second ? count + 1 : 1];
      return count <= limit;
    });
  },
  'a token bucket': (random) => {
    const [perMs, capacity] = [between(random, 0.01, 0.05), between(random, 5, 25)];
    let [tokens, lastMs] = [capacity, 0];
    return keeps(({ atMs }) => {
      [tokens, lastMs] = [Math.min(capacity, tokens + (atMs - lastMs) * perMs), atMs];
      return tokens >= 1 && --tokens >= 0;
    });
  },
};

describe('in seeded drills', () => {
  const seeds = Array.from({ length: Number(process.env['HIGHWATER_INPUT_SEEDS'] ?? 40) }, (_, seed) => seed);
  const listAccused = (name: string, create: (random: Random) => Service): readonly number[] =>
    seeds.filter((seed) => {
      const random = seededRandom(name, seed);
      return judgeInputs(drill(random, create(random)))?.isCertain;
    });

  test.each(Object.entries(harmless))('%s is never accused', (name, create) => {
    expect(listAccused(name, create)).toEqual([]);
  });

  test('a service that drops results in four failures is accused', () => {
    expect(listAccused('drops', () => dropsIn(0, 2, 4, 7))).toEqual(seeds);
  });
});

describe('an aimed kill', () => {
  /** At each of these failures, the service is killed directly after it has committed one input. */
  function killAt(failures: readonly number[], service: Service, isLost: boolean): InputEvidence {
    const evidence = evidenceOf(service);
    const [own = [], ...others] = evidence.partitions;
    const last = periods.map(({ failure, fromMs }) =>
      failures.includes(failure) ? own.find(({ writtenMs }) => writtenMs > fromMs + 10_000) : undefined,
    );
    const withExits = periods.map((period, index) => {
      const exit = { wallMs: period.fromMs + 10_000, commits: new Map([['orders-0', (last[index]?.offset ?? 0) + 1]]) };
      return { ...period, exits: last[index] === undefined ? [] : [exit] };
    });
    const inputs = own.map((input) => (isLost && last.includes(input) ? { ...input, resultMs: null } : input));
    return { ...evidence, periods: withExits, partitions: [inputs, ...others] };
  }
  const relay = keeps(() => true);

  test('is certain if one input is lost in each of two, and a doubt after only one', () => {
    expect(judgeInputs(killAt([7], relay, true))).toMatchObject({ isCertain: false });
    const judgement = judgeInputs(killAt([7, 8], relay, true));
    expect([judgement?.isCertain, countsOf(judgement)]).toEqual([true, [0, 0, 0, 0, 0, 0, 0, 1, 1]]);
  });

  test('accuses neither a filter, nor a service that skips other inputs after its restart', () => {
    const filter = keeps(({ number }) => number % 20 > 0);
    expect(judgeInputs(killAt([7, 8], filter, true))).toBeNull();
    const skipsOld = keeps(({ failure, ageMs }) => (failure ?? 0) < 7 || ageMs < 5000);
    const judgement = judgeInputs(killAt([7, 8], skipsOld, false));
    expect(judgement?.isCertain).toBe(false);
    expect(judgement?.failures.filter(({ isAtExit }) => isAtExit)).toEqual([]);
  });
});
