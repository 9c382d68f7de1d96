// The falsehoods that the witness of causes must reject. Each one changes a few words of a result's statement.

import { assertDefined } from '../../../../main/core/assert.ts';
import type { PlantedFalsehood, WitnessUnderTest } from '../../../support/planted-falsehoods.ts';
import type { Judge } from '../witnessed-drill.ts';
import { listObjections } from '../witnessed-runs.ts';
import { simulateCasualDrill, type CheckedRun } from './casual-run.ts';
import {
  causeRuleNames,
  checkWithControlRuns,
  listCauseStatements,
  type CauseStatement,
} from './witnesses/check-causes.ts';
import { checkSentences } from './witnesses/check-sentences.ts';

type Change = (statement: CauseStatement) => CauseStatement;

/** The falsehood replaces `truth` in the first statement that contains it, and can change its other properties. */
type Row = readonly [rule: string, description: string, truth: string | RegExp, falsehood: string, change?: Change];

const asSideNote: Change = (statement) => ({ ...statement, isHeadline: false });
const asHeadline: Change = ({ subject, text }) => ({
  text,
  isHeadline: true,
  subject: { ...subject, harm: subject.harm && { ...subject.harm, isStartUp: false } },
});

const waitForFollower = 'waited until a follower left the ISR';
const noQuorum = 'The quorum had no majority, so no leader or ISR could change';

const rowsBySeed: readonly (readonly [number, readonly Row[]])[] = [
  [
    117,
    [
      ['blamed fault', 'another broker', 'broker 3 was killed', 'broker 2 was killed'],
      ['blamed fault', 'a second broker', 'broker 3 was killed', 'brokers 2 and 3 were killed'],
      ['blamed fault', 'another failure', 'broker 3 was killed', 'broker 3 was frozen'],
      ['start-up', 'the effect of a step', 'after broker 3 was killed', 'while the group formed', asSideNote],
      ['figure: pause', 'a producer that does not exist', '“shop”', '“audit”'],
      ['figure: pause', 'a doubled duration', '959 ms', '1.9 s'],
      ['figure: pause', 'more partitions', 'paused on orders-0', 'paused on 7 partitions'],
      ['mechanism: follower', 'another partition', 'leader of orders-0', 'leader of orders-1'],
      ['mechanism: follower', 'a doubled duration', 'With acks=all', 'For 1.9 s of that time, with acks=all'],
      [
        'mechanism: follower, then too few replicas',
        'a shortage that never was',
        waitForFollower,
        '$&, and then had fewer in-sync replicas than min.insync.replicas requires',
      ],
      [
        'mechanism: too few replicas',
        'a wait for a follower',
        waitForFollower,
        'had fewer in-sync replicas than min.insync.replicas requires',
      ],
      [
        'mechanism: new partition',
        'an old partition',
        /With acks=all.*ISR/,
        'The group had not yet taken on the new partition orders-0',
      ],
      ['mechanism: no quorum', 'a wait for a follower', /With acks=all.*ISR/, noQuorum],
      [
        'mechanism: no working leader',
        'a wait for a follower',
        /With acks=all.*ISR/,
        'Partition orders-0 had no working leader',
      ],
    ],
  ],
  [
    1089,
    [
      [
        'headline is an effect of the steps',
        'an effect of the start-up',
        /(?<=6 records\.) It began .*/,
        '',
        asHeadline,
      ],
      ['mechanism: no quorum', 'a doubled duration', 'For 1.2 s', 'For 2.4 s'],
      ['mechanism: all replicas down', 'a lost quorum', noQuorum, 'All replicas of orders-0 were down'],
      [
        'mechanism: no in-sync replica',
        'a lost quorum',
        noQuorum,
        'No replica could take over, because no in-sync replica was available',
      ],
      ['mechanism: old leader', 'another broker', 'old leader, broker 1', 'old leader, broker 3'],
      ['mechanism: old leader', 'a doubled duration', 'another 2.0 s', 'another 4.0 s'],
      ['mechanism: consumer’s timeout', 'a doubled duration', 'ms of 2 s', 'ms of 4 s'],
      ['figure: skipped records', 'another group', '“billing” never', '“mailer” never'],
      ['figure: skipped records', 'a doubled count', 'processed 6', 'processed 12'],
      ['figure: late start', 'a doubled count', 'after 6 records', 'after 12 records'],
    ],
  ],
  [
    121,
    [
      ['mechanism: leadership moved', 'another broker', 'moved to broker 1', 'moved to broker 2'],
      ['mechanism: producer’s timeout', 'another broker', 'waited for broker 3', 'waited for broker 1'],
      ['mechanism: producer’s timeout', 'a doubled duration', 'ms of 1.5 s', 'ms of 3 s'],
      ['figure: other pauses', 'another producer', '“shop” was also', '“tracker” was also'],
      ['figure: other pauses', 'a doubled duration', 'up to 1.2 s', 'up to 2.4 s'],
      [
        'figure: same result',
        'a group that does not exist',
        'Group “mailer” had the same',
        'Group “audit” had the same',
      ],
      [
        'figure: same result',
        'a client with a shorter pause',
        'Group “mailer” had the same',
        'Producer “tracker” had the same',
      ],
    ],
  ],
  [
    3239,
    [
      [
        'mechanism: no working leader',
        'the failed broker as the successor',
        'broker 3 took over',
        'broker 2 took over',
      ],
      ['mechanism: no working leader', 'another broker', 'broker 3 took over', 'broker 1 took over'],
      ['figure: offline', 'a doubled count', '2 partitions were offline', '4 partitions were offline'],
      ['figure: offline', 'a doubled duration', 'offline for 5.5 s', 'offline for 11.0 s'],
      ['figure: broker’s session', 'a doubled duration', 'session of 9 s', 'session of 18 s'],
      ['figure: commit pause', 'a group that does not exist', '“mailer” was unable', '“audit” was unable'],
      ['figure: commit pause', 'a tenfold duration', 'offsets for 2.6 s', 'offsets for 26.0 s'],
      ['figure: coordinator moved', 'another broker', 'from broker 2 to broker 3', 'from broker 2 to broker 1'],
    ],
  ],
  [
    5031,
    [
      [
        'blamed fault',
        'another step of the operator',
        'max.message.bytes=70 was set on orders',
        'orders-0 was reassigned',
      ],
      [
        'mechanism: throttled',
        'a refusal',
        'The broker rejected its records',
        'The brokers throttled it, because it exceeded its quota',
      ],
    ],
  ],
  [
    90011,
    [
      ['share of a count', 'a doubled share', 'Of these, 1 came', 'Of these, 2 came'],
      ['share of a count', 'swapped shares', /1 came after (.*), and 5 after/, '5 came after $1, and 1 after'],
    ],
  ],
  [
    100021,
    [
      [
        'share of a count',
        'a step that came amid the failed records',
        '336 came after min.insync.replicas=3 was set on orders',
        '336 came after the preferred leader of orders-0 was elected',
      ],
    ],
  ],
  [100105, [['mechanism: no working leader', 'a broker that never led', 'broker 2 took over', 'broker 3 took over']]],
  [
    150174,
    [
      [
        'blamed fault',
        'added partitions as the cause of a pause on an older one',
        /broker 1 was cut off from the other brokers(?=.*“tracker” was|.*kept waiting for the old leader)/,
        'partitions were added to orders',
      ],
    ],
  ],
  [103, [['figure: member’s session', 'a doubled duration', 'timeout of 10 s', 'timeout of 20 s']]],
  [
    107,
    [
      ['blamed fault', 'a harmless step', /broker 3 was frozen(?=, producer)/, 'the disk of broker 3 slowed down'],
      [
        'part of a joint cause',
        'a harmless step',
        /broker 3 was frozen(?=, producer)/,
        '$&, then the disk of broker 3 slowed down',
      ],
    ],
  ],
];

/** Only the rules without a prefix need control runs, which are costly. */
function check(rule: string, statement: CauseStatement, checked: CheckedRun, judge: Judge): void | Promise<void> {
  if (!/^(figure|mechanism): /.test(rule)) return checkWithControlRuns(statement, checked, judge);
  return checkSentences(statement.text, statement.subject, checked, judge);
}

export const causeWitness: WitnessUnderTest = {
  name: 'causes',
  rules: causeRuleNames,
  falsehoods: rowsBySeed.flatMap(([seed, rows]) => {
    let simulation: Promise<CheckedRun> | undefined;
    return rows.map(([rule, description, truth, falsehood, change]): PlantedFalsehood => ({
      rule,
      description,
      plant: async () => {
        const checked = await (simulation ??= simulateCasualDrill(seed));
        const found = listCauseStatements(checked).find(({ text }) => text.replace(truth, falsehood) !== text);
        const statement = assertDefined(found, `a statement with "${String(truth)}" in casual drill ${seed}`);
        const falsified = { ...(change?.(statement) ?? statement), text: statement.text.replace(truth, falsehood) };
        return {
          truthRejectedBy: await listObjections((judge) => check(rule, statement, checked, judge)),
          falsehoodRejectedBy: await listObjections((judge) => check(rule, falsified, checked, judge)),
        };
      },
    }));
  }),
};
