import { expect, test } from 'vitest';
import { buildDrill, type ServiceSketch } from '../../../../main/service-drill/common/drills.test-kit.ts';
import { toFailureRow, toServiceDrillRow, withLiveResult } from './run-rows.ts';

test('the row of a failure in progress follows its live result', () => {
  const saved = {
    runId: 'failure.7',
    title: 'A cut',
    startedWallMs: 7,
    summary: '3 lost',
    tone: 'lost',
    bar: [],
  } as const;
  const row = toFailureRow(saved, { id: 'shop', name: 'shop' });
  const result = {
    startWallMs: 7,
    summary: '29 lost',
    sentences: [],
    caveat: '',
    hasLoss: true,
    mayHaveLoss: false,
    clients: [],
  };
  expect(withLiveResult(row, [{ ...result, isFinal: false }]).summary).toBe('29 lost');
  expect(withLiveResult(row, [{ ...result, startWallMs: 8, isFinal: false }])).toBe(row);
});

test('a repetition is undecided only if a doubt remains', () => {
  const repetition = { drillId: 'services.1', failures: [{ kind: 'restart', brokerIds: [1], names: ['a'] }] } as const;
  const label = (service: Partial<ServiceSketch>, problem: string | null = null): string =>
    toServiceDrillRow(buildDrill([{ name: 'a', ...service }], { repetition, problem }), { id: 'x', name: 'x' }).status;
  expect(label({})).toBe('None failed');
  expect(label({ effects: { restart: { lost: { least: 3, most: 3 } } } })).toBe('Failed');
  expect(label({ effects: { restart: { lost: { least: 0, most: 3 } } } })).toBe('Undecided');
  expect(label({ hadTraffic: false })).toBe('Undecided');
  expect(label({}, 'The drill was stopped.')).toBe('Undecided');
});
