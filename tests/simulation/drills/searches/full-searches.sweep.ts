// Runs _Find what breaks it_ with every sequence of failures, on the reference design and against random sequences.

import { expect, test, vi } from 'vitest';
import { listFindings } from '../../../../main/drills/common/explore/findings.ts';
import { buildSearchReport } from '../../../../main/drills/common/explore/report.ts';
import { columnOf } from '../../../../main/drills/common/explore/schedules.ts';
import { runSearch } from '../../../../main/drills/common/explore/search.ts';
import { attack } from './opponent/attack.ts';
import { generateDesign } from './opponent/designs.ts';
import { judgeSearch } from './opponent/judge-search.ts';
import { startFromFile } from './opponent/search-start.ts';
import { design, withGroup } from './search-cases.ts';
import { prepareSearch, trySchedule } from '../shared-runs.ts';

vi.setConfig({ testTimeout: 900_000 });

const search = (source: string, failuresMax: number) =>
  runSearch(source, { simulators: [{ prepareSearch, trySchedule }], failuresMax });

test('the reference design suffers the harm that counts as unavoidable, and no other', async () => {
  const result = await search(design({ cluster: 'racks: [a, b, c], offsetsReplicas: [1, 2, 3]', extra: withGroup }), 3);
  expect(buildSearchReport(result)).toMatchObject({
    verdict: { state: 'sound', sentence: 'No two failures that we tried lose a record of “app”. Nothing to change.' },
    warnings: [],
    isComplete: true,
  });
  expect(listFindings(result.trials).map(({ kind, schedule }) => `${kind} ${columnOf(schedule)}`)).toEqual(
    expect.arrayContaining(['lost three', 'writes one', 'writes two', 'reads two']),
  );
});

test('random sequences on a generated design do no harm that the search misses', async () => {
  const generated = generateDesign(98_004);
  const attacks = [];
  for (let seed = 1; seed <= 8; seed++) attacks.push(await attack(generated, seed));
  expect(attacks.flatMap(({ harms }) => harms)).not.toEqual([]);
  expect((await judgeSearch(startFromFile(generated.file), attacks)).misses).toEqual([]);
});
