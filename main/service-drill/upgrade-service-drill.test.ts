import { expect, test } from 'vitest';
import { atLeast, exactly, upTo } from '../core/interval.ts';
import { buildDrill } from './common/drills.test-kit.ts';
import { summarizeDrill } from './common/reports.ts';
import { upgradeServiceDrill, type StoredServiceDrill } from './upgrade-service-drill.ts';

/** A service of version 0.14 that reads and writes, with this outcome of its comparison in the network cut. */
const relay = (inCut: object = {}, comparison: object = {}) => ({
  readTopics: ['orders'],
  writtenTopics: ['payments'],
  inputs: {
    isCertain: false,
    inputTopics: ['orders'],
    outputTopics: ['payments'],
    failures: [0, 1, 2, 3].map((failure) => ({
      failure,
      places: [],
      count: 0,
      awaited: 0,
      ...(failure === 2 && inCut),
    })),
    ...comparison,
  },
});
const sink = { readTopics: ['payments'], writtenTopics: [] };
const inCut = (effect: object) => ({ effects: { cut: effect } });
const [certain, byCount, accepted] = [{ isCertain: true }, { isByCount: true }, { unchecked: ['shop'] }];

function open(sketch: object, criteria: object = {}) {
  const drill = buildDrill([{ name: 'shop', ...sketch }]);
  const services = drill.services.map((each) => ({ isUnobservable: false, ...each }));
  const stored = { ...drill, services, criteria: { ...drill.criteria, ...criteria } } as StoredServiceDrill;
  return upgradeServiceDrill(stored);
}

// prettier-ignore
test.each<[object, object, string]>([
  [{}, {}, 'passed'],
  [relay(), {}, 'passed'],
  [relay({ count: 7 }, certain), {}, 'failed'],
  [relay({ count: 7 }, certain), accepted, 'failed'],
  [relay({ count: 10, awaited: 6 }, certain), {}, 'failed'],
  [relay({ count: 1 }), {}, 'undecided'],
  [relay({ count: 1 }), accepted, 'passed'],
  [{ ...relay({ count: 1 }), effects: { freeze: { mayHaveExpired: true } } }, accepted, 'passed'],
  [relay({ awaited: 6 }), {}, 'undecided'],
  [relay({}, byCount), {}, 'passed'],
  [relay({ repeated: 13, hasFurtherResults: true }, byCount), {}, 'passed'],
  [relay({ repeated: 13, hasFurtherResults: true }, byCount), { isStrict: true }, 'failed'],
  [relay({ count: 8 }, byCount), {}, 'undecided'],
  [relay({ surplus: 3, hasFurtherResults: true }, byCount), {}, 'undecided'],
  [relay({}, { uncomparedTopics: ['refunds'] }), {}, 'undecided'],
  [relay({}, { uncomparedTopics: ['refunds'] }), accepted, 'passed'],
  [{ ...relay(), repeatedResults: [0, 0, 78, 0], hasCheck: true }, {}, 'passed'],
  [{ ...sink, ...inCut({ duplicated: null }), repeatedResults: [0, 0, 78, 0], hasCheck: true }, { isStrict: true }, 'failed'],
  [{ ...relay(), ...inCut({ rejected: upTo(16), mayHaveExpired: true }) }, {}, 'passed'],
  [{ ...relay({ hasFurtherResults: true }, byCount), ...inCut({ mayHaveExpired: true }) }, {}, 'undecided'],
  [inCut({ mayHaveExpired: true }), {}, 'undecided'],
  [inCut({ mayHaveExpired: true }), accepted, 'passed'],
  [sink, {}, 'undecided'],
  [sink, accepted, 'passed'],
  [{ ...sink, ...inCut({ mayHaveExpired: true }) }, accepted, 'undecided'],
  [{ ...sink, isUnobservable: true, metKinds: [] }, accepted, 'undecided'],
])('case %#: a drill of 0.14 keeps its verdict, also after it has been saved again', (sketch, criteria, verdict) => {
  const drill = open(sketch, criteria);
  expect(summarizeDrill(drill).services[0]?.verdict).toBe(verdict);
  expect(upgradeServiceDrill(drill)).toEqual(drill);
});

test('a drill of 0.14 keeps its figures, and its repeated results stay a lower bound', () => {
  const repeating = { ...relay({ count: 7 }, certain), repeatedResults: [0, 0, 78, 0] };
  expect(summarizeDrill(open(repeating)).services).toMatchObject([
    { comparison: 'byKey', withoutResult: exactly(7), duplicated: atLeast(78) },
  ]);
  expect(summarizeDrill(open(relay({ hasFurtherResults: true }, byCount))).services).toMatchObject([
    { comparison: 'byCount', withoutResult: exactly(0) },
  ]);
});
