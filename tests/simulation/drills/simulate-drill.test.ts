import { expect, test } from 'vitest';
import { summarizeRun } from '../../../app/cli/output/run-files.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { renderHtmlReport } from '../../../main/drills/report/html-report.ts';
import { renderJunitReport } from '../../../main/drills/report/junit-report.ts';
import { formatDrillRunLog } from '../../../main/drills/report/verdict-text.ts';
import { drillRunFormat, parseSavedRun, serializeRun } from '../../../main/drills/saved-runs/run-file.ts';
import { library, listSimulatedPlans } from './library/library.ts';

const simulate = (name: string, seed = 1) => simulateDrill({ plan: library.find(name), seed });

test('a seed repeats a run byte for byte, even beside another simulation', async () => {
  const first = serializeRun(await simulate('leader-crash', 7));
  const [again, other] = await Promise.all([simulate('leader-crash', 7), simulate('leader-crash', 8)]);
  expect(serializeRun(again)).toBe(first);
  expect(other.events).not.toEqual(again.events);
});

test('every output labels a saved run as simulated, and an expectation on latency does not pass', async () => {
  const source = `{ name: quick, title: Quick, topics: { t: {} }, producers: { shop: { topic: t } }, steps: [wait: 1s],
    expect: { lost: 0, latencyP99Ms: { atMost: 60000 } } }`;
  const run = parseSavedRun(serializeRun(await simulateDrill({ plan: planDrill(source, 'quick'), seed: 1 })), 'run');
  expect(summarizeRun(run)).toMatchObject({
    engine: { name: 'simulation' },
    verdict: {
      isSimulated: true,
      passed: false,
      expectations: [{ passed: true }, { measure: 'latencyP99Ms', actual: null, passed: false }, { passed: true }],
    },
  });
  expect(serializeRun(run)).not.toMatch(/"latency\w+":\d/);
  expect(drillRunFormat.summarize(run, 'run').summary).toMatch(/^Simulated\. /);
  expect(formatDrillRunLog(run)).toMatch(/Simulation of Highwater.*FAILED {2}Simulated\./s);
  expect(renderJunitReport([run])).toContain('<testsuite name="quick (simulated)"');
  expect(renderHtmlReport(run)).toMatch(/This run was simulated.*FILE --engine simulation --seed 1/s);
  expect(renderHtmlReport(run)).not.toContain('aria-label="Latency, p99"');
});

test('the simulation refuses a program, the schema registry and an upgrade', async () => {
  const source =
    '{ name: own, title: Own, topics: { t: {} }, programs: { app: { command: [app], from: t } }, steps: [wait: 1s] }';
  await expect(simulateDrill({ plan: planDrill(source, 'own'), seed: 1 })).rejects.toThrow(
    'own cannot be simulated: its program "app" is a real process',
  );
  await expect(simulate('schemas-leader-crash')).rejects.toThrow('it needs the schema registry');
  await expect(simulate('upgrade-to-kafka-4')).rejects.toThrow('it upgrades Apache Kafka');
  expect(library.plans().length - listSimulatedPlans().length).toBe(2);
});
