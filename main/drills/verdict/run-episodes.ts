// Collects the observations of a drill's clients, and derives the run's episodes from them and from the journal.

import { ReadProgress } from '../clients/read-progress.ts';
import type { ClientOutage } from '../../contract/drill-views.ts';
import type { ClientActivity, Episode } from '../../contract/episode-views.ts';
import { schemasTopic } from '../../core/partitions/internal-topics.ts';
import { formatProgramExit } from '../program-under-test/program-instances.ts';
import type {
  AffectedRecord,
  ClientEvidence,
  EpisodeInput,
  WriteEvidence,
} from '../../results/episodes/episode-input.ts';
import { findEpisodes } from '../../results/episodes/episodes.ts';
import { toClusterSamples } from '../../results/episodes/recorded-run.ts';
import { reportsKafkaError } from '../../results/timeline/waterfall.ts';
import type { UnverifiedRecords } from './deleted-records.ts';
import type { DrillVerdictInput } from './evidence.ts';
import type { OffsetsByRecord } from './ledger.ts';
import { listClientDisruptions, type PartitionPeriod } from './outages.ts';

/** Returns the observations of the cluster, including its responses to the drill's producers. */
function observeCluster(evidence: DrillVerdictInput): EpisodeInput {
  const { plan, prefix, originMs, events, samples, clients, snapshot, deltas } = evidence;
  const topics = new Set(plan.topics.map((topic) => prefix + topic.name));
  if (clients.registrars.size > 0) topics.add(schemasTopic);
  const lastEventMs = events.reduce((latest, { monotonicMs }) => Math.max(latest, monotonicMs - originMs), 0);
  return {
    // The built-in workload may be running on the same cluster, but it is not one of the drill's clients.
    events: events.filter(({ source, monotonicMs }) => source !== 'workload' && monotonicMs >= originMs),
    originMs,
    nowMs: Math.max(samples.at(-1)?.atMs ?? 0, lastEventMs),
    samples: toClusterSamples(snapshot, deltas),
    topics,
    writes: collectWriteEvidence(evidence),
  };
}

/** Returns the periods in which the drill's partitions were offline. An unfinished period ends with the run. */
export function findOfflinePeriods(evidence: DrillVerdictInput): readonly PartitionPeriod[] {
  const input = observeCluster(evidence);
  return findEpisodes(input)
    .flatMap(({ outages }) => outages)
    .map(({ partition, fromMs, toMs }) => ({ partition, fromMs, toMs: toMs ?? Math.round(input.nowMs) }));
}

type ReadBack = { readonly stored: OffsetsByRecord; readonly unverified: ReadonlyMap<string, UnverifiedRecords> };

/** `readBack` is null if the logs could not be read back. */
export function findRunEpisodes(
  evidence: DrillVerdictInput,
  gaps: readonly ClientOutage[],
  readBack: ReadBack | null,
): readonly Episode[] {
  const { plan, prefix, steps, clients } = evidence;
  const pausesOf = (client: string, activity: ClientActivity) => ({
    client,
    activity,
    pauses: gaps
      .filter((gap) => gap.client === client && gap.kind === activity)
      .map(({ partition, fromMs, toMs }) => ({ partition, fromMs, toMs })),
  });
  return findEpisodes({
    ...observeCluster(evidence),
    clients: [
      ...[...clients.programs].map(([name, program]): ClientEvidence => {
        const { pauses, ...client } = pausesOf(name, 'results');
        const isMeasured = program.baseline !== null && !program.ignoresIds;
        return { ...client, pauses: isMeasured ? pauses : null, ...programRecords(name, evidence) };
      }),
      ...[...clients.producers.keys()].map((name) => ({
        ...pausesOf(name, 'writes'),
        ...producerRecords(name, evidence, readBack),
      })),
      ...[...clients.groups.keys()].map((name) => ({
        ...pausesOf(name, 'reads'),
        lost: null,
        repeated: redeliveredRecords(prefix + name, evidence),
      })),
      ...[...clients.copiers.keys()].map((client): ClientEvidence => {
        return { ...pausesOf(client, 'results'), ...copierRecords(client, evidence) };
      }),
    ],
    clientFailures: [
      ...listClientDisruptions(evidence)
        .filter(({ hasNoEffect }) => !hasNoEffect)
        .map(({ text, miss, startMs, endMs }) => ({
          text: miss?.kind === 'failedAction' ? `The step “${text}” did not succeed` : text,
          fromMs: startMs,
          toMs: endMs,
        })),
      ...listProgramExits(evidence),
    ],
    electionRequestsMs: steps
      .filter(({ index, position = index, isCleanUp }) => !isCleanUp && plan.steps[position]?.action.kind === 'elect')
      .map(({ startMs }) => startMs),
  });
}

/** A program that exits on its own has failed until it is restarted. */
function listProgramExits({
  clients,
  startedWallMs = 0,
}: DrillVerdictInput): NonNullable<EpisodeInput['clientFailures']> {
  return [...clients.programs].flatMap(([name, { plan, instances }]) =>
    instances.exits.map(({ exit, wallMs, restartedWallMs }) => {
      const isFinal = restartedWallMs === null && !plan.restarts;
      return {
        text: `“${name}” exited on its own (${formatProgramExit(exit)})${isFinal ? ' and was not restarted' : ''}`,
        fromMs: wallMs - startedWallMs,
        toMs: isFinal ? null : (restartedWallMs ?? wallMs) - startedWallMs,
      };
    }),
  );
}

type AffectedRecords = Pick<ClientEvidence, 'lost' | 'repeated'>;
const unknownRecords: AffectedRecords = { lost: null, repeated: null };

function producerRecords(
  name: string,
  { clients, originMs }: DrillVerdictInput,
  readBack: ReadBack | null,
): AffectedRecords {
  if (readBack === null) return unknownRecords;
  const { stored, unverified } = readBack;
  const [lost, repeated]: [AffectedRecord[], AffectedRecord[]] = [[], []];
  for (const { number, outcome, sentMs } of clients.producers.get(name)?.sentRecords ?? []) {
    const id = `${name}#${number}`;
    if (unverified.get(name)?.lost.has(number) === true) continue;
    const copies = stored.get(id)?.length ?? 0;
    if (copies === 0 && outcome === 'acknowledged') lost.push({ id, atMs: sentMs - originMs });
    else if (copies > 1) repeated.push({ id, atMs: sentMs - originMs });
  }
  return { lost, repeated };
}

function programRecords(name: string, { clients, startedWallMs = 0 }: DrillVerdictInput): AffectedRecords {
  const program = clients.programs.get(name);
  if (program === undefined || program.ignoresIds) return unknownRecords;
  const { records, lost, twice, waiting } = program.counts();
  // While records are still waiting, an empty list proves nothing.
  const list = (outcomes: typeof lost): readonly AffectedRecord[] | null =>
    outcomes.length === 0 && (records === 0 || waiting > 0)
      ? null
      : outcomes.map(({ id }) => {
          const sentMs = program.feed.records.get(id)?.sentMs;
          return { id, atMs: sentMs === undefined ? null : sentMs - startedWallMs };
        });
  return { lost: list(lost), repeated: list(twice) };
}

function redeliveredRecords(groupId: string, { clients, originMs }: DrillVerdictInput): readonly AffectedRecord[] {
  const progress = new ReadProgress();
  const lastReadsMs = new Map<number, number>();
  const repeated: AffectedRecord[] = [];
  for (const event of clients.history) {
    if (event.type !== 'read' || event.group !== groupId) continue;
    // The failure came between the first read and the second, so date the repeat by the last read of new records.
    const atMs = lastReadsMs.get(event.partition) ?? 0;
    for (const { producer, number, offset } of event.records) {
      if (progress.add(event.partition, offset, { producer, number }))
        repeated.push({ id: `${producer}#${number}`, atMs, seenAtMs: event.atMs - originMs });
      else lastReadsMs.set(event.partition, event.atMs - originMs);
    }
  }
  return repeated;
}

/** A copier's records are identified by their position in its input, such as `payments-0@17`. */
function copierRecords(name: string, { clients, prefix }: DrillVerdictInput): AffectedRecords {
  const copier = clients.copiers.get(name);
  if (copier === undefined) return unknownRecords;
  const list = (count: number | null | undefined, isListed: (copies: number) => boolean) =>
    count === null || count === undefined
      ? null
      : copier.copiesByInput
          .filter(({ copies }) => isListed(copies.length))
          .map(({ partition, offset }) => ({ id: `${prefix}${copier.plan.from}-${partition}@${offset}`, atMs: null }));
  return {
    lost: list(copier.count?.lost, (copies) => copies === 0),
    repeated: list(copier.count?.duplicated, (copies) => copies > 1),
  };
}

function collectWriteEvidence({ prefix, originMs, clients }: DrillVerdictInput): WriteEvidence {
  const acknowledgements: WriteEvidence['acknowledgements'][number][] = [];
  const replicated: PartitionPeriod[] = [];
  for (const [client, { plan: producer, sentRecords }] of clients.producers) {
    for (const { outcome, sentMs, endMs, partition: index } of sentRecords) {
      if (outcome !== 'acknowledged' || endMs === null) continue;
      const partition = `${prefix}${producer.topic}-${index}`;
      const atMs = endMs - originMs;
      acknowledgements.push({ client, partition, atMs });
      if (producer.settings.acks === 'all')
        replicated.push({ partition, fromMs: sentMs - originMs, toMs: Math.round(atMs) });
    }
  }
  for (const [client, { acknowledged }] of clients.registrars) {
    for (const { endMs } of acknowledged)
      acknowledgements.push({ client, partition: `${schemasTopic}-0`, atMs: endMs - originMs });
  }
  acknowledgements.sort((a, b) => a.atMs - b.atMs);
  const refusals = clients.marks
    .filter((mark) => reportsKafkaError(mark, 'NOT_ENOUGH_REPLICAS'))
    .map(({ partition = '', atMs, untilMs }) => ({ partition, fromMs: atMs, toMs: untilMs }));
  const notLeaderErrors = clients.marks
    .filter((mark) => reportsKafkaError(mark, 'NOT_LEADER_OR_FOLLOWER'))
    .map(({ client, partition = '', untilMs }) => ({ client, partition, untilMs }));
  return {
    acknowledgements,
    replicated: Map.groupBy(replicated, ({ partition }) => partition),
    refusals,
    notLeaderErrors,
  };
}
