// The sample of full-searches.sweep.ts that the suite runs: the search of a topic, against one attack of the opponent.

import { expect, test, vi } from 'vitest';
import { challenges, runChallenge } from './opponent/challenges.ts';
import { findProof, judgeSearch } from './opponent/judge-search.ts';
import { startFromTopic } from './opponent/search-start.ts';

vi.setConfig({ testTimeout: 900_000 });

test('the opponent reports a miss if a topic’s search lacks a family, or its verdict hides a loss', async () => {
  const challenge = challenges.slowRestart;
  const loss = await runChallenge(challenge);
  const start = await startFromTopic(challenge.file);
  const { misses, report } = await judgeSearch(start, [loss]);
  expect(misses).toEqual([]);
  expect((await judgeSearch(start, [loss], ['restart', 'slowRestart'])).misses).toMatchObject([{ harm: 'lost' }]);

  const excused = { ...report, warnings: [], unavoidable: report.warnings };
  const reassuring = { ...report, verdict: { ...report.verdict, state: 'sound' as const } };
  const understated = { ...report, verdict: { ...report.verdict, sentence: 'Two failures can lose records.' } };
  for (const wrong of [excused, reassuring, understated]) expect(findProof(wrong, loss, 'lost')).toBeUndefined();
});
