import { expect, test } from 'vitest';
import type { ProbeMoment } from '../../contract/probe-views.ts';
import { whyNotDisturbed, type ProbeCoverage } from './untried.ts';

const moment: ProbeMoment = { disturbance: 'kill', when: 'after', api: 'OffsetCommit' };
const nothing: ProbeCoverage = { results: [], left: [], only: null, isAborted: false, heard: [moment] };

test.each<[string, Partial<ProbeCoverage>, RegExp | null]>([
  ['a moment that was tried', { results: [{ outcome: 'sound' }], isAborted: true }, null],
  [
    'a filter that matches no moment',
    { only: 'kiled' },
    /"kiled"; there are:\n {2}killed after it committed its offsets/,
  ],
  ['a stop before the first moment', { left: [moment], isAborted: true }, /stopped before/],
  ['too little time', { left: [moment] }, /--for/],
  [
    'a request that was never repeated',
    { results: [{ outcome: 'not reached' }] },
    /the program repeated none of its requests/,
  ],
  ['a program that only reads files', { heard: [] }, /sent no request/],
])('whyNotDisturbed handles %s', (_what, change, reason) => {
  const told = whyNotDisturbed({ ...nothing, ...change });
  if (reason === null) expect(told).toBeNull();
  else expect(told).toMatch(reason);
});
