// Records the operations in progress in a cluster's `highwater` folder. Every entry is an empty file whose name holds
// the information, so that an operation which frees space can also begin on a full disk.
//
// - `operation.KIND.ARGUMENT` is an operation that has begun. It was interrupted if no process holds the lock.
// - `scratch.KIND.NAME` is a file or directory that the operation builds or keeps aside. It is deleted afterwards.
// - `recovered.KIND.OUTCOME` is an interrupted operation whose outcome has yet to be reported.

import { DiskError, type Disk } from '../../runtime/runtime.ts';
import {
  describeInterruption,
  describeOutcome,
  isOperationKind,
  type Operation,
  type OperationKind,
  type Outcome,
} from './operation-kinds.ts';

type EntryType = 'operation' | 'scratch' | 'recovered';
type Entry = { readonly type: string; readonly kind: OperationKind; readonly rest: string; readonly path: string };

const entryName = /^(operation|scratch|recovered)\.([a-zA-Z]+)\.(.+)$/;
const outcomes: readonly Outcome[] = ['finished', 'undone', 'unfinished'];

/** The part of the journal that needs no lock. */
export type JournalReader = Pick<OperationJournal, 'listOperations' | 'listNotes' | 'needsRecovery'>;

export class OperationJournal {
  readonly #disk: Disk;
  readonly #folder: string;

  constructor(disk: Disk, folder: string) {
    this.#disk = disk;
    this.#folder = folder;
  }

  listOperations(): Operation[] {
    const entries = this.#list('operation').filter(({ rest }) => /^\d+$/.test(rest));
    return entries.map(({ kind, rest }) => ({ kind, argument: Number(rest) }));
  }

  /** Returns a sentence for each outcome that has not been reported. */
  listNotes(): string[] {
    return this.#list('recovered').flatMap(({ kind, rest }) =>
      outcomes.filter((outcome) => outcome === rest).map((outcome) => describeInterruption(kind, outcome)),
    );
  }

  get needsRecovery(): boolean {
    return this.#list('operation', 'scratch').length > 0;
  }

  /** Returns the notes, and deletes them. The caller must show them to the user. */
  takeNotes(): string[] {
    const notes = this.listNotes();
    this.clear('recovered');
    return notes;
  }

  begin(operation: Operation): void {
    const path = this.#pathOf(operation);
    try {
      this.#disk.open(path, 'create').close();
    } catch (error) {
      if (!(error instanceof DiskError) || error.code !== 'no-space' || this.#disk.link === undefined) throw error;
      // Some full disks refuse even an empty file. Only the entry's name matters, and the caller holds the lock.
      this.#disk.link(`${this.#folder}/lock`, path);
    }
    this.#disk.syncDirectory(this.#folder);
  }

  /** Removes an operation and its scratch files, if it has begun. With an outcome, a note takes its place. */
  end(operation: Operation, outcome?: Outcome): void {
    const { kind } = operation;
    const path = this.#pathOf(operation);
    if (!this.#disk.exists(path)) return;
    // A rename onto another link to the same file would do nothing, and leave the operation in the journal.
    const notePath = `${this.#folder}/recovered.${kind}.${outcome}`;
    if (outcome === undefined || describeOutcome(kind, outcome) === undefined) this.#disk.remove(path);
    else if (this.#disk.exists(notePath)) this.#disk.remove(path);
    else this.#disk.rename(path, notePath);
    // An entry that returned after a power loss would repeat a reset on the records that were written since.
    this.#disk.syncDirectory(this.#folder);
    for (const entry of this.#list('scratch')) if (entry.kind === kind) this.#disk.removeTree(entry.path);
  }

  scratchPath(kind: OperationKind, name: string): string {
    return `${this.#folder}/scratch.${kind}.${name}`;
  }

  clear(...types: EntryType[]): void {
    for (const { path } of this.#list(...types)) this.#disk.removeTree(path);
  }

  #pathOf({ kind, argument = 0 }: Operation): string {
    return `${this.#folder}/operation.${kind}.${argument}`;
  }

  #list(...types: EntryType[]): Entry[] {
    return (this.#disk.exists(this.#folder) ? this.#disk.list(this.#folder) : []).flatMap((name) => {
      const [, type = '', kind = '', rest = ''] = entryName.exec(name) ?? [];
      const isWanted = types.some((each) => each === type);
      return isWanted && isOperationKind(kind) ? { type, kind, rest, path: `${this.#folder}/${name}` } : [];
    });
  }
}
