// Compares the outage prediction with the behavior of simulated brokers, over random layouts. To run the first N seeds,
// set HIGHWATER_OUTAGE_SEEDS=N.

import { expect, it } from 'vitest';
import { predictOutage } from '../../../main/cluster/common/predictions/predict-outage.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { randomOutageScenario } from './outage-layout.ts';
import { OutageSimulation } from './outage-trial.ts';

/**
 * The seeds that run by default. In seed 2, consumer groups stop because of an unavailable coordinator and because of
 * an offline partition. Seed 4 loses the quorum, and seed 8 covers ELR and unclean elections.
 */
const defaultSeeds = [2, 4, 8];
const seedCount = Number(process.env['HIGHWATER_OUTAGE_SEEDS'] ?? 0);
const seeds = seedCount > 0 ? Array.from({ length: seedCount }, (_, index) => index + 1) : defaultSeeds;

it.each(seeds)(
  'the outage prediction for random layout %i matches the behavior of the simulated brokers',
  async (seed) => {
    const layout = randomOutageScenario(new SimulatedWorld({ seed }).random);
    const trial = new OutageSimulation(seed, layout);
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
      // Exclude the internal topics, because the test does not produce to them. Their availability shows in
      // `groupsStopped` and `transactionCoordinatorsStopped`.
      writesRefused: prediction.writesRefused.filter((name) => !name.startsWith('__')),
      uncleanElections: prediction.uncleanElections,
      groupsStopped: prediction.groupsStopped,
      transactionCoordinatorsStopped: prediction.transactionCoordinators.stopped,
      quorumLost: prediction.quorumLost,
    });
  },
);
