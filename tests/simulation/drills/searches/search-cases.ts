// Nine known ways to harm a Kafka client, which a search must find without a hint. The last three come from public
// questions: confluentinc/librdkafka#2275, apache/kafka#22233 and Dabz/kafka-boom-boom#7.

import type { Schedule } from '../../../../main/drills/common/explore/schedules.ts';
import type { HarmKind } from '../../../../main/drills/common/explore/subject.ts';

export type KnownCase = {
  readonly name: string;
  readonly source: string;
  readonly harm: HarmKind;
  readonly measure: string;
  readonly schedule: Schedule;
};

export const design = ({
  cluster = 'controllers: 1',
  topic = 'replicas: [[1, 2, 3]]',
  minimum = 2,
  preset = 'durable',
  extra = '',
}) =>
  `name: design
title: A design
cluster: { ${cluster} }
topics: { orders: { ${topic}, configs: { min.insync.replicas: ${minimum} } } }
producers: { app: { topic: orders, preset: ${preset} } }
steps: [wait: 1s]
${extra}`;

export const withGroup = 'groups: { billing: { topic: orders } }';
const loss = { harm: 'lost', measure: 'lost.app' } as const;
const stop = { harm: 'writes', measure: 'writesUnavailableMs.app' } as const;

// prettier-ignore
export const knownCases: readonly KnownCase[] = [
  { name: 'acks=1 and an isolated leader', source: design({ preset: 'leader-only' }), ...loss,
    schedule: [{ kind: 'isolate', target: 1 }] },
  { name: 'lost responses without idempotence', source: design({ preset: 'no-idempotence' }), harm: 'duplicated', measure: 'duplicated.app',
    schedule: [{ kind: 'loseResponses', target: 1 }] },
  { name: 'a leader that reaches only its controller', source: design({}), ...stop,
    schedule: [{ kind: 'loseFollowers', target: 1 }] },
  { name: 'two replicas with a minimum of 1', source: design({ topic: 'replicas: [[1, 2]]', minimum: 1 }), ...loss,
    schedule: [{ kind: 'kill', target: 2 }, { kind: 'powerOff', target: 1 }] },
  { name: 'three replicas with a minimum of 1', source: design({ minimum: 1 }), ...loss,
    schedule: [{ kind: 'loseFollowers', target: 1 }, { kind: 'powerOff', target: 1 }] },
  { name: 'the last replica standing', source: design({}), ...loss,
    schedule: [{ kind: 'kill', target: 2 }, { kind: 'kill', target: 3 }, { kind: 'powerOff', target: 1 }] },
  { name: 'an offsets topic with one replica', harm: 'reads', measure: 'commitsUnavailableMs.billing',
    source: design({ cluster: 'offsetsReplicas: [2]', extra: withGroup }),
    schedule: [{ kind: 'kill', target: 2 }] },
  { name: 'acks=1 in a planned restart', source: design({ cluster: '', preset: 'leader-only' }), ...loss,
    schedule: [{ kind: 'slowRestart', target: 1 }] },
  { name: 'two sites', source: design({ cluster: 'brokers: 4, controllers: 3, racks: [east, west]', topic: 'replicationFactor: 4' }), ...stop,
    schedule: [{ kind: 'powerOff', target: 'east' }] },
];
