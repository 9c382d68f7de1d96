// `npm run campaign -- opponent-families [--only A,B]` tests the opponent itself. For each family of sequences, it attacks
// a topic, and requires that _Find what breaks it_ reports the harm. Without that family's results, the opponent must
// report a miss, unless challenges.ts names the family that covers it. Each sequence is simulated only once.

import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { challenges, runChallenge, type Challenge } from '../../simulation/drills/searches/opponent/challenges.ts';
import { familyOf, type Family } from '../../simulation/drills/searches/opponent/families.ts';
import { findProof, judgeSearch } from '../../simulation/drills/searches/opponent/judge-search.ts';
import { startFromTopic } from '../../simulation/drills/searches/opponent/search-start.ts';

const { values } = parseArgs({ options: { only: { type: 'string' } } });

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

async function removeFamily(family: Family, challenge: Challenge): Promise<{ isExpected: boolean; text: string }> {
  const { file, harm, coveredBy } = challenge;
  const attack = await runChallenge(challenge);
  if (attack.problem !== null) return { isExpected: false, text: `the attack has no result: ${attack.problem}` };
  const caused = `the attack caused ${attack.harms.join(', ') || 'no harm'}`;
  if (harm === null) return { isExpected: attack.harms.length === 0, text: caused };
  if (!attack.harms.includes(harm)) return { isExpected: false, text: `${caused}, instead of “${harm}”` };

  const start = await startFromTopic(file);
  const attacks = [{ ...attack, harms: [harm] }];
  const whole = await judgeSearch(start, attacks);
  if (whole.misses.length > 0)
    return { isExpected: false, text: `even the whole search misses “${harm}”. ${whole.report.verdict.sentence}` };
  const { report } = await judgeSearch(start, attacks, [family]);
  const proof = findProof(report, attack, harm);
  if (proof === undefined)
    return { isExpected: coveredBy === undefined, text: `“${harm}” is missed. ${report.verdict.sentence}` };
  const covering = familyOf(proof.schedule);
  return { isExpected: covering === coveredBy, text: `${covering} covers it. ${proof.sentence}` };
}

const known = Object.keys(challenges) as Family[];
for (const name of values.only?.split(',') ?? known) {
  const family = known.find((each) => each === name);
  if (family === undefined) throw new Error(`there is no family "${name}"; choose from ${known.join(', ')}`);
  const { isExpected, text } = await removeFamily(family, challenges[family]);
  console.log(`${isExpected ? '✓' : '✗'} ${family}: ${text}`);
  if (!isExpected) process.exitCode = 1;
}
