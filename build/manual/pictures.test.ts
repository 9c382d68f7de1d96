import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const pictures = readdirSync(new URL('docs/images', root));

test('the pictures campaign has a scene for every picture', () => {
  // The scenes are read as text, because importing them would load Playwright.
  const scenes = read('tests/campaigns/screenshots/places.ts').matchAll(
    /(?:^ {2}[{ ] name: |targetAt\(\s*)'([\w-]+)'/gm,
  );
  const retaken = new Set(['lost-records.png', ...Array.from(scenes, ([, name]) => `${name}-dark.png`)]);
  expect(pictures.filter((picture) => !retaken.has(picture))).toEqual([]);
});

test('a page shows every picture', () => {
  const files = readdirSync(new URL('docs', root), { recursive: true, encoding: 'utf8' });
  const pages = ['README.md', ...files.filter((file) => file.endsWith('.md')).map((file) => `docs/${file}`)].map(read);
  expect(pictures.filter((picture) => !pages.some((page) => page.includes(`images/${picture})`)))).toEqual([]);
});
