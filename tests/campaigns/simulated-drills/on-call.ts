// `npm run campaign -- on-call` simulates every on-call exercise with its fix, with no action and with its shortcuts, and
// fails if a verdict differs from the expected one.
//
//   --seed N      the seed of the simulations (default: a random one)
//   --only TEXT   only the attempts whose exercise and expected verdict contain this text

import { parseArgs } from 'node:util';
import { resolutionOf } from '../../../main/contract/incident-views.ts';
import { listLearnerActions } from '../../../main/drills/common/on-call/incident-lesson.ts';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { attempts, play } from '../../simulation/drills/on-call/attempts.ts';

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

const { values } = parseArgs({ options: { seed: { type: 'string' }, only: { type: 'string', default: '' } } });
const seed = Number(values.seed ?? Date.now() % 1_000_000);
const chosen = attempts.filter(([name, expected]) => `${name} ${expected}`.includes(values.only));
let failedCount = 0;
for (const attempt of chosen) {
  const [name, expected, ...actions] = attempt;
  const { verdict, report } = await play(attempt, seed);
  const listed = listLearnerActions(report).map(({ text }) => text);
  const isRight = verdict.failure === null && resolutionOf(report) === expected && listed.length === actions.length;
  if (!isRight) failedCount += 1;
  console.log(
    `${isRight ? '✓' : '✗'} ${name} ${expected}: ${verdict.failure ?? resolutionOf(report)}; ${listed.join('; ') || 'no action'}`,
  );
}
console.log(`Seed ${seed}: ${chosen.length - failedCount} passed, ${failedCount} failed.`);
process.exit(failedCount === 0 && chosen.length > 0 ? 0 : 1);
