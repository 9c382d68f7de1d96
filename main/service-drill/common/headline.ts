// Writes the headline of a drill of the user's services, before, during and after its failures.

import type { RunTone } from '../../contract/run-bar.ts';
import { canLoseRecords, type DrilledService, type ServiceDrill } from '../../contract/service-drill.ts';
import { capitalize, formatList, plural } from '../../core/text/format.ts';
import { describeTimeLeft, kindWords, nameBrokers } from './failure-words.ts';
import { listEncounters, sumFigures } from './figures.ts';
import { wordFinding } from './finding-words.ts';
import { describeUntested, sortServices } from './table.ts';
import { judgeDrill, judgeService, listFindings, listUnmetKinds, type ServiceVerdict } from './verdict.ts';

export type DrillHeadline = { readonly tone: RunTone; readonly title: string; readonly detail: string };

export const trafficAdvice =
  'Use your services while the drill runs, or write to their input topic with “highwater generate TOPIC --rate 10”.';

const joinSentences = (sentences: readonly (string | false | null)[]): string => sentences.filter(Boolean).join(' ');
const listNames = (services: readonly DrilledService[]): string => formatList(services.map(({ name }) => name));
const selectByVerdict = (drill: ServiceDrill, verdict: ServiceVerdict): DrilledService[] =>
  sortServices(drill).filter((service) => judgeService(drill, service) === verdict);

/** Returns one sentence on the reason for a service's verdict. */
export function explainVerdict(drill: ServiceDrill, service: DrilledService): string {
  const { name } = service;
  const verdict = judgeService(drill, service);
  if (verdict === 'notTested') return `${name} was not tested (${describeUntested(service)}).`;
  const encounters = listEncounters(drill, service);
  const findings = listFindings(drill, service, encounters);
  const deciding = findings.filter(({ weight }) => weight === findings[0]?.weight);
  const predicates = formatList(deciding.map((each) => wordFinding(each, encounters).predicate));
  if (verdict !== 'undecided') return `${name} ${findings.length > 0 ? predicates : 'came back after every failure'}.`;
  if (service.isUnobservable) return `${name} reads without a group, so the brokers cannot show whether it continued.`;
  if (drill.problem === null && findings[0]?.weight === 'doubt') return `${name} ${predicates}.`;
  const unmet = listUnmetKinds(drill, service).map((kind) => kindWords[kind].noun);
  if (unmet.length === 0) return `${name} is undecided, because the drill did not end as planned.`;
  return `${name} did not meet ${formatList(unmet)} at all its leaders and coordinators.`;
}

function describeWaiting(drill: ServiceDrill): DrillHeadline {
  const absent = drill.services.filter(({ presence }) => presence === 'absent');
  const limit = 'The drill waits for up to five minutes.';
  if (absent.length > 0) return { tone: 'muted', title: `Waiting for ${listNames(absent)}.`, detail: limit };
  if (drill.services.length === 0) return { tone: 'muted', title: 'Waiting for your services.', detail: limit };
  if (drill.services.every(({ hadTraffic }) => !hadTraffic))
    return { tone: 'muted', title: 'Waiting for traffic.', detail: `${trafficAdvice} ${limit}` };
  const detail = 'The first failure begins ten seconds after the last service appeared.';
  return { tone: 'muted', title: `Watching ${listNames(drill.services)}.`, detail };
}

const planNote = 'The total can change, because each failure is chosen from the results so far.';

function describeProgress(drill: ServiceDrill): DrillHeadline {
  const { failures, upcoming, phase, problem } = drill;
  const awaited = drill.services.filter(({ isAwaited }) => isAwaited);
  if (awaited.length > 0 && problem === null)
    return {
      tone: 'degraded',
      title: `Waiting for ${listNames(awaited)} to come back.`,
      detail: 'The drill waits for up to two minutes.',
    };
  const { kind = 'restart', brokerIds = [] } = failures.at(-1) ?? {};
  const brokers = nameBrokers(brokerIds);
  const failing = `${capitalize(brokers)} ${brokerIds.length === 1 ? 'is' : 'are'} ${kindWords[kind].state}.`;
  const count = `This is failure ${failures.length} of about ${failures.length + upcoming.length}.`;
  return {
    tone: 'degraded',
    title: phase === 'failing' ? failing : `Waiting for ${brokers} and your services to recover.`,
    detail: problem ?? `${count} ${capitalize(describeTimeLeft(drill))} left. ${planNote}`,
  };
}

function describeFailed(drill: ServiceDrill, failed: readonly DrilledService[]): string {
  const losesRecords = failed.every((service) => {
    const [worst] = listFindings(drill, service, listEncounters(drill, service));
    return worst?.kind === 'lost' || worst?.kind === 'withoutResult';
  });
  const [one, many] = losesRecords
    ? ['loses records when a broker fails', 'lose records when a broker fails']
    : ['failed the drill', 'failed the drill'];
  return failed.length === 1 ? `${listNames(failed)} ${one}.` : `${failed.length} of your services ${many}.`;
}

function describePassed(
  drill: ServiceDrill,
  passed: readonly DrilledService[],
): Pick<DrillHeadline, 'title' | 'detail'> {
  const failures = plural(drill.failures.length, 'failure');
  const subject = passed.length === 1 ? listNames(passed) : `${passed.length} services`;
  const hasWriters = passed.some((service) => sumFigures(listEncounters(drill, service)).lost !== null);
  const uncompared = passed.filter(
    (each) => each.readTopics.length > 0 && each.writtenTopics.length > 0 && each.inputs === null,
  );
  const notable = passed.filter((service) => listFindings(drill, service, listEncounters(drill, service)).length > 0);
  return {
    title: `${subject} survived ${failures}${hasWriters ? ', and no acknowledged record was lost' : ''}.`,
    detail: joinSentences([
      ...notable.map((service) => explainVerdict(drill, service)),
      uncompared.length > 0 && `The inputs of ${listNames(uncompared)} could not be matched with results.`,
    ]),
  };
}

function describeResult(drill: ServiceDrill): DrillHeadline {
  const explain = (verdict: ServiceVerdict): string =>
    joinSentences(selectByVerdict(drill, verdict).map((service) => explainVerdict(drill, service)));
  const verdict = judgeDrill(drill);
  if (verdict === 'failed') {
    const title = describeFailed(drill, selectByVerdict(drill, 'failed'));
    return { tone: 'lost', title, detail: joinSentences([explain('failed'), drill.problem]) };
  }
  if (verdict === 'passed') {
    const { title, detail } = describePassed(drill, selectByVerdict(drill, 'passed'));
    return { tone: 'ok', title, detail: joinSentences([detail, explain('notTested')]) };
  }
  if (drill.problem !== null) return { tone: 'muted', title: 'The drill has no verdict.', detail: drill.problem };
  if (drill.services.every((service) => judgeService(drill, service) === 'notTested')) {
    const isIdle = drill.services.some(({ presence }) => presence === 'present');
    const reasons = drill.services.length === 0 ? 'No service used the cluster.' : explain('notTested');
    return {
      tone: 'muted',
      title: 'No service was tested.',
      detail: joinSentences([reasons, isIdle && trafficAdvice]),
    };
  }
  return {
    tone: 'degraded',
    title: 'The drill is undecided.',
    detail: joinSentences([explain('undecided'), explain('notTested')]),
  };
}

export function describeDrill(drill: ServiceDrill): DrillHeadline {
  if (drill.phase === 'over') return describeResult(drill);
  return drill.phase === 'waiting' ? describeWaiting(drill) : describeProgress(drill);
}

/** Returns the sentences that the user confirms before a drill. `risk` names the producers that can lose records. */
export function describePlan(drill: ServiceDrill): { readonly summary: string; readonly risk: string | null } {
  const services = drill.services.filter(({ presence }) => presence !== 'absent');
  const kinds = formatList(drill.kinds.map((kind) => kindWords[kind].noun));
  const idle = services.filter(({ hadTraffic }) => !hadTraffic);
  const summary = joinSentences([
    `The drill takes ${services.length === 0 ? 'your services' : listNames(services)} through ${kinds}.`,
    drill.upcoming.length > 0 && `That takes ${describeTimeLeft(drill)}.`,
    services.length === 0 && 'No service is connected yet, so it will wait for up to five minutes.',
    idle.length > 0 && `${listNames(idle)} ${idle.length === 1 ? 'has' : 'have'} no traffic now. ${trafficAdvice}`,
  ]);
  const atRisk = services.filter(canLoseRecords).map(({ name, producers }) => {
    const topics = new Set(producers.flatMap(({ outcome, topic }) => (outcome === 'loses' ? topic : [])));
    return `${name} can lose records that it writes to ${formatList([...topics])}.`;
  });
  return { summary, risk: atRisk.length === 0 ? null : atRisk.join(' ') };
}
