// Ranks the cards and the topics of the stage, for the places that have no room for all of them.

import { type Concern, rank } from '../../../../main/contract/ranking.ts';
import { hasLeader, rateColumn } from './replica-marks.ts';
import type { StageCard, StageState, StageTopic } from './stage-state.ts';

type Traffic = Pick<StageState, 'topic' | 'busyTopics'>;

/** Puts the largest loss first. */
export const compareLosses = (one: StageCard, other: StageCard): number =>
  (other.state.lostCount ?? 0) - (one.state.lostCount ?? 0);

/** The framed topic counts as the busiest, so that its clients are drawn with it. A loss comes first, and then the running services. */
export function rankCards(cards: readonly StageCard[], { topic, busyTopics = [] }: Traffic): readonly StageCard[] {
  const ranked = rank(cards, (card) => card, { busyTopics: [topic, ...busyTopics.filter((each) => each !== topic)] });
  const rankExit = ({ hasExited = false }: StageCard): number => Number(hasExited);
  return ranked.sort((one, other) => compareLosses(one, other) || rankExit(one) - rankExit(other));
}

/** The framed topic is first. */
export function rankTopics(stage: Traffic & Pick<StageState, 'topics' | 'cards'>): readonly StageTopic[] {
  const used = new Set(stage.cards.flatMap(({ concern, topics }) => (concern === 'idle' ? [] : topics)));
  const findConcern = ({ topic, columns }: StageTopic): Concern => {
    if (columns.some((column) => !hasLeader(column) || rateColumn(column) === Infinity)) return 'failing';
    if (columns.some((column) => rateColumn(column) > 0)) return 'troubled';
    return used.has(topic) ? 'active' : 'idle';
  };
  const byUse = stage.topics.toSorted((one, other) => Number(used.has(other.topic)) - Number(used.has(one.topic)));
  const ranked = rank(byUse, (each) => ({ concern: findConcern(each), topics: [each.topic] }), stage);
  return ranked.sort((one, other) => Number(other.topic === stage.topic) - Number(one.topic === stage.topic));
}
