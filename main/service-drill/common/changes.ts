// Lists what to change after a drill of the user's services. An entry states an observation, and gives only tested advice.

import type { DrilledService, ServiceDrill } from '../../contract/service-drill.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { quoteShellWord } from '../../core/text/quote-shell-word.ts';
import { kindWords, nameFailure } from './failure-words.ts';
import { isPositive, listEncounters, sumFigures, type Encounter } from './figures.ts';
import { findWorstEncounter, wordFinding } from './finding-words.ts';
import { sortServices } from './table.ts';
import { isTested, listFindings, weights, type Finding } from './verdict.ts';

export type DrillChange = {
  readonly service: DrilledService;
  readonly tone: 'lost' | 'degraded';
  readonly observation: string;
  /** Lines of a configuration, or of code, that the fix adds. */
  readonly settings: readonly string[];
  readonly advice: string | null;
  readonly action:
    /** `lossCount` is the number of failures in which the service lost records. */
    | { readonly kind: 'fix'; readonly producerKey: string; readonly lossCount: number }
    | { readonly kind: 'inputs'; readonly count: number }
    | { readonly kind: 'run'; readonly runId: string }
    | null;
};

type Content = Omit<DrillChange, 'service' | 'tone'>;

/** Returns the fix of a producer that Producers judges to have this outcome, or null if the service has none. */
function describeFix(
  { producers }: DrilledService,
  outcome: 'loses' | 'duplicates',
  lead: string,
  lossCount = 0,
): Content | null {
  const producer = producers.find((each) => each.outcome === outcome);
  if (producer === undefined) return null;
  const action = { kind: 'fix', producerKey: producer.key, lossCount } as const;
  const { reason, fixLines: settings, fixAdvice: advice = null } = producer;
  return { observation: `${lead} ${reason}`, settings, advice, action };
}

function describeInputs({ inputs }: DrilledService, encounters: readonly Encounter[]): Content {
  const count = sumFigures(encounters).withoutResult?.least ?? 0;
  const [from, to] = [formatList(inputs?.inputTopics ?? []), formatList(inputs?.outputTopics ?? [])];
  return {
    observation: `It committed ${plural(count, 'record')} of ${from} whose ${count === 1 ? 'key has' : 'keys have'} no result in ${to}.`,
    settings: [],
    advice: inputs?.isCertain
      ? 'Its sends may have failed. Commit an input only after its result is acknowledged.'
      : 'That is too little evidence to blame the failures, because a filter can do the same.',
    action: { kind: 'inputs', count },
  };
}

function describeFinding(service: DrilledService, finding: Finding, encounters: readonly Encounter[]): Content {
  if (finding.kind === 'withoutResult') return describeInputs(service, encounters);
  const { predicate } = wordFinding(finding, encounters);
  // Idempotence prevents only the copies of a retry.
  const isRepeat = finding.kind === 'duplicated' && encounters.some(({ hasRepeatedResults }) => hasRepeatedResults);
  const isOfRecords = !isRepeat && ['lost', 'mayHaveLost', 'duplicated'].includes(finding.kind);
  const fix = isOfRecords
    ? describeFix(
        service,
        finding.kind === 'duplicated' ? 'duplicates' : 'loses',
        `It ${predicate}.`,
        encounters.filter(({ lost }) => isPositive(lost)).length,
      )
    : null;
  if (fix !== null) return fix;
  const worst = findWorstEncounter(finding, encounters);
  const [runId] = worst?.failure.runIds ?? [];
  const action = runId === undefined ? null : ({ kind: 'run', runId } as const);
  if (isRepeat) {
    const advice = 'These are further results for inputs that already had one, so its readers must tolerate them.';
    return { observation: `It ${predicate}.`, settings: [], advice, action };
  }
  // A count covers several failures, whereas a wait or an absence belongs to one.
  if (worst === undefined || (finding.kind !== 'wait' && finding.kind !== 'absence'))
    return { observation: `It ${predicate}.`, settings: [], advice: null, action };
  const coordinator =
    finding.kind === 'wait' && worst.hasLostCoordinator
      ? `, in which its coordinator ${kindWords[worst.failure.kind].event}`
      : '';
  return {
    observation: `It ${predicate} after ${nameFailure(worst.failure)}${coordinator}.`,
    settings: [],
    advice: finding.kind === 'wait' ? worst.waitAdvice : 'Its own log may show the error.',
    action,
  };
}

/** The worst comes first. */
export function listChanges(drill: ServiceDrill): DrillChange[] {
  const entries = sortServices(drill).flatMap((service) => {
    const encounters = listEncounters(drill, service);
    const isFinished = encounters.every(({ failure }) => failure.state === 'finished');
    // An interrupted failure leaves every loss unknown, which is no reason to change the service.
    const findings = listFindings(drill, service, encounters).filter(
      ({ kind, weight }) => (weight === 'fails' || isTested(service)) && (kind !== 'mayHaveLost' || isFinished),
    );
    // The fix for a failed service changes its waits too, so those are left for the next drill.
    const causes = findings.filter(
      ({ kind, weight }) => kind !== 'wait' || weight === 'fails' || findings[0]?.weight !== 'fails',
    );
    const contents = causes.map((each) => ({ weight: each.weight, ...describeFinding(service, each, encounters) }));
    const wasLucky = isTested(service) && sumFigures(encounters).lost?.most === 0;
    const risk = wasLucky ? describeFix(service, 'loses', 'It lost nothing this time, but it can.') : null;
    return [...contents, ...(risk ? [{ weight: 'amber', ...risk } as const] : [])].map((each) => ({
      service,
      ...each,
    }));
  });
  return entries
    .sort((one, other) => weights.indexOf(one.weight) - weights.indexOf(other.weight))
    .map(({ weight, ...entry }) => ({ ...entry, tone: weight === 'fails' ? 'lost' : 'degraded' }));
}

/** Returns the command that repeats a drill in CI. `file` is the path of the project file, if the cluster has one. */
export function formatCiCommand(drill: ServiceDrill, file: string | null): string {
  const names = drill.services
    .filter(({ hadTraffic, presence }) => hadTraffic && presence !== 'ended')
    .map(({ name }) => name);
  return [
    'highwater drill services',
    ...(file === null ? [] : [`--file ${quoteShellWord(file)}`]),
    ...(file === null && drill.profile === 'kafka' ? ['--profile kafka'] : []),
    ...names.map((name) => `--service${name.startsWith('-') ? '=' : ' '}${quoteShellWord(name)}`),
    '--junit drill.xml -- ./start.sh',
  ].join(' ');
}
