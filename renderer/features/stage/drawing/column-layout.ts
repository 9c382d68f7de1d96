// Divides the width of a broker's card among the topics. A topic has a column for each partition if there is room, and
// otherwise one folded column. The topics that get neither share a last one.

import { rankTopics } from '../model/stage-ranking.ts';
import type { StageColumn, StageState, StageTopic } from '../model/stage-state.ts';

/** Adjacent columns under one heading. All positions count from the first column. */
export type ColumnSection = {
  readonly topics: readonly string[];
  readonly x: number;
  readonly width: number;
  readonly pitch: number;
  readonly columns: readonly StageColumn[];
  /** The partitions that share the folded column at the end of the section. */
  readonly folded: readonly StageColumn[];
};

export type ColumnLayout = { readonly sections: readonly ColumnSection[]; readonly width: number };

type Section = Omit<ColumnSection, 'x'>;

export const foldWidth = 76;
const sectionGap = 14;
export const letterWidth = 7;

/** A name that exceeds `headingWidthMax` is shortened, unless its columns are wider anyway. */
type Density = { readonly pitchMin: number; readonly headingWidthMax: number };
const spacious: Density = { pitchMin: 24, headingWidthMax: 180 };
const roomy: Density = { pitchMin: 24, headingWidthMax: 98 };
const tight: Density = { pitchMin: 18, headingWidthMax: 98 };
const dense: Density = { pitchMin: 16, headingWidthMax: 64 };
/** Once topics must be left out anyway, those that stay get room for a whole word of their names. */
const legible: Density = { pitchMin: 16, headingWidthMax: foldWidth };

export function layOutColumns(
  stage: Pick<StageState, 'topics' | 'topic' | 'focus' | 'cards' | 'busyTopics'>,
  widthMax: number,
): ColumnLayout {
  const { topics, topic, focus } = stage;
  for (const density of [spacious, roomy, tight, dense]) {
    const layout = place(topics.map((each) => expand(each, density)));
    if (layout.width <= widthMax) return layout;
  }
  const ranked = rankTopics(stage);
  const chosen = new Map<StageTopic, Section>();
  let room = widthMax;
  for (const [index, each] of ranked.entries()) {
    // The last topic can have the room of the shared column, unless an earlier one needs that column.
    const needsShared = index < ranked.length - 1 || chosen.size < index;
    const available = room - (needsShared ? foldWidth + sectionGap : 0);
    const whole = expand(each, legible);
    const reduced = each.topic === topic ? paginate(each, focus?.partition ?? 0, available) : fold([each]);
    const section = whole.width <= available || whole.width <= reduced.width ? whole : reduced;
    if (section.width > available && each.topic !== topic) continue;
    chosen.set(each, section);
    room -= section.width + sectionGap;
  }
  // The topics keep their order, so that a failure does not move them.
  const rest = topics.filter((each) => !chosen.has(each));
  return place([...topics.flatMap((each) => chosen.get(each) ?? []), ...(rest.length > 0 ? [fold(rest)] : [])]);
}

/** The number above a column must fit into it. */
const pitchOf = ({ columns }: StageTopic, pitch: number): number =>
  Math.max(pitch, letterWidth * String(columns.length - 1).length + 4);

function expand(topic: StageTopic, { pitchMin, headingWidthMax }: Density): Section {
  const { columns } = topic;
  const pitch = pitchOf(topic, pitchMin);
  const width = Math.max(columns.length * pitch, Math.min(headingWidthMax, topic.topic.length * letterWidth + 4));
  return { topics: [topic.topic], width, pitch, columns, folded: [] };
}

function fold(topics: readonly StageTopic[]): Section {
  const folded = topics.flatMap(({ columns }) => columns);
  return { topics: topics.map(({ topic }) => topic), width: foldWidth, pitch: 0, columns: [], folded };
}

/** Shows the page of consecutive partitions that has the framed one, and folds the others. */
function paginate(topic: StageTopic, framed: number, widthMax: number): Section {
  const pitch = pitchOf(topic, tight.pitchMin);
  const count = Math.max(1, Math.floor((widthMax - foldWidth - sectionGap) / pitch));
  const first = Math.max(0, Math.min(Math.floor(framed / count) * count, topic.columns.length - count));
  return {
    topics: [topic.topic],
    width: count * pitch + sectionGap + foldWidth,
    pitch,
    columns: topic.columns.slice(first, first + count),
    folded: topic.columns.toSpliced(first, count),
  };
}

function place(sections: readonly Section[]): ColumnLayout {
  let x = 0;
  const placed = sections.map((section) => {
    const left = x;
    x += section.width + sectionGap;
    return { ...section, x: left };
  });
  return { sections: placed, width: Math.max(0, x - sectionGap) };
}

/** Returns the center of a partition's column, or null if it has none. */
export function findColumnCenter({ sections }: ColumnLayout, topic: string, partition: number): number | null {
  for (const { x, pitch, columns } of sections) {
    const index = columns.findIndex((each) => each.topic === topic && each.partition === partition);
    if (index >= 0) return x + (index + 0.5) * pitch;
  }
  return null;
}
