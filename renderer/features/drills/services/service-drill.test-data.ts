// Drills of a shop with four services, for the tests of the page.

import { toPlannedFailure } from '../../../../main/contract/service-drill.ts';
import type {
  DrilledFailure,
  DrilledService,
  BrokerFailureKind,
  ServiceDrill,
  ServiceEffect,
} from '../../../../main/contract/service-drill.ts';
import { exactly } from '../../../../main/core/interval.ts';

const kinds = ['restart', 'crash', 'cut', 'freeze'] as const;

const buildService = (id: number, name: string, changes: Partial<DrilledService>): DrilledService => ({
  id,
  name,
  readTopics: [],
  writtenTopics: [],
  processIds: [100 + id],
  presence: 'present',
  hadTraffic: true,
  metKinds: kinds,
  producers: [],
  inputs: null,
  ...changes,
});

const listPlaces = (from: number, length: number) =>
  Array.from({ length }, (_, index) => ({ topic: 'orders', partition: index % 3, offset: from + index }));

const services = [
  buildService(0, 'OrderService', {
    writtenTopics: ['orders'],
    producers: [
      {
        key: 'orders-producer',
        topic: 'orders',
        acks: 1,
        isIdempotent: false,
        outcome: 'loses',
        reason: 'With acks=1, a leader acknowledges records that no follower has.',
        fixLines: ['acks=all', 'enable.idempotence=true'],
      },
    ],
  }),
  buildService(1, 'payment_service', {
    readTopics: ['orders'],
    writtenTopics: ['payments'],
    evidence: 'byKey',
    inputs: {
      isCertain: true,
      failures: [0, 0, 7, 0, 4].map((count, failure) => ({
        failure,
        count,
        awaited: 0,
        places: listPlaces(failure * 100, count),
        cause: 'unsent',
      })),
    },
  }),
  buildService(2, 'notifier', { readTopics: ['payments'], obstacle: 'noResults' }),
  buildService(3, 'audit', { readTopics: ['refunds'], hadTraffic: false, metKinds: [] }),
];

function buildFailure(
  index: number,
  kind: BrokerFailureKind,
  lost: number,
  waitsMs: readonly number[],
): DrilledFailure {
  const effects = waitsMs.map((waitedMs, serviceId): ServiceEffect => ({
    serviceId,
    wasMet: true,
    hasLostCoordinator: serviceId === 2 && kind === 'crash',
    lost: serviceId === 2 ? null : exactly(serviceId === 0 ? lost : 0),
    duplicated: serviceId === 2 ? null : exactly(0),
    fetchedAgain: null,
    waitedMs: exactly(waitedMs),
    exitCount: 0,
    absence: null,
    waitAdvice: null,
  }));
  return { kind, brokerIds: [1 + (index % 3)], runIds: [`failure.${index}`], state: 'finished', effects };
}

export const failedDrill: ServiceDrill = {
  drillId: 'services.5000',
  startedWallMs: 5000,
  elapsedMs: 280_000,
  phase: 'over',
  profile: 'laptop',
  engine: undefined,
  criteria: { names: [], maxWaitMs: null, isStrict: false, unchecked: [] },
  kinds,
  services,
  failures: [
    buildFailure(0, 'restart', 0, [0, 0, 2100]),
    buildFailure(1, 'crash', 0, [1600, 1400, 29_000]),
    buildFailure(2, 'cut', 99, [0, 5400, 9700]),
    buildFailure(3, 'freeze', 100, [15_500, 15_000, 14_600]),
    buildFailure(4, 'freeze', 1, [1000, 1000, 1000]),
  ],
  upcoming: [],
  problem: null,
};

export const plannedDrill: ServiceDrill = {
  ...failedDrill,
  drillId: 'services.9000',
  startedWallMs: 9000,
  phase: 'waiting',
  services: services.map((service) => ({ ...service, metKinds: [], inputs: null })),
  failures: [],
  upcoming: failedDrill.failures.map((each) => toPlannedFailure(each)),
};

/** The drill after the fixes, during its last failure. */
export const runningDrill: ServiceDrill = {
  ...plannedDrill,
  phase: 'failing',
  services: services.map((service) => ({
    ...service,
    producers: service.producers.map((producer) => ({ ...producer, acks: -1 })),
    inputs: null,
  })),
  failures: [
    ...failedDrill.failures.slice(0, 2),
    buildFailure(2, 'cut', 0, [15_600, 14_300, 12_900]),
    { ...buildFailure(3, 'freeze', 0, []), state: 'running' },
  ],
  upcoming: [],
};
