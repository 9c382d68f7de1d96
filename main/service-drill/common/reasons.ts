// Gives the one reason for a service's verdict, and for an undecided service, the one step that would decide it.

import { isRestartKind, type DrilledService, type ServiceDrill } from '../../contract/service-drill.ts';
import type { ComparisonObstacle, ResultDoubt } from '../../contract/unanswered-inputs.ts';
import { formatList } from '../../core/text/format.ts';
import { kindWords, nameFailure } from './failure-words.ts';
import { listEncounters } from './figures.ts';
import { listNotes } from './notes.ts';
import { wordFinding } from './finding-words.ts';
import { hasUncheckableSends, listServiceFindings, type ServiceFinding, type FindingKind } from './service-findings.ts';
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

const acceptanceStep = 'Leave it unchecked if you check its results in another way.';
const verifyStep = 'Give it a verify command in the project file, which compares its results with its inputs.';
const skipStep = 'If it may skip such inputs, give it “expect: at-most-once” in the project file.';

/** Each entry has a predicate, whose subject is the service, and the step that would decide it. */
const doubtWords: Readonly<Record<ComparisonObstacle | ResultDoubt, readonly [string, string]>> = {
  noResults: [
    'writes no results to Kafka, so Highwater cannot see what it does with a record',
    `Give it a check in the project file, which prints the id of each result that it has stored. ${acceptanceStep}`,
  ],
  noIds: [
    'has results in which the drill found no id of its inputs, and no hold of its writes showed the order of its commits',
    `Give it a verify command in the project file, or a match if its results do have the id. ${acceptanceStep}`,
  ],
  irregular: [
    'gives results to only some inputs, and its choice could not be reproduced',
    `${verifyStep} ${acceptanceStep}`,
  ],
  notAsked: [
    'also skips inputs in calm times, so only copies of inputs can show whether it lost any',
    'Drill again and allow copies of inputs, in the confirmation or with --copies.',
  ],
  remembers: [
    'skips inputs in calm times, and ignores the copy of an input that it has handled, so copies cannot show a loss',
    `${verifyStep} ${acceptanceStep}`,
  ],
  writer: [
    'only writes, and was not seen to send its unacknowledged records again after a kill',
    `Give it a check in the project file, which prints the id of each record that it has accepted. ${acceptanceStep}`,
  ],
  tooLarge: ['had too many records for a comparison of its inputs with its results', 'Drill it with less traffic.'],
  unreadable: [
    'has results that could not be read back, for example because retention or compaction removed some',
    acceptanceStep,
  ],
  checkFails: ['has a check that kept failing', 'Correct the check. Its error is in the output of the service.'],
  checkHangs: ['has a check that did not finish within 30 s', 'Make the check faster, and let it ask for no input.'],
  checkMatchesNothing: [
    'has a check that printed no id that identifies one of its records',
    'Let the check print one id for each result, and set match to the place of that id in a record. If the service merges its inputs, give it a verify command instead.',
  ],
  late: [
    'gave no result to the inputs that reached it late',
    `The missing inputs are just those that reached it late, as with a filter by age. ${skipStep}`,
  ],
  once: [
    'left inputs without a result once',
    `That did not recur when the failure was repeated, so look for these inputs in its log. ${skipStep}`,
  ],
  commitsAhead: [
    'committed new inputs while all its writes were held',
    `A crash loses those inputs, unless it skips them or keeps their work on disk. Commit only after the write. If it is safe as it is, a verify command in the project file decides that.`,
  ],
  behind: ['did not work through its inputs in time', 'Drill it with less traffic, or look for a stall in its log.'],
  verifyFails: [
    'has a verify command that failed before the first failure',
    'Its error is in the output of the service. It gets all inputs of the topics, so if an earlier drill has lost some, use Start clean first.',
  ],
};

const declaredObstacles: readonly ComparisonObstacle[] = ['noResults', 'noIds', 'irregular', 'remembers'];

const findingSteps: Partial<Record<FindingKind, string>> = {
  commitsAhead: doubtWords.commitsAhead[1],
  rejected: 'Let its producer retry a write that a broker rejects, and repeat the failure.',
  expired:
    'Let its producer keep trying for longer than a failure lasts (delivery.timeout.ms, or more retries), and repeat the failure.',
};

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
  if (service.isInCrashLoop) return 'in a crash loop';
  if (service.presence === 'absent') return service.isStopped ? 'not running' : 'never connected';
  return service.presence === 'ended' ? describeEnding(drill, service) : 'no traffic';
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

/** The keys that would decide a service belong to its declaration. */
function describeUnseen(
  { criteria }: ServiceDrill,
  { name, isDeclared, obstacle = 'noIds' }: DrilledService,
): [string, string] {
  const [predicate, step] = doubtWords[obstacle];
  const needsDeclaration =
    !isDeclared && criteria.restarted?.includes(name) !== true && declaredObstacles.includes(obstacle);
  if (!needsDeclaration) return [predicate, step];
  const benefit = obstacle === 'noIds' ? 'the drill can hold its writes' : 'it can have a check or a verify command';
  return [predicate, `Declare it in highwater.yaml, so that ${benefit}. ${acceptanceStep}`];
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
      return describeUnseen(drill, service);
    case 'inDoubt':
      return [...doubtWords[service.doubt ?? 'behind']];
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
  const acceptable: readonly FindingKind[] = [
    ...(hasUncheckableSends(drill, service) ? (['expired'] as const) : []),
    ...(service.doubt === undefined ? (['withoutResult'] as const) : []),
  ];
  const deciding = findings.find(({ kind, weight }) => weight === 'doubt' && !acceptable.includes(kind));
  // The figures of a row that may be several programs, or of an unfinished drill, are no basis for advice.
  const isUnreliable = missing === 'ended' || missing === 'unfinished' || missing === 'sharedId';
  // The user has already taken the step that the finding would name.
  const isMissingFirst = isUnreliable || service.doubt === 'verifyFails';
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
  return {
    cause,
    predicate,
    step,
    canBeLeftUnchecked: cause === 'notChecked' && service.obstacle !== 'notAsked',
    finding: null,
  };
}

function chooseStep(service: DrilledService, kind: FindingKind): string {
  if (kind === 'withoutResult') return doubtWords[service.doubt ?? 'irregular'][1];
  if (kind === 'rejected' && service.readTopics.length > 0)
    return `${findingSteps.rejected} If it already does, a verify command in the project file decides that.`;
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
  return verdict === 'passed' ? [sentence, ...listNotes(drill, [service], () => name)].join(' ') : sentence;
}
