import { expect, test } from 'vitest';
import { judgeBug } from '../../campaigns/probe/client-bugs.ts';

const stops = 'It stops processing';
const clean = { verdict: 'passed', findings: [], warnings: [] };
const broken = { verdict: 'broken', findings: [stops], warnings: [] };
const warned = { ...clean, warnings: [stops] };

test.each([
  ['only the release with the bug fails', broken, clean, 'verdict'],
  ['only that release gets a warning', warned, clean, 'warning'],
  ['the fixed release fails in the same way', broken, broken, 'neither'],
  ['the fixed release gets the same warning', warned, warned, 'neither'],
  ['the probe of the fixed release is undecided', broken, { ...clean, verdict: 'undecided' }, 'neither'],
  ['the releases differ in an unrelated warning', { ...clean, warnings: ['It reorders results'] }, clean, 'neither'],
])('a bug is counted correctly if %s', (_, buggy, fixed, found) => {
  expect(judgeBug(/stops processing/, buggy, fixed)).toBe(found);
});
