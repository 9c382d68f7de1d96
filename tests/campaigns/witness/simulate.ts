// Runs a scenario as a simulated drill, and returns the measures of its verdict.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { planDrill } from '../../../main/drills/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { createOffsetsTopic } from './admin.ts';
import {
  brokerConfigs,
  controllerId,
  hasStep,
  startsLate,
  type Scenario,
  type Settings,
  type Step,
} from './scenarios.ts';

const topic = 'orders';
/** About the size of the values that the real clients send. */
const valueBytes = 32;

function toDrillSteps(step: Step, { groups }: Scenario): object[] {
  switch (step[0]) {
    case 'wait':
      return [{ wait: `${step[1]}s` }];
    case 'setMinIsr':
      return [{ config: { topic, set: { 'min.insync.replicas': step[1] } } }];
    case 'addPartitions':
      return [{ addPartitions: { of: topic, to: step[1] } }, { wait: '1s' }];
    case 'reassign':
      return [{ reassign: { of: topic, to: step[1].map((id) => `broker ${id}`) } }];
    case 'startProducer':
      return [{ startProducer: step[1] }];
    case 'recreateTopic':
      return [{ recreateTopic: topic }];
    case 'crashMembers':
      return Object.keys(groups).map((name) => ({ crashMember: name }));
    case 'abandonTransaction':
      return [{ crashCopier: 'job' }];
    case 'loseResponses':
      return [{ cutOff: { of: `broker ${step[1]}`, from: 'clients', direction: 'out' } }];
    case 'restart':
      return [{ restart: `broker ${step[1]}` }, { wait: { inSync: { of: topic, size: 3 } } }, { wait: '1s' }];
    default:
      return [{ [step[0]]: `${step[1] === controllerId ? 'controller' : 'broker'} ${step[1]}` }];
  }
}

const mapClients = (clients: Scenario['groups'], convert: (settings: Settings) => object) =>
  Object.fromEntries(Object.entries(clients).map(([name, settings]) => [name, convert(settings)]));

function writeDrill(scenario: Scenario): string {
  const { name, partitions, replicas, topicConfigs, linkDelayMs, rate } = scenario;
  const hasCopier = hasStep(scenario, 'abandonTransaction');
  const members = hasStep(scenario, 'crashMembers') ? 2 : 1;
  const placement = { leadBy: 'broker 1', ...(replicas.includes(3) ? {} : { without: 'broker 3' }) };
  const producers = mapClients(scenario.producers, (settings) => {
    return { topic, rate, valueBytes, preset: 'kafka-defaults', settings, atStart: false };
  });
  const groups = mapClients(
    scenario.groups,
    ({ 'isolation.level': isolation, 'group.protocol': protocol, ...settings }) => {
      return { topic, members, isolation, protocol, settings };
    },
  );
  return JSON.stringify({
    name,
    title: name,
    cluster: {
      profile: 'kafka',
      controllers: 1,
      deadHosts: 'silent',
      configs: brokerConfigs,
      ...(linkDelayMs > 0 && { linkDelay: `${linkDelayMs}ms` }),
    },
    topics: {
      [topic]: { partitions, replicationFactor: replicas.length, configs: topicConfigs, ...placement },
      ...(hasCopier && { input: {} }),
    },
    producers: { ...producers, ...(hasCopier && { feed: { topic: 'input', rate: 1 } }) },
    groups,
    ...(hasCopier && { copiers: { job: { from: 'input', to: topic, mode: 'exactly-once' } } }),
    steps: [
      // The groups form first, so that one with `latest` skips nothing at its start.
      ...Object.keys(groups).map((of) => ({ wait: { groupStable: { of, members } } })),
      { wait: '500ms' },
      ...Object.keys(producers).flatMap((each) => (startsLate(scenario, each) ? [] : { startProducer: each })),
      ...scenario.steps.flatMap((step) => toDrillSteps(step, scenario)),
    ],
  });
}

export async function simulateScenario(scenario: Scenario, seed: number) {
  let preparation = Promise.resolve();
  const { verdict } = await simulateDrill({
    plan: planDrill(writeDrill(scenario), `${scenario.name}.yaml`),
    seed,
    // A drill file cannot place the coordinator.
    onStart: (_, cluster) => {
      const { bootstrap } = cluster;
      const client = new ClusterClient({ runtime: cluster.createClientRuntime(), bootstrap, clientId: 'admin' });
      preparation = createOffsetsTopic(client, scenario.offsetsReplicas).finally(() => client.close());
    },
  });
  await preparation;
  if (verdict?.failure !== null) throw new Error(`${scenario.name} did not finish: ${verdict?.summary}`);
  return verdict;
}
