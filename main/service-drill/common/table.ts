// Builds the table of a drill of the user's services: a row for each service, and a column for each kind of failure.

import type { ComparedDrill, DrilledService, FailureKind, ServiceDrill } from '../../contract/service-drill.ts';
import { findLikelyMs } from '../../contract/waits.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import { formatInterval, isUnknown } from '../../core/interval.ts';
import { capitalize, formatCount, formatList, plural } from '../../core/text/format.ts';
import { kindWords, nameBrokers } from './failure-words.ts';
import { isPositive, listEncounters, sumFigures, type Encounter } from './figures.ts';
import { findWorstEncounter, wordFinding } from './finding-words.ts';
import { isTested, judgeService, listFindings, type Finding, type ServiceVerdict } from './verdict.ts';

export type DrillCell = {
  /** `unharmed` has a check mark, `improved` is green, and a `pending` cell is empty. */
  readonly tone: 'unharmed' | 'improved' | 'plain' | 'degraded' | 'lost' | 'muted' | 'running' | 'pending';
  readonly text: string;
  readonly detail: string | null;
  /** The run in which the stated effect was greatest. */
  readonly runId: string | null;
  /** Set if `text` is a count whose records can be listed. `failures` has indexes of the drill's failures. */
  readonly records: {
    readonly measure: 'lost' | 'duplicated' | 'withoutResult';
    readonly failures: readonly number[];
  } | null;
};

export type DrillRow = {
  readonly service: DrilledService;
  /** The topics of the service, or its change since the previous drill. */
  readonly detail: string;
  readonly verdict: ServiceVerdict;
  readonly cells: readonly DrillCell[];
};

export type DrillTable = {
  readonly columns: readonly { readonly kind: FailureKind; readonly title: string; readonly detail: string }[];
  readonly rows: readonly DrillRow[];
};

const topicsNamedMax = 2;

const toCell = (
  tone: DrillCell['tone'],
  text: string,
  detail: string | null = null,
  runId: string | null = null,
): DrillCell => ({
  tone,
  text,
  detail,
  runId,
  records: null,
});

export function buildDrillTable({ drill, previous }: ComparedDrill): DrillTable {
  const columns = drill.kinds.map((kind) => {
    const brokerIds = [...drill.failures, ...drill.upcoming].flatMap((each) =>
      each.kind === kind ? each.brokerIds : [],
    );
    return { kind, title: kindWords[kind].title, detail: brokerIds.length === 0 ? '' : nameBrokers(brokerIds) };
  });
  const rows = sortServices(drill).map((service): DrillRow => {
    const before = previous?.services.find(({ name }) => name === service.name);
    const cells = drill.kinds.map((kind) => {
      const cell = buildCell(drill, service, kind);
      return previous && before
        ? markImprovement(cell, { drill, service }, { drill: previous, service: before }, kind)
        : cell;
    });
    const detail = (before && describeChange(service, before)) ?? describeTopics(service);
    return { service, detail, verdict: judgeService(drill, service), cells };
  });
  return { columns, rows };
}

/** The order follows the flow of the records: sources first, then processors, then readers, and idle services last. */
export const sortServices = ({ services }: ServiceDrill): DrilledService[] =>
  services.toSorted((one, other) => rankRow(one) - rankRow(other));

function rankRow({ readTopics, writtenTopics, hadTraffic }: DrilledService): number {
  if (!hadTraffic) return 3;
  return writtenTopics.length === 0 ? 2 : Math.sign(readTopics.length);
}

export function describeTopics({ readTopics, writtenTopics }: DrilledService): string {
  const describe = (verb: string, topics: readonly string[]): string[] =>
    topics.length === 0
      ? []
      : [`${verb} ${topics.length > topicsNamedMax ? plural(topics.length, 'topic') : formatList(topics)}`];
  return [...describe('reads', readTopics), ...describe('writes', writtenTopics)].join(', ');
}

function describeChange(service: DrilledService, before: DrilledService): string | undefined {
  const formatAcks = (acks: number): string => (acks === -1 ? 'all' : String(acks));
  for (const { topic, acks, isIdempotent } of service.producers) {
    const earlier = before.producers.filter((each) => each.topic === topic);
    const [first] = earlier;
    if (first === undefined) continue;
    if (earlier.every((each) => each.acks !== acks))
      return `acks ${formatAcks(first.acks)} → ${formatAcks(acks)} since the last drill`;
    if (earlier.every((each) => each.isIdempotent !== isIdempotent))
      return `idempotence ${isIdempotent ? 'on' : 'off'} since the last drill`;
  }
  const hasProcesses = service.processIds.length > 0 && before.processIds.length > 0;
  const isRestarted = hasProcesses && service.processIds.every((id) => !before.processIds.includes(id));
  return isRestarted ? 'restarted since the last drill' : undefined;
}

export function describeUntested({ presence }: DrilledService): string {
  if (presence === 'absent') return 'never connected';
  return presence === 'ended' ? 'ended while the cluster was healthy' : 'no traffic';
}

function buildCell(drill: ServiceDrill, service: DrilledService, kind: FailureKind): DrillCell {
  const own = drill.failures.filter((each) => each.kind === kind);
  const encounters = listEncounters(drill, service, kind);
  const findings = listFindings(drill, service, encounters);
  const isPending = own.some(({ state }) => state === 'running') || drill.upcoming.some((each) => each.kind === kind);
  if (findings[0]?.weight === 'fails') return describeFindings(drill, findings, encounters);
  if (drill.phase !== 'over' && own.length === 0) return toCell('pending', '');
  if (!isTested(service)) return toCell('muted', 'Not tested', describeUntested(service));
  if (isPending) return toCell('running', 'Running…');
  const interrupted = own.find(({ state }) => state === 'interrupted');
  if (interrupted !== undefined) return toCell('muted', 'Interrupted', null, interrupted.runIds[0]);
  if (own.length === 0) return toCell('muted', 'Not run');
  const runId = findWorstEncounter({ kind: 'wait' }, encounters)?.failure.runIds[0];
  if (findings[0]?.weight !== 'doubt' && !service.metKinds.includes(kind))
    return toCell('muted', 'Undecided', describeUnmet(drill, service, encounters), runId);
  if (findings.length > 0) return describeFindings(drill, findings, encounters);
  const { waitedMs } = sumFigures(encounters);
  if (waitedMs === null || (isUnknown(waitedMs) && findLikelyMs(waitedMs) === 0))
    return toCell('plain', 'Came back', 'its wait is unknown', runId);
  const remark = describeRepeats(encounters);
  if ((waitedMs.most ?? Infinity) < announcedPauseMsMin) return toCell('unharmed', 'Unharmed', remark, runId);
  return toCell('plain', capitalize(wordFinding({ kind: 'wait' }, encounters).label), remark, runId);
}

function describeUnmet(drill: ServiceDrill, service: DrilledService, encounters: readonly Encounter[]): string {
  if (service.isUnobservable) return 'reads without a group';
  if (encounters.some(({ wasMet }) => wasMet)) return 'met it only in part';
  return drill.problem === null ? 'too little traffic' : 'the drill ended early';
}

function describeRepeats(encounters: readonly Encounter[]): string | null {
  const { fetchedAgain } = sumFigures(encounters);
  return isPositive(fetchedAgain) ? `fetched ${formatInterval(fetchedAgain, formatCount)} again` : null;
}

function describeFindings(
  drill: ServiceDrill,
  findings: readonly Finding[],
  encounters: readonly Encounter[],
): DrillCell {
  const [first = { kind: 'wait', weight: 'amber' }, second] = findings;
  const worst = findWorstEncounter(first, encounters);
  const details = [
    first.kind === 'absence' && 'did not come back',
    second && wordFinding(second, encounters).label,
    first.kind === 'wait' && worst?.hasLostCoordinator && `its coordinator ${kindWords[worst.failure.kind].event}`,
    describeRepeats(encounters),
  ];
  const text = capitalize(wordFinding(first, encounters).label);
  const detail = details.find((each) => typeof each === 'string');
  const cell = toCell(first.weight === 'fails' ? 'lost' : 'degraded', text, detail, worst?.failure.runIds[0]);
  const measure = first.kind;
  if (measure !== 'lost' && measure !== 'duplicated' && measure !== 'withoutResult') return cell;
  if (measure === 'duplicated' && encounters.some(({ hasRepeatedResults }) => hasRepeatedResults)) return cell;
  const failures = encounters
    .filter((each) => isPositive(each[measure]))
    .map(({ failure }) => drill.failures.indexOf(failure));
  return { ...cell, records: { measure, failures } };
}

type Subject = { readonly drill: ServiceDrill; readonly service: DrilledService };

/** A cell is green only if this drill has evidence against what failed the service in the previous one. */
function markImprovement(cell: DrillCell, now: Subject, before: Subject, kind: FailureKind): DrillCell {
  if (cell.tone === 'running' || judgeService(now.drill, now.service, kind) !== 'passed') return cell;
  const earlier = listEncounters(before.drill, before.service, kind);
  const [worst] = listFindings(before.drill, before.service, earlier);
  const { lost, withoutResult } = sumFigures(listEncounters(now.drill, now.service, kind));
  const improvements: Partial<Record<Finding['kind'], string | false>> = {
    lost: lost?.most === 0 && `Nothing lost, was ${formatCount(sumFigures(earlier).lost?.least ?? 0)}`,
    withoutResult: withoutResult?.most === 0 && 'Every input has a result',
    absence: 'Came back this time',
  };
  const text = worst?.weight === 'fails' && improvements[worst.kind];
  if (!text) return cell;
  const hasFigure = cell.tone !== 'unharmed' && cell.text !== 'Came back';
  return { ...cell, tone: 'improved', text, detail: hasFigure ? cell.text.toLowerCase() : cell.detail, records: null };
}
