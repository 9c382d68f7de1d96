// Saves the drills of the user's services in `highwater/failures`, one file each, beside the runs of their failures.

import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { ComparedDrill, ServiceDrill } from '../contract/service-drill.ts';
import { DiskError, type Disk } from '../runtime/runtime.ts';
import { compress } from '../wire/records/compression/compression.ts';
import { interruptDrill } from './common/service-verdict.ts';
import type { History } from './promises/history.ts';
import { upgradeServiceDrill, type StoredServiceDrill } from './upgrade-service-drill.ts';

export const keptDrillsMax = 10;

const format = 'highwater-service-drill/1';
const suffix = '.hwservices.json';
const historySuffix = '.hwhistory.json.gz';
const fileSchema = v.looseObject({
  format: v.literal(format),
  drillId: v.string(),
  startedWallMs: v.number(),
  elapsedMs: v.number(),
  criteria: v.looseObject({ names: v.array(v.string()) }),
  kinds: v.array(v.string()),
  services: v.array(v.looseObject({ name: v.string() })),
  failures: v.array(v.looseObject({ runIds: v.array(v.string()), effects: v.array(v.looseObject({})) })),
});

export class ServiceDrillStore {
  readonly #disk: Disk;
  readonly #directory: string;
  /** The latest drill of this process. It may be running, or its file may not have fitted on the disk. */
  #latest: ServiceDrill | null = null;

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
  }

  /** Replaces the drill in memory only. */
  update(drill: ServiceDrill): void {
    this.#latest = drill;
  }

  /** A running drill is saved as interrupted, which it is if no later save follows. */
  save(drill: ServiceDrill): void {
    this.#latest = drill;
    const stored = drill.phase === 'over' ? drill : interruptDrill(drill, 'Highwater ended during the drill.');
    this.#writeIfPossible(this.#pathOf(drill.drillId), encodeDrill(stored));
  }

  /** The verdicts are in the drill's own file, so they stay as they are when a rule changes. */
  saveHistory(drillId: string, history: History): void {
    const text = JSON.stringify({ format: 'highwater-drill-history/1', ...history });
    this.#writeIfPossible(this.#pathOf(drillId, historySuffix), compress('gzip', Buffer.from(text)));
  }

  #writeIfPossible(path: string, content: Buffer): void {
    try {
      this.#write(path, content);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }

  /** Replaces a drill that is over. Throws DiskError if it cannot be saved. */
  replace(drill: ServiceDrill): void {
    this.#write(this.#pathOf(drill.drillId), encodeDrill(drill));
    if (this.#latest?.drillId === drill.drillId) this.#latest = drill;
  }

  #write(path: string, content: Buffer): void {
    // The cluster's directory may have been deleted or moved, and must not be created again.
    if (!this.#disk.isDirectory(this.#directory.slice(0, this.#directory.lastIndexOf('/')))) return;
    this.#disk.makeDirectory(this.#directory);
    this.#disk.writeFileAtomic(path, content);
  }

  /** Newest first. If a drill's file is damaged, the runs of its failures are listed on their own. */
  list(): ServiceDrill[] {
    const names = this.#disk.isDirectory(this.#directory) ? this.#disk.list(this.#directory) : [];
    const saved = names
      .filter((name) => name.endsWith(suffix) && name !== this.#latest?.drillId + suffix)
      .flatMap((name) => this.#read(name) ?? []);
    return [
      ...(this.#latest ? [this.#latest] : []),
      ...saved.sort((one, other) => other.startedWallMs - one.startedWallMs),
    ];
  }

  /** Throws ClusterError if there is no such drill. */
  get(drillId: string): ComparedDrill {
    const drills = this.list();
    const index = drills.findIndex((each) => each.drillId === drillId);
    const drill = drills[index];
    if (drill === undefined)
      throw new ClusterError(
        'UNKNOWN_RUN',
        `there is no drill ${drillId}`,
        `a cluster keeps its last ${keptDrillsMax}`,
      );
    const repeatedId = drill.repetition?.drillId;
    const previous = drills
      .slice(index + 1)
      .find((each) => (repeatedId === undefined ? isWhole(each) : each.drillId === repeatedId));
    return { drill, previous: previous ?? null };
  }

  delete(drillId: string): void {
    if (this.#latest?.drillId === drillId) this.#latest = null;
    for (const path of [this.#pathOf(drillId, historySuffix), this.#pathOf(drillId)])
      if (this.#disk.exists(path)) this.#disk.remove(path);
  }

  #pathOf(drillId: string, ending = suffix): string {
    return `${this.#directory}/${drillId}${ending}`;
  }

  #read(name: string): ServiceDrill | null {
    try {
      const text = Buffer.from(this.#disk.readFile(`${this.#directory}/${name}`)).toString('utf8');
      const { format: _, ...drill } = v.parse(fileSchema, JSON.parse(text));
      return upgradeServiceDrill(drill as unknown as StoredServiceDrill);
    } catch (error) {
      if (error instanceof DiskError || error instanceof SyntaxError || v.isValiError(error)) return null;
      throw error;
    }
  }
}

const encodeDrill = (drill: ServiceDrill): Buffer => Buffer.from(JSON.stringify({ format, ...drill }));

const isWhole = ({ problem, repetition, failures }: ServiceDrill): boolean =>
  problem === null && repetition === undefined && failures.length > 0;

/** Whether a run began during a drill, and so belongs to it. That includes a consumer's session that the drill made expire. */
export const isRunOf = (drill: ServiceDrill, { startedWallMs }: { readonly startedWallMs: number }): boolean =>
  drill.failures.length > 0 &&
  startedWallMs >= drill.startedWallMs &&
  startedWallMs <= drill.startedWallMs + drill.elapsedMs;
