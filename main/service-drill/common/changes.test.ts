import { expect, test } from 'vitest';
import type { MissingCause } from '../../contract/unanswered-inputs.ts';
import { listSoftware } from '../../probe/common/program-library.ts';
import { listDrillChanges, nameServices } from './changes.ts';
import { buildDrill, type ServiceSketch } from './drills.test-kit.ts';
import { describePlan } from './headline.ts';
import { renderReport } from './reports.ts';

/** Returns a drill of services that stay in their groups in a deploy, each with the given libraries. */
function buildDeploy(softwareByName: Record<string, string[] | undefined>) {
  const effects = { restart: { session: { timeoutMs: 45_000, isOwnTimeout: true } } };
  const sketches = Object.entries(softwareByName).map(([name, software]): ServiceSketch => ({
    name,
    effects,
    ...(software && { software }),
  }));
  const drill = buildDrill(sketches);
  const serviceNames = Object.keys(softwareByName);
  const deploys = drill.failures.slice(0, 1).map((each) => ({ ...each, kind: 'deploy' as const, serviceNames }));
  return { ...drill, failures: deploys };
}

test('each service gets the code of its own library, and any other gets only the rule', () => {
  const changes = listDrillChanges(
    buildDeploy({ a: ['kgo'], b: ['apache-kafka-java'], c: ['confluent-kafka-dotnet'], d: undefined }),
  ).filter(({ advice }) => advice === 'Close its consumer when it receives SIGTERM.');
  expect(changes.map((each) => [nameServices(each), each.code.map(({ title }) => title)])).toEqual([
    ['a', ['franz-go']],
    ['b', ['Java', 'Spring Boot']],
    ['c and d', []],
  ]);
});

test('a service that is known to use Spring gets only the code for Spring', () => {
  const drill = buildDeploy({ a: ['apache-kafka-java'] });
  const services = drill.services.map((each) => ({ ...each, usesSpring: true }) as const);
  const titles = listDrillChanges({ ...drill, services }).flatMap(({ code }) => code.map(({ title }) => title));
  expect(titles).toEqual(['Spring Boot']);
});

test('the advice for missing traffic points to the declared traffic, instead of asking for some', () => {
  const drill = buildDrill([{ name: 'a', metKinds: [] }]);
  const [change] = listDrillChanges({ ...drill, criteria: { ...drill.criteria, traffic: ['load'] } });
  expect(change?.advice).toBe('The traffic comes from load, whose output may show why it paused or did not arrive.');
});

test('the exported page has the code as text', () => {
  const { text } = renderReport({ drill: buildDeploy({ a: ['kafkajs'] }), previous: null }, 'html');
  expect(text).toMatch(/In KafkaJS:.*\nconst pending.*\n.*async \(\) =&gt; \{\n {2}await consumer\.stop/);
});

test('KafkaJS is known by its default client id, and Kafka Streams does not count as the Java client', () => {
  const software = { name: 'apache-kafka-java', version: '4.3.1' };
  expect(listSoftware([{ clientId: 'kafkajs', software: null }])).toEqual(['kafkajs']);
  expect(listSoftware([{ clientId: 'billing', software: null }])).toEqual([]);
  expect(listSoftware([{ clientId: 'billing', software }])).toEqual([software.name]);
  expect(listSoftware([{ clientId: 'billing-StreamThread-1-consumer', software }])).not.toContain(software.name);
});

test('the code for a producer with acks=1 comes with its rule, its price and the reason for a loop', () => {
  const fixLines = ['for (const message of messages)'];
  const producer = {
    key: 'a',
    topic: 'orders',
    acks: 1,
    isIdempotent: false,
    outcome: 'loses',
    reason: '',
    fixLines,
  } as const;
  const [change] = listDrillChanges(buildDrill([{ name: 'a', software: ['kafkajs'], producers: [producer] }]));
  expect(change?.settings).toEqual(fixLines);
  expect(change?.advice).toMatch(
    /^Wait for all in-sync replicas\. Writes then take longer.* Send one message at a time/,
  );
});

test.each([
  ['laptop', 'three to eight'],
  ['kafka', 'about ten'],
] as const)('a plan without traffic states the usual duration for the profile %s', (profile, minutes) => {
  const drill = buildDrill([{ name: 'a', hadTraffic: false }], { profile, upcoming: [] });
  expect(describePlan({ drill, obstacles: [] }).summary).toContain(`That usually takes ${minutes} minutes.`);
});

function adviseOnMissing(cause: MissingCause, facts: Partial<ServiceSketch>) {
  const failures = [{ failure: 1, count: 4, awaited: 0, places: [], cause }];
  const inputs = { isCertain: true, failures };
  const [change] = listDrillChanges(
    buildDrill([{ name: 'a', readTopics: ['orders'], evidence: 'byKey', inputs, ...facts }]),
  );
  return `${change?.observation} ${change?.advice}`;
}

test.each([
  ['cases@laptop (github.com/segmentio/kafka-go)', null, 'FetchMessage'],
  ['faststream-0.6.3', { name: 'aiokafka', version: '0.15' }, 'NACK_ON_ERROR'],
])(
  'a service with the client id %s that sends nothing gets its own fix, and its sends are not blamed',
  (clientId, software, fix) => {
    const facts = { writtenTopics: [], hasCheck: true, software: listSoftware([{ clientId, software }]) } as const;
    const text = adviseOnMissing('unstored', facts);
    expect(text).toContain(fix);
    expect(text).not.toMatch(/send|broker/);
  },
);

test('the words of a fix agree with its code', () => {
  expect(adviseOnMissing('committedFirst', { software: ['kafkajs'] })).toContain(
    'await producer.send() inside eachMessage',
  );
});

test('a reader without a group that skips inputs gets the advice to join one', () => {
  expect(adviseOnMissing('skipped', { lacksGroup: true })).toMatch(/never fetched them\. Read in a consumer group/);
});
