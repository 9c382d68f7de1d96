// Keeps the results of a local cluster's failures in its data directory, so that they survive a relaunch.

import * as v from 'valibot';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { claimSchema, intervalSchema as interval } from '../../contract/claim-schema.ts';
import type { ClientResult, FailureResultView, StoredResult } from '../../contract/episode-views.ts';
import { toFailureRunId } from '../../contract/failure-runs.ts';
import { listResults, resultsMax, toPublicRow } from '../../contract/stored-results.ts';
import { unknown, type Interval } from '../../core/interval.ts';
import { interrupt } from '../../results/episodes/interrupted-result.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { upgradeResult, type StoredRow } from './upgrade-result.ts';

const figure = v.nullable(v.number());
const count = v.nullable(interval);
const gapStart = { topic: v.string(), partition: figure, startMs: v.number(), usualIntervalMs: figure };
const periodKinds = [
  'noLeader',
  'formerLeader',
  'notEnoughReplicas',
  'waiting',
  'rebalance',
  'notBack',
  'noRecords',
  'losing',
] as const;
const rowSchema = v.object({
  name: v.string(),
  role: v.picklist(['workload', 'producer', 'group']),
  service: v.optional(v.string()),
  pauseMs: figure,
  writesWaitedMs: v.optional(interval),
  waitBasis: v.optional(v.picklist(['timestamps', 'rhythm', 'requests'])),
  readsWaitedMs: v.optional(interval),
  fetchedAgain: v.optional(interval),
  pauseStartMs: v.optional(v.number()),
  repairMs: v.optional(v.number()),
  periods: v.optional(
    v.array(
      v.object({
        kind: v.picklist(periodKinds),
        fromMs: v.number(),
        toMs: figure,
        brokerId: v.optional(v.number()),
        mayBeIdle: v.optional(v.literal(true)),
      }),
    ),
  ),
  gap: v.optional(v.object({ ...gapStart, durationMs: v.number() })),
  silence: v.optional(
    v.object({ ...gapStart, partitions: v.optional(v.array(v.number())), lastError: v.nullable(v.string()) }),
  ),
  slowestRequestMs: v.optional(v.number()),
  isPauseMinimum: v.boolean(),
  isPauseMaximum: v.boolean(),
  failed: figure,
  rejected: figure,
  isRejectedMaximum: v.boolean(),
  retried: figure,
  lost: figure,
  isLostMaximum: v.boolean(),
  lostByTopic: v.optional(v.array(v.object({ topic: v.string(), lost: interval }))),
  intervals: v.optional(v.object({ pauseMs: interval, rejected: count, lost: count, duplicated: count })),
});

/** Earlier versions stored one value for each figure, and counted no duplicates. */
function toRow(row: v.InferOutput<typeof rowSchema>): StoredRow {
  const { name, role, pauseStartMs, periods, gap, silence, slowestRequestMs, lostByTopic, failed, retried } = row;
  const toInterval = (value: number | null, isMaximum: boolean, isMinimum = false): Interval =>
    value === null ? unknown : { least: isMaximum ? 0 : value, most: isMinimum ? null : value };
  const intervals = row.intervals ?? {
    pauseMs: toInterval(row.pauseMs, row.isPauseMaximum, row.isPauseMinimum),
    rejected: role === 'producer' ? toInterval(row.rejected, row.isRejectedMaximum) : null,
    lost: role === 'group' ? null : toInterval(row.lost, row.isLostMaximum),
    duplicated: null,
  };
  const { writesWaitedMs, waitBasis, readsWaitedMs, fetchedAgain } = row;
  const observations = {
    ...(row.service !== undefined && { service: row.service }),
    ...(writesWaitedMs && { writesWaitedMs }),
    ...(waitBasis && { waitBasis }),
    ...(readsWaitedMs && { readsWaitedMs }),
    ...(fetchedAgain && { fetchedAgain }),
    ...(pauseStartMs !== undefined && { pauseStartMs }),
    ...(row.repairMs !== undefined && { repairMs: row.repairMs }),
    ...(periods && { periods }),
    ...(gap && { gap }),
    ...(silence && { silence }),
    ...(slowestRequestMs !== undefined && { slowestRequestMs }),
    ...(lostByTopic && { lostByTopic }),
  };
  return { name, role, ...observations, failed, retried, ...intervals };
}

const rowsSchema = v.array(v.pipe(rowSchema, v.transform(toRow)));

const resultsSchema = v.array(
  v.object({
    startWallMs: v.number(),
    headline: v.optional(v.string()),
    cause: v.optional(v.string()),
    summary: v.string(),
    sentences: v.array(v.string()),
    lossNote: v.optional(v.string()),
    pauseNote: v.optional(v.string()),
    explanation: v.optional(v.string()),
    claims: v.optional(v.array(claimSchema)),
    isUneventful: v.optional(v.literal(true)),
    statedMs: v.optional(v.number()),
    caveat: v.string(),
    hasLoss: v.boolean(),
    mayHaveLoss: v.boolean(),
    clients: rowsSchema,
    byClientId: v.optional(v.object({ clients: rowsSchema, claims: v.array(claimSchema) })),
    isFinal: v.boolean(),
  }),
);

/** The file has the public fields, which earlier versions read, and the losses by topic, which Presets links to. */
const toStoredRow = (row: ClientResult) => ({ ...toPublicRow(row), lostByTopic: row.lostByTopic });

const toDocument = ({ byClientId, ...result }: StoredResult) => ({
  ...result,
  clients: result.clients.map(toStoredRow),
  byClientId: byClientId && { ...byClientId, clients: byClientId.clients.map(toStoredRow) },
});

export class ResultStore {
  /** The results of the earlier launches, oldest first. */
  earlier: readonly StoredResult[];
  /** The ids of the deleted runs. The tracker of this launch still has their results. */
  readonly #deleted = new Set<string>();
  readonly #directory: Pick<ClusterDirectory, 'readDocument' | 'writeDocument'>;
  #results: readonly FailureResultView[] = [];
  #savedFinal: FailureResultView | undefined;
  #hasSaved = false;

  constructor(directory: Pick<ClusterDirectory, 'readDocument' | 'writeDocument'>) {
    this.#directory = directory;
    try {
      this.earlier = (directory.readDocument('results.json', resultsSchema) ?? []).map(upgradeResult);
    } catch (error) {
      // A damaged list of past results must not prevent the cluster from starting.
      if (!(error instanceof ClusterError && error.code === 'DIRECTORY_DAMAGED')) throw error;
      this.earlier = [];
    }
  }

  /** Takes the current results, and saves them if one has become final. */
  update(results: readonly FailureResultView[]): void {
    this.#results = results;
    const final = results.findLast(({ isFinal }) => isFinal);
    if (final !== this.#savedFinal) this.save();
    this.#savedFinal = final;
  }

  delete(runId: string): void {
    this.#deleted.add(runId);
    this.earlier = this.omitDeleted(this.earlier);
    this.#hasSaved = true;
    this.save();
  }

  /** Returns the same array if none of the results was deleted. */
  omitDeleted<Result extends StoredResult>(results: readonly Result[]): readonly Result[] {
    const kept = results.filter(({ startWallMs }) => !this.#deleted.has(toFailureRunId(startWallMs)));
    return kept.length === results.length ? results : kept;
  }

  /** Saves the results. One that is not final is stored with a caveat, because no later launch can complete it. */
  save(): void {
    // A result that was saved while it was in progress may have been withdrawn since.
    if (this.#results.length === 0 && !this.#hasSaved) return;
    this.#hasSaved = true;
    const completed = this.omitDeleted(this.#results).map((result) =>
      result.isFinal ? result : { ...interrupt(result, result.episode), episode: result.episode },
    );
    const results = listResults({ earlierResults: this.earlier, results: completed });
    try {
      this.#directory.writeDocument('results.json', results.slice(-resultsMax).map(toDocument));
    } catch (error) {
      // The results stay in memory, and the next save writes them all again.
      if (!(error instanceof DiskError)) throw error;
    }
  }
}
