// Generates the designs that the opponent attacks. Most choices are sound, so that one weakness rarely hides another.

import { stringify } from 'yaml';
import { seededRandom } from '../../../../../main/runtime/simulated/seeded-random.ts';

export function createDice(...seed: (string | number)[]) {
  const { below } = seededRandom('opponent', ...seed);
  const pick = <Value>(values: readonly Value[]) => values[below(values.length)] as Value;
  return { below, pick };
}

export type Design = ReturnType<typeof generateDesign>;

/** A drill file without its steps. */
export type DesignFile = Pick<Design['file'], 'name' | 'title' | 'producers' | 'groups' | 'copiers'> & {
  readonly cluster: object;
  readonly topics: { readonly orders: object };
};

export const printDesign = (file: object, steps: readonly object[]): string =>
  stringify({ ...file, steps }, { aliasDuplicateObjects: false });

export function generateDesign(seed: number) {
  const { below, pick } = createDice('design', seed);
  const brokers = pick([2, 3, 3, 3, 3, 4]);
  const brokerIds = Array.from({ length: brokers }, (_, index) => index + 1);
  const place = (count: number) => {
    const free = [...brokerIds];
    return brokerIds.slice(0, count).flatMap(() => free.splice(below(free.length), 1));
  };
  const racks = pick([[], [], ['a', 'b'], ['a', 'b', 'c']]).slice(0, brokers);
  const controllers = pick([0, 0, 0, 1, 1, 3]);
  const factor = pick([1, 2, 2, 3, 3, 3, 3, 4]);
  const configs = {
    'min.insync.replicas': pick([1, 2, 2, 2, 2, 3]),
    'unclean.leader.election.enable': below(4) === 0,
    ...(below(4) === 0 && { 'flush.messages': 1 }),
  };
  const reader = pick(['none', 'none', 'none', 'group', 'group', 'group', 'copier']);
  const preset = below(3) > 0 ? 'durable' : pick(['leader-only', 'no-idempotence', 'no-retries', 'fire-and-forget']);
  // With Java's five minutes, a client that stays with an isolated leader would seem to need a repair.
  const settings = { 'metadata.max.age.ms': 2000 };
  const file = {
    name: `design-${seed}`,
    title: `Design ${seed}`,
    cluster: {
      brokers,
      linkDelay: '2ms',
      deadHosts: 'silent',
      eligibleLeaderReplicas: below(4) > 0,
      configs: { 'transaction.state.log.num.partitions': 1 },
      ...(racks.length > 0 && { racks }),
      ...(controllers > 0 && { controllers, ...(racks.length > 0 && { controllerRacks: 'spread' }) }),
      ...(controllers === 0 && below(5) === 0 && { voters: [pick(brokerIds)] }),
      ...(reader !== 'none' && { offsetsReplicas: place(pick([1, 2, 3, 3, 3])) }),
    },
    topics: {
      orders: { replicas: Array.from({ length: pick([1, 1, 2]) }, () => place(factor)), configs },
      ...(reader === 'copier' && { copies: { replicas: [place(3)] } }),
    },
    producers: { app: { topic: 'orders', preset, rate: preset === 'durable' ? 10 : 30, settings } },
    ...(reader === 'group' && {
      groups: { billing: { topic: 'orders', offsetReset: pick(['earliest', 'latest']), settings } },
    }),
    ...(reader === 'copier' && {
      copiers: {
        copy: {
          from: 'orders',
          to: 'copies',
          mode: pick(['at-most-once', 'at-least-once', 'exactly-once', 'exactly-once']),
          metadataMaxAge: '2s',
        },
      },
    }),
  };
  return {
    file,
    brokerIds,
    controllers: Array.from({ length: controllers }, (_, index) => `controller ${101 + index}`),
    racks: racks.map((name) => `rack ${name}`),
  };
}
