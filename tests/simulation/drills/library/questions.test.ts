// Runs public questions about Kafka's failures as drills, and checks the results that a user reads in the terminal.

import { describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../main/core/assert.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { verdictText } from '../../../../main/drills/report/verdict-text.ts';
import { defaultRunLimits } from '../../../../main/drills/planning/run-limits.ts';
import { simulateDrill, type SimulatedDrillOptions } from '../../../../main/host/simulation/simulate-drill.ts';

type Sections = Partial<Record<'cluster' | 'topic' | 'producer' | 'group' | 'extra', string>>;

const plan = (steps: string, { cluster = '', topic = '', producer = 'rate: 20', group, extra = '' }: Sections) =>
  planDrill(
    `name: question
title: Question
cluster: { ${cluster} }
topics: { t: { ${topic} } }
producers: { p: { topic: t, ${producer} } }
groups: { ${group === undefined ? '' : `g: { topic: t, ${group} }`} }
steps: [${steps}]
${extra}`,
    'question.yaml',
  );

async function ask(steps: string, sections: Sections = {}, options: Partial<SimulatedDrillOptions> = {}) {
  const run = await simulateDrill({ plan: plan(steps, sections), seed: 1, ...options });
  const verdict = assertDefined(run.verdict, 'the verdict');
  return { ...verdict, steps: run.steps, text: verdictText(verdict) };
}

test.each(['kafka-defaults', 'no-retries'])('a %s producer splits a batch that is too large', async (preset) => {
  const { measures } = await ask('wait: 3s', {
    topic: 'configs: { max.message.bytes: 2000 }',
    producer: `preset: ${preset}, rate: 30, valueBytes: 600, settings: { linger.ms: 500, compression.type: none }`,
  });
  expect(measures).toMatchObject({ failed: 0, lost: 0, duplicated: 0, violations: 0 });
  expect(measures['acknowledged']).toBeGreaterThan(80);
});

describe('the consumer', () => {
  test.each(['hangMember: g', 'work: { of: g, perRecord: 6s }'])(
    'leaves at its poll interval after %s',
    async (step) => {
      const { measures, text } = await ask(`wait: 3s, ${step}, wait: 15s`, {
        producer: 'rate: 5',
        group: 'members: 2, maxPollInterval: 3s, settings: { auto.commit.interval.ms: 2000 }',
      });
      expect(text).toContain('exceeded its max.poll.interval.ms of 3 s');
      expect(measures['deliveredAgain']).toBeGreaterThan(0);
      expect(measures['readsUnavailableMs']).toBeGreaterThan(2000);
      expect(measures['readsUnavailableMs']).toBeLessThan(8000);
    },
  );

  test('has not caught up if only the clean-up drains its lag', async () => {
    const { text } = await ask('work: { of: g, perRecord: 500ms }, wait: 5s', { group: '' });
    expect(text).toMatch(/had not caught up when the producers stopped.*not drained by the end/s);
  });

  test('counts the records that it skipped before it first joined', async () => {
    const { measures, text } = await ask('wait: 4s', { cluster: 'profile: kafka', group: 'offsetReset: latest' });
    expect(text).toContain(`It began reading after ${measures['skipped']} records had been written`);
  });

  test.each(['classic', 'consumer'])(
    'detects the truncation of a permitted unclean election (%s)',
    async (protocol) => {
      const { measures, text } = await ask(
        'wait: 2s, { stop: follower of t-0, as: behind }, wait: 3s, kill: leader of t-0, start: behind, wait: 2s',
        {
          cluster: 'controllers: 1',
          topic: 'replicationFactor: 2, configs: { min.insync.replicas: 1, unclean.leader.election.enable: true }',
          group: `protocol: ${protocol}`,
        },
      );
      expect(measures).toMatchObject({ deliveredAgain: 0, skipped: 0, violations: 0 });
      expect(text).toMatch(/^FINISHED .*became the leader without them in an unclean election/s);
    },
  );

  test('repeats the records since its last automatic commit after a crash', async () => {
    const { measures, text } = await ask('wait: 12s, crashMember: g, addMember: g, wait: 10s', {
      cluster: 'profile: kafka',
      group: 'settings: { session.timeout.ms: 6000 }',
    });
    expect(measures['deliveredAgain']).toBeGreaterThan(60);
    expect(measures['deliveredAgain']).toBeLessThanOrEqual(100);
    expect(text).toMatch(/commits every 5 s.*session timeout of 6 s.*behave like Kafka’s Java client/s);
  });

  test.each([
    ['latest', true],
    ['earliest', false],
  ])('with auto.offset.reset=%s, skipping the start of added partitions is %s', async (reset, isSkipping) => {
    const { measures } = await ask('wait: 1s, startProducer: p, wait: 1s, addPartitions: { of: t, to: 3 }, wait: 12s', {
      producer: 'rate: 20, atStart: false',
      group: `settings: { auto.offset.reset: ${reset} }`,
    });
    expect(Number(measures['skipped']) > 0).toBe(isSkipping);
    expect(Number(measures['consumed']) + Number(measures['skipped'])).toBe(measures['acknowledged']);
  });

  test.each([
    ['settings: { auto.commit.intervall.ms: 1 }', 'auto.commit.interval.ms'],
    ['settings: { request.timeout.ms: 5s }', 'whole number'],
    ['settings: { heartbeat.interval.ms: 9000 }', 'lower than session.timeout.ms'],
    ['protocol: consumer, settings: { session.timeout.ms: 9000 }', 'group.consumer.session.timeout.ms'],
  ])('rejects %s', (group, advice) => {
    expect(() => plan('wait: 1s', { group })).toThrow(advice);
  });
});

describe('realistic failures', () => {
  test.for([
    ['100ms', undefined],
    ['5s', 'No replica could take over, because the quorum had no majority.'],
  ])('a quorum loss of %s is the cause of an outage only if it is a main part of it', async ([length, cause]) => {
    const freeze = '{ freeze: follower of t-0, as: frozen }';
    const { causes } = await ask(`wait: 1s, ${freeze}, kill: leader of t-0, wait: ${length}, resume: frozen, wait: 5s`);
    expect(causes?.['offlineMs']).toBe(cause);
  });

  test('clients wait for their request timeout after a silent death, and other files state that they do not', async () => {
    const steps = 'wait: 4s, powerOff: leader of t-0, wait: 35s';
    const sections = { cluster: 'profile: kafka, controllers: 1', producer: 'rate: 5', group: '' };
    const silent = await ask(steps, { ...sections, cluster: `${sections.cluster}, deadHosts: silent` });
    expect(silent.measures['writesUnavailableMs']).toBeGreaterThan(29_000);
    expect(silent.measures['readsUnavailableMs']).toBeGreaterThan(29_000);
    expect(silent.text).toContain('until its request.timeout.ms of 30 s expired');
    const closing = await ask(steps, sections);
    expect(closing.measures['writesUnavailableMs']).toBeLessThan(12_000);
    expect(closing.text).toContain('A real power loss leaves them open');
  });

  test.each([
    ['controllerRacks: spread', 'the quorum had no majority', true],
    ['controllerRacks: [east, west, north]', 'took over', false],
    ['', 'The controllers are in no rack', false],
  ])('the loss of one of two sites with "%s" reports "%s"', async (key, phrase, isOffline) => {
    const { text } = await ask('wait: 1s, powerOff: rack east, wait: 5s', {
      cluster: `brokers: 4, controllers: 3, racks: [east, west], ${key}`,
      topic: 'replicationFactor: 4, leadBy: rack east',
    });
    expect(text).toContain(phrase);
    expect(/offline for [\d.]+ s, until the clean-up/.test(text)).toBe(isOffline);
  });

  test.each([1, 2, 3])('a planned restart loses acks=1 records over links with a delay (seed %i)', async (seed) => {
    const { text } = await ask(
      'wait: 300ms, rollingRestart: { between: { inSync: { of: t, size: 3 } } }',
      { cluster: 'linkDelay: 2ms', topic: 'partitions: 3', producer: 'preset: leader-only, rate: 1000' },
      { seed },
    );
    expect(text).toContain('With acks=1, a leader acknowledged them alone');
  });
});

describe('the answer', () => {
  test('names a group without a coordinator', async () => {
    const { text } = await ask('wait: 2s, kill: coordinator of g, wait: 5s', {
      cluster: 'configs: { offsets.topic.replication.factor: 1 }',
      group: '',
    });
    expect(text).toMatch(/unable to commit offsets for [\d.]+ s, until the clean-up.*\n?.*has only one replica/);
  });

  test('names records that failed but were written, and counts their outage as one', async () => {
    const { text, measures } = await ask(
      'wait: 1s, cutOff: { of: leader of t-0, from: clients, direction: out }, wait: 9s, heal: all, wait: 1s',
      { producer: 'rate: 20, settings: { delivery.timeout.ms: 5000, request.timeout.ms: 2000 }' },
    );
    expect(text).toMatch(/delivery.timeout.ms of 5 s expired.*got an error for 5 records that are in the log/s);
    expect(measures['writesUnavailableMs']).toBeGreaterThan(8900);
  });

  test('names the follower for which the readers of acks=1 records wait', async () => {
    const { text } = await ask(
      'wait: 2s, delay: { of: broker 3, from: broker 1, by: 150ms }, wait: 3s, heal: all, wait: 1s',
      { topic: 'leadBy: broker 1', producer: 'preset: leader-only, rate: 20', group: '' },
    );
    expect(text).toContain('only when every in-sync replica has it');
  });

  test('counts the records that a full buffer kept from being sent', async () => {
    const { measures, text } = await ask('wait: 1s, cutClientsOff: leader of t-0, wait: 4s, heal: all', {
      producer: 'rate: 100, valueBytes: 1000, settings: { buffer.memory: 65536 }',
    });
    expect(Number(measures['sent']) + Number(measures['unsent'])).toBeGreaterThan(495);
    expect(text).toMatch(/could not send \d+ records.*\sIts buffer.memory was full/);
  });
});

describe('the machinery of a drill', () => {
  test.each([
    [{ recordsPerProducer: 30 }, 'limit of 30 records'],
    [{ simulatedLogMegabytes: 0.01 }, 'lower rate or valueBytes'],
    [{ durationMs: 2000 }, 'limit of 2 s'],
  ])('fails a run that reaches the limit %o', async (limit, phrase) => {
    const { passed, summary } = await ask(
      'wait: 5s',
      { extra: 'expect: { lost: 0 }' },
      { limits: { ...defaultRunLimits, ...limit } },
    );
    expect([passed, summary]).toEqual([false, expect.stringContaining(phrase)]);
  });

  test.each(['wait: 6s', 'stop: broker 3, wait: 6s'])(
    'does not count a group’s start-up as a stall in [%s]',
    async (steps) => {
      const { measures } = await ask(steps, { cluster: 'profile: kafka', topic: 'leadBy: broker 1', group: '' });
      expect(measures['readsUnavailableMs']).toBe(0);
    },
  );

  test('lists its clean-up, and does not report it as a recovery', async () => {
    const { steps, summary } = await ask('wait: 1s, kill: broker 2, wait: 3s', {
      topic: 'replicationFactor: 1, leadBy: broker 2',
    });
    expect(steps.at(-1)).toMatchObject({ text: 'Clean up: start broker 2', isCleanUp: true });
    expect(summary).toMatch(/No expectations: .*offline for [\d.]+ s, until the clean-up;/);
  });

  test('calls a run disturbed if the computer slept', async () => {
    const { text } = await ask(
      'wait: 2s',
      {},
      {
        onStart: (_, cluster) => {
          const { clock } = cluster.createClientRuntime();
          clock.at(clock.monotonicMs() + 1000, () =>
            cluster.supervisor.record({ kind: 'cluster.suspended', durationMs: 60_000 }),
          );
        },
      },
    );
    expect(text).toMatch(/^DISTURBED .*the computer was busy or asleep/);
  });
});
