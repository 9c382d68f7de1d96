// Builds finished drills for tests. By default, every service meets one failure of each kind unharmed.

import type { DrilledService, FailureKind, ServiceDrill, ServiceEffect } from '../../contract/service-drill.ts';
import { none } from '../../core/interval.ts';

const kinds = ['restart', 'crash', 'cut', 'freeze'] as const;

export type ServiceSketch = Partial<DrilledService> & {
  readonly name: string;
  readonly effects?: Partial<Record<FailureKind, Partial<ServiceEffect>>>;
};

export function buildDrill(sketches: readonly ServiceSketch[], facts: Partial<ServiceDrill> = {}): ServiceDrill {
  const services = sketches.map(({ effects: _effects, ...service }, id): DrilledService => ({
    id,
    readTopics: [],
    writtenTopics: ['orders'],
    processIds: [100 + id],
    presence: 'present',
    hadTraffic: true,
    metKinds: kinds,
    producers: [],
    inputs: null,
    ...service,
  }));
  const failures = kinds.map((kind, index) => ({
    kind,
    brokerIds: [1 + (index % 3)],
    runIds: [`failure.${1000 + index}`],
    state: 'finished' as const,
    effects: sketches.map(({ effects }, serviceId): ServiceEffect => ({
      serviceId,
      wasMet: true,
      hasLostCoordinator: false,
      lost: none,
      duplicated: none,
      fetchedAgain: null,
      waitedMs: none,
      exitCount: 0,
      absence: null,
      waitAdvice: null,
      ...effects?.[kind],
    })),
  }));
  return {
    drillId: 'services.1000',
    startedWallMs: 1000,
    elapsedMs: 280_000,
    phase: 'over',
    profile: 'laptop',
    engine: undefined,
    criteria: { names: [], maxWaitMs: null, isStrict: false, unchecked: [] },
    kinds,
    services,
    failures,
    upcoming: [],
    problem: null,
    ...facts,
  };
}
