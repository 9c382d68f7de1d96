/** The seeds that `npm run test:all` runs. The campaign `mutations` lists the deliberate bugs that they miss. */
export const testedSeeds = [1, 2, 3, 4, 5, 6, 7, 8, 10, 11, 12, 13, 14, 15, 18, 19, 21, 27, 37, 45, 46, 79] as const;

/** The seed that simulation.test.ts runs twice. */
export const determinismCheckSeed = 2;
