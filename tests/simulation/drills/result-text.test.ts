// Checks that the text of a result states each fact once, and that its causes claim no more than they explain.

import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { briefVerdictText, verdictText } from '../../../main/drills/report/verdict-text.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { library } from './library/library.ts';
import { simulateBundledDrill } from './shared-runs.ts';

async function simulate(sections: string) {
  const run = await simulateDrill({ plan: planDrill(`name: text\ntitle: Text\n${sections}`, 'text.yaml'), seed: 1 });
  const verdict = assertDefined(run.verdict, 'the verdict');
  expect(verdict.failure).toBeNull();
  return { verdict, brief: briefVerdictText(verdict), full: verdictText(verdict) };
}

test('a loss with two causes counts the records of each', async () => {
  const { verdict, brief } = await simulate(`cluster: { brokers: 2, controllers: 1 }
topics: { t: { leadBy: broker 1, configs: { min.insync.replicas: 1, unclean.leader.election.enable: true } } }
producers: { p: { topic: t, preset: leader-only, rate: 20 } }
steps:
  - wait: 1s
  - cutOff: { of: broker 1, from: broker 2 }
  - wait: 500ms
  - kill: broker 1
  - wait: { newLeader: t-0 }
  - heal: all
  - start: broker 1
  - wait: { inSync: { of: t, size: 2 } }
  - stop: broker 1
  - wait: 3s
  - kill: broker 2
  - start: broker 1
  - wait: 3s`);
  const counts = [...brief.matchAll(/For (\d+) of them/g)].map(([, count]) => Number(count));
  expect(counts, brief).toHaveLength(2);
  expect(counts.reduce((sum, count) => sum + count)).toBe(verdict.measures['lost']);
  expect(brief).toMatch(/^FINISHED .*unclean election.*acks=1/s);
  expect(verdict.passed).toBe(true);
});

test('duplicates are stated once, and their ids and the general notes only on request', async () => {
  const { run } = await simulateBundledDrill(library.find('lost-answers'));
  const verdict = assertDefined(run.verdict, 'the verdict');
  expect(briefVerdictText(verdict).match(/duplicate|more than once/g)).toHaveLength(1);
  for (const detail of ['plain#', 'Java client']) {
    expect(verdictText(verdict)).toContain(detail);
    expect(briefVerdictText(verdict)).not.toContain(detail);
  }
});

test('a pause that the clean-up ended has one length, and a warning stays visible', async () => {
  const { brief, full } = await simulate(`cluster: { brokers: 1, configs: { min.insync.replica: 1 } }
topics: { t: {} }
producers: { p: { topic: t, rate: 20 } }
steps: [wait: 1s, kill: broker 1, wait: 4s]
expect: { writesUnavailableMs: { atMost: 1000 } }`);
  const lengths = [...full.matchAll(/paused[^.\n]* for (?:≥ )?([\d.]+ m?s)/g)].map(([, length]) => length);
  expect(lengths, full).toEqual(['4.0 s', '4.0 s']);
  expect(brief).toMatch(/^FAILED .*After broker 1 was killed, producer “p” was paused on t-0 for 4\.0 s, until/);
  expect(brief).toMatch(/✗ writesUnavailableMs: [\d,]+ ms, including [\d,]+ ms after the last step/);
  expect(brief).toMatch(/Warning: .*min\.insync\.replica\b/);
});

test('a group that cannot commit leads with its own failure, and not with an earlier one that was repaired', async () => {
  const { brief } = await simulate(`cluster: { brokers: 2, controllers: 1, configs: { min.insync.replicas: 2 } }
topics: { t: { configs: { min.insync.replicas: 1 } } }
producers: { p: { topic: t, rate: 10 } }
groups: { g: { topic: t } }
steps:
  - slowDisk: { of: broker 1, by: 5ms }
  - heal: all
  - wait: 3s
  - hold: { api: Fetch, from: broker 2, to: broker 1, client: broker-2-fetcher, for: 10m }
  - hold: { api: Fetch, from: broker 1, to: broker 2, client: broker-1-fetcher, for: 10m }
  - wait: 10s
expect: { commitsUnavailableMs: { atMost: 5s } }`);
  expect(brief).toMatch(/^FAILED .*After broker 1 stopped replicating to broker 2.*group “g” was unable to commit/);
  expect(brief).toContain('Its partition of __consumer_offsets had fewer in-sync replicas');
});

const withClients = (preset: string): string => `topics: { t: { partitions: 3, configs: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, preset: ${preset}, rate: 50 } }
groups: { g: { topic: t } }`;

test('an injected error is not explained by the state that its name implies', async () => {
  const { verdict, full } = await simulate(`${withClients('durable')}
steps:
  - wait: 1s
  - failRequests: { of: leader of t-0, api: Produce, code: NOT_ENOUGH_REPLICAS }
  - wait: 2s
  - heal: all
  - failRequests: { of: leader of t-1, api: Fetch, code: OFFSET_OUT_OF_RANGE, count: 6 }
  - wait: 2s`);
  expect(verdict.causes?.['writesUnavailableMs.p']).toMatch(/^An injected error .* t-0 had enough in-sync replicas/);
  expect(full).toContain('It got OFFSET_OUT_OF_RANGE, so it followed auto.offset.reset');
  expect(full).not.toMatch(/fewer in-sync|no longer in the log/);
});

test('a lasting outage leads with a client, and counts the offline partitions', async () => {
  const { brief } = await simulate(`${withClients('durable')}
steps: [wait: 1s, kill: broker 1, wait: 2s, start: broker 1, wait: 2s, freeze: [broker 2, broker 3], wait: 4s]`);
  expect(brief).toMatch(/^FINISHED .*After brokers 2 and 3 were frozen, producer “p” was paused on 3 partitions/);
  expect(brief).toContain('• 3 partitions were offline for 4.0 s, until the clean-up.');
  expect(brief).not.toContain('resume');
});

test('the tally leaves out the implicit expectation about violations', async () => {
  const { verdict, brief } = await simulate(`${withClients('durable')}\nsteps: [wait: 1s]\nexpect: { lost: 1 }`);
  expect(brief).toContain('0 of 1 expectation held.');
  expect(verdict.expectations.map(({ measure }) => measure)).toEqual(['lost', 'violations']);
});

test('a group is not paused while only a replaced leader receives records', async () => {
  const { verdict } = await simulate(`${withClients('leader-only')}
steps: [wait: 2s, cutOff: { of: leader of t-1, from: brokers }, wait: 4s, heal: all, wait: 1s]`);
  const election = assertDefined(
    verdict.elections.find(({ of }) => of === 't-1'),
    'the election',
  );
  const pause = assertDefined(
    verdict.gaps.findLast(({ client, partition }) => client === 'g' && partition === 't-1'),
    'the pause',
  );
  expect(election.discoveryMs).toBeGreaterThan(2000);
  expect(Math.abs(pause.toMs - election.decidedAtMs)).toBeLessThan(250);
  expect(verdict.measures['readDelayMs.g']).toBeLessThan(1000);
});

test('an interrupted drill is labelled as stopped, unless it violated a guarantee', async () => {
  const { verdict } = await simulate('topics: { t: {} }\nsteps: [wait: 100ms]');
  const stopped = { ...verdict, passed: false, isStopped: true, failure: 'the run was stopped' };
  for (const text of [briefVerdictText(stopped), verdictText(stopped)]) {
    expect(text).toMatch(/^STOPPED /);
    expect(text).not.toMatch(/failed/i);
  }
  expect(briefVerdictText({ ...stopped, violations: ['A record was lost.'] })).toMatch(/^FAILED /);
  expect(briefVerdictText({ ...stopped, isStopped: false, failure: 'a step timed out' })).toMatch(/^FAILED /);
});
