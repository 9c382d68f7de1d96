// Persists a cluster's lag history, the records that its groups have missed, and the list of groups that the user watches.
// They are stored in separate files, so that damage to one leaves the others.
// A file that cannot be read is reported and treated as empty.

import * as v from 'valibot';
import type { LagHistoryView } from '../../contract/lag-views.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { LagHistory, storedLagHistorySchema } from './lag-history.ts';
import { storedMissedRecordsSchema, type MissedRange } from './missed-records.ts';

const historyFile = 'lag-history.json';
const watchedFile = 'watched-groups.json';
const missedFile = 'missed-records.json';
const watchedMax = 500;
const missedGroupsMax = 1000;
const noRanges: readonly MissedRange[] = [];

export type LagStoreLocation = { readonly disk: Disk; readonly pathOf: (name: string) => string };

export class LagStore {
  readonly history: LagHistory;
  readonly #files: LagStoreLocation | null;
  readonly #clusterId: string;
  readonly #missed: Map<string, readonly MissedRange[]>;
  #watched: ReadonlySet<string>;
  readonly #readProblems: string[] = [];
  #writeProblem: string | null = null;

  /** If `files` is null, everything is kept in memory only. */
  constructor(files: LagStoreLocation | null, clusterId: string) {
    this.#files = files;
    this.#clusterId = clusterId;
    const stored = this.#read(historyFile, storedLagHistorySchema, 'the lag history was reset');
    // Discard a stored history that has a different cluster id, because the connection may have been edited to point to
    // another cluster.
    this.history = new LagHistory(stored?.clusterId === clusterId ? stored.groups : []);
    this.#watched = new Set(this.#read(watchedFile, v.array(v.string()), 'groups must be watched again'));
    const missed = this.#read(missedFile, storedMissedRecordsSchema, 'the counts of missed records were reset');
    this.#missed = new Map(missed?.clusterId === clusterId ? missed.groups : []);
  }

  missedRangesOf(groupId: string): readonly MissedRange[] {
    return this.#missed.get(groupId) ?? noRanges;
  }

  /** The ranges are written with the next `save`. */
  setMissedRanges(groupId: string, ranges: readonly MissedRange[]): void {
    setBounded(this.#missed, groupId, ranges, missedGroupsMax);
  }

  get watched(): ReadonlySet<string> {
    return this.#watched;
  }

  /**
   * Adds a group to the watched groups or removes it. If the list cannot be saved, throws and leaves the list
   * unchanged.
   */
  setWatched(groupId: string, isWatched: boolean): void {
    const watched = new Set(this.#watched);
    if (isWatched) watched.add(groupId);
    else watched.delete(groupId);
    if (isWatched && watched.size > watchedMax) {
      throw new ClusterError('TOO_MANY_WATCHED', `at most ${watchedMax} groups can be watched`, 'unwatch one first');
    }
    this.#files?.disk.writeFileAtomic(this.#files.pathOf(watchedFile), Buffer.from(JSON.stringify([...watched])));
    this.#watched = watched;
  }

  view(groupId: string, wallMs: number): LagHistoryView {
    const problems = this.#writeProblem === null ? this.#readProblems : [...this.#readProblems, this.#writeProblem];
    return { points: this.history.points(groupId, wallMs), problem: problems.length === 0 ? null : problems.join(' ') };
  }

  /**
   * Saves the lag history and the missed records. A write failure must not interrupt a shutdown, so the error is caught and later shown with
   * the lag history.
   */
  save(): void {
    if (this.#files === null) return;
    try {
      const bytes = this.history.serialize(this.#clusterId, this.#watched);
      this.#files.disk.writeFileAtomic(this.#files.pathOf(historyFile), bytes);
      if (this.#missed.size > 0) {
        const missed = JSON.stringify({ clusterId: this.#clusterId, groups: [...this.#missed] });
        this.#files.disk.writeFileAtomic(this.#files.pathOf(missedFile), Buffer.from(missed));
      }
      this.#writeProblem = null;
    } catch (error) {
      this.#writeProblem = `The lag history could not be saved: ${errorMessage(error)}.`;
    }
  }

  #read<Value>(name: string, schema: v.GenericSchema<unknown, Value>, consequence: string): Value | null {
    if (this.#files === null) return null;
    const { disk, pathOf } = this.#files;
    try {
      if (!disk.exists(pathOf(name))) return null;
      return v.parse(schema, JSON.parse(Buffer.from(disk.readFile(pathOf(name))).toString('utf8')));
    } catch {
      this.#readProblems.push(`The file ${name} was damaged or unreadable, so ${consequence}.`);
      return null;
    }
  }
}
