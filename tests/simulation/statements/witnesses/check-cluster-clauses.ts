// Checks each clause about brokers and partitions against the actions that were carried out, and the brokers' own events.

import { isDeepStrictEqual } from 'node:util';
import type { Fault, FaultKind } from '../../../../main/core/faults/faults.ts';
import { isRounded, matching, readCount, readIds, readNames, type Clause, type ClauseRule } from './clauses.ts';
import { isInPeriodOf, listEntries, listTakeovers } from './journal-facts.ts';
import type { Failure } from '../scenario.ts';

/** The actions for which each verb is true. */
const brokerVerbs: Readonly<Record<string, readonly Failure['kind'][]>> = {
  killed: ['kill'],
  'shut down': ['stop'],
  frozen: ['freeze'],
  'stopped responding': ['hang'],
  'lost power': ['power', 'torn'],
  'lost its disk': ['wipe'],
  'lost their disks': ['wipe'],
};

/** The words of each fault, without its brokers. */
const faultWords: Readonly<Record<string, FaultKind>> = {
  'links of were cut': 'cut',
  'refused connections': 'refuse',
  'links of flapped': 'flap',
  'links of were slowed down': 'delay',
  'links of dropped packets': 'loss',
  'the bandwidth of was limited': 'bandwidth',
  'the disk of filled up': 'disk-full',
  'the disk of slowed down': 'slow-disk',
  'the disk of had i/o errors': 'disk-error',
  'the clock of was skewed': 'clock-skew',
};

const peerWords: Readonly<Record<string, string>> = {
  'the other brokers': 'brokers',
  'its clients': 'clients',
  'all brokers and clients': 'everyone',
};

const listFaults = ({ act }: Clause): Fault[] =>
  act.failures.flatMap((each) => (each.kind === 'faults' ? each.faults : []));

const haveFault = (brokers: string | undefined, clause: Clause, isMeant: (fault: Fault) => boolean): boolean =>
  readIds(brokers).every((id) => listFaults(clause).some((fault) => fault.brokerId === id && isMeant(fault)));

const haveFailed = (brokers: string | undefined, { act }: Clause, kinds?: readonly Failure['kind'][]): boolean =>
  readIds(brokers).every((id) =>
    act.failures.some(
      (each) => 'brokerIds' in each && each.brokerIds.includes(id) && (kinds?.includes(each.kind) ?? true),
    ),
  );

const toSortedSet = <Value extends string | number>(values: readonly Value[]): Value[] => [...new Set(values)].sort();

/** Whether a text such as `orders and audit` or `4 topics` names exactly these topics. */
function namesTopics(text: string | undefined, topics: readonly string[]): boolean {
  const count = /^(\d+) (?:active |idle )?topics?$/.exec(text ?? '')?.[1];
  const unique = toSortedSet(topics);
  return count === undefined
    ? isDeepStrictEqual(toSortedSet(readNames(text)), unique)
    : unique.length === Number(count);
}

const topicOf = (partition: string): string => partition.replace(/-\d+$/, '');

const statesOutage: ClauseRule['isTrue'] = ({ count, topics, duration }, { result }) =>
  // The partitions of the topics that clients use have one sentence, and all others have another.
  [true, false].some((areUsed) => {
    const outages = result.episode.outages.filter(
      ({ partition }) => result.evidence?.usedTopics.has(topicOf(partition)) === areUsed,
    );
    const partitions = toSortedSet(outages.map(({ partition }) => partition));
    const longestMs = Math.max(...outages.map(({ fromMs, toMs }) => (toMs ?? NaN) - fromMs));
    return (
      partitions.length === readCount(count).least &&
      namesTopics(topics, partitions.map(topicOf)) &&
      (duration === undefined || isRounded(duration, longestMs))
    );
  });

const failureRules = {
  'a sentence names the brokers that failed, and how': {
    pattern: matching(`BROKERS (?:was |were )?(?<verb>${Object.keys(brokerVerbs).join('|')})(?: one at a time)?`),
    isTrue: ({ brokers, verb = '' }, clause) => haveFailed(brokers, clause, brokerVerbs[verb] ?? []),
  },
  'a sentence names the brokers that have a fault, and its kind': {
    pattern: matching(
      '(?<before>links of |the (?:bandwidth|disk|clock) of |(?=.*refused connections$))BROKERS (?<after>.+)',
    ),
    isTrue: ({ brokers, before, after }, clause) =>
      haveFault(brokers, clause, ({ kind }) => kind === faultWords[`${before}${after}`.toLowerCase()]),
  },
  'a sentence names both sides of a cut': {
    pattern: matching(`BROKERS (?:was|were) cut off from (?:OTHERS|(?<peer>${Object.keys(peerWords).join('|')}))`),
    isTrue: ({ brokers, others, peer }, clause) =>
      (peer === undefined ? readIds(others) : [peerWords[peer]]).every((other) =>
        haveFault(
          brokers,
          clause,
          (fault) => fault.kind === 'cut' && fault.direction === 'both' && fault.peer === other,
        ),
      ),
  },
  'a sentence names an injected error': {
    pattern: matching(String.raw`a fault was set on BROKERS to fail (?<api>\w+) with (?<code>\w+)`),
    isTrue: ({ brokers, api, code }, clause) =>
      haveFault(brokers, clause, (fault) => fault.kind === 'error' && fault.api === api && fault.code === code),
  },
  'a sentence names a held message': {
    pattern: matching(String.raw`BROKERS held back one (?<api>\w+) (?:request|(?<response>response))`),
    isTrue: ({ brokers, api, response }, clause) =>
      haveFault(
        brokers,
        clause,
        (fault) => fault.kind === 'hold' && fault.api === api && fault.message === (response ? 'answer' : 'request'),
      ),
  },
} satisfies Record<string, ClauseRule>;

const namesFailure = (sentence: string): boolean =>
  Object.values(failureRules).some(({ pattern }) => pattern.test(sentence.replace(/\.$/, '')));

export const clusterClauseRules = {
  ...failureRules,
  'a sentence counts the failures that it does not name': {
    pattern: matching('COUNT other failures'),
    // It has named two failures, and each failure has a sentence of its own in the result.
    isTrue: ({ count }, { result }) => readCount(count).least + 2 === result.sentences.filter(namesFailure).length,
  },
  'a sentence states who took over which partitions': {
    pattern: matching('BROKERS took over COUNT partitions? of (?<topics>.+?)(?:, but then OTHERS failed too)?'),
    isTrue: ({ brokers, count, topics, others }, clause) => {
      const all = listTakeovers(clause.act).filter(isInPeriodOf(clause.result, clause.act));
      // The sentence may leave out a broker that only got its own partition back, or that lost it again.
      const withoutReturns = all.filter(
        ({ topic, partition, leader }, index) =>
          !all
            .slice(0, index)
            .some((each) => each.topic === topic && each.partition === partition && each.formerLeader === leader),
      );
      const lastOfEach = [...new Map(all.map((each) => [`${each.topic}-${each.partition}`, each])).values()];
      return [all, withoutReturns, lastOfEach].some(
        (takeovers) =>
          isDeepStrictEqual(readIds(brokers), toSortedSet(takeovers.map(({ leader }) => leader))) &&
          readCount(count).least === new Set(takeovers.map(({ topic, partition }) => `${topic}-${partition}`)).size &&
          namesTopics(
            topics,
            takeovers.map(({ topic }) => topic),
          ) &&
          haveFailed(others, clause),
      );
    },
  },
  'a sentence denies a change of leaders': {
    pattern: matching('and every partition kept its leader'),
    isTrue: (_parts, { act, result }) => !listTakeovers(act).some(isInPeriodOf(result, act)),
  },
  'a sentence states an unclean election': {
    pattern: matching(
      'with an unclean election|a replica that was out of sync became a leader|a replica that lacked them became the leader|the last leader was elected again after an unclean shutdown',
    ),
    isTrue: (_parts, { act, result }) =>
      listEntries(act, 'partition.leaderElected').some((each) => each.unclean && isInPeriodOf(result, act)(each)),
  },
  'a sentence names the new controller': {
    pattern: matching('BROKERS became the controller'),
    isTrue: ({ brokers }, { act, result }) =>
      listEntries(act, 'quorum.leaderElected').findLast(isInPeriodOf(result, act))?.leader === Number(brokers),
  },
  'a sentence names the former controller': {
    pattern: matching(
      'BROKERS was also the controller, so the others had to elect a new one before they could move its partitions',
    ),
    isTrue: ({ brokers }, { act, result }) =>
      listEntries(act, 'quorum.leaderElected').some(
        (each, index, all) => isInPeriodOf(result, act)(each) && all[index - 1]?.leader === Number(brokers),
      ) && listTakeovers(act).some(({ formerLeader }) => formerLeader === Number(brokers)),
  },
  'a sentence names the brokers whose sessions expired': {
    pattern: matching('the controller moved the partitions of BROKERS once (?:its session|their sessions) had expired'),
    isTrue: ({ brokers }, { act, result }) => {
      const fencings = listEntries(act, 'broker.fenced').filter(isInPeriodOf(result, act));
      return readIds(brokers).every((id) =>
        fencings.some((each) => each.brokerId === id && each.trigger === 'sessionTimeout'),
      );
    },
  },
  'a sentence names the brokers that handed over their partitions': {
    pattern: matching('BROKERS handed over (?:its|their) partitions before shutting down'),
    isTrue: ({ brokers }, clause) => haveFailed(brokers, clause, ['stop']),
  },
  'a sentence states the offline partitions': {
    pattern: matching('COUNT partitions? of (?<topics>.+) (?:was|were) offline(?: for (?:up to )?DURATION)?'),
    isTrue: statesOutage,
  },
  'a sentence states the unreachable leaders': {
    pattern: matching(
      'clients could not reach the leaders? of COUNT partitions? of (?<topics>.+?)(?: for (?:up to )?DURATION)?',
    ),
    isTrue: (parts, clause) =>
      statesOutage(parts, clause) &&
      listFaults(clause).some((fault) => 'peer' in fault && (fault.peer === 'clients' || fault.peer === 'everyone')),
  },
  'a sentence states the loss of the quorum': {
    pattern: matching('the quorum was lost for DURATION'),
    isTrue: ({ duration }, { result }) =>
      (result.episode.quorumLosses ?? []).some(({ fromMs, toMs }) => isRounded(duration, (toMs ?? NaN) - fromMs)),
  },
} satisfies Record<string, ClauseRule>;
