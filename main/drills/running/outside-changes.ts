// Finds what was done to a cluster's nodes during a drill by anything other than the drill, such as the broker's menu,
// the command line or a signal from a shell. The measures of such a run do not describe the drill.

import { formatDuration } from '../../core/text/format.ts';
import type { JournalEntry, JournalEvent } from '../../core/journal.ts';
import { describeFault } from '../../core/faults/fault-text.ts';
import { createNodeNamer } from '../../core/nodes.ts';

const processActions = {
  'process.started': 'started',
  'process.stopping': 'stopped',
  'process.killed': 'killed',
  'process.paused': 'frozen',
  'process.resumed': 'resumed',
  'process.powerLost': 'cut off from power',
  'process.wiped': 'given an empty disk',
} as const;

/** A journal entry that an action of the drill causes: its kind, and the id of its node or fault. */
export type OwnChange = { readonly kind: JournalEntry['kind']; readonly id: number | string };

/** The causes of `fault.cleared` that are requests. Otherwise the fault has expired or its process has exited. */
const clearRequests: readonly unknown[] = ['fault.clear', 'fault.replace', 'fault.drop'];

/** Returns a phrase about the first outside change since `originMs` that counts the others, or null if there is none. */
export function describeOutsideChanges(
  events: readonly JournalEvent[],
  ownChanges: readonly OwnChange[],
  originMs: number,
): string | null {
  const unmatched = [...ownChanges];
  const [first, ...others] = events.flatMap((event) => {
    const { entry, monotonicMs } = event;
    if (entry.kind === 'cluster.suspended' && monotonicMs >= originMs)
      return `the computer was busy or asleep, or Highwater was suspended, for about ${formatDuration(entry.durationMs)}`;
    const change = event.monotonicMs < originMs ? null : readChange(event);
    if (change === null) return [];
    const index = unmatched.findIndex(({ kind, id }) => kind === event.entry.kind && id === change.id);
    if (index >= 0) unmatched.splice(index, 1);
    return index >= 0 ? [] : `${change.text} after ${formatDuration(event.monotonicMs - originMs)}`;
  });
  return others.length === 0 ? (first ?? null) : `${first} (the first of ${others.length + 1} changes)`;
}

const isProcessAction = (entry: JournalEntry): entry is JournalEntry & { kind: keyof typeof processActions } =>
  entry.kind in processActions;

function readChange({ entry, cause, controllerIds = [] }: JournalEvent): { id: OwnChange['id']; text: string } | null {
  const nameNodes = createNodeNamer(controllerIds);
  const ofNode = (id: number, action: string) => ({
    id,
    text: `${nameNodes(id)} was ${action}`,
  });
  if (isProcessAction(entry)) return ofNode(entry.brokerId, processActions[entry.kind]);
  // A node that fails because of a fault exits with a code, so an unwanted SIGKILL came from outside Highwater.
  if (entry.kind === 'process.exited' && !entry.wanted && entry.signal === 'SIGKILL')
    return ofNode(entry.brokerId, 'killed');
  if (entry.kind !== 'fault.added' && !(entry.kind === 'fault.cleared' && clearRequests.includes(cause))) return null;
  const action = entry.kind === 'fault.added' ? 'added' : 'cleared';
  return { id: entry.faultId, text: `the fault “${describeFault(entry.fault, nameNodes)}” was ${action}` };
}
