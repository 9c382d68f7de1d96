import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../', import.meta.url);

test('every test file that docs/SECURITY.md cites exists', () => {
  const cited = readFileSync(new URL('docs/SECURITY.md', root), 'utf8').match(/(?<=`)(app|main|tests)\/[\w/-]+(?=`)/g);
  const exists = (name: string): boolean =>
    ['test', 'spec'].some((kind) => existsSync(new URL(`${name}.${kind}.ts`, root)));
  expect(cited?.filter((name) => !exists(name))).toEqual([]);
});
