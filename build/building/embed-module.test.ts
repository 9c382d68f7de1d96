import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import * as api from '../../main/host/embed.ts';
import { generateEsmWrapper } from './embed-module.mjs';

test('the ESM entry point exports every function of the API', () => {
  const source = readFileSync(fileURLToPath(new URL('../../main/host/embed.ts', import.meta.url)), 'utf8');
  const names = /\{ (.*) \}/.exec(generateEsmWrapper(source))?.[1]?.split(', ');
  expect(names?.toSorted()).toEqual(Object.keys(api).toSorted());
  expect(names).toContain('probe');
});
