// Offers the text that was typed in the palette as a message search.

import Search from '@lucide/svelte/icons/search';
import type { ClusterModel } from '../../state/cluster-model.ts';
import type { ClusterPageState } from '../../state/context.ts';
import { sortTopicsByTraffic } from '../messages/topics-by-traffic.ts';
import type { PaletteCommand } from './command.ts';

const searchedTopicsMax = 8;

/**
 * Returns one message search command per topic, for up to `searchedTopicsMax` topics: the open topic first, then the
 * busiest ones.
 */
export function buildMessageSearchCommands(
  { router }: ClusterPageState,
  model: ClusterModel,
  typed: string,
): PaletteCommand[] {
  const text = typed.trim();
  if (text === '') return [];
  const { screen, path } = router.route;
  const open =
    screen === 'messages' || screen === 'topics' ? model.topics.filter(({ topic }) => topic === path[0]) : [];
  const topics = new Set([...open, ...sortTopicsByTraffic(model)]);
  return [...topics].slice(0, searchedTopicsMax).map(({ topic }) => ({
    id: `search-${topic}`,
    group: 'Search',
    label: `Search ${topic} for “${text}”`,
    hint: 'in keys, values and headers',
    icon: Search,
    run: () => router.go('messages', [topic], { text }),
  }));
}
