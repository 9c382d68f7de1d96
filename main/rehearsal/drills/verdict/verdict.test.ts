import { expect, test } from 'vitest';
import { planDrill } from '../plan-drill.ts';
import { computeVerdict } from './verdict.ts';

/** Returns the verdict of a run that has no clients and read no logs. */
function verdictWithoutLogs(topics: string) {
  const text = `{ name: idle, title: Idle, teaches: Nothing., story: Nothing., topics: ${topics}, steps: [wait: 1s] }`;
  return computeVerdict({
    plan: planDrill(text, 'idle.yaml'),
    prefix: '',
    originMs: 0,
    failure: null,
    logs: [],
    clients: {
      producers: new Map(),
      groups: new Map(),
      copiers: new Map(),
      programs: new Map(),
      registrars: new Map(),
      history: [],
      marks: [],
    },
    steps: [],
    samples: [],
    events: [],
    deltas: [],
    predictions: [],
    incident: null,
    timeoutsMs: undefined,
  });
}

test('a drill without topics can pass', () => {
  expect(verdictWithoutLogs('{}')).toMatchObject({ passed: true, measures: { violations: 0 } });
});

test('a drill whose topics were not read back fails with an unknown number of violations', () => {
  const verdict = verdictWithoutLogs('{ orders: { partitions: 1 } }');
  expect(verdict).toMatchObject({ passed: false, measures: { violations: null } });
});
