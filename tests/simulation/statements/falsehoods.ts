// The falsehoods that the witness of statements must reject. Each is planted in the true results of a simulated failure.

import { isDeepStrictEqual } from 'node:util';
import { assert } from '../../../main/core/assert.ts';
import { exactly, none } from '../../../main/core/interval.ts';
import type { WitnessUnderTest } from '../../support/planted-falsehoods.ts';
import type { ActRecord } from './witnesses/act-record.ts';
import { findObjections, ruleNames, type RuleName } from './witnesses/check-act.ts';
import {
  addSentence,
  changeClaims,
  changeEpisodes,
  changePeriods,
  changeResults,
  changeRow,
  double,
  doubleAfter,
  halve,
  removeRow,
  reword,
  type Falsify,
} from './falsify.ts';
import { simulateAct, type Situation } from './true-acts.ts';

type Falsehood = readonly [description: string, situation: Situation, falsify: Falsify];

const doublePause = (name: string): Falsify => changeRow(name, ({ pauseMs }) => ({ pauseMs: double(pauseMs) }));
const halvePause = (name: string): Falsify => changeRow(name, ({ pauseMs }) => ({ pauseMs: halve(pauseMs) }));
const doubleTimes = ({ fromMs, toMs }: { fromMs: number; toMs: number | null }) => ({
  fromMs: 2 * fromMs,
  toMs: 2 * (toMs ?? NaN),
});
const doubleLength = <Period extends { fromMs: number; toMs: number | null }>(period: Period): Period => ({
  ...period,
  toMs: 2 * (period.toMs ?? NaN) - period.fromMs,
});
const startFailoverEarlier: Falsify = (act) => {
  const moved = changeEpisodes(({ outages }) => ({
    outages: outages.map((each) => ({ ...each, fromMs: each.fromMs - 2000 })),
  }));
  return reword(/(?<=failover took )\d+ ms/, (text) => `${(parseInt(text) / 1000 + 2).toFixed(1)} s`)(moved(act));
};
const anotherProducer = reword(/\bpay\b/, 'audit');
const anotherBroker = reword(/(?<=roker )2/, '1');

const falsehoods: Readonly<Record<RuleName, readonly [Falsehood, ...Falsehood[]]>> = {
  'a row names a producer that exists': [
    ['a producer that does not exist', 'freeze', changeRow('pay', () => ({ name: 'ghost' }))],
  ],
  'a row counts the lost records': [
    ['a doubled loss', 'loss', changeRow('pay', ({ lost }) => ({ lost: double(lost) }))],
  ],
  'a row counts the duplicates': [
    ['doubled duplicates', 'duplicates', changeRow('pay', ({ duplicated }) => ({ duplicated: double(duplicated) }))],
  ],
  'a row counts the rejected records': [
    ['doubled rejections', 'rejections', changeRow('pay', ({ rejected }) => ({ rejected: double(rejected) }))],
  ],
  'the row of an unaffected producer has only bounds': [
    ['another producer', 'freeze', changeRow('pay', () => ({ name: 'audit' }))],
  ],
  'no write is acknowledged in a gap': [
    [
      'a doubled gap',
      'freeze',
      changeRow('pay', ({ gap }) => ({ gap: gap && { ...gap, durationMs: 2 * gap.durationMs } })),
    ],
    ['another topic', 'freeze', changeRow('pay', ({ gap }) => ({ gap: gap && { ...gap, topic: 'audit' } }))],
  ],
  'a usual interval lies between the real ones': [
    [
      'a doubled interval',
      'freeze',
      changeRow('pay', ({ gap }) => ({ gap: gap && { ...gap, usualIntervalMs: 2 * (gap.usualIntervalMs ?? NaN) } })),
    ],
  ],
  'a pause is no longer than the longest wait': [['a doubled pause', 'kill', doublePause('pay')]],
  'a pause is no longer than the longest gap': [['a doubled pause', 'kill', doublePause('pay')]],
  'a producer that waited has a row': [['a missing row', 'freeze', removeRow('pay')]],
  'a pause is no shorter than the longest wait': [['a halved pause', 'kill', halvePause('pay')]],

  'a row names a group that has a consumer': [
    ['a group that does not exist', 'group', changeRow('ledger', () => ({ name: 'ghost' }))],
  ],
  'a group’s pause is no longer than its longest gap': [['a doubled pause', 'rejoin', doublePause('ledger')]],
  'reads waited no longer than a record may have been readable': [
    ['a doubled wait', 'rejoin', doublePause('ledger')],
    ['an outage with nothing to read', 'group', changeRow('ledger', () => ({ pauseMs: exactly(8000) }))],
  ],
  'reads waited no shorter than a readable record did': [
    ['no wait', 'rejoin', changeRow('ledger', () => ({ pauseMs: none }))],
  ],
  'a group fetched at least the stated records again': [
    ['a doubled count', 'rejoin', changeRow('ledger', (row) => ({ fetchedAgain: double(row.fetchedAgain ?? null) }))],
  ],
  'a group fetched at most the stated records again': [
    ['a halved count', 'rejoin', changeRow('ledger', (row) => ({ fetchedAgain: halve(row.fetchedAgain ?? null) }))],
  ],
  'a group without a wait has no periods': [['no wait', 'rejoin', changeRow('ledger', () => ({ pauseMs: none }))]],
  'a group whose records waited has a row': [['a missing row', 'heldFetch', removeRow('ledger')]],

  'the sentences state the total of lost records': [['a doubled loss', 'loss', doubleAfter(' lost ')]],
  'the sentences state the total of duplicates': [['doubled duplicates', 'duplicates', doubleAfter(' wrote ')]],
  'the sentences mention rejected writes': [
    [
      'a missing sentence',
      'rejections',
      changeResults(({ sentences }) => ({ sentences: sentences.filter((each) => !each.includes('rejected')) })),
    ],
  ],
  'a loss has a warning color': [['a green loss', 'loss', changeResults(() => ({ hasLoss: false }))]],
  'only a loss is red': [['a red pause', 'freeze', changeResults(() => ({ hasLoss: true }))]],
  'every action is named': [['another cause', 'freeze', reword(/frozen/, 'killed')]],
  'there are no more causes than actions': [
    ['a repeated cause', 'freeze', reword(/frozen/, 'frozen, then broker 2 was frozen')],
  ],
  'the sentences do not both state and deny a loss': [
    ['a denied loss', 'loss', addSentence('No acknowledged record was lost.')],
  ],
  'the sentences do not deny the records that expired in a producer': [
    ['a denial of any loss', 'rejections', addSentence('Nothing was lost.')],
  ],
  'the summary and the headline state a loss': [
    [
      'a summary that denies it',
      'loss',
      changeResults(() => ({
        summary: 'No acknowledged record was lost after broker 2 was cut off from the other brokers.',
      })),
    ],
    ['a headline that denies it', 'loss', changeResults(() => ({ headline: 'No acknowledged record was lost.' }))],
  ],
  'a headline has a single figure for a duration': [['a range', 'freeze', reword(/paused for/, 'paused for 1.0 s to')]],
  'a headline has a cause': [['a missing cause', 'freeze', changeResults(() => ({ cause: undefined }))]],
  'a relaunch or a restore has no result': [
    ['a result of a relaunch', 'freeze', (act) => ({ ...act, resultsAfterLaunch: act.results })],
  ],

  'a row equals its claims': [['a doubled claim', 'freeze', changeClaims('writesWaitedMs', double)]],
  'a pause has an obstacle': [
    [
      'a pause without one',
      'freeze',
      changeResults(({ claims = [] }) => ({ claims: claims.map((each) => ({ ...each, cause: null })) })),
    ],
  ],
  'removing evidence only widens a claim': [['a doubled claim', 'freeze', changeClaims('leaderUnusableMs', double)]],

  'a client’s periods do not overlap': [
    ['periods that start together', 'freeze', changePeriods('pay', () => ({ fromMs: 0 }))],
  ],
  'a client’s periods cover its pause': [
    ['only the first period', 'freeze', changeRow('pay', ({ periods }) => ({ periods: periods?.slice(0, 1) }))],
  ],
  'a producer is not served during a period': [
    ['doubled periods', 'kill', changePeriods('pay', doubleTimes)],
    [
      'a period that lasts 600 ms too long',
      'unreachable',
      changePeriods('pay', ({ toMs }) => ({ toMs: (toMs ?? NaN) + 600 })),
    ],
    ['doubled periods of a producer that writes rarely', 'rareProducer', changePeriods('pay', doubleTimes)],
  ],
  'a group is not served during a period': [['doubled periods', 'rejoin', changePeriods('ledger', doubleTimes)]],
  'the cause of a period has evidence': [
    ['another former leader', 'freeze', changePeriods('pay', () => ({ brokerId: 3 }))],
    ['a missing leader', 'duplicates', changePeriods('pay', () => ({ kind: 'noLeader' }))],
    ['too few replicas', 'duplicates', changePeriods('pay', () => ({ kind: 'notEnoughReplicas' }))],
    [
      'a rebalance',
      'heldFetch',
      changeRow('ledger', () => ({ periods: [{ kind: 'rebalance', fromMs: 0, toMs: 3000 }] })),
    ],
  ],
  'only a loss has losing periods, and every loss does': [
    ['a loss without a period', 'loss', changeRow('pay', () => ({ periods: [] }))],
    ['a period without a loss', 'freeze', changePeriods('pay', () => ({ kind: 'losing' }))],
  ],
  'a losing period begins and ends at lost records': [['a doubled period', 'loss', changePeriods('pay', doubleTimes)]],
  'the time without a leader is no longer than the longest gap': [
    ['a doubled time', 'freeze', changeClaims('leaderUnusableMs', double)],
  ],
  'the time without a leader ends with the outage or the repair of that leader': [
    ['a doubled time', 'irregularProducer', changeClaims('leaderUnusableMs', double)],
  ],
  'the time without a leader is no shorter than the wait for one': [
    ['a halved time', 'group', changeClaims('leaderUnusableMs', halve)],
  ],
  'an offline partition has no leader that acknowledges replicated writes': [
    ['a doubled outage', 'unreachable', changeEpisodes(({ outages }) => ({ outages: outages.map(doubleLength) }))],
    [
      'another partition',
      'freeze',
      changeEpisodes(({ outages }) => ({ outages: outages.map((each) => ({ ...each, partition: 'audit-0' })) })),
    ],
  ],
  'no controller is elected while the quorum is lost': [
    [
      'a doubled period',
      'quorum',
      changeEpisodes(({ quorumLosses }) => ({ quorumLosses: quorumLosses?.map(doubleLength) ?? null })),
    ],
  ],

  'every clause with a client, a count or a duration has a rule': [
    ['an unknown sentence about a client', 'freeze', addSentence('“pay” found the new leader.')],
    ['an unknown sentence with a figure', 'freeze', addSentence('The election took 3.0 s.')],
  ],
  'a sentence states a producer’s pause': [
    ['a doubled pause', 'freeze', doubleAfter('paused for ')],
    ['another producer', 'freeze', anotherProducer],
  ],
  'a sentence states a producer’s time without a leader': [
    ['a doubled time', 'irregularProducer', doubleAfter('no usable leader for ')],
    ['another producer', 'irregularProducer', anotherProducer],
  ],
  'a sentence names a service that exited': [
    ['one that kept running', 'freeze', addSentence('“pay” exited and did not return.')],
  ],
  'a sentence names a group that did not resume': [
    ['one that did', 'rejoin', addSentence('Group “ledger” did not resume reading within two minutes of the repair.')],
  ],
  'a sentence states a group’s pause': [
    ['a doubled pause', 'rejoin', doubleAfter('left records unread for (?:[≈≥≤] )?')],
    ['another group', 'rejoin', reword(/ledger/, 'ghost')],
  ],
  'a sentence states a gap': [
    ['a doubled gap', 'freeze', doubleAfter('was acknowledged for ')],
    ['a doubled interval', 'freeze', doubleAfter('writes every ')],
    ['another partition', 'freeze', reword(/orders-0/, 'orders-1')],
  ],
  'a sentence states a silence': [
    ['another producer', 'rejections', anotherProducer],
    ['another error', 'rejections', reword(/(?<=last error was )\w+/, 'REQUEST_TIMED_OUT')],
  ],
  'a sentence names a producer that has not resumed': [
    ['one that has', 'freeze', addSentence('Some writes from “pay” have not resumed.')],
  ],
  'a sentence states the lost records': [
    ['another producer', 'loss', anotherProducer],
    ['a doubled loss', 'loss', doubleAfter('^pay lost ')],
  ],
  'a sentence denies a loss': [
    ['a denied loss', 'loss', changeResults(() => ({ lossNote: 'No acknowledged record was lost.' }))],
  ],
  'a sentence states the duplicates': [['another producer', 'duplicates', anotherProducer]],
  'a sentence states the rejected writes': [
    ['another producer', 'rejections', anotherProducer],
    ['doubled rejections', 'rejections', doubleAfter('^')],
  ],
  'a sentence counts the writes that were stored despite an error': [
    ['a doubled count', 'duplicates', doubleAfter('^At least ')],
  ],
  'a sentence counts the successful retries': [['a doubled count', 'duplicates', doubleAfter('^')]],
  'a sentence names the errors that producers got': [
    ['another error', 'duplicates', reword(/(?<=got )\w+/, 'NOT_ENOUGH_REPLICAS')],
  ],
  'a sentence names the producers that may have given up': [
    ['another producer', 'impatientProducer', anotherProducer],
    [
      'a doubled count',
      'impatientProducer',
      reword(/pay may have given up on some sends while it/, '2 producers may have given up on some sends while they'),
    ],
  ],
  'a sentence names the producer that sent records again': [['another producer', 'duplicates', anotherProducer]],
  'a sentence names the producer whose requests were held': [
    ['a producer that got errors at once', 'rejections', addSentence('The leader held the requests of “pay”.')],
  ],
  'a sentence names the group that rebalanced': [
    ['a group that did not', 'heldFetch', addSentence('Group “ledger” rebalanced.')],
  ],
  'a sentence states a failover and the wait after it': [
    ['a doubled failover', 'freeze', doubleAfter('failover took ')],
    ['a start that is 2 s early in both the episode and the sentence', 'freeze', startFailoverEarlier],
    ['another broker', 'freeze', anotherBroker],
    ['another producer', 'freeze', anotherProducer],
  ],
  'a sentence names the acks of a producer that lost records': [
    ['other acks', 'loss', addSentence('With acks=0, the producer never learns of a failed write.')],
  ],
  'a sentence names the failed leader behind a loss, and its successors': [
    ['another failure', 'loss', reword(/was cut off, and/, 'was frozen, and')],
    ['the failed leader as its successor', 'loss', reword(/and broker \d took over\./, 'and broker 2 took over.')],
  ],
  'a sentence says when a replaced leader acknowledged the lost records': [
    ['another broker', 'loss', reword(/Broker 2 kept acknowledging/, 'Broker 1 kept acknowledging')],
  ],

  'a sentence names the brokers that failed, and how': [
    ['another broker', 'freeze', anotherBroker],
    ['another cause', 'freeze', reword(/^Broker 2 was frozen/, 'Broker 2 was killed')],
  ],
  'a sentence names the brokers that have a fault, and its kind': [
    ['another broker', 'quorum', anotherBroker],
    ['another fault', 'quorum', reword(/^The disk of broker 2 slowed down/, 'The disk of broker 2 filled up')],
  ],
  'a sentence names both sides of a cut': [
    ['another broker', 'loss', anotherBroker],
    ['another peer', 'loss', reword(/the other brokers/, 'its clients')],
  ],
  'a sentence names an injected error': [
    ['another error', 'duplicates', reword(/(?<=Produce with )\w+/, 'POLICY_VIOLATION')],
  ],
  'a sentence names a held message': [['its response', 'heldFetch', reword(/Fetch request/, 'Fetch response')]],
  'a sentence counts the failures that it does not name': [['a doubled count', 'quorum', doubleAfter('followed by ')]],
  'a sentence states who took over which partitions': [
    ['another broker', 'freeze', reword(/\d(?= took over)/, '2')],
    ['a doubled count', 'freeze', doubleAfter('took over ')],
    ['another topic', 'freeze', reword(/(?<=took over 1 partition of )orders/, 'audit')],
  ],
  'a sentence denies a change of leaders': [
    [
      'a denied failover',
      'freeze',
      changeResults(() => ({ cause: 'Broker 2 was frozen, and every partition kept its leader.' })),
    ],
  ],
  'a sentence states an unclean election': [
    ['a clean election', 'freeze', addSentence('A replica that was out of sync became a leader.')],
  ],
  'a sentence names the new controller': [
    ['the broker that was killed', 'group', addSentence('Broker 3 became the controller.')],
  ],
  'a sentence names the former controller': [
    [
      'a broker that did not fail',
      'group',
      addSentence(
        'Broker 2 was also the controller, so the others had to elect a new one before they could move its partitions.',
      ),
    ],
  ],
  'a sentence names the brokers whose sessions expired': [
    [
      'a broker that did not fail',
      'kill',
      addSentence('The controller moved the partitions of broker 2 once its session had expired.'),
    ],
  ],
  'a sentence names the brokers that handed over their partitions': [['another broker', 'stop', anotherBroker]],
  'a sentence states the offline partitions': [
    ['a doubled outage', 'freeze', doubleAfter('was offline for ')],
    ['another topic', 'freeze', reword(/orders(?= was offline)/, 'audit')],
  ],
  'a sentence states the unreachable leaders': [
    ['a doubled count', 'unreachable', doubleAfter('reach the leader of ')],
  ],
  'a sentence states the loss of the quorum': [['a doubled duration', 'quorum', doubleAfter('quorum was lost for ')]],
};

const objectingRules = new WeakMap<ActRecord, readonly string[]>();

/** Many falsehoods share a true act, which is checked only once. */
function listObjectingRules(act: ActRecord): readonly string[] {
  const rules = objectingRules.get(act) ?? [...new Set(findObjections(act).map(({ rule }) => rule))];
  objectingRules.set(act, rules);
  return rules;
}

export const statementsWitness: WitnessUnderTest = {
  name: 'statements',
  rules: ruleNames,
  falsehoods: Object.entries(falsehoods).flatMap(([rule, own]) =>
    own.map(([description, situation, falsify]) => ({
      rule,
      description,
      plant: async () => {
        const act = await simulateAct(situation);
        const falsified = falsify(act);
        assert(
          !isDeepStrictEqual(falsified, act),
          `The results of "${situation}" no longer have the statement to falsify`,
        );
        return { truthRejectedBy: listObjectingRules(act), falsehoodRejectedBy: listObjectingRules(falsified) };
      },
    })),
  ),
};
