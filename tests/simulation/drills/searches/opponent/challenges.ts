// One attack for each family of sequences, on a design that is open to it. Random attacks reach the rare families only
// after thousands of runs.

import { holdFetches, runAttack, type Attack, type FaultFacts, type Step } from './attack.ts';
import type { DesignFile } from './designs.ts';
import type { Family } from './families.ts';

type Move = FaultFacts & { readonly steps: readonly Step[] };

export type Challenge = {
  readonly file: DesignFile;
  readonly moves: readonly Move[];
  /** The harm that the attack must cause, or null if it must cause none. */
  readonly harm: string | null;
  /** The family that reports the same harm with as few failures. Without one, the removal must cause a miss. */
  readonly coveredBy?: Family;
};

function design({ replicas = [1, 2, 3], minimum = 2, preset = 'durable', configs = {}, cluster = {} }): DesignFile {
  return {
    name: 'challenge',
    title: 'A challenge',
    cluster: {
      brokers: Math.max(2, replicas.length),
      controllers: 1,
      linkDelay: '2ms',
      deadHosts: 'silent',
      ...cluster,
    },
    topics: { orders: { replicas: [replicas], configs: { 'min.insync.replicas': minimum, ...configs } } },
    producers: {
      app: {
        topic: 'orders',
        preset,
        rate: preset === 'durable' ? 10 : 100,
        settings: { 'metadata.max.age.ms': 2000 },
      },
    },
  };
}

const sound = design({});
const leaderOnly = design({ preset: 'leader-only' });
const oneReplica = design({ replicas: [1], minimum: 1 });
const flushedReplica = design({ replicas: [1], minimum: 1, configs: { 'flush.messages': 1 } });
const unclean = design({ replicas: [1, 2], minimum: 1, configs: { 'unclean.leader.election.enable': true } });
const twoRacks = design({ cluster: { racks: ['a', 'a', 'b'] } });

const leader = 'broker 1';
const settle = { wait: '4s' };
const slowLinks = { delay: { of: leader, by: '80ms' } };
const hit = (verb: string, target = leader, ...later: Step[]): Move => ({
  target,
  steps: [{ [verb]: target }, ...later],
  isPlanned: verb === 'stop',
  destroysData: verb === 'powerOff' || verb === 'wipe',
});
const onLeader = (...steps: Step[]): Move => ({ target: leader, steps });
const cut = (direction: string): Move => onLeader({ cutOff: { of: leader, direction } }, settle, { heal: leader });
const stall = { ...onLeader(holdFetches(2, leader), holdFetches(3, leader), settle), stallsReplication: true };
const slowRestart = { ...onLeader(slowLinks, { wait: '1s' }, { stop: leader }), isPlanned: true };
const loseResponses = onLeader(
  { cutClientsOff: { of: leader, direction: 'out' } },
  { wait: '1s' },
  { refuse: { of: leader, from: 'clients' } },
  { heal: leader },
);
const staleReturn = [hit('kill', 'broker 2', settle), hit('kill', leader, settle, { start: 'broker 2' })];
const powerOff = (...ids: number[]): Move[] => ids.map((id) => hit('powerOff', `broker ${id}`));

export const challenges: Readonly<Record<Family, Challenge>> = {
  // A node is equally absent however it went down, and a planned restart is the mildest cause.
  restart: { file: oneReplica, moves: [hit('stop')], harm: 'writes', coveredBy: 'slowRestart' },
  kill: { file: oneReplica, moves: [hit('kill')], harm: 'writes', coveredBy: 'restart' },
  freeze: { file: oneReplica, moves: [hit('freeze')], harm: 'writes', coveredBy: 'restart' },
  // With acks=1, every change of leader loses the records that the followers lack.
  slowRestart: { file: leaderOnly, moves: [slowRestart], harm: 'lost', coveredBy: 'restart' },
  isolate: { file: leaderOnly, moves: [cut('both')], harm: 'lost', coveredBy: 'slowRestart' },
  cutIn: { file: leaderOnly, moves: [cut('in')], harm: 'lost', coveredBy: 'slowRestart' },
  cutOut: { file: leaderOnly, moves: [cut('out')], harm: 'lost', coveredBy: 'slowRestart' },
  // Slow links alone only add latency, which the opponent does not judge.
  slowLinks: { file: leaderOnly, moves: [onLeader(slowLinks)], harm: null },
  // A restart also makes a producer retry a batch that is already stored.
  loseResponses: {
    file: design({ preset: 'no-idempotence' }),
    moves: [loseResponses],
    harm: 'duplicated',
    coveredBy: 'restart',
  },
  // An empty disk destroys everything that a power loss does, and the flushed records too.
  powerOff: { file: oneReplica, moves: powerOff(1), harm: 'lost', coveredBy: 'wipe' },
  wipe: { file: flushedReplica, moves: [hit('wipe')], harm: 'lost' },
  loseFollowers: { file: sound, moves: [stall], harm: 'writes' },
  rack: { file: twoRacks, moves: [hit('kill', 'rack a')], harm: 'writes' },
  // Two power losses remove two nodes too.
  removedPair: {
    file: sound,
    moves: [hit('kill', 'broker 2'), hit('kill')],
    harm: 'writes',
    coveredBy: 'destroyedPair',
  },
  behindPair: { file: design({ minimum: 1 }), moves: [stall, hit('powerOff')], harm: 'lost' },
  // A killed replica is no longer eligible, so the last leader is elected with the log that its power loss shortened.
  destroyedPair: { file: design({ replicas: [1, 2] }), moves: powerOff(1, 2), harm: 'lost', coveredBy: 'removedPair' },
  // The repair after two kills can also bring the stale replica back first.
  staleReturn: { file: unclean, moves: staleReturn, harm: 'lost', coveredBy: 'removedPair' },
  three: { file: sound, moves: powerOff(1, 2, 3), harm: 'lost' },
};

export const runChallenge = ({ file, moves }: Challenge): Promise<Attack> =>
  runAttack(file, moves, [{ wait: '500ms' }, ...moves.flatMap(({ steps }) => steps), settle], 1);
