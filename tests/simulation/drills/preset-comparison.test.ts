// Checks the comparison of the Presets screen with the real presets: its simulated failures and its marked code.

import { expect, test } from 'vitest';
import type { ObservedProducer } from '../../../main/contract/observed-producers.ts';
import { simulateRequest } from '../../../main/host/simulation/simulate-request.ts';
import { judgeProducer } from '../../../main/producers/judge-producer.ts';
import { PresetCatalog, toPresetView } from '../../../main/producers/preset-catalog.ts';
import {
  toObservedSide,
  writeComparisonDrill,
  type Sides,
} from '../../../renderer/features/producers/compared-sides.ts';
import { writeFixDrill } from '../../../renderer/features/producers/fix/simulated-fix.ts';
import { describeSideEffects, findLanguage, markCode } from '../../../renderer/features/producers/marked-code.ts';
import {
  generateProducerSnippet,
  snippetLanguages,
} from '../../../renderer/features/cluster/connect-client/client-snippets.ts';

const preset = (name: string) => toPresetView(new PresetCatalog(null).find(name));
const requests = { clientId: 'billing', acks: 1, isIdempotent: false, software: null };
const weakTopic = { replicas: 3, minInSyncReplicas: 1 };
const producer: ObservedProducer = {
  ...requests,
  ...weakTopic,
  key: 'billing',
  topic: 'invoices',
  library: null,
  libraryTitle: null,
  fix: null,
  firstSeenMs: 0,
  runCount: 1,
  timeoutMs: 30_000,
  isConnected: true,
  verdict: judgeProducer(requests, { ...weakTopic, allowsUncleanElection: false }),
  preset: preset('leader-only'),
};

async function simulate(sides: Sides) {
  const { run } = await simulateRequest({ source: writeComparisonDrill(sides), seed: 1 });
  expect(run.verdict.failure).toBeNull();
  return run.verdict.producers;
}

test.each([
  ['leader-only', 'lost', 'durable'],
  ['fire-and-forget', 'lost', 'throughput'],
  ['no-idempotence', 'duplicated', 'low-latency'],
  ['no-retries', 'failed', 'kafka-defaults'],
] as const)('the preset %s shows %s records, while %s delivers each record once', async (unsafe, risk, safe) => {
  const [ofSafe, ofUnsafe] = await simulate([preset(safe), preset(unsafe)]);
  expect(ofSafe).toMatchObject({ lost: 0, duplicated: 0, reordered: 0, failed: 0 });
  expect(ofUnsafe?.[risk]).toBeGreaterThan(0);
});

test('a safe preset loses records too if the producer’s topic has a minimum ISR of 1', async () => {
  const outcomes = await simulate([preset('durable'), toObservedSide(producer)]);
  expect(outcomes.map(({ lost }) => lost > 0)).toEqual([true, true]);
});

test('a producer with acks=1 loses records on a topic with one replica, and none with its fix', async () => {
  const topic = { replicas: 1, minInSyncReplicas: 1 };
  const verdict = judgeProducer(requests, { ...topic, allowsUncleanElection: false });
  const fix = { isIdempotent: true } as ObservedProducer['fix'];
  const { run } = await simulateRequest({ source: writeFixDrill({ ...producer, ...topic, verdict, fix }, 1), seed: 1 });
  expect(run.verdict.failure).toBeNull();
  expect(run.verdict.producers.map(({ lost }) => lost > 0)).toEqual([true, false]);
});

test.each(snippetLanguages)('the $label code marks the observed differences, and no assumed one', ({ id }) => {
  const options = {
    bootstrap: 'localhost:1',
    topic: 'acks',
    preset: preset('throughput'),
    security: null,
    registry: null,
  };
  const { lines, unmarked } = markCode(generateProducerSnippet(id, options), [
    options.preset,
    toObservedSide(producer),
  ]);
  const marked = lines.flatMap(({ differences }) => differences.map(({ name }) => name)).sort();
  expect(describeSideEffects(generateProducerSnippet(id, options))).toMatch(
    id === 'node' ? /moves the keys/ : /moves the keys.*the lz4 codec/,
  );
  // franz-go has only an option that disables idempotence.
  expect(marked).toEqual(id === 'go' ? ['acks'] : ['acks', 'enable.idempotence']);
  expect(unmarked).toHaveLength(id === 'go' ? 1 : 0);
});

test('the language follows the name that the library reports', () => {
  const names = [
    'apache-kafka-java',
    'confluent-kafka-javascript',
    'confluent-kafka-python',
    'kgo',
    'librdkafka',
    null,
  ];
  const languages = names.map((software) => findLanguage({ software, library: null }));
  expect(languages).toEqual(['java', 'node', 'python', 'go', 'kcat', null]);
});
