// Writes the headline of a drill of the user's services, before, during and after its failures.

import type { RunTone } from '../../contract/run-bar.ts';
import {
  canLoseRecords,
  isRestart,
  isRestartKind,
  restartKinds,
  type DrilledService,
  type ServiceDrill,
  type ServiceDrillPlan,
} from '../../contract/service-drill.ts';
import { capitalize, formatCount, formatList, plural } from '../../core/text/format.ts';
import { describeTimeLeft, kindWords, nameFailure, nameOccasion, nameTargets } from './failure-words.ts';
import { listEncounters, sumFigures } from './figures.ts';
import { acceptsMissing, isLeftUnchecked, listServiceFindings } from './service-findings.ts';
import { listNotes } from './notes.ts';
import { describeDeclaredTraffic, explainVerdict, findDoubt } from './reasons.ts';
import { sortServices } from './result-table.ts';
import { countUnattributedLost, isTested, judgeDrill, judgeService, type ServiceVerdict } from './service-verdict.ts';

export type DrillHeadline = { readonly tone: RunTone; readonly title: string; readonly detail: string };

export const trafficAdvice =
  'Use your services while the drill runs, or write to their input topic with “highwater generate TOPIC --rate 10”.';

const joinSentences = (sentences: readonly (string | false | null)[]): string => sentences.filter(Boolean).join(' ');
/** Beyond this number, a sentence counts the services instead of naming them. */
const namedMax = 4;
const listNames = (services: readonly DrilledService[]): string =>
  services.length > namedMax ? plural(services.length, 'service') : formatList(services.map(({ name }) => name));
const chooseVerb = ({ length }: readonly unknown[], one: string, many: string): string => (length === 1 ? one : many);
const selectByVerdict = (drill: ServiceDrill, verdict: ServiceVerdict): DrilledService[] =>
  sortServices(drill).filter((service) => judgeService(drill, service) === verdict);

function describeWaiting(drill: ServiceDrill): DrillHeadline {
  const isSettled = (name: string): boolean =>
    drill.services.some((each) => each.name === name && (each.presence !== 'absent' || each.hasGivenUp === true));
  const awaited = [...drill.criteria.names, ...(drill.repetition?.failures.flatMap(({ names }) => names) ?? [])];
  const absent = [...new Set(awaited)].filter((name) => !isSettled(name));
  const starting = drill.services.filter(({ isStarting }) => isStarting);
  const limit = 'The drill waits for up to five minutes.';
  if (absent.length > 0) return { tone: 'muted', title: `Waiting for ${formatList(absent)}.`, detail: limit };
  if (starting.length > 0)
    return {
      tone: 'muted',
      title: `Waiting for ${listNames(starting)} to connect.`,
      detail: 'The drill continues without a service that has not used the cluster a minute after its start.',
    };
  const present = drill.services.filter(({ presence }) => presence !== 'absent');
  if (present.length === 0) return { tone: 'muted', title: 'Waiting for your services.', detail: limit };
  if (drill.services.every(({ hadTraffic }) => !hadTraffic))
    return {
      tone: 'muted',
      title: 'Waiting for traffic.',
      detail: `${describeDeclaredTraffic(drill) ?? trafficAdvice} ${limit}`,
    };
  if (drill.pausedWriters?.length)
    return {
      tone: 'muted',
      title: `Waiting for ${formatList(drill.pausedWriters)} to write again.`,
      detail: 'The drill continues without a writer that has paused for a minute.',
    };
  const detail =
    'The first failure begins once every service has worked calmly for ten seconds, and has handled twenty inputs.';
  return { tone: 'muted', title: `Watching ${listNames(present)}.`, detail };
}

const planNote = 'The total can change, because each failure is chosen from the results so far.';

function describeProgress(drill: ServiceDrill): DrillHeadline {
  const { failures, upcoming, phase, problem } = drill;
  if (phase === 'concluding' && problem === null)
    return {
      tone: 'muted',
      title: 'Comparing inputs with results.',
      detail: 'The drill waits until every service has handled the inputs so far.',
    };
  if (phase === 'asking' && problem === null)
    return {
      tone: 'muted',
      title: 'Writing copies of the inputs without a result.',
      detail: 'A copy that gets a result proves that the first one was lost, and not skipped on purpose.',
    };
  const awaited = drill.services.filter(({ isAwaited }) => isAwaited);
  if (awaited.length > 0 && problem === null)
    return {
      tone: 'degraded',
      title: `Waiting for ${listNames(awaited)} to come back.`,
      detail: 'A service fails if it makes no progress for two minutes.',
    };
  const failure = failures.at(-1) ?? { kind: 'restart', brokerIds: [] };
  const targets = nameTargets(failure);
  const verb = chooseVerb(isRestart(failure) ? failure.serviceNames : failure.brokerIds, 'is', 'are');
  const failing = `${isRestart(failure) ? targets : capitalize(targets)} ${verb} ${kindWords[failure.kind].state}.`;
  const count = `This is failure ${failures.length} of about ${failures.length + upcoming.length}.`;
  const isRetry = failures.at(-2)?.state === 'unobserved';
  const note = isRetry ? 'It is tried again, because the computer was busy or asleep.' : planNote;
  return {
    tone: 'degraded',
    title:
      phase === 'failing'
        ? failing
        : `Waiting for ${targets}${isRestart(failure) ? '' : ' and your services'} to recover.`,
    detail: problem ?? `${count} ${capitalize(describeTimeLeft(drill))} left. ${note}`,
  };
}

function nameShare({ services: all }: ServiceDrill, services: readonly DrilledService[]): string {
  if (services.length === 1) return listNames(services);
  if (services.length < all.length) return `${services.length} of your ${all.length} services`;
  return all.length === 2 ? 'Both of your services' : `All ${all.length} of your services`;
}

/** Explains each of a few services, and only names more of them. */
function explain(drill: ServiceDrill, verdict: ServiceVerdict, predicateOfMany: string): string {
  const services = selectByVerdict(drill, verdict);
  if (services.length > namedMax) return `${listNames(services)} ${predicateOfMany}.`;
  return joinSentences(services.map((service) => explainVerdict(drill, service)));
}

function describeUnrestarted({ criteria: { restarted = [] }, services, kinds, repetition }: ServiceDrill): string {
  if (repetition !== undefined) return '';
  if (restarted.length === 0)
    return 'Deploys and crashes of the services were not tested, because Highwater does not run them. To add those, declare the services in highwater.yaml.';
  const others = services.filter((each) => isTested(each) && !restarted.includes(each.name));
  return joinSentences([
    others.length > 0 &&
      `Deploys and crashes of ${listNames(others)} were not tested, because Highwater does not run ${chooseVerb(others, 'it', 'them')}.`,
    !kinds.includes('deploy') && 'Deploys were not tested, because Windows has no SIGTERM.',
  ]);
}

/** Returns the sentences on what the drill has left out. */
function describeScope(drill: ServiceDrill): string {
  const passed = selectByVerdict(drill, 'passed');
  return joinSentences([
    ...listNotes(drill, passed, listNames),
    explain(drill, 'notTested', 'were not tested'),
    describeUnrestarted(drill),
  ]);
}

/** Names the services because of which failures were repeated, and that showed no harm this time. */
function describeProven(drill: ServiceDrill): string | null {
  const names = drill.repetition?.failures.flatMap((each) => each.names) ?? [];
  const proven = drill.services.filter(
    (service) =>
      names.includes(service.name) &&
      findDoubt(drill, service)?.cause === 'partial' &&
      !isLeftUnchecked(drill, service),
  );
  return proven.length === 0 ? null : `${listNames(proven)} broke no promise this time.`;
}

const listSuspects = (drill: ServiceDrill): DrilledService[] =>
  selectByVerdict(drill, 'undecided').filter((service) => findDoubt(drill, service)?.cause !== 'partial');

/** Whether a repetition ran to its end, tested a service, and left neither a failure nor a doubt. */
export const isCleanRepetition = (drill: ServiceDrill): boolean =>
  drill.repetition !== undefined &&
  drill.phase === 'over' &&
  drill.problem === null &&
  judgeDrill(drill) !== 'failed' &&
  listSuspects(drill).length === 0 &&
  drill.repetition.failures
    .flatMap(({ names }) => names)
    .every((name) => drill.services.some((each) => each.name === name && isTested(each))) &&
  drill.services.some(isTested);

function describeFailed(drill: ServiceDrill): DrillHeadline {
  const [failed, undecided] = [selectByVerdict(drill, 'failed'), listSuspects(drill)];
  const worst = failed.flatMap((service) =>
    listServiceFindings(drill, service, listEncounters(drill, service)).slice(0, 1),
  );
  const losesRecords = worst.every(({ kind }) => kind === 'lost' || kind === 'withoutResult');
  const repeatsEffects = worst.every(({ kind }) => kind === 'repeatedEffects');
  const occasions = new Set(
    worst.flatMap(({ encounters }) => encounters.map(({ failure }) => nameOccasion(failure.kind))),
  );
  const subject = nameShare(drill, failed);
  const predicate = losesRecords
    ? [chooseVerb(failed, 'loses', 'lose'), 'records', ...(occasions.size === 1 ? occasions : [])].join(' ')
    : repeatsEffects
      ? `${chooseVerb(failed, 'handles', 'handle')} inputs twice`
      : 'failed the drill';
  const lostCount = countUnattributedLost(drill);
  const isOpen = drill.problem === null && undecided.length > 0;
  return {
    tone: 'lost',
    title: failed.length === 0 ? 'Acknowledged records are lost when a broker fails.' : `${subject} ${predicate}.`,
    detail: joinSentences([
      describeProven(drill),
      failed.length <= namedMax && explain(drill, 'failed', ''),
      lostCount > 0 && `The brokers lost ${plural(lostCount, 'acknowledged record')} whose service is unknown.`,
      isOpen && `${listNames(undecided)} ${chooseVerb(undecided, 'is', 'are')} undecided.`,
      drill.problem,
      describeScope(drill),
    ]),
  };
}

/** The word "survived" is reserved for services whose work was checked. */
function describePassed(drill: ServiceDrill): DrillHeadline {
  const passed = selectByVerdict(drill, 'passed');
  const ofBrokers = drill.failures.filter((each) => each.state === 'finished' && !isRestart(each));
  const areAllRestarted = passed.every(({ name }) => drill.criteria.restarted?.includes(name));
  const restarts = areAllRestarted ? drill.kinds.filter(isRestartKind) : [];
  const failures = formatList([
    plural(ofBrokers.length, 'broker failure'),
    ...restarts.map((kind) => (kind === 'deploy' ? 'a deploy' : 'a crash')),
  ]);
  const subject = passed.length === 1 ? listNames(passed) : `${passed.length} services`;
  const uncheckedCount = passed.filter((service) => isLeftUnchecked(drill, service)).length;
  const hasWriters = passed.some((service) => sumFigures(listEncounters(drill, service)).lost !== null);
  const share = passed.length === 1 ? 'its results' : `the results of ${uncheckedCount}`;
  const isQualified = uncheckedCount > 0 || passed.some(acceptsMissing);
  const leftOut = uncheckedCount > 0 ? `, with ${share} left unchecked` : '';
  const title = isQualified
    ? `${subject} came back from ${failures}${leftOut}.`
    : `${subject} survived ${failures}${hasWriters ? ', and lost no acknowledged record' : ''}.`;
  return { tone: 'ok', title, detail: describeScope(drill) };
}

function describeUndecided(drill: ServiceDrill): DrillHeadline {
  const undecided = selectByVerdict(drill, 'undecided');
  const doubtful = undecided.filter((service) => findDoubt(drill, service)?.cause !== 'partial');
  const reasons = doubtful.length > namedMax ? [] : doubtful.map((service) => explainVerdict(drill, service));
  if (drill.repetition !== undefined) {
    const count = drill.failures.filter(({ state }) => state === 'finished').length;
    const failures = count === 1 ? 'the repeated failure' : `the ${count} repeated failures`;
    const suspects = listSuspects(drill);
    const outcome =
      suspects.length === 0
        ? 'No service failed in'
        : `${nameShare(drill, suspects)} ${chooseVerb(suspects, 'is', 'are')} undecided after`;
    return {
      tone: 'muted',
      title: `${outcome} ${failures}.`,
      detail: joinSentences([
        describeProven(drill),
        ...reasons,
        explain(drill, 'notTested', 'were not tested'),
        'Only a whole drill can pass.',
      ]),
    };
  }
  const subject = nameShare(drill, doubtful);
  return {
    tone: 'muted',
    title:
      doubtful.length === 0 ? 'The drill is undecided.' : `${subject} ${chooseVerb(doubtful, 'is', 'are')} undecided.`,
    detail: joinSentences([...reasons, describeScope(drill)]),
  };
}

function describeResult(drill: ServiceDrill): DrillHeadline {
  const verdict = judgeDrill(drill);
  if (verdict === 'failed') return describeFailed(drill);
  if (verdict === 'passed') return describePassed(drill);
  if (drill.problem !== null) return { tone: 'muted', title: 'The drill has no verdict.', detail: drill.problem };
  if (drill.services.some((service) => judgeService(drill, service) !== 'notTested')) return describeUndecided(drill);
  const isIdle = drill.services.some(({ presence }) => presence === 'present');
  const reasons =
    drill.services.length === 0
      ? 'No service used the cluster.'
      : explain(drill, 'notTested', 'had no traffic or had ended');
  return {
    tone: 'muted',
    title: 'No service was tested.',
    detail: joinSentences([reasons, isIdle && (describeDeclaredTraffic(drill) ?? trafficAdvice)]),
  };
}

const describeGrowth = ({ grownFrom }: ServiceDrill): string | false =>
  grownFrom !== undefined &&
  `The drill used three brokers instead of ${grownFrom === 1 ? 'one' : 'two'}, with three replicas and a minimum ISR of 2 for every topic.`;

const describeCopyCount = ({ copyCount }: ServiceDrill): string | false =>
  copyCount !== undefined &&
  `To tell a filter from a loss, the drill wrote ${copyCount === 1 ? 'one copy of an input' : `${formatCount(copyCount)} copies of inputs`} at its end.`;

export function describeDrill(drill: ServiceDrill): DrillHeadline {
  if (drill.phase === 'over') {
    const result = describeResult(drill);
    return { ...result, detail: joinSentences([result.detail, describeCopyCount(drill), describeGrowth(drill)]) };
  }
  return drill.phase === 'waiting' ? describeWaiting(drill) : describeProgress(drill);
}

/** The services that the drill starts are restarted too. `named` has those that the sentence before this one names. */
function describeRestarts({ drill, stopped }: ServiceDrillPlan, named: readonly DrilledService[]): string | null {
  const { criteria, repetition } = drill;
  const targets = repetition?.failures.flatMap((each) => (isRestart(each) ? each.serviceNames : []));
  const names = [...(criteria.restarted ?? []), ...(stopped?.accepted ?? [])].filter(
    (name) => !criteria.traffic?.includes(name) && (targets?.includes(name) ?? true),
  );
  if (names.length === 0) return null;
  const areNamed = names.length > 1 && names.length === named.length && named.every(({ name }) => names.includes(name));
  const kinds = repetition === undefined ? restartKinds : drill.kinds.filter(isRestartKind);
  const actions = formatList(kinds.map((kind) => (kind === 'deploy' ? 'stopped' : 'killed')));
  const occasions = formatList(kinds.map((kind) => (kind === 'deploy' ? 'a deploy' : 'a crash')));
  const pronoun = chooseVerb(names, 'it', 'them');
  return `${areNamed ? 'All of them will also' : `${formatList(names)} will`} be ${actions}, as in ${occasions}, and the drill starts ${pronoun} again each time.`;
}

/** No failure can be planned before a service has traffic, so the duration cannot be estimated from the plan. */
const describeUsualDuration = ({ profile }: ServiceDrill): string =>
  `That usually takes ${profile === 'kafka' ? 'about ten' : 'three to eight'} minutes.`;

/** Returns the sentences that the user confirms before a drill. `risk` names the producers that can lose records. */
export function describePlan(plan: ServiceDrillPlan): { readonly summary: string; readonly risk: string | null } {
  const { drill, stopped: { accepted = [], unaccepted = [] } = {} } = plan;
  const services = drill.services.filter(({ presence }) => presence !== 'absent');
  const ofBrokers =
    drill.repetition?.failures.filter((each) => !isRestart(each)).map(nameFailure) ??
    drill.kinds.filter((kind) => !isRestartKind(kind)).map((kind) => kindWords[kind].noun);
  const names = formatList(services.map(({ name }) => name));
  const makesTraffic = drill.criteria.traffic?.some((name) => !unaccepted.includes(name)) ?? false;
  const idle = makesTraffic ? [] : services.filter(({ hadTraffic }) => !hadTraffic);
  const mayGrow = drill.repetition === undefined && (accepted.length > 0 || services.some((each) => !each.hadTraffic));
  const summary = joinSentences([
    ofBrokers.length > 0 &&
      `The drill takes ${services.length === 0 ? 'your services' : names} through ${formatList(ofBrokers)}.`,
    describeRestarts(plan, ofBrokers.length > 0 ? services : []),
    drill.repetition !== undefined && 'If you have changed a service, restart it first.',
    drill.upcoming.length > 0
      ? `That takes ${describeTimeLeft(drill)}${mayGrow ? ', or more once all services have traffic' : ''}.`
      : drill.repetition === undefined && describeUsualDuration(drill),
    accepted.length > 0 &&
      `It starts ${formatList(accepted)}, and stops ${chooseVerb(accepted, 'it', 'them')} afterwards.`,
    unaccepted.length > 0 &&
      `It does not start ${formatList(unaccepted)} until you have accepted ${chooseVerb(unaccepted, 'its command', 'their commands')}, which Start asks for.`,
    services.length + accepted.length === 0 && 'No service is connected yet, so it will wait for up to five minutes.',
    idle.length > 0 && `${listNames(idle)} ${idle.length === 1 ? 'has' : 'have'} no traffic now. ${trafficAdvice}`,
  ]);
  const atRisk = services.filter(canLoseRecords).map(({ name, producers }) => {
    const topics = new Set(producers.flatMap(({ outcome, topic }) => (outcome === 'loses' ? topic : [])));
    return `${name} can lose records that it writes to ${formatList([...topics])}.`;
  });
  return { summary, risk: atRisk.length === 0 ? null : atRisk.join(' ') };
}

/** Returns the separate question that allows copies of inputs on a cluster that the user keeps. */
export const describeCopies = (readers: readonly string[]): string =>
  `Write copies of inputs at the end, to tell a filter from a loss. For a filter, they can be as many as all its inputs, and ${formatList(readers)} may handle them again.`;
