// Gives the one reason for a service's verdict, and for an undecided service, the one step that would decide it.

import { isRestartKind, type DrilledService, type ServiceDrill } from '../../contract/service-drill.ts';
import type { ComparisonObstacle } from '../../contract/unanswered-inputs.ts';
import { formatList } from '../../core/text/format.ts';
import { kindWords, nameFailure } from './failure-words.ts';
import { listEncounters } from './figures.ts';
import { wordFinding } from './finding-words.ts';
import {
  hasUncheckableSends,
  isLeftUnchecked,
  listServiceFindings,
  type ServiceFinding,
  type FindingKind,
} from './service-findings.ts';
import {
  findMissingEvidence,
  isUnidentified,
  judgeService,
  listPossibleHalves,
  listUnmetKinds,
  type MissingEvidence,
} from './service-verdict.ts';

export type Doubt = {
  readonly cause: FindingKind | MissingEvidence;
  /** The subject is the service. */
  readonly predicate: string;
  readonly step: string;
  /** Whether leaving the service unchecked removes this doubt. */
  readonly canBeLeftUnchecked: boolean;
  readonly finding: ServiceFinding | null;
};

const obstacleWords: Readonly<Record<ComparisonObstacle, string>> = {
  noResults: 'writes no results to Kafka, so Highwater cannot see what it does with a record',
  irregular: 'has results that match its inputs neither by key nor by count, as with a filter or an aggregation',
  tooLarge: 'had too many records for a comparison of its inputs with its results',
  unreadable: 'has results that could not be read back, for example because retention or compaction removed some',
  checkFails: 'has a check that kept failing',
  checkHangs: 'has a check that did not finish within 30 s',
  checkMatchesNothing: 'has a check that printed the id of none of its inputs',
};

const checkStep = 'Give it a check in the project file, which prints the id of each result that it has stored.';
const obstacleSteps: Partial<Record<ComparisonObstacle, string>> = {
  tooLarge: 'Drill it with less traffic.',
  checkFails: 'Correct the check. Its error is in the output of the service.',
  checkHangs: 'Make the check faster, and let it ask for no input.',
  checkMatchesNothing: 'Let the check print one id for each result, and set match to the place of that id in an input.',
};

const acceptanceStep = 'Leave it unchecked if you verify its results in another way.';
const findingSteps: Partial<Record<FindingKind, string>> = {
  withoutResult: 'Look for failed sends in its log. If it skips or merges inputs on purpose, leave it unchecked.',
  awaitedResult: 'Look for failed sends in its log. If it delays results on purpose, leave it unchecked.',
  surplus: 'Look for repeated results in its output. If it adds results on purpose, leave it unchecked.',
  rejected: 'Let its producer retry a write that a broker rejects, and repeat the failure.',
  expired:
    'Let its producer keep trying for longer than a failure lasts (delivery.timeout.ms, or more retries), and repeat the failure.',
};
const comparisonDoubts: readonly FindingKind[] = ['withoutResult', 'awaitedResult', 'surplus'];

function describeEnding(drill: ServiceDrill, { ending }: DrilledService): string {
  if (ending === undefined) return 'ended while the cluster was healthy';
  if (!('failure' in ending))
    return ending.kind === 'early' ? 'ended before the first failure' : 'ran only for a moment';
  const failure = drill.failures[ending.failure];
  const name = failure === undefined ? 'a failure' : nameFailure(failure);
  return ending.kind === 'during' ? `ended during ${name}` : `ended after the cluster had recovered from ${name}`;
}

export function describeUntested(drill: ServiceDrill, service: DrilledService): string {
  if (isUnidentified(drill, service)) return 'not identified';
  if (service.presence === 'absent') return service.isStopped ? 'not running' : 'never connected';
  return service.presence === 'ended' ? describeEnding(drill, service) : 'no traffic';
}

function describeUncompared({ inputs, obstacle, writtenTopics, hasCheck }: DrilledService): string {
  if (inputs?.uncomparedTopics)
    return `has no results that match its inputs from ${formatList(inputs.uncomparedTopics)}`;
  if (hasCheck && obstacle === 'irregular')
    return 'has a check that does not print exactly the ids of its inputs, as with a filter, or with ids that were used before';
  const reason = obstacle ?? (writtenTopics.length === 0 ? 'noResults' : 'irregular');
  return obstacleWords[reason];
}

/** Whether the results of a reader without a known process may be in the row of a writer without one. */
const mayWriteElsewhere = ({ services }: ServiceDrill, { knownOnlyBy, writtenTopics }: DrilledService): boolean =>
  knownOnlyBy !== undefined &&
  writtenTopics.length === 0 &&
  services.some((each) => each.knownOnlyBy !== undefined && each.writtenTopics.length > 0);

/** Returns the advice about missing traffic if the project declares services that make it, and otherwise null. */
export function describeDeclaredTraffic({ criteria: { traffic } }: ServiceDrill): string | null {
  if (traffic === undefined) return null;
  return `The traffic comes from ${formatList(traffic)}, whose output may show why it paused or did not arrive.`;
}

function describeMissing(drill: ServiceDrill, service: DrilledService, cause: MissingEvidence): [string, string] {
  switch (cause) {
    case 'unidentified':
      return [
        'has no address of its own, so Highwater could not tell its connections apart',
        'Set the variable from which it reads the brokers to {bootstrap}, under its env in the project file.',
      ];
    case 'ended':
      return [describeEnding(drill, service), 'Find the reason in its log, and drill again.'];
    case 'unfinished':
      return ['is undecided, because the drill did not run to its end', 'Drill again.'];
    case 'unobservable':
      return [
        'reads without a group, so the brokers cannot show whether it continued',
        'Let it read in a consumer group.',
      ];
    case 'sharedId':
      return [
        'has no known process and a default client id, so it may be several programs',
        'Give the clients of each program one client id of its own.',
      ];
    case 'half': {
      const readers = formatList(listPossibleHalves(drill, service).map(({ name }) => name));
      return [
        `has no known process, so it may be the half of a program that also reads as ${readers}`,
        'Give the producer and the consumer of each program the same client id, or leave the readers unchecked.',
      ];
    }
    case 'unmet': {
      const unmet = listUnmetKinds(drill, service);
      const kinds = formatList(unmet.map((kind) => kindWords[kind].noun));
      return [
        unmet.every(isRestartKind)
          ? `was not seen to work both before and after ${kinds}`
          : `did not meet ${kinds} at all its leaders and coordinators`,
        describeDeclaredTraffic(drill) ??
          (service.readTopics.length === 0
            ? 'Let it write a few records per second for the whole drill. If it already should, look for a pause in its log.'
            : 'Give it a few records per second for the whole drill. If its writer already should, look for a pause in that writer’s log.'),
      ];
    }
    case 'notChecked':
      if (mayWriteElsewhere(drill, service))
        return [
          'has no known process, so Highwater cannot tell which writes are its results',
          'Give its producer the client id of its consumer. If it writes nothing to Kafka, leave it unchecked.',
        ];
      if (service.obstacle === 'noResults' && drill.criteria.restarted?.includes(service.name))
        return [describeUncompared(service), `${checkStep} ${acceptanceStep}`];
      return [describeUncompared(service), (service.obstacle && obstacleSteps[service.obstacle]) ?? acceptanceStep];
    case 'partial':
      return ['went through only the repeated failures', 'Run a whole drill for a verdict.'];
  }
}

/** Returns null unless the service is undecided. A sign of harm comes before evidence that is merely missing. */
export function findDoubt(drill: ServiceDrill, service: DrilledService): Doubt | null {
  if (judgeService(drill, service) !== 'undecided') return null;
  const missing = findMissingEvidence(drill, service);
  const findings = listServiceFindings(drill, service, listEncounters(drill, service));
  const [finding] = findings;
  // Leaving the service unchecked would not remove a doubt about its sends, so that one has the deciding step.
  const acceptable: readonly FindingKind[] = hasUncheckableSends(drill, service) ? ['expired'] : comparisonDoubts;
  const deciding = findings.find(({ kind, weight }) => weight === 'doubt' && !acceptable.includes(kind));
  // The figures of a row that may be several programs, or of an unfinished drill, are no basis for advice.
  const isMissingFirst = missing === 'ended' || missing === 'unfinished' || missing === 'sharedId';
  if (finding?.weight === 'doubt' && !isMissingFirst)
    return {
      cause: finding.kind,
      predicate: wordFinding(service, finding).predicate,
      step: chooseStep(service, (deciding ?? finding).kind),
      canBeLeftUnchecked: deciding === undefined,
      finding,
    };
  const cause = missing ?? 'unfinished';
  const [predicate, step] = describeMissing(drill, service, cause);
  return { cause, predicate, step, canBeLeftUnchecked: cause === 'notChecked', finding: null };
}

function chooseStep(service: DrilledService, kind: FindingKind): string {
  // The results of a check are not sent to Kafka.
  if (service.hasCheck && (kind === 'withoutResult' || kind === 'awaitedResult'))
    return 'Look for these inputs in its log, and make sure that it commits only after it has stored a result.';
  if (kind === 'expired' && service.readTopics.length === 0)
    return 'Look for failed sends in its log. If it has some, let its producer keep trying for longer than a failure lasts. Otherwise leave it unchecked.';
  return findingSteps[kind] ?? describeLossStep(service);
}

const describeLossStep = ({ producers }: DrilledService): string =>
  producers.some(({ acks }) => acks !== -1)
    ? 'Let its producer wait for all in-sync replicas (acks=all), and repeat the failure.'
    : 'Repeat the failure while the computer has less to do.';

/** Returns the sentences on the reason for a service's verdict. */
export function explainVerdict(drill: ServiceDrill, service: DrilledService): string {
  const { name } = service;
  const verdict = judgeService(drill, service);
  if (verdict === 'notTested') return `${name} was not tested (${describeUntested(drill, service)}).`;
  const doubt = findDoubt(drill, service);
  if (doubt !== null) return `${name} ${doubt.predicate}.`;
  const findings = listServiceFindings(drill, service, listEncounters(drill, service));
  const deciding = findings.filter(({ weight }) => weight === findings[0]?.weight);
  const predicates = formatList(deciding.map((each) => wordFinding(service, each).predicate));
  const sentence = `${name} ${findings.length > 0 ? predicates : 'came back after every failure'}.`;
  if (verdict === 'passed' && isLeftUnchecked(drill, service)) return `${sentence} Its results were not checked.`;
  return verdict === 'passed' && service.inputs?.isByCount
    ? `${sentence} Its results were compared by count.`
    : sentence;
}
