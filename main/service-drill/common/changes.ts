// Lists what to change after a drill of the user's services. An entry states an observation, and gives only tested advice.

import { type DrilledService, type FailureKind, type ServiceDrill } from '../../contract/service-drill.ts';
import type { MissingCause } from '../../contract/unanswered-inputs.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { findAdvice, findFixCode, type Symptom } from '../../probe/common/advice-table.ts';
import { idempotentWriteCode, type FixLines } from '../../probe/common/fix-code.ts';
import { kindWords, nameFailure } from './failure-words.ts';
import { listEncounters, sumFigures, type Encounter } from './figures.ts';
import { findWorstEncounter, wordFinding } from './finding-words.ts';
import { isLeftUnchecked, listServiceFindings, type ServiceFinding } from './service-findings.ts';
import { findDoubt, type Doubt } from './reasons.ts';
import { sortServices } from './result-table.ts';
import { isTested } from './service-verdict.ts';

export type ChangeAction =
  /** `lossCount` is the number of failures in which the service lost records. */
  | { readonly kind: 'fix'; readonly producerKey: string; readonly lossCount: number }
  | {
      readonly kind: 'inputs';
      readonly measure: 'withoutResult' | 'repeatedEffects';
      readonly count: number;
      readonly failureKind?: FailureKind;
    }
  | { readonly kind: 'run'; readonly runId: string };

export type DrillChange = {
  /** The services that have this cause in common, each with the way to its evidence. */
  readonly subjects: readonly { readonly service: DrilledService; readonly action: ChangeAction | null }[];
  /** `lost` is certain harm, `undecided` is a doubt, `degraded` is amber, and `muted` is a choice of the user. */
  readonly tone: (typeof tones)[number];
  readonly observation: string;
  /** Lines of a configuration, or of code, that the fix adds. */
  readonly settings: readonly string[];
  readonly advice: string | null;
  /** The fix in the services' own library. It is empty if no code has been tested for that library. */
  readonly code: readonly FixLines[];
  /** Whether the services can be left unchecked, or have been. */
  readonly unchecking: 'offered' | 'accepted' | null;
};

const tones = ['lost', 'undecided', 'degraded', 'muted'] as const;

/** The entry of one service. Entries that differ only in the service, its predicate and its action are merged. */
type Entry = Pick<DrillChange, 'tone' | 'settings' | 'advice' | 'code' | 'unchecking'> & {
  readonly service: DrilledService;
  readonly cause: string;
  readonly predicate: string;
  /** A sentence that follows the observation, and holds for every service with this cause. */
  readonly explanation: string | null;
  readonly action: ChangeAction | null;
};
type Content = Partial<Entry>;

const repeatAdvice = 'Kafka delivers at least once, so handling a record twice must be harmless.';
const acksAdvice = 'Wait for all in-sync replicas. Writes then take longer, and pause during a failover.';
const kafkaJsSendAdvice =
  'Send one message at a time, because a KafkaJS send() to several partitions can succeed for records that no broker stored.';

/** Returns the fix of a producer that Producers judges to have this outcome, or null if the service has none. */
function findFix(
  { producers, software }: DrilledService,
  outcome: 'loses' | 'duplicates',
  lossCount = 0,
): Content | null {
  const producer = producers.find((each) => each.outcome === outcome);
  if (producer === undefined) return null;
  const { key: producerKey, reason: explanation, fixLines: settings, fixAdvice, acks } = producer;
  const raisesAcks = outcome === 'loses' && acks !== -1 && settings.length > 0;
  const sending = software?.includes('kafkajs') ? ` ${kafkaJsSendAdvice}` : '';
  const advice = fixAdvice ?? (raisesAcks ? acksAdvice + sending : null);
  return { explanation, settings, advice, action: { kind: 'fix', producerKey, lossCount } };
}

function lookUp(
  symptom: Symptom,
  { software = [], usesSpring, hasCheck, readTopics, lacksGroup }: DrilledService,
): Content {
  const onlyProduces = readTopics.length === 0;
  const hasExternalSink = hasCheck === true && !onlyProduces;
  // The code that commits after a write waits for a producer, which does not make a result outside Kafka safe.
  const code =
    hasExternalSink && symptom === 'commits-first' ? [] : findFixCode(symptom, software, usesSpring === true);
  const hints = usesSpring ? ['spring', ...software] : software;
  const traits = {
    hints,
    hasExternalSink,
    usesShareGroup: false,
    onlyProduces,
    keepsOwnPositions: lacksGroup === true,
  };
  const { change, price } = findAdvice(symptom, traits);
  return { advice: price === null ? change : `${change} ${price}`, code };
}

const causeWords: Readonly<Record<MissingCause, readonly [explanation: string, symptom: Symptom]>> = {
  skipped: ['It came back at a later offset, and never fetched them.', 'starts-at-end'],
  committedFirst: ['An input was committed before its result was safe.', 'commits-first'],
  exitedWithWork: ['It exited with work in progress, which it had already committed.', 'exits-with-work'],
  ignoredAgain: ['It received them again after its restart, and moved past them without a result.', 'marks-first'],
  unsent: ['It kept running and moved past them, although no broker had stored their results.', 'goes-on-after-errors'],
  unstored: ['It kept running and moved past them without storing a result.', 'commits-first'],
};

const findCause = ({ inputs }: DrilledService, drill: ServiceDrill, { failure }: Encounter): MissingCause | undefined =>
  inputs?.failures.find((each) => drill.failures[each.failure] === failure)?.cause;

function findEvidence({ inputs }: DrilledService, finding: ServiceFinding): ChangeAction | null {
  const { kind, encounters } = finding;
  const { withoutResult, repeatedEffectCount } = sumFigures(encounters);
  const [failureKind, other] = new Set(encounters.map(({ failure }) => failure.kind));
  const scope = failureKind && other === undefined && { failureKind };
  if (kind === 'repeatedEffects') return { kind: 'inputs', measure: kind, count: repeatedEffectCount, ...scope };
  if (kind === 'withoutResult' && inputs?.failures.some(({ places }) => places.length > 0))
    return { kind: 'inputs', measure: kind, count: withoutResult?.least ?? 0, ...scope };
  const [runId] = findWorstEncounter(finding)?.failure.runIds ?? [];
  return runId === undefined ? null : { kind: 'run', runId };
}

function adviseOn(
  drill: ServiceDrill,
  service: DrilledService,
  finding: ServiceFinding,
  predicate: string,
): Content | null {
  const { kind, encounters } = finding;
  const worst = findWorstEncounter(finding);
  switch (kind) {
    case 'lost':
      return findFix(service, 'loses', encounters.length);
    case 'withoutResult': {
      if (service.evidence === 'byCheck') return lookUp('confirms-first', service);
      const cause = worst && findCause(service, drill, worst);
      return cause ? { explanation: causeWords[cause][0], ...lookUp(causeWords[cause][1], service) } : null;
    }
    case 'repeatedEffects':
      return {
        explanation: 'Its check printed their ids more often than in calm times.',
        ...lookUp('two-writes', service),
        code: [idempotentWriteCode],
      };
    case 'wrongResults':
      return { explanation: 'Its output has the error.', ...lookUp('verify-failed', service) };
    case 'exitCode':
      return { advice: 'Look in its output for an error in its handler for SIGTERM, which may have left work undone.' };
    case 'killed':
      return lookUp('ignores-sigterm', service);
    case 'session':
      return lookUp(worst?.session?.isByDesign ? 'stays-by-design' : 'stays-in-group', service);
    case 'absence':
      return worst?.absence === 'ended'
        ? { advice: 'Its own log may show the error.' }
        : lookUp('stands-still', service);
    case 'duplicated':
      // Idempotence prevents only the copies of a retry.
      return encounters.some(({ hasRepeatedResults }) => hasRepeatedResults)
        ? lookUp('two-writes', service)
        : findFix(service, 'duplicates');
    case 'fetchedAgain':
      return { predicate: `${predicate}, and may have handled them twice`, advice: repeatAdvice };
    case 'wait': {
      if (worst === undefined) return null;
      const { failure, hasLostCoordinator, waitAdvice: advice } = worst;
      const coordinator = hasLostCoordinator ? `, in which its coordinator ${kindWords[failure.kind].event}` : '';
      return { predicate: `${predicate} after ${nameFailure(failure)}${coordinator}`, advice };
    }
    case 'exits':
      return { predicate: `${predicate}, and was started again`, advice: 'Its own log may show the error.' };
    default:
      return null;
  }
}

function describeDoubt(
  service: DrilledService,
  { cause, predicate, step, canBeLeftUnchecked, finding }: Doubt,
): Content {
  const fix = cause === 'mayHaveLost' ? findFix(service, 'loses') : null;
  const action = finding && findEvidence(service, finding);
  const { code = [] } = cause === 'commitsAhead' ? lookUp('commits-first', service) : {};
  return { cause, predicate, advice: step, code, action, unchecking: canBeLeftUnchecked ? 'offered' : null, ...fix };
}

function splitByCause(drill: ServiceDrill, service: DrilledService, finding: ServiceFinding): ServiceFinding[] {
  if (finding.kind !== 'withoutResult') return [finding];
  const byCause = Map.groupBy(finding.encounters, (each) => findCause(service, drill, each));
  return [...byCause.values()].map((encounters) => ({ ...finding, encounters }));
}

function listEntries(drill: ServiceDrill, service: DrilledService): Entry[] {
  const toEntry = (tone: Entry['tone'], content: Content | null): Entry => {
    const empty = {
      cause: '',
      predicate: '',
      explanation: null,
      settings: [],
      advice: null,
      code: [],
      action: null,
      unchecking: null,
    };
    return { ...empty, service, tone, ...content };
  };
  const encounters = listEncounters(drill, service);
  const findings = listServiceFindings(drill, service, encounters);
  const hasFailed = findings[0]?.weight === 'fails';
  // The fix for a failed service changes its pauses too, so those are left for the next drill.
  const isListed = ({ kind, weight }: ServiceFinding): boolean =>
    weight === 'fails' || (weight === 'amber' && isTested(service) && (kind !== 'wait' || !hasFailed));
  const entries = findings
    .filter(isListed)
    .flatMap((finding) => splitByCause(drill, service, finding))
    .map((finding) => {
      const { predicate } = wordFinding(service, finding);
      const content = { cause: finding.kind, predicate, action: findEvidence(service, finding) };
      return toEntry(finding.weight === 'fails' ? 'lost' : 'degraded', {
        ...content,
        ...adviseOn(drill, service, finding, predicate),
      });
    });
  const doubt = findDoubt(drill, service);
  // The headline has the reasons that hold for the whole drill.
  if (doubt !== null && doubt.cause !== 'unfinished' && doubt.cause !== 'partial')
    entries.push(toEntry('undecided', describeDoubt(service, doubt)));
  const risk = isTested(service) && sumFigures(encounters).lost?.most === 0 ? findFix(service, 'loses') : null;
  if (risk !== null)
    entries.push(toEntry('degraded', { cause: 'risk', predicate: 'lost nothing this time, but it can', ...risk }));
  const isAccepted = isLeftUnchecked(drill, service) && service.doubt === undefined && !hasFailed;
  if (isTested(service) && isAccepted && !drill.criteria.isUncheckedImplied)
    entries.push(
      toEntry('muted', {
        predicate: 'was left unchecked, so its results are not part of the verdict',
        unchecking: 'accepted',
      }),
    );
  return entries;
}

/** Beyond this number of services, a shared entry leaves their figures to the table. */
const describedMax = 4;

function describeObservation(entries: readonly Entry[]): string {
  const [first] = entries;
  if (entries.length === 1) return `It ${first?.predicate}.`;
  if (entries.every(({ predicate }) => predicate === first?.predicate)) return `Each ${first?.predicate}.`;
  const sentences = entries.slice(0, describedMax).map(({ service, predicate }) => `${service.name} ${predicate}.`);
  const others = entries.length - sentences.length;
  return [
    ...sentences,
    ...(others > 0 ? [`The table has the figures of ${plural(others, 'more service')}.`] : []),
  ].join(' ');
}

/** Certain harm comes first. */
export function listDrillChanges(drill: ServiceDrill): DrillChange[] {
  const entries = sortServices(drill).flatMap((service) => listEntries(drill, service));
  const alike = Map.groupBy(entries, ({ tone, cause, explanation, settings, advice, code, action }) =>
    JSON.stringify([tone, cause, explanation, settings, advice, code, action?.kind]),
  );
  const changes = [...alike.values()].flatMap((same): DrillChange | [] => {
    if (same[0] === undefined) return [];
    const { tone, explanation, settings, advice, code, unchecking } = same[0];
    const observation = [describeObservation(same), explanation].filter(Boolean).join(' ');
    const subjects = same.map(({ service, action }) => ({ service, action }));
    return { subjects, tone, observation, settings, advice, code, unchecking };
  });
  return changes.sort((one, other) => tones.indexOf(one.tone) - tones.indexOf(other.tone));
}

export const nameServices = ({ subjects }: DrillChange): string =>
  formatList(subjects.map(({ service }) => service.name));
