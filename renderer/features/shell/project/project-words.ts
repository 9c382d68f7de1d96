// Describes the changes of a project file in a few sentences.

import type { ProjectChanges } from '../../../../main/contract/project-link.ts';
import { formatList, plural } from '../../../../main/core/text/format.ts';

const itemsShownMax = 3;

function shorten(items: readonly string[], noun: string): readonly string[] {
  if (items.length <= itemsShownMax) return items;
  return [...items.slice(0, itemsShownMax - 1), plural(items.length - itemsShownMax + 1, `more ${noun}`)];
}

export function describeUnlisted(topics: readonly string[]): string {
  return `It no longer lists ${formatList(topics)}, which ${topics.length === 1 ? 'stays' : 'stay'}.`;
}

export function describeRestart(settings: readonly string[]): string {
  return `A restart is needed for ${formatList(settings)}.`;
}

function describeActions(actions: readonly string[]): string {
  const shown = shorten(actions, 'change');
  const last = `${actions.length > itemsShownMax ? 'makes ' : ''}${shown.at(-1)}`;
  // An action can contain a list of its own, so the last one is set off by a comma.
  return `It ${shown.length === 1 ? last : `${shown.slice(0, -1).join(', ')}, and ${last}`}.`;
}

export function summarizeChanges(changes: ProjectChanges): string {
  const { actions, unlistedTopics, restartSettings, notes, retentionCuts } = changes;
  const sentences = [
    actions.length > 0 && describeActions(actions),
    retentionCuts.length > 0 && 'That can delete records.',
    unlistedTopics.length > 0 && describeUnlisted(shorten(unlistedTopics, 'topic')),
    restartSettings.length > 0 && describeRestart(shorten(restartSettings, 'setting')),
    notes.length > 2 ? `${notes[0]} ${plural(notes.length - 1, 'other difference')} would remain.` : notes.join(' '),
  ];
  return sentences.filter(Boolean).join(' ');
}
