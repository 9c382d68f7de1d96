// Builds the Consumers view from the readings that a drill's own clients have recorded.

import type { DrillReplayData, DrillSample } from '../../../../main/contract/drill-views.ts';
import type { GroupReading, PartitionReading } from '../../../../main/contract/reading-views.ts';
import { countOffsets } from '../../../../main/core/collections/offset-spans.ts';
import { formatCount, formatDuration, formatList, plural } from '../../../text/format.ts';
import type { StageStatusLabel } from '../model/stage-state.ts';
import { arrangeMembers, type ConsumerPicture, type ConsumerRow, findLargest, sumKnown } from './consumer-picture.ts';
import { type LagHistory, summarizeLines } from './lag-curve.ts';

type Frame = { readonly atMs: number; readonly reading: GroupReading };
type Track = { readonly name: string; readonly topic: string; readonly frames: Frame[]; extent: number };

const stateTones = { crashed: 'lost', hung: 'frozen', frozen: 'frozen', finished: 'plain' } as const;
const rateWindowMs = 1500;
/** A member keeps up while its lag is below the records that arrive in this time, or is only a few records. */
const keepingUpSeconds = 0.4;
const fewRecords = 15;
const extentMin = 150;
const curvePointsMax = 400;

export class RecordedConsumers {
  readonly #tracks = new Map<string, Track>();
  readonly #verdict: DrillReplayData['verdict'];
  readonly #timesMs: readonly number[];

  constructor(samples: readonly DrillSample[], verdict: DrillReplayData['verdict'] = null) {
    this.#verdict = verdict;
    const stride = Math.ceil(samples.length / curvePointsMax);
    this.#timesMs = samples.filter((_, index) => index % stride === 0).map(({ atMs }) => atMs);
    for (const { atMs, groups, copiers } of samples) {
      for (const [name, { reading }] of Object.entries({ ...groups, ...copiers })) {
        if (reading === undefined) continue;
        const track: Track = this.#tracks.get(name) ?? { name, topic: reading.topic, frames: [], extent: extentMin };
        this.#tracks.set(name, track);
        track.frames.push({ atMs, reading });
        for (const each of reading.partitions) track.extent = Math.max(track.extent, lagOf(each) ?? 0);
      }
    }
  }

  has(topic: string): boolean {
    return this.#tracksOf(topic).length > 0;
  }

  /** Returns the groups and copiers that read the topic. `first` names a group that is drawn before the others. */
  at(atMs: number, topic: string, first?: string): readonly ConsumerPicture[] {
    const isFirst = ({ name, mode }: ConsumerPicture): number => Number(name === first && mode === undefined);
    const pictures = this.#tracksOf(topic).flatMap((track) => this.#draw(track, atMs) ?? []);
    // Copiers keep their order, because they are compared with each other.
    const copiersLead = pictures.some(({ name, mode }) => name === first && mode !== undefined);
    const rank = (each: ConsumerPicture): number => (copiersLead ? Number(each.mode !== undefined) : isFirst(each));
    return pictures.sort((one, other) => rank(other) - rank(one));
  }

  /** Returns a line for each group, or for the parts of the only group. Returns null if there is no group. */
  lagHistory(topic: string): LagHistory | null {
    const tracks = this.#tracksOf(topic).filter(({ frames }) => frames[0]?.reading.mode === undefined);
    const lines = tracks.flatMap(({ name, frames }) => {
      const readings = this.#timesMs.map((atMs) => frameAt(frames, atMs)?.reading);
      // Members that crash come and go, so their lag is easier to follow by partition.
      const hasCrashes = readings.some((reading) => reading?.members.some(({ state }) => state === 'crashed'));
      const labelOf = ({ owner, partition }: PartitionReading): string => {
        if (tracks.length > 1) return name;
        return hasCrashes ? `P${partition}` : (owner ?? 'No owner');
      };
      const parts = readings.map((reading) => Map.groupBy(reading?.partitions ?? [], labelOf));
      const hasLag = (partitions: readonly PartitionReading[]): boolean =>
        partitions.some((each) => lagOf(each) !== null);
      const labels = new Set(
        parts.flatMap((each) => [...each].flatMap(([label, partitions]) => (hasLag(partitions) ? label : []))),
      );
      return [...labels].map((label) => ({
        label,
        values: parts.map((each) =>
          [...each.values()].some(hasLag) ? sumKnown(each.get(label)?.map(lagOf) ?? []) : null,
        ),
      }));
    });
    return lines.length === 0 ? null : { timesMs: this.#timesMs, lines: summarizeLines(lines) };
  }

  #tracksOf(topic: string): readonly Track[] {
    return [...this.#tracks.values()].filter((track) => track.topic === topic);
  }

  #draw({ name, topic, frames, extent }: Track, atMs: number): ConsumerPicture | null {
    const frame = frameAt(frames, atMs);
    if (frame === undefined) return null;
    const before = frameAt(frames, frame.atMs - rateWindowMs) ?? frames[0] ?? frame;
    const earlier = new Map(before.reading.partitions.map((each) => [each.partition, each]));
    const rateOf = (now: PartitionReading, read: (each: PartitionReading) => number | null): number | null => {
      const then = earlier.get(now.partition);
      const [from, to] = [then === undefined ? null : read(then), read(now)];
      if (from === null || to === null || to < from || before === frame) return null;
      return ((to - from) * 1000) / (frame.atMs - before.atMs);
    };
    const { mode, members, partitions } = frame.reading;
    // Every partition pauses for an instant in an eager rebalance, which matters less than a key or a lost record.
    const showsPauses = partitions.every(({ hotKeys, poison }) => hotKeys === undefined && poison === undefined);
    const rows = partitions.map((each): ConsumerRow => ({
      ...each,
      start: 0,
      lag: lagOf(each),
      arrivingPerSecond: rateOf(each, ({ end }) => end),
      stuckAt: each.poison?.offset,
      notes: listNotes(each, showsPauses),
    }));
    const [missing, twice] = ['copiesLost', 'copiesDuplicated'].map(
      (key) => this.#verdict?.measures?.[`${key}.${name}`],
    );
    return {
      name,
      topic,
      mode,
      extent,
      countsUnprocessed: true,
      isUnconfirmed: missing === null || twice === null,
      finalCounts: typeof missing === 'number' && typeof twice === 'number' ? { missing, twice } : undefined,
      members: arrangeMembers(
        rows,
        members.map((member) => member.name),
        (id, owned) => {
          if (id === null)
            return { name: 'No owner', isAbsent: true, status: { text: 'not being read', tone: 'degraded' } };
          const state = members.find((member) => member.name === id)?.state ?? 'running';
          const status: StageStatusLabel =
            state === 'running'
              ? describePace(owned, sumKnown(owned.map((row) => rateOf(row, countProcessed))))
              : { text: state, tone: stateTones[state] };
          return { name: id, isAbsent: state === 'crashed', status };
        },
      ),
    };
  }
}

const frameAt = (frames: readonly Frame[], atMs: number): Frame | undefined =>
  frames.findLast((each) => each.atMs <= atMs);

/** A consumer can learn of a new high watermark before the cluster view does. */
function lagOf({ end, fetched, processed }: PartitionReading): number | null {
  return end === null || processed === null ? null : Math.max(0, findLargest([end, fetched]) - processed);
}

function countProcessed({ processed, skipped }: PartitionReading): number | null {
  return processed === null ? null : processed - countOffsets(skipped);
}

function describePace(rows: readonly ConsumerRow[], readPerSecond: number | null): StageStatusLabel {
  if (rows.length === 0) return { text: 'has no partition', tone: 'plain' };
  const lag = sumKnown(rows.map((row) => row.lag));
  const arriving = sumKnown(rows.map((row) => row.arrivingPerSecond));
  if (lag !== null && lag <= Math.max(fewRecords, (arriving ?? 0) * keepingUpSeconds))
    return { text: 'keeping up', tone: 'plain' };
  if (lag === null || arriving === null || readPerSecond === null)
    return { text: plural(rows.length, 'partition'), tone: 'plain' };
  if (readPerSecond > arriving) return { text: 'catching up', tone: 'accent' };
  return {
    text: `reads ${formatCount(Math.round(readPerSecond))}/s of ${formatCount(Math.round(arriving))}/s`,
    tone: 'degraded',
  };
}

function listNotes(
  { poison, skipped, repeated, hotKeys, unownedMs }: PartitionReading,
  showsPauses: boolean,
): StageStatusLabel[] {
  const notes: StageStatusLabel[] = [];
  if (poison)
    notes.push({
      text: `${plural(poison.crashes, 'crash', 'crashes')} at offset ${formatCount(poison.offset)}`,
      tone: 'lost',
    });
  if (skipped) notes.push({ text: `${formatCount(countOffsets(skipped))} skipped`, tone: 'lost' });
  if (repeated) notes.push({ text: `${formatCount(countOffsets(repeated))} read again`, tone: 'frozen' });
  if (hotKeys) {
    const keys = formatList(hotKeys.map((key) => `“${key}”`));
    notes.push({ text: `${hotKeys.length === 1 ? 'key' : 'keys'} ${keys}`, tone: 'degraded' });
  }
  if (unownedMs && showsPauses) notes.push({ text: `${formatDuration(unownedMs)} without a reader`, tone: 'plain' });
  return notes;
}
