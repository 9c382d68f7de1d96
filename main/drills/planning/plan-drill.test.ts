import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { DrillFileError } from '../file-format/parse-drill-file.ts';
import { planDrill } from './plan-drill.ts';

const catalog = fileURLToPath(new URL('../catalog/', import.meta.url));

describe('the drill library', () => {
  const files = readdirSync(catalog);

  test('has at least sixteen valid drills, each named after its file', () => {
    expect(files.length).toBeGreaterThanOrEqual(16);
    for (const file of files) {
      const plan = planDrill(readFileSync(`${catalog}${file}`, 'utf8'), file);
      expect(`${plan.name}.yaml`).toBe(file);
      if (plan.incident !== null) continue;
      expect(plan.expectations.length).toBeGreaterThan(0);
      expect(plan.questions.length).toBeGreaterThan(0);
    }
  });

  test('has on-call exercises at every difficulty level, each with a different root cause', () => {
    const plans = files.map((file) => planDrill(readFileSync(`${catalog}${file}`, 'utf8'), file));
    const incidents = plans.filter(({ incident }) => incident !== null);
    expect(incidents.length).toBeGreaterThanOrEqual(8);
    expect(new Set(incidents.map(({ level }) => level)).size).toBe(3);
    expect(new Set(incidents.map(({ incident }) => incident?.cause)).size).toBe(incidents.length);
  });
});

describe('a drill file', () => {
  const file = (steps: string, extraSettings = '') => `name: mine
title: Mine
teaches: Something.
story: Something happens.
topics: { payments: { partitions: 2 } }
producers: { checkout: { topic: payments${extraSettings} } }
steps:
${steps}
`;
  const problemsOf = (text: string): string => {
    try {
      planDrill(text, 'mine.yaml');
      return '';
    } catch (error) {
      if (!(error instanceof DrillFileError)) throw error;
      return error.problems.join('\n');
    }
  };

  test.each([
    ['  - kil: leader of payments-0', 'line 8', 'did you mean "kill"?'],
    ['  - wait: { newleader: payments-0 }', 'line 8', 'did you mean "newLeader"?'],
    ['  - kill: leader of payments-7', 'line 8', 'payments has 2 partitions'],
    ['  - kill: broker 4', 'line 8', 'brokers 1 to 3'],
    ['  - wait: 1s\nexpect: { losst: 0 }', 'line 9', 'did you mean "lost"?'],
    ['  - wait: 1s\ngroups: { billing: { members: 1 } }', 'line 9', 'groups.billing.topic is missing'],
    ['  - kill: leader of payment-0', 'line 8', 'there is no topic "payment" (known: payments)'],
    ['  - kill: victim', 'line 8', 'no earlier step has `as`'],
    ['  - wait: 1s\n    as: victim\n  - kill: victim', 'line 10', 'does not act on a single broker'],
    [
      '  - heal:\n    as: victim\n  - cutOff: { of: broker 1, from: victim }',
      'line 10',
      'does not act on a single broker',
    ],
    ['  - kill: [broker 1, broker 4]', 'line 8', 'brokers 1 to 3'],
    ['  - kill: []', 'line 8', 'at least one broker'],
    ['  - kill: [broker 1, broker 2]\n    as: victim', 'line 9', 'this step lists several'],
    ['  - kill: The Leader', 'line 8', 'is not a role'],
    ['  - wait: 1s\n  - wait: soon', 'line 9', 'expected a duration like 250ms'],
    ['  - wait: 1s\n    kill: broker 1', 'line 8', 'write two steps'],
    ['  - slowDisk: { of: broker 1 }', 'line 8', 'it needs by or write'],
    ['  - hold: { api: Fetsch, to: broker 1 }', 'line 8', 'did you mean Fetch?'],
    ['  - clockSkew: { of: broker 1, by: soon }', 'line 8', 'expected an offset like 10s or -2m'],
    ['  - delay: { of: broker 1, by: 20m }', 'line 8', 'the delay in ms must be 0 to 600000'],
    ['  - wait: { newLeader: payments-7 }', 'line 8', 'payments has 2 partitions'],
    ['  - wait: { acknowledged: { by: nobody, more: 1 } }', 'line 8', 'there is no producer "nobody"'],
    ['  - wait: 1s\nexpect: { luck: 1 }', 'line 9', 'there is no measure "luck"'],
    ['  - wait: 1s\nexpect: { recordsLost: 0 }', 'line 9', 'this drill has no programs; did you mean "lost"?'],
    ['  - wait: 1s\nexpect: { skipped.checkout: 0 }', 'line 9', 'is a producer; did you mean "lost.checkout"?'],
    ['  - wait: 1s\nexpect: { maxLag: 0 }', 'line 9', 'add one under `groups`'],
    ['  - wait: 1s\nexpect: { repairMs: 0 }', 'line 9', 'only in a drill with an `incident` section'],
    ['  - wait: 1s\nexpect: { lost: { atMost: 5s } }', 'line 9', 'must be a number, not "5s"'],
    ['  - wait: 1s\nexpect: { lost: { atMots: 5 } }', 'line 9', 'did you mean "atMost"?'],
    ['  - wait: 1s\nexpect: { lost: { atLeast: 5, atMost: 1 } }', 'line 9', 'atLeast is greater than atMost'],
    ['  - wait: [', 'line', 'flow'],
    [
      '  - wait: 1s\nincident: { cause: { kind: quota, at: nobody }, why: It is., well: [{ answered: { by: checkout, within: 1s } }], signals: [{ when: { newController: true }, sees: a, screen: b }], cure: [{ wait: 1s }] }',
      'line 9',
      'there is no client "nobody" (known: checkout)',
    ],
  ])('rejects %j with the line and the reason', (steps, line, expectedText) => {
    const problems = problemsOf(file(steps));
    expect(problems).toContain(line);
    expect(problems.toLowerCase()).toContain(expectedText.toLowerCase());
  });

  test.each([
    ['cutOff: { of: broker 1, from: clients, direction: out }', 'Drop traffic from broker 1 to its clients'],
    ['cutOff: { of: broker 1 }', 'Cut broker 1 off from the other brokers'],
    ['delay: { of: broker 1, by: 2s }', 'Delay traffic between broker 1 and the other brokers by 2 s'],
    [
      'loss: { of: broker 1, from: [broker 2, clients], percent: 5, direction: in }',
      'Lose 5 % of traffic from broker 2 and its clients to broker 1',
    ],
    [
      'bandwidth: { of: broker 1, from: broker 2, bytesPerSecond: 9000, direction: out }',
      'Limit traffic from broker 1 to broker 2 to 9000 bytes/s',
    ],
    [
      'hold: { api: Produce, from: clients, to: broker 1, message: answer, for: 5s }',
      'Hold the response to the next Produce from a client to broker 1 for up to 5 s',
    ],
    [
      'flap: { of: broker 1, from: clients, every: 500ms }',
      'Cut and restore traffic between broker 1 and its clients every 500 ms',
    ],
    [
      'hold: { api: Fetch, from: checkout, to: broker 1 }',
      'Hold the next Fetch from checkout to broker 1 for up to 30 s',
    ],
    [
      'failRequests: { of: broker 1, api: Produce, code: REQUEST_TIMED_OUT, client: checkout, count: 2, fail: response }',
      'Make broker 1 fail 2 Produce responses to checkout with REQUEST_TIMED_OUT',
    ],
    ['freeze: [broker 1, active controller]', 'Freeze broker 1 and the active controller'],
    ['diskFull: broker 1', 'Fill the disk of broker 1'],
    ['slowDisk: { of: broker 1, write: 5ms }', 'Slow the disk of broker 1: each write takes 5 ms more'],
    ['diskError: { of: broker 1, on: [sync] }', 'Fail every sync on the disk of broker 1'],
    ['clockSkew: { of: broker 1, by: -2m }', 'Set the clock of broker 1 back by 120 s'],
  ])('generates a readable description for the fault step %s', (step, text) => {
    expect(planDrill(file(`  - ${step}`), 'mine').steps[0]?.text).toBe(text);
  });

  test.each([
    '  - wait: 1s\n    as: unused',
    '  - kill: broker 1\n    as: victim\n  - wait: 1s\n    as: victim\n  - start: victim',
  ])('accepts `as` on a step without a broker if no later action depends on it: %j', (steps) => {
    expect(problemsOf(file(steps))).toBe('');
  });

  test("accepts Kafka's producer setting names, but rejects an unknown preset or an idempotent producer with acks=1", () => {
    const hold = '  - wait: 1s';
    const [producer] = planDrill(file(hold, ', settings: { linger.ms: 20, retries: 3 }'), 'mine').producers;
    expect(producer?.settings).toMatchObject({ lingerMs: 20, retries: 3, acks: 'all', requestTimeoutMs: 1500 });
    expect(problemsOf(file(hold, ', preset: fast'))).toContain('there is no preset "fast"');
    expect(problemsOf(file(hold, ', settings: { acks: 1 }'))).toContain('needs acks: all');
  });
});

test('a duration can be given in hours', () => {
  const plan = planDrill(
    JSON.stringify({ name: 'long', title: 'Long', topics: { orders: {} }, steps: [{ wait: '5h' }] }),
    'long.yaml',
  );
  expect(plan.steps[0]).toMatchObject({ action: { kind: 'pause', forMs: 18_000_000 } });
});
