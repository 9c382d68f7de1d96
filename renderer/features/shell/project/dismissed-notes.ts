// Remembers which note about each project file the user has closed, until the page is reloaded.

import { SvelteMap } from 'svelte/reactivity';
import type { ProjectLinkView } from '../../../../main/contract/project-link.ts';

const dismissed = new SvelteMap<string, string | undefined>();
const noteOf = ({ changes, problem }: ProjectLinkView): string | undefined => changes?.token ?? problem;

export const hasNote = (link: ProjectLinkView): boolean => noteOf(link) !== undefined;
export const showsNote = (link: ProjectLinkView): boolean => hasNote(link) && dismissed.get(link.file) !== noteOf(link);
export const dismissNote = (link: ProjectLinkView): void => void dismissed.set(link.file, noteOf(link));
export const restoreNote = (link: ProjectLinkView): void => void dismissed.delete(link.file);
