// Creates, rolls, replaces and deletes the segments of a log, with everything that belongs to them: files after their
// delay, producer snapshots at once. PartitionLog decides when.

import type { Offset } from '../../core/ids.ts';
import type { Durability } from './durability.ts';
import type { LogConfig } from './log-config.ts';
import type { LogEnvironment } from './log-environment.ts';
import type { PartitionDirectory } from './partition-directory.ts';
import type { ProducerSnapshots } from './producer-snapshots.ts';
import { Segment, type SegmentOptions } from './segment.ts';
import type { SegmentList } from './segment-list.ts';
import { cleanedSuffix, swapSuffix } from './segment-names.ts';
import type { UnsyncedMarks } from './unsynced-marks.ts';

type SegmentTurnoverOptions = {
  readonly environment: LogEnvironment;
  readonly log: { readonly config: LogConfig };
  readonly segments: SegmentList;
  readonly directory: PartitionDirectory;
  readonly producers: ProducerSnapshots;
  readonly durability: Durability;
  readonly marks: UnsyncedMarks;
};

export class SegmentTurnover {
  readonly #options: SegmentTurnoverOptions;

  constructor(options: SegmentTurnoverOptions) {
    this.#options = options;
  }

  /** Its files are made with the first record, or by whoever wants them earlier. */
  begin(baseOffset: Offset): Segment {
    const { segments, directory } = this.#options;
    const segment = new Segment({ ...this.#settings(baseOffset), names: new Set() });
    segments.add(segment);
    directory.noteNamesChanged();
    return segment;
  }

  /** Ends the active segment and begins the next. */
  roll(baseOffset: Offset): Segment {
    const { segments, producers, durability, marks } = this.#options;
    const { active } = segments;
    if (active.baseOffset === baseOffset && active.sizeBytes === 0) {
      // Nothing in it yet, only its settings were those of another day.
      segments.removeFrom(segments.all.length - 1);
      active.remove();
    } else active.seal();
    if (active.sizeBytes > 0 && active.isUnsynced) marks.noteRoll(active.nextOffset());
    producers.mapEndOffset = baseOffset;
    producers.take({ syncNow: false });
    const segment = this.begin(baseOffset);
    segment.log.get();
    durability.flushRolled(baseOffset);
    return segment;
  }

  /** Drops the batch that holds `offset` and all behind it. */
  cutAt(offset: number): void {
    const { segments, directory, durability, marks } = this.#options;
    durability.noteRemoval();
    const behind = segments.removeFrom(segments.floorIndex(offset) + 1);
    this.drop(behind.toReversed());
    marks.removeEnds(segments.active.baseOffset);
    // Their removal is synced before the cut. Otherwise a power loss could keep the cut and bring them back, behind a hole.
    if (behind.length > 0) directory.syncNow();
    marks.noteCut();
    segments.active.truncateTo(offset);
  }

  dropAll(): void {
    this.drop(this.#options.segments.removeFrom(0));
    this.#options.marks.clear();
  }

  /** Of segments that are off the list. */
  drop(segments: readonly Segment[]): void {
    if (segments.length === 0) return;
    const { directory, producers, durability } = this.#options;
    durability.noteRemoval();
    for (const segment of segments) {
      this.removeLater(segment.markDeleted());
      producers.remove(segment.baseOffset);
    }
    directory.noteNamesChanged();
  }

  createCleaned(baseOffset: Offset): Segment {
    return Segment.createCleaned(this.#settings(baseOffset));
  }

  /**
   * The order is Kafka's: after a stop at any point, recovery finishes it or undoes it. Done when the new names outlive a
   * power loss.
   */
  replace(cleaned: Segment, sources: readonly Segment[]): Promise<void> {
    const { segments, directory, producers, marks } = this.#options;
    const next = segments.all[segments.floorIndex(cleaned.baseOffset) + sources.length];
    marks.removeEnds(cleaned.baseOffset, next?.baseOffset);
    cleaned.renameSuffix(cleanedSuffix, swapSuffix);
    segments.replace(sources, cleaned);
    for (const source of sources) {
      this.removeLater(source.markDeleted());
      if (source.baseOffset !== cleaned.baseOffset) producers.remove(source.baseOffset);
    }
    cleaned.renameSuffix(swapSuffix, '');
    directory.noteNamesChanged();
    return directory.sync();
  }

  removeLater(paths: readonly string[]): void {
    const { environment, log, directory } = this.#options;
    directory.removeLater(paths, environment.clock.wallMs() + log.config.fileDeleteDelayMs);
  }

  #settings(baseOffset: Offset): SegmentOptions {
    const { environment, log, directory } = this.#options;
    return { environment, directory: directory.path, config: log.config, baseOffset };
  }
}
