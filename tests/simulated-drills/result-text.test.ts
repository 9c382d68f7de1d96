// Checks that the text of a result states each fact once, and that its causes claim no more than they explain.

import { expect, test } from 'vitest';
import { assertDefined } from '../../main/core/assert.ts';
import { planDrill } from '../../main/drills/plan-drill.ts';
import { briefVerdictText, verdictText } from '../../main/drills/report/verdict-text.ts';
import { simulateDrill } from '../../main/host/simulation/simulate-drill.ts';
import { library } from './library.ts';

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
  const run = await simulateDrill({ plan: library.find('lost-answers'), seed: 1 });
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
