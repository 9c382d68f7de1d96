import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatMeasurementDetails, replaceSection } from '../../tests/support/reports.ts';

const formatSection = (name: string, text: string): string => `<!-- ${name} -->\n\n${text}\n\n<!-- end of ${name} -->`;

test('replacing a section keeps the other sections and the text around it', () => {
  const pageWith = (engines: string): string =>
    [formatSection('clients', '12 passed'), 'Method', formatSection('engines', engines), 'Limits'].join('\n\n');
  expect(replaceSection(pageWith('old'), 'engines', 'new\n')).toBe(pageWith('new'));
});

test('a section without its closing marker is rejected', () => {
  expect(() => replaceSection('<!-- engines -->\n\nLimits', 'engines', 'new')).toThrow('<!-- end of engines -->');
});

test('a measurement names the version in package.json', () => {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  const { version } = JSON.parse(manifest) as { version: string };
  expect(formatMeasurementDetails('bench')).toContain(`\`bench\`, Highwater ${version}, `);
});
