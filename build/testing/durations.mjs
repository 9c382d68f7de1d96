// The durations of the test files and stages in seconds. Every run writes its own to test-results/, and
// `npm run test:durations` copies them to durations.json, which decides the order and the tiers in a fresh checkout.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from '../root.mjs';

const recordFile = join(root, 'build/testing/durations.json');
/** The order of shorter files does not matter, and they would fill the record with noise. */
const recordedSecondsMin = 0.5;

export const recordedDurations = JSON.parse(readFileSync(recordFile, 'utf8'));

export const sortLongestFirst = (durations) => Object.entries(durations).sort(([, one], [, other]) => other - one);

/** Returns the record with the durations of a run. Files and stages that did not run keep their durations. */
export function mergeDurations(recorded, measured, exists) {
  const merge = (kind, isKept) =>
    Object.fromEntries(
      Object.entries({ ...recorded[kind], ...measured[kind] })
        .filter(([name, seconds]) => seconds >= recordedSecondsMin && isKept(name))
        .map(([name, seconds]) => [name, Number(seconds.toFixed(1))])
        .sort(([one], [other]) => (one < other ? -1 : 1)),
    );
  return { stages: merge('stages', () => true), files: merge('files', exists) };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const runFile = join(process.argv[2] ?? join(root, 'test-results'), 'durations.json');
  if (!existsSync(runFile)) {
    console.error(`${runFile} does not exist. Run the tests first, or pass the test-results folder of another run.`);
    process.exit(1);
  }
  const measured = JSON.parse(readFileSync(runFile, 'utf8'));
  const merged = mergeDurations(recordedDurations, measured, (file) => existsSync(join(root, file)));
  writeFileSync(recordFile, `${JSON.stringify(merged, null, 2)}\n`);
  console.log(`Updated ${recordFile} from a run of ${Object.keys(measured.files).length} test files.`);
}
