// Checks the parts of docs/ that are generated from code. `npm run docs` regenerates them.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { toJsonSchema } from '@valibot/to-json-schema';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { projectSchema } from '../../main/project/project-file.ts';
import { actionNames, drillFileSchema } from '../../main/drills/file-format/drill-file.ts';
import { describedRows, generatedSections, keysAt, keysOf, replaceSection } from './reference.ts';

const pathOf = (name: string): string => fileURLToPath(new URL(`../../docs/${name}`, import.meta.url));
const formatOptions = JSON.parse(readFileSync(new URL('../../.oxfmtrc.json', import.meta.url), 'utf8'));

async function expectFile(path: string, text: string): Promise<void> {
  const { code: formatted } = await format(path, text, formatOptions);
  await expect(formatted, 'run: npm run docs').toMatchFileSnapshot(path);
}

test.each([
  ['drill.schema.json', drillFileSchema],
  ['highwater.schema.json', projectSchema],
])('docs/%s is up to date with the validation schema in the code', async (name, source) => {
  const schema = toJsonSchema(source, { typeMode: 'input', errorMode: 'ignore' });
  await expectFile(pathOf(name), JSON.stringify(schema, null, 2));
});

test.each(Object.entries(generatedSections))(
  'docs/%s is up to date with the tables in the code',
  async (name, parts) => {
    let text = readFileSync(pathOf(name), 'utf8');
    for (const [section, generate] of Object.entries(parts)) text = replaceSection(text, section, generate());
    await expectFile(pathOf(name), text);
  },
);

test('a name without a description, or a description of a removed name, stops the generator', () => {
  expect(describedRows(['kill', 'stop'], { 'kill stop': 'ends it' })).toEqual([['`kill` `stop`', 'ends it']]);
  expect(() => describedRows(['kill', 'stop'], { kill: 'ends it' })).toThrow('Missing: stop.');
  expect(() => describedRows(['kill'], { 'kill stop': 'ends it' })).toThrow('Not in the code: stop.');
});

test('the drill reference gives every key of every step', () => {
  const rows = generatedSections['DRILLS.md']?.['step-keys']?.().split('\n') ?? [];
  const steps = keysAt(drillFileSchema, ['steps']).filter(([name]) => actionNames.includes(name));
  expect(steps).toHaveLength(actionNames.length);
  for (const [name, schema] of steps) {
    const row = rows.find((each) => each.split(' | ')[0]?.includes(`\`${name}\``));
    expect(row, name).toBeDefined();
    // The keys of a wait are the conditions, which have a table of their own.
    if (name === 'wait') continue;
    for (const [key] of keysOf(schema)) expect(row?.split(' | ').slice(1).join(), name).toContain(`\`${key}\``);
  }
});
