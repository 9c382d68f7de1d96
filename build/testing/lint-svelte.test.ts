import { expect, test } from 'vitest';
import { lintSvelteSource } from './lint-svelte.mjs';

const script = (text: string) => `<script lang="ts">\n${text}\n</script>\n`;

test.each([
  ['any', 'let { value }: { value: any } = $props();', '{(value as any).name}'],
  [
    'a `!`',
    'let { value }: { value?: { name: string } } = $props();\nconst name = value!.name;',
    '<b title={value!.name}></b>',
  ],
  [
    'a loose comparison',
    'let { value }: { value: string } = $props();\nconst isOne = value == "1";',
    '{#if value != null}one{/if}',
  ],
  ['a spread object literal', 'const all = { ...{ a: 1 } };', '{show({ ...{ b: 2 } })}'],
])('reports %s in scripts and in markup', (_, code, markup) => {
  const lines = code.split('\n').length + 1;
  expect(lintSvelteSource(script(code) + markup).map(({ line }) => line)).toEqual([lines, lines + 2]);
});

test('accepts code that follows the rules', () => {
  const code = 'let { value }: { value: unknown } = $props();\nconst isOne = value === 1 && !value;';
  expect(lintSvelteSource(`${script(code)}<p class="any">any == {isOne !== true}!</p>`)).toEqual([]);
});
