// The built simulator and the playable page, from the command line.

import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { serializeRun } from '../../../main/drills/saved-runs/run-file.ts';
import { library } from '../../simulation/drills/library/library.ts';
import { createTemporaryDirectory, runHighwaterCli } from '../../support/cluster.ts';

const directory = createTemporaryDirectory();
afterAll(() => directory.remove());
const file = (name: string): string => join(directory.path, name);

test('the built simulator, whose codecs are not generated, gives the same run as the source', async () => {
  // The two compress differently, and this drill's producers do not compress.
  const args = ['acks-one-loses', '--engine', 'simulation', '--seed', '3', '--journal', file('run.jsonl')];
  expect((await runHighwaterCli('drill', 'run', ...args)).code).toBe(0);
  const fromSource = serializeRun(await simulateDrill({ plan: library.find('acks-one-loses'), seed: 3 }));
  // Only the build knows the version.
  const withoutVersion = (text: string): string[] => text.replaceAll(/"version":"[^"]*"/g, '').split('\n');
  expect(withoutVersion(readFileSync(file('run.jsonl'), 'utf8'))).toEqual(withoutVersion(fromSource));
});

test('the built simulator runs a copier', async () => {
  const drill = `name: copy
title: Copy
cluster: { brokers: 1 }
topics: { orders: {}, exact: {}, plain: {} }
producers: { shop: { topic: orders, preset: durable, rate: 20 } }
copiers:
  exact: { from: orders, to: exact, mode: exactly-once }
  plain: { from: orders, to: plain, mode: at-least-once }
steps:
  - wait: { copied: { by: exact, more: 5 } }
  - startCopier: exact
  - wait: { copierFenced: exact }
expect: { fenced.exact: 1, copiesLost: 0, copiesDuplicated.exact: 0 }`;
  writeFileSync(file('copy.yaml'), drill);
  const args = [file('copy.yaml'), '--engine', 'simulation', '--seed', '1'];
  const { code, stdout } = await runHighwaterCli('drill', 'run', ...args);
  expect([code, stdout]).toEqual([0, expect.stringContaining('PASSED')]);
});

test('a simulated broker that gives up its registration does not end the command', async () => {
  const steps = '[kill: broker 1, freeze: broker 2, freeze: broker 3, { start: broker 1, optional: true }, wait: 2s]';
  writeFileSync(file('alone.yaml'), `{ name: alone, title: Alone, topics: { t: {} }, steps: ${steps} }`);
  const { stdout, stderr } = await runHighwaterCli('drill', 'run', file('alone.yaml'), '--engine', 'simulation');
  expect(stdout).toMatch(/! Start broker 1 → this did not succeed[^]*FINISHED/);
  expect(stderr).toBe('');
});

test('a playable page is below 4 MB, and a title cannot leave its element', async () => {
  const drill = { name: 'own', title: '</script><!--$&', topics: { t: {} }, steps: [{ wait: '100ms' }] };
  writeFileSync(file('own.yaml'), JSON.stringify(drill));
  const args = [file('own.yaml'), '--engine', 'simulation', '--playable', file('own.html')];
  expect((await runHighwaterCli('drill', 'run', ...args)).code).toBe(0);
  const page = readFileSync(file('own.html'), 'utf8');
  expect(page.match(/<\/script|<!--/gi)).toEqual(['</script', '</script', '</script']);
  expect(JSON.parse(/id="drills">(.*?)<\/script>/.exec(page)?.[1] ?? '')).toMatchObject([{ title: drill.title }]);
  expect(statSync(file('own.html')).size).toBeLessThan(4e6);
});

test('a drill that cannot be simulated is refused before it runs', async () => {
  const { code, stdout, stderr } = await runHighwaterCli(
    'drill',
    'run',
    'schemas-leader-crash',
    '--playable',
    file('no.html'),
  );
  expect([code === 0, stdout, existsSync(file('no.html'))]).toEqual([false, '', false]);
  expect(stderr).toContain('cannot be made playable: it needs the schema registry');
});
