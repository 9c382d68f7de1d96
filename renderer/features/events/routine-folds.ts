// Collapses consecutive routine events into one row, so that faults and their consequences stand out.

import type { JournalEvent, JournalKind } from '../../../main/contract/views.ts';
import { eventStyleOf } from '../../../main/rehearsal/timeline/journal-sentences.ts';
import type { EventBurst } from '../../state/bursts.ts';

export type EventListRow =
  | { readonly kind: 'burst'; readonly key: string; readonly burst: EventBurst; readonly isInFold: boolean }
  | { readonly kind: 'fold'; readonly key: string; readonly bursts: readonly EventBurst[]; readonly isOpen: boolean };

/**
 * Event kinds that are never collapsed, even if they have a low display priority (`weight`) or occur during cluster
 * startup.
 */
const alwaysShown: ReadonlySet<JournalKind> = new Set([
  'config.changed',
  'assistant.called',
  'library.missing',
  'quorum.votersChanged',
  'replica.truncated',
]);

/**
 * Whether an event is unimportant enough to be collapsed in the event list. Most events during cluster startup (up to
 * `readyWallMs`) count as routine.
 */
function isRoutine({ entry, wallMs }: JournalEvent, readyWallMs: number): boolean {
  const { tone, weight } = eventStyleOf(entry);
  if (tone === 'bad' || entry.kind === 'cluster.ready' || alwaysShown.has(entry.kind)) return false;
  return weight < 2 || wallMs <= readyWallMs;
}

/**
 * Builds the rows of the event list, collapsing consecutive routine entries into one expandable row. `bursts` are
 * groups of related events, newest first. A collapsed row is expanded if `opened` contains the key of any of its
 * bursts.
 */
export function collapseRoutineEvents(
  bursts: readonly EventBurst[],
  readyWallMs: number,
  opened: ReadonlySet<string>,
): readonly EventListRow[] {
  const rows: EventListRow[] = [];
  const add = (burst: EventBurst, isInFold: boolean) => rows.push({ kind: 'burst', key: burst.key, burst, isInFold });
  let run: EventBurst[] = [];
  const endRun = (): void => {
    const isFolded = run.length > 1;
    const isOpen = run.some(({ key }) => opened.has(key));
    if (isFolded) rows.push({ kind: 'fold', key: `fold-${run.at(-1)?.key}`, bursts: run, isOpen });
    if (!isFolded || isOpen) for (const burst of run) add(burst, isFolded);
    run = [];
  };
  for (const burst of bursts) {
    if (isRoutine(burst.events[0], readyWallMs)) run.push(burst);
    else {
      endRun();
      add(burst, false);
    }
  }
  endRun();
  return rows;
}
