import { expect, test } from 'vitest';
import type { ServiceDrill } from '../contract/service-drill.ts';
import { exactly } from '../core/interval.ts';
import { SimulatedWorld } from '../runtime/simulated/simulated-world.ts';
import { buildDrill } from './common/drills.test-kit.ts';
import { summarizeDrill } from './common/reports.ts';
import { buildDrillTable } from './common/result-table.ts';
import { ServiceDrillStore } from './drill-store.ts';

function openStore(...drills: Partial<ServiceDrill>[]) {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/cluster');
  const store = new ServiceDrillStore(disk, '/cluster/failures');
  for (const [index, facts] of drills.entries())
    store.save({ ...buildDrill([{ name: 'shop' }]), drillId: `services.${index}`, startedWallMs: index, ...facts });
  return new ServiceDrillStore(disk, '/cluster/failures');
}

test('a drill is compared with the latest whole one, and a repetition with the drill that it repeats', () => {
  const repetition = { drillId: 'services.1', failures: [] };
  const store = openStore({}, { problem: 'The drill was stopped.' }, { repetition }, {});
  expect(store.get('services.3').previous?.drillId).toBe('services.0');
  expect(store.get('services.2').previous?.drillId).toBe('services.1');
});

test('a drill from 0.13 keeps its verdicts and its amber pauses', () => {
  const { services: rows, failures } = buildDrill([
    { name: 'notifier', readTopics: ['payments'], effects: { cut: { waitedMs: exactly(9000) } } },
  ]);
  const services = rows.map((each) => ({ ...each, isUnobservable: false }));
  const criteria = { names: [], maxWaitMs: null, isStrict: false } as unknown as ServiceDrill['criteria'];
  const compared = openStore({ services, failures, criteria }).get('services.0');
  expect(summarizeDrill(compared.drill)).toMatchObject({
    verdict: 'passed',
    services: [{ comparison: 'leftUnchecked' }],
  });
  expect(buildDrillTable(compared).rows[0]?.cells[2]?.tone).toBe('degraded');
});
