// Empty files in a partition's directory that stand from a roll or a cut until its sync, and tell the next process what the
// batches can't. Apache Kafka passes over them.

import type { Disk } from '../../runtime/runtime.ts';
import { joinPath } from './segment-names.ts';

/**
 * The name goes on with the offset at which a rolled segment ends. Without this mark, a segment that lost its last batches looks
 * like a compacted one. The mark is made before the next segment: a journalling file system keeps that order in a power loss.
 */
const rollPrefix = '.highwater-unsynced-to-';
const cutName = '.highwater-unsynced-cut';

const none: readonly number[] = [];

export class UnsyncedMarks {
  readonly #disk: Disk;
  readonly #directory: string;
  #ends = none;
  #hasCut: boolean;

  /** `names`: what the directory holds. */
  constructor(disk: Disk, directory: string, names: readonly string[]) {
    this.#disk = disk;
    this.#directory = directory;
    this.#hasCut = names.includes(cutName);
    for (const name of names) {
      const digits = name.startsWith(rollPrefix) ? name.slice(rollPrefix.length) : '';
      if (/^[1-9]\d*$/.test(digits)) this.#ends = [...this.#ends, Number(digits)];
    }
  }

  /** The log was cut, and the device may not know. */
  get hasCut(): boolean {
    return this.#hasCut;
  }

  /** Whether an unsynced segment ended above `from`, and at `to` or below. */
  hasEndWithin(from: number, to: number): boolean {
    return this.#ends.some((end) => end > from && end <= to);
  }

  noteRoll(endOffset: number): void {
    if (this.#ends.includes(endOffset)) return;
    this.#create(rollPrefix + endOffset);
    this.#ends = [...this.#ends, endOffset];
  }

  noteCut(): void {
    if (!this.#hasCut) this.#create(cutName);
    this.#hasCut = true;
  }

  /** The segments that ended above `from`, and at `to` or below, are synced or gone. */
  removeEnds(from: number, to: number = Number.POSITIVE_INFINITY): void {
    for (const end of this.#ends) {
      if (end <= from || end > to) continue;
      this.#disk.remove(joinPath(this.#directory, rollPrefix + end));
      this.#ends = this.#ends.filter((other) => other !== end);
    }
  }

  /** The whole log was synced when it ended at `endOffset`, and was not cut since. */
  noteSynced(endOffset: number): void {
    this.removeEnds(0, endOffset);
    if (this.#hasCut) this.#disk.remove(joinPath(this.#directory, cutName));
    this.#hasCut = false;
  }

  clear(): void {
    this.noteSynced(Number.POSITIVE_INFINITY);
  }

  #create(name: string): void {
    this.#disk.open(joinPath(this.#directory, name), 'create').close();
  }
}
