// The falsehoods that the witness of captions must reject. Each one changes a few words of a caption that a replay shows.

import { assertDefined } from '../../../../../main/core/assert.ts';
import type { WitnessUnderTest } from '../../../../support/planted-falsehoods.ts';
import { listObjections, simulateOnce, type RunName } from '../../witnessed-runs.ts';
import { captionRuleNames, checkFrame, gatherEvidence, listFrames, type Frame } from './check-captions.ts';

/** The falsehood replaces `truth` in the first caption that contains it. */
type Row = readonly [rule: string, description: string, truth: string | RegExp, falsehood: string];

const rowsByRun: readonly (readonly [RunName, readonly Row[]])[] = [
  [2, [['candidate', 'another broker', 'broker 1 is requesting', 'broker 2 is requesting']]],
  [
    56,
    [
      ['has a rule', 'an unknown sentence about a client', 'The run is over.', 'Producer checkout is fine.'],
      ['has a rule', 'an unknown sentence with a duration', 'The run is over.', 'The failover took 3 s.'],
      ['has a rule', 'an unknown clause after a known one', 'Broker 3 is starting again', '$& after 9 s'],
      ['step', 'another group', 'Add a member to group billing', 'Add a member to group audit'],
      ['down', 'another broker', 'Broker 3 was killed', 'Broker 2 was killed'],
      ['down', 'another failure', 'Broker 3 was killed', 'Broker 3 lost power'],
      ['starting', 'another broker', 'Broker 3 is starting', 'Broker 2 is starting'],
      ['starting', 'a power loss', 'Broker 3 is starting again', '$& after a power loss'],
      ['fenced', 'another broker', 'fenced broker 3', 'fenced broker 2'],
      ['fenced', 'another reason', 'its session ended', 'it is shutting down'],
      ['elected', 'another broker', 'Broker 1 won', 'Broker 2 won'],
      [
        'quorum lost',
        'a loss after the recovery',
        'Broker 3 is starting again',
        'The quorum is lost: too few voters remain to elect a controller, so no leader can be replaced',
      ],
      ['cut', 'another broker', 'cut broker 3 off', 'cut broker 2 off'],
      ['healed', 'another link', 'between brokers 2 and 3 is healed', 'between broker 2 and its clients is healed'],
      ['one-way cut', 'another broker', 'Traffic from broker 1', 'Traffic from broker 2'],
      ['one-way cut', 'the other direction', 'Traffic from broker 1 to', 'Traffic to broker 1 from'],
      ['caught up', 'another broker', 'Broker 3 caught up', 'Broker 1 caught up'],
      ['left the ISR', 'another broker', 'Brokers 2 and 3 left', 'Brokers 1 and 3 left'],
      ['other ISRs', 'another partition', 'payments-1 also shrank', 'payments-2 also shrank'],
      ['took over', 'a second broker', 'Broker 1 took over', 'Brokers 1 and 2 took over'],
      ['took over', 'a doubled epoch', 'in epoch 1', 'in epoch 2'],
      ['took over', 'a doubled count', 'took over payments-2 in epoch 1', 'took over 2 partitions of payments'],
      ['unclean', 'a clean election', 'took over payments-2 in epoch 1.', '$& The election was unclean.'],
      ['waiting', 'another broker', 'the session of broker 3', 'the session of broker 2'],
      ['waiting', 'another partition', 'payments-2 are waiting until', 'payments-1 are waiting until'],
      ['waiting for a follower', 'a count that is too high', 'On 2 more', 'On 3 more'],
      ['truncated', 'another broker', 'Broker 3 truncated', 'Broker 1 truncated'],
      ['truncated', 'a doubled count', 'truncated 8 records', 'truncated 16 records'],
      ['writing again', 'another producer', 'checkout is writing again', 'audit is writing again'],
      ['writing again', 'another broker', 'payments-1 on broker 2', 'payments-1 on broker 3'],
      ['writing again', 'another partition', 'payments-1 on broker 2', 'payments-2 on broker 2'],
      ['found the leader', 'a producer that does not exist', 'hasty found', 'audit found'],
      ['found the leader', 'a producer that has not found it yet', 'hasty found', 'checkout found'],
      ['found the leader', 'another broker', 'payments-2, broker 1', 'payments-2, broker 3'],
      ['found the leader', 'another partition', 'payments-2, broker 1', 'payments-0, broker 1'],
      ['paused', 'a producer that does not exist', 'Writes from checkout', 'Writes from audit'],
      ['still paused', 'a count that is too high', 'still paused on 2', 'still paused on 3'],
      [
        'still paused',
        'a partition that has recovered',
        /checkout is writing again, to payments-2.*/,
        '$& It is still paused on payments-0.',
      ],
      ['rebalancing', 'another group', 'billing is rebalancing', 'audit is rebalancing'],
      ['rebalancing', 'another member', 'new member billing-2', 'new member billing-1'],
      ['stable', 'another group', 'billing is stable', 'audit is stable'],
      ['stable', 'a doubled count', 'with 1 member', 'with 2 members'],
      ['final skips', 'another group', '“billing” never', '“audit” never'],
      ['final skips', 'a doubled count', 'processed 365', 'processed 730'],
    ],
  ],
  [
    15,
    [
      ['shutting down', 'another broker', 'Broker 3 is shutting', 'Broker 1 is shutting'],
      ['frozen', 'another broker', 'Broker 2 is frozen', 'Broker 1 is frozen'],
      ['resumed', 'another broker', 'Broker 2 is no longer', 'Broker 1 is no longer'],
      ['unfenced', 'another broker', 'Broker 3 is sending', 'Broker 1 is sending'],
      ['rejected', 'another producer', 'rejected writes from hasty', 'rejected writes from audit'],
      ['final failures', 'another producer', '“hasty” gave up', '“checkout” gave up'],
      ['final failures', 'a doubled count', 'gave up on 24', 'gave up on 48'],
    ],
  ],
  [
    81177,
    [
      [
        'no leader',
        'a partition that has one',
        'The election was unclean.',
        'No replica leads payments-0, so reads and writes fail.',
      ],
      ['no loss', 'a loss', 'The topic has lost 12 acknowledged records', 'None of them had been acknowledged'],
      ['loss so far', 'a count that is too high', 'has lost 12', 'has lost 240'],
      ['final loss', 'another producer', '“checkout” (acks=all)', '“audit” (acks=all)'],
      ['final loss', 'other acks', '(acks=all)', '(acks=1)'],
      ['final loss', 'a doubled count', ') lost 12', ') lost 24'],
    ],
  ],
  [
    200108,
    [
      ['final key order', 'another group', '“billing” read', '“audit” read'],
      ['final key order', 'a doubled count', 'read 1 record', 'read 2 records'],
    ],
  ],
  [7013, [['leads', 'another broker', 'Broker 2 leads', 'Broker 3 leads']]],
  [
    'coordinator killed',
    [
      ['cannot commit', 'another group', 'billing cannot commit', 'audit cannot commit'],
      ['cannot commit', 'a group that has just committed', 'can commit offsets again', 'cannot commit offsets'],
      ['commits again', 'another group', 'billing can commit', 'audit can commit'],
      [
        'commits again',
        'a group that still fails',
        'ended. Group billing cannot commit offsets',
        'ended. Group billing can commit offsets again',
      ],
    ],
  ],
  [
    8,
    [
      ['duplicates so far', 'another producer', 'hasty has written', 'checkout has written'],
      ['duplicates so far', 'a doubled count', 'has written 5', 'has written 10'],
      ['final duplicates', 'another producer', '“hasty” wrote', '“checkout” wrote'],
      ['final duplicates', 'a doubled count', 'wrote 5', 'wrote 10'],
    ],
  ],
  [
    7016,
    [
      ['final lag', 'another group', '“billing” fell', '“audit” fell'],
      ['final lag', 'a doubled count', 'fell 335', 'fell 670'],
    ],
  ],
  [
    14,
    [
      ['final order', 'another producer', '“hasty” wrote', '“checkout” wrote'],
      ['final order', 'a doubled count', 'wrote 4', 'wrote 8'],
    ],
  ],
  [
    'slow link and crash',
    [
      ['final repeats', 'another group', '“billing” read', '“audit” read'],
      ['final repeats', 'a tenfold count', /read \d+/, '$&0'],
    ],
  ],
];

async function prepare(name: RunName) {
  const drill = await simulateOnce(name);
  return { evidence: gatherEvidence(drill), frames: listFrames(drill) };
}

export const captionWitness: WitnessUnderTest = {
  name: 'captions',
  rules: captionRuleNames,
  falsehoods: rowsByRun.flatMap(([name, rows]) => {
    let prepared: ReturnType<typeof prepare> | undefined;
    return rows.map(([rule, description, truth, falsehood]) => ({
      rule: `caption: ${rule}`,
      description,
      plant: async () => {
        const { evidence, frames } = await (prepared ??= prepare(name));
        const falsify = ({ caption }: Frame): string => caption.replace(truth, falsehood);
        const found = frames.find((each) => falsify(each) !== each.caption);
        const frame = assertDefined(found, `a caption with "${String(truth)}" in the run ${name}`);
        const check = (caption: string) =>
          listObjections((judge) => checkFrame({ ...frame, caption }, evidence, judge));
        return { truthRejectedBy: await check(frame.caption), falsehoodRejectedBy: await check(falsify(frame)) };
      },
    }));
  }),
};
