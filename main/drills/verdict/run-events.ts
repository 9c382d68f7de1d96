// Lists the events that a cause can cite, from the journal, the clients and the steps that took effect. A sentence may cite
// an event only if it occurred before the harm ended. The file's steps and a client's settings are no such evidence.

import type { JournalEntry } from '../../core/journal.ts';
import type { CopierIncident } from '../clients/copier.ts';
import { telemetryDelayMs } from '../running/settling.ts';
import { withFacts, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { listStates } from './partition-states.ts';
import { listStrongFailures } from './suspected-failures.ts';

type StepKind = 'resetOffsets' | 'addPartitions' | 'recreateTopic';
export type RunEventKind =
  | CopierIncident
  | StepKind
  | 'memberCrash'
  | 'transactionTakeover'
  | 'transactionTimeout'
  | 'isrRemoval';

type RunEvent = {
  readonly kind: RunEventKind;
  /** The name of a client or a topic in the file, or that of a partition in the cluster. */
  readonly subject: string;
  readonly atMs: number;
  /** The replicas that left the ISR. */
  readonly brokerIds?: readonly number[];
};

/** The events that can explain a harm, and its period in run time. A count without an end lasted for the whole run. */
export type Citation = {
  readonly subject: string;
  readonly kinds: readonly RunEventKind[];
  readonly fromMs?: number;
  readonly toMs?: number;
};

/** Only a step causes these events, so a sentence that cites one names its step. */
const stepKinds: ReadonlySet<RunEventKind> = new Set([
  'crash',
  'freeze',
  'secondProcess',
  'zombie',
  'memberCrash',
  'resetOffsets',
  'addPartitions',
  'recreateTopic',
]);

/** A reassignment that ends takes its former replicas out of the ISR too, although the leader was not waiting for them. */
function hasDroppedOut(brokerId: number, partition: string, atMs: number, findings: Findings): boolean {
  const [later] = listStates(partition, { fromMs: atMs + telemetryDelayMs, toMs: Infinity }, findings);
  if (later?.state.replicas.some((each) => each.brokerId === brokerId) !== false) return true;
  return listStrongFailures(findings).some(
    (each) => each.brokerId === brokerId && each.atMs <= atMs && (each.repairedAtMs ?? Infinity) >= atMs,
  );
}

function readEntry(entry: JournalEntry, atMs: number, findings: Findings): RunEvent | null {
  if (entry.kind === 'partition.isrShrunk') {
    const subject = `${entry.topic}-${entry.partition}`;
    const brokerIds = entry.changed;
    const isDropOut = brokerIds.some((id) => hasDroppedOut(id, subject, atMs, findings));
    return isDropOut ? { kind: 'isrRemoval', subject, atMs, brokerIds } : null;
  }
  if (!('transactionalId' in entry) || entry.transactionalId?.startsWith(findings.prefix) !== true) return null;
  const subject = entry.transactionalId.slice(findings.prefix.length);
  const by = entry.kind === 'transaction.prepared' ? entry.by : null;
  if (entry.kind === 'transaction.fenced' || by === 'successor') return { kind: 'transactionTakeover', subject, atMs };
  return by === 'timeout' ? { kind: 'transactionTimeout', subject, atMs } : null;
}

function listStepEvents({ steps, plan }: Findings): readonly RunEvent[] {
  return steps.flatMap(({ index, position = index, startMs: atMs, effect, hasNoEffect }): RunEvent | [] => {
    const action = effect === undefined || hasNoEffect === true ? undefined : plan.steps[position]?.action;
    if (action?.kind === 'resetOffsets') return { kind: action.kind, subject: action.group, atMs };
    const isOfTopic = action?.kind === 'addPartitions' || action?.kind === 'recreateTopic';
    return isOfTopic ? { kind: action.kind, subject: action.topic, atMs } : [];
  });
}

function listClientEvents({ clients, originMs }: Findings): readonly RunEvent[] {
  const ofCopiers = [...clients.copiers].flatMap(([subject, { incidents }]) =>
    incidents.map(({ kind, atMs }): RunEvent => ({ kind, subject, atMs: atMs - originMs })),
  );
  const ofGroups = [...clients.groups].flatMap(([subject, { observations }]) =>
    observations.incidents
      .filter(({ kind }) => kind === 'crash')
      .map(({ atMs }): RunEvent => ({ kind: 'memberCrash', subject, atMs: atMs - originMs })),
  );
  return [...ofCopiers, ...ofGroups];
}

const eventsByRun = new WeakMap<Findings, readonly RunEvent[]>();

function listRunEvents(findings: Findings): readonly RunEvent[] {
  const events = eventsByRun.get(findings) ?? [
    ...findings.events.flatMap(
      ({ entry, monotonicMs }) => readEntry(entry, monotonicMs - findings.originMs, findings) ?? [],
    ),
    ...listClientEvents(findings),
    ...listStepEvents(findings),
  ];
  eventsByRun.set(findings, events);
  return events;
}

export function listCitedEvents(citation: Citation, findings: Findings): readonly RunEvent[] {
  const { subject, kinds, fromMs = -Infinity, toMs = Infinity } = citation;
  return listRunEvents(findings).filter(
    (event) => event.subject === subject && kinds.includes(event.kind) && event.atMs >= fromMs && event.atMs <= toMs,
  );
}

export const hasOccurred = (citation: Citation, findings: Findings): boolean =>
  listCitedEvents(citation, findings).length > 0;

/** Returns the sentence if one of its events occurred before the harm ended. */
export function cite(text: string, citation: Citation, findings: Findings): CauseSentence {
  const events = listCitedEvents(citation, findings);
  return events.length > 0 && withFacts(text, events.some(({ kind }) => stepKinds.has(kind)) ? { names: 'step' } : {});
}
