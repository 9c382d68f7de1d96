// The form of a rule for captions, and the phrases that several rules parse.

import { partitions, topic } from '../../generate-drill.ts';
import type { WitnessedDrill } from '../../witnessed-drill.ts';
import type { ClientFacts } from './client-facts.ts';
import type { ClusterFacts } from './cluster-facts.ts';

export type Evidence = {
  readonly drill: WitnessedDrill;
  readonly cluster: ClusterFacts;
  readonly clients: ClientFacts;
};

/** One sentence of a caption. */
export type Claim = {
  /** The time of the frame, on the world's clock. */
  readonly atMs: number;
  /** The named groups of the rule's pattern. */
  readonly words: Readonly<Partial<Record<string, string>>>;
  /** The ids in the group `nodes`. */
  readonly ids: readonly number[];
  /** The whole caption, in which a pronoun finds its subject. */
  readonly caption: string;
};

export type CaptionRule = {
  /** Must match the whole sentence without its period, so that no clause can pass unread. */
  readonly pattern: string;
  readonly isTrue: (claim: Claim, evidence: Evidence) => boolean;
};

export const nodeList = String.raw`(?:[Bb]rokers?|[Cc]ontrollers?) \d+(?:(?:, | and )(?:controllers? )?\d+)*`;
export const nodes = `(?<nodes>${nodeList})`;
export const somePartitions = String.raw`(?<partitions>${topic}-\d+|\d+ (?:other )?partitions of ${topic})`;
export const count = String.raw`(?<count>[\d,]+)`;

export const parseIds = (text = ''): readonly number[] => (text.match(/\d+/g) ?? []).map(Number);
export const parseCount = ({ words }: Claim): number => Number(words['count']?.replaceAll(',', ''));

/** Returns every set of partitions that `payments-1` or `2 partitions of payments` can mean. */
export function listMeanings({ words }: Claim): readonly (readonly number[])[] {
  const text = words['partitions'] ?? '';
  const named = /-(\d+)$/.exec(text)?.[1];
  if (named !== undefined) return [[Number(named)]];
  const subsets = partitions.reduce<number[][]>((sets, each) => sets.flatMap((set) => [set, [...set, each]]), [[]]);
  return subsets.filter(({ length }) => length === parseInt(text));
}

/** Whether the named partition, or the stated number of partitions, passes `isTrue`. */
export const holdsFor = (claim: Claim, isTrue: (partition: number) => boolean): boolean =>
  listMeanings(claim).some((set) => set.every(isTrue));
