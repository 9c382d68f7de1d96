// Compares the outage prediction with what simulated brokers do, over random layouts. To run the first N seeds, set
// HIGHWATER_OUTAGE_SEEDS=N.

import { expect, it } from 'vitest';
import { predictOutage } from '../../main/contract/outage/predict-outage.ts';
import { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';
import { randomOutageLayout } from './outage-layout.ts';
import { OutageTrial } from './outage-trial.ts';
import { seedsTimeoutMs } from './seed-tests.ts';

/** These seeds cover both causes of stopped groups (2), a lost quorum (4), and ELR and unclean elections (8). */
const defaultSeeds = [2, 4, 8];
const seedCount = Number(process.env['HIGHWATER_OUTAGE_SEEDS'] ?? 0);
const seeds = seedCount > 0 ? Array.from({ length: seedCount }, (_, index) => index + 1) : defaultSeeds;

it.each(seeds)(
  'the prediction for layout %i equals what the brokers do',
  async (seed) => {
    const layout = randomOutageLayout(new SimulatedWorld({ seed }).random);
    const trial = new OutageTrial(seed, layout);
    await trial.start();
    const before = await trial.describe();
    const prediction = predictOutage(before, layout.targets);
    await trial.kill(prediction.stoppedBrokers);
    const { leaders, ...observed } = await trial.observe();
    const uncleanElections = before.topics.flatMap(({ name, partitions }) =>
      partitions.flatMap(({ partition, inSyncReplicas, eligibleLeaderReplicas }) => {
        const leader = leaders.get(`${name}-${partition}`) ?? -1;
        const isClean = leader < 0 || inSyncReplicas.includes(leader) || eligibleLeaderReplicas?.includes(leader);
        return isClean === true ? [] : [`${name}-${partition}`];
      }),
    );

    expect(prediction.unknown.reasons).toEqual([]);
    expect({ ...observed, uncleanElections }).toEqual({
      offline: prediction.offline,
      // Clients cannot write to internal topics. Commits and transactions show whether those accept writes.
      writesRefused: prediction.writesRefused.filter((name) => !name.startsWith('__')),
      uncleanElections: prediction.uncleanElections,
      groupsStopped: prediction.groupsStopped,
      transactionCoordinatorsStopped: prediction.transactionCoordinators.stopped,
      quorumLost: prediction.quorumLost,
    });
  },
  seedsTimeoutMs,
);
