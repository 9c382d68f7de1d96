/** The seeds that `npm test` runs: together they find every deliberate bug (`npm run mutations`). */
export const testedSeeds = [1, 2, 3, 4, 5, 6, 7, 8, 10, 11, 12, 13, 14, 15, 18, 19, 27, 37, 45, 46, 50] as const;

/** Of them the one that is run twice (simulation.test.ts). */
export const repeatedSeed = 2;
