import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { selectTestsForChangedFiles } from './changed-files.mjs';

const root = mkdtempSync(join(tmpdir(), 'highwater-changed-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const files = {
  'main/log/segment.test.ts': "import { Segment } from './segment.ts';",
  'main/log/cleaner.test.ts': "import { clean } from './cleaner.ts';",
  'app/cli/dump.test.ts': "import {\n  Segment,\n} from '../../main/log/segment.ts';",
  'renderer/state/view.test.ts': "await import('./view.svelte.ts');",
  'renderer/state/other.test.ts': '',
  'build/README.md': '',
  'tests/processes/restart.test.ts': "import { Segment } from '../../main/log/segment.ts';",
};
for (const [path, text] of Object.entries(files)) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

test('a change to a source file runs the unit tests that import it, but none under tests/', () => {
  expect(selectTestsForChangedFiles(root, ['main/log/segment.ts'])).toEqual([
    'app/cli/dump.test.ts',
    'main/log/segment.test.ts',
  ]);
  expect(selectTestsForChangedFiles(root, ['renderer/state/view.svelte.ts'])).toEqual(['renderer/state/view.test.ts']);
});

test("selects the tests in a changed file's folder if no test imports the file", () => {
  expect(selectTestsForChangedFiles(root, ['main/log/index.ts', 'main/log/cleaner.ts'])).toEqual([
    'main/log/cleaner.test.ts',
    'main/log/segment.test.ts',
  ]);
});

test('a change to a test file under tests/ runs that test, and a change to documentation runs none', () => {
  const changed = ['tests/e2e/topics.spec.ts', 'tests/processes/restart.test.ts'];
  expect(selectTestsForChangedFiles(root, [...changed, 'main/log/README.md', 'docs/examples/orders.test.ts'])).toEqual(
    changed,
  );
});
