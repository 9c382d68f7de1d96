// Checks that docs/guides/test-suites.md names every option and member of `startCluster()`.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test.each(['StartClusterOptions', 'RunningCluster'])('the reference names every member of %s', (type) => {
  const body = new RegExp(`^export type ${type} = \\{$([^]*?)^\\};`, 'm').exec(read('main/host/embed.ts'))?.[1] ?? '';
  const names = [...body.matchAll(/^ {2}(?:readonly )?(\w+)[?:(]/gm)].map(([, name]) => name);
  const page = read('docs/guides/test-suites.md');
  expect(names.length).toBeGreaterThan(10);
  expect(names.filter((name) => !new RegExp(`\`${name}[\`(]`).test(page))).toEqual([]);
});
