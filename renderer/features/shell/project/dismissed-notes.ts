// Decides whether the bar about a project file is shown. The cluster remembers the dismissed differences, whereas a
// dismissed problem and a bar that the user has opened last only until the page is reloaded.

import { SvelteMap } from 'svelte/reactivity';
import type { ProjectLinkView } from '../../../../main/contract/project-link.ts';

const dismissedProblems = new SvelteMap<string, string | undefined>();
const openedPreviews = new SvelteMap<string, string | undefined>();

export const hasNote = ({ changes, problem }: ProjectLinkView): boolean => (changes ?? problem) !== undefined;

export function showsNote({ file, changes, problem }: ProjectLinkView): boolean {
  if (changes === undefined) return problem !== undefined && dismissedProblems.get(file) !== problem;
  return changes.undismissed.length > 0 || openedPreviews.get(file) === changes.token;
}

export function closeNote({ file, problem }: ProjectLinkView): void {
  dismissedProblems.set(file, problem);
  openedPreviews.delete(file);
}

export function restoreNote({ file, changes }: ProjectLinkView): void {
  dismissedProblems.delete(file);
  openedPreviews.set(file, changes?.token);
}
