// Runs the witness of the screens on many seeds. Usage: npm run campaign -- true-screens [COUNT] [FIRST SEED]

import { checkScreens } from '../../simulation/drills/witnesses/check-screens.ts';
import { watchScreens } from '../../simulation/drills/screens/watch-screens.ts';

const [count = 60, first = 1] = process.argv.slice(2).map(Number);
let [failedCount, statementCount] = [0, 0];
for (let seed = first; seed < first + count; seed++) {
  const { screens, truth } = await watchScreens(seed);
  const problems = checkScreens(screens, truth);
  statementCount += screens.reduce((sum, { clients }) => sum + clients.length, 0);
  failedCount += Number(problems.length > 0);
  for (const { rule, statement } of problems) console.log(`Seed ${seed} breaks "${rule}". ${statement}`);
}
console.log(`${failedCount} of ${count} seeds have a false statement. ${statementCount} cards were checked.`);
process.exit(failedCount === 0 ? 0 : 1);
