// Tests that the runs that earlier versions saved appear in the list of runs.

import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { DrillArchive } from '../../../main/drills/drill-archive.ts';
import { DrillLibrary } from '../../../main/drills/drill-library.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';

test('a run of an earlier version is listed with its headline, its tone and the bar of its loss', () => {
  const runtime = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const { disk } = runtime;
  const folder = new URL('recorded-runs/', import.meta.url);
  const files = readdirSync(folder).filter((name) => /^(acks-one-loses|leader-crash|random-9)\.hwrun/.test(name));
  disk.makeDirectory('/drills');
  for (const name of files)
    disk.writeFileAtomic(`/drills/${name.replace('.gz', '')}`, gunzipSync(readFileSync(new URL(name, folder))));
  const folders = { catalogDirectory: '/catalog', runsDirectory: '/drills', probesDirectory: '/probes' };
  const archive = new DrillArchive(
    { runtime, ...folders, findNextDrill: () => null },
    new DrillLibrary(disk, '/catalog'),
  );
  const { runs } = archive.handlers()['drill.runs']();
  expect(runs).toHaveLength(3);
  for (const { headline } of runs) expect(headline).toMatch(/\.$/);
  const lossy = runs.find(({ drill }) => drill === 'acks-one-loses');
  expect(lossy?.tone).toBe('lost');
  expect(lossy?.bar?.at(-1)?.kind).toBe('loss');
});
