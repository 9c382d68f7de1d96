import { expect, test } from 'vitest';
import type { DrillRunRecord } from '../contract/drill-views.ts';
import type { ProbeReport } from '../contract/probe-views.ts';
import { SimulatedWorld } from '../runtime/simulated/simulated-world.ts';
import { planDrill } from '../drills/planning/plan-drill.ts';
import { createProbeArchiveHandlers } from './probe-archive.ts';
import { ProbeStore } from './probe-store.ts';
import { buildProbeTrialId } from '../drills/saved-runs/run-file.ts';
import { createProgramPlan } from '../drills/program-under-test/program-plan.ts';

test('keeps the ten newest probe reports and their recordings, and does not delete unrelated files', () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/probes');
  disk.writeFileAtomic('/probes/notes.txt', Buffer.from('mine'));
  const kept = new ProbeStore(disk, '/probes');
  const plan = createProgramPlan('program', { command: ['node'], from: 'orders' });
  const report = {
    outcome: 'undecided',
    findings: [],
    warnings: [],
    command: ['node'],
    moments: [],
    notTried: [],
    failure: null,
  } as unknown as ProbeReport;
  const runOf = (runId: string) =>
    ({ runId, steps: [], samples: [], marks: [], deltas: [], events: [] }) as unknown as DrillRunRecord;
  // Simulate a crash by saving a run without a report. This run must be deleted too.
  kept.recordings.write('probe.a0.0', runOf('probe.a0.0'));
  for (let number = 10; number < 22; number++) {
    const runId = buildProbeTrialId(`b${number}`, 0);
    kept.recordings.write(runId, runOf(runId));
    kept.save(`b${number}`, { report, plan, partitions: 2 });
  }
  expect(kept.list().map(({ probeId }) => probeId)).toEqual(Array.from({ length: 10 }, (_, index) => `b${21 - index}`));
  const runs = disk.list('/probes').filter((name) => name.startsWith('probe.'));
  expect(runs).toHaveLength(10);
  expect(runs[0]).toContain('.b12.');
  expect(disk.exists('/probes/notes.txt')).toBe(true);
});

test('if the disk is full, keeps the unsaved report in memory until the next report is stored', () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk } = world.runtimeFor(1);
  const kept = new ProbeStore(disk, '/probes');
  const plan = createProgramPlan('program', { command: ['node'], from: 'orders' });
  const reportOf = (failure: string) =>
    ({ findings: [], warnings: [], command: ['node'], moments: [], notTried: [], failure }) as unknown as ProbeReport;
  const keep = (probeId: string) => kept.save(probeId, { report: reportOf(`of ${probeId}`), plan, partitions: 2 });
  keep('b1');
  const originalCapacity = world.disk(1).capacityBytes;
  world.disk(1).capacityBytes = world.disk(1).usedBytes;
  const run = { runId: buildProbeTrialId('b2', 0), steps: [], samples: [], marks: [], deltas: [], events: [] };
  kept.recordings.write(run.runId, run as unknown as DrillRunRecord);
  keep('b2');
  expect(kept.list().map(({ probeId }) => probeId)).toEqual(['b2', 'b1']);
  expect(kept.read('b2').report.failure).toBe('of b2');
  world.disk(1).capacityBytes = originalCapacity;
  keep('b3');
  expect(kept.list().map(({ probeId }) => probeId)).toEqual(['b3', 'b1']);
});

test('a saved probe has only the names of its variables, and one of an earlier version loses their values', async () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const env = { DB_PASSWORD: 'made-up', TOPIC: 'all-orders', BROKERS: '{bootstrap}' };
  const plan = {
    name: 'program',
    command: ['node'],
    from: 'all-orders',
    to: 'invoices',
    file: '/shop/highwater.yaml',
    env,
  };
  const findings = [{ title: 'Exits', why: 'It printed: bad password made-up', advice: '', moments: [] }];
  const report = {
    service: 'billing',
    command: ['node'],
    from: 'all-orders',
    to: null,
    findings,
    moments: [],
    notTried: [],
    failure: 'It ended.',
  };
  const store = new ProbeStore(disk, '/probes');
  const run = { runId: 'probe.a.0', steps: [], samples: [], marks: [{ text: 'made-up' }], deltas: [], events: [] };
  store.recordings.write(run.runId, run as unknown as DrillRunRecord);
  const earlier = { format: 'highwater-probe/1', report, plan, partitions: 2 };
  disk.writeFileAtomic('/probes/a.hwprobe.json', Buffer.from(JSON.stringify(earlier)));
  const readFolder = () => disk.list('/probes').map((name) => Buffer.from(disk.readFile(`/probes/${name}`)).toString());

  expect(store.list()).toMatchObject([{ probeId: 'a', from: 'all-orders' }]);
  expect(readFolder().join()).not.toContain('made-up');
  expect(store.recordings.read(run.runId).marks).toMatchObject([{ text: '${DB_PASSWORD}' }]);
  const { text } = await createProbeArchiveHandlers(store)['probe.report']({ probeId: 'a', form: 'drill' });
  expect(text).not.toContain('made-up');
  expect(planDrill(text, 'found.yaml').programs).toMatchObject([
    { service: 'billing', variables: ['DB_PASSWORD', 'TOPIC'], env: { BROKERS: '{bootstrap}' } },
  ]);

  store.save('b', { ...store.read('a'), plan: createProgramPlan('program', plan) });
  expect(readFolder()).toEqual(Array(3).fill(expect.not.stringContaining('made-up')));
});

test.each([
  [{ passed: true, findings: [] }, 'passed'],
  [{ passed: false, findings: [{}] }, 'broken'],
  [{ passed: false, findings: [] }, 'undecided'],
])('completes a report of the first versions: %j', (verdict, outcome) => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  disk.makeDirectory('/probes');
  const plan = { name: 'program', command: ['node'], from: 'orders', to: null };
  const report = { ...verdict, from: 'orders', to: null, moments: [{ examples: [{ id: 'r1' }] }] };
  const text = JSON.stringify({ format: 'highwater-probe/1', report, plan, partitions: 2 });
  disk.writeFileAtomic('/probes/a.hwprobe.json', Buffer.from(text));
  const saved = new ProbeStore(disk, '/probes').read('a');
  expect(saved.plan).toEqual(createProgramPlan('program', plan));
  const moments = [{ attempts: 1, examples: [{ id: 'r1', topic: 'orders', expected: 1 }] }];
  expect(saved.report).toEqual({
    ...report,
    outcome,
    inputs: ['orders'],
    outputs: [],
    warnings: [],
    notes: [],
    moments,
  });
});
