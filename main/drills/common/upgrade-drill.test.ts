import * as v from 'valibot';
import { expect, test } from 'vitest';
import { upgradeDrillSource } from './upgrade-drill.ts';
import { savedWhatIfSchema } from './what-if/saved-what-if.ts';

test.each([
  ['steps: [pause: broker 1, hold: 500]', 'steps: [{ freeze: broker 1 }, { wait: 500 }]'],
  ['steps:\r\n  - { after: 1s, cut: broker 1 } # Cut.\r\n', 'steps:\r\n  - { after: 1s, cutOff: broker 1 } # Cut.\r\n'],
  ['incident: { cure: [powerLoss: broker 1] }', 'incident: { cure: [{ powerOff: broker 1 }] }'],
  ['steps: [holdMessage: { api: Fetch, answer: false }]', 'steps: [{ hold: { api: Fetch } }]'],
  ['steps: [holdMessage: { api: Fetch, answer: true }]', 'steps: [{ hold: { api: Fetch, message: answer } }]'],
  ['{"steps": [{"fullDisk": "broker 1"}]}', '{"steps": [{diskFull: "broker 1"}]}'],
])('upgrades %j', (source, expected) => {
  expect(upgradeDrillSource(source)).toBe(expected);
});

test.each([
  'steps: [hold: { api: Fetch, to: broker 1 }]',
  'topics: { error: {} }\nsteps: [{ wait: 1s, note: "cut: this" }]',
  'steps: [{ pause: broker 1, freeze: broker 2 }]',
  'steps: [cut: [',
])('leaves %j as it is', (source) => {
  expect(upgradeDrillSource(source)).toBe(source);
});

test('a saved what-if is read with the current names', () => {
  const changes = [
    { kind: 'act', atMs: 5, step: 'cut: broker 2' },
    { kind: 'replace', index: 0, verb: 'pause' },
  ];
  const session = { title: 'Title', source: 'steps: [powerLoss: broker 1]', seed: 1, changes };
  const saved = { session, state: 'passed', status: '', summary: '', startedWallMs: 0, elapsedMs: 0 };
  expect(v.parse(savedWhatIfSchema, saved).session).toMatchObject({
    source: 'steps: [{ powerOff: broker 1 }]',
    changes: [{ step: 'cutOff: broker 2' }, { verb: 'freeze' }],
  });
});
