// Follows the guides in docs/guides. The guide to _Find what breaks it_ runs full searches, so it is in guides.sweep.ts.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { followGuide, runInProject } from '../../support/follow-guide.ts';
import { findMissingLines } from '../../support/guide-script.ts';

test('an excerpt matches other figures, but not other words or a count that is no longer 0', () => {
  const shown = ['PASSED  464 acknowledged in 1.2 s, 0 lost', 'written on …'];
  expect(findMissingLines(shown, 'PASSED 1,183 acknowledged in 900 ms, 0 lost\nwritten on shop')).toEqual([]);
  expect(findMissingLines(shown, 'PASSED 464 acknowledged in 1.2 s, 3 lost\nread on shop')).toEqual(shown);
});

test('the guide to test suites works as written', () => followGuide('test-suites'));

test('the guide to what-ifs works as written', () => followGuide('drills', 'What-ifs'));

test('the guide to drills in CI works as written', async () => {
  const { directory } = await followGuide('drills', 'A drill for CI');
  expect(readFileSync(join(directory, 'failover.xml'), 'utf8')).toContain('failures="0"');
});

test('the guide to the first failover works as written', () => followGuide('start', 'Your first failover'));

test('the guide to a working day works as written', () => followGuide('start', 'A working day'));

test('the guide to checking a cluster works as written', () => followGuide('connected-clusters'));

test('the guide to cloning works as written, and its clone has no original address', async () => {
  const { directory } = await followGuide('records');
  const { output } = await runInProject(directory, 'highwater consume customers --data copy --json'.split(' '));
  expect(output).toContain('"plan": "pro"');
  expect(output).not.toContain('@example.');
});

test('the guide to the probe works as written, and its fix makes the drill pass', async () => {
  const { directory, outputs } = await followGuide('probe');
  // This advice is given only if the probe has recognized the client library.
  expect(outputs[0]).toContain('await producer.send()');
  const service = join(directory, 'service.mjs');
  writeFileSync(service, readFileSync(service, 'utf8').replace(/(.*commitOffsets.*\n)(.*producer\.send.*\n)/, '$2$1'));
  const { exitCode, output } = await runInProject(directory, ['highwater', 'drill', 'run', 'found.yaml']);
  expect(exitCode, output).toBe(0);
}, 300_000);
