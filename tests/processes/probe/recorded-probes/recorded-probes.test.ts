// Judges the saved recordings. recorded-probes.sweep.ts runs the same cases on real programs, and can record them again.

import { test } from 'vitest';
import { recordedCases } from './cases.ts';
import { loadRecording } from './recording.ts';

test.each(recordedCases.map((each) => [each.title, each] as const))('%s', (_title, { name, check }) => {
  check(loadRecording(name));
});
