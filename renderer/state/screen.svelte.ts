// UI state of a cluster's page: collapsed topics, selections and open dialogs. Most filters are stored in the URL
// instead.

import type { MoveRequest } from '../../main/contract/move-views.ts';
import type { ReplicaMove } from '../../main/contract/findings.ts';
import { eventFamilies, type EventFamily } from '../../main/results/timeline/journal-sentences.ts';
import type { DataLossPrompt } from './data-loss-prompts.ts';
import { withItemToggled } from './toggled.ts';

/**
 * The subject of the reassignment dialog: either some topics, optionally with proposed moves, or all replicas on one
 * broker.
 */
export type ReassignmentDialogTarget =
  | { readonly topics: readonly string[]; readonly moves?: readonly ReplicaMove[] }
  | { readonly offBroker: number };

export class ClusterUiState {
  /** Topics whose partitions are collapsed. */
  folded = $state.raw<ReadonlySet<string>>(new Set());
  families = $state.raw<ReadonlySet<EventFamily>>(new Set(eventFamilies));
  /** Id of the event whose details are open. */
  selectedEvent = $state<string | null>(null);
  /** Actions that the current screen keeps in a menu. The palette lists them along with the screen's buttons. */
  menuActions = $state.raw<readonly { readonly label: string; run(): void }[]>([]);
  paletteOpen = $state(false);
  keysOpen = $state(false);
  /** Whether the glossary dialog is open. It defines the Kafka terms on the current screen. */
  termsOpen = $state(false);
  connectClientOpen = $state(false);
  createTopicOpen = $state(false);
  /** The topic for which the Generate dialog is open. */
  generateInto = $state<string | null>(null);
  /** The name of the saved message whose sending awaits confirmation. */
  recordToSend = $state<string | null>(null);
  addBrokerOpen = $state(false);
  /** The broker for which the removal confirmation is open. */
  brokerToRemove = $state<number | null>(null);
  /** The broker id shown in the error injection dialog, or null if that dialog is closed. */
  brokerToFail = $state<number | null>(null);
  /** The topics for which the delete confirmation is open. */
  topicsToDelete = $state.raw<readonly string[]>([]);
  /** The topics or the broker that the open reassignment dialog applies to, or null if the dialog is closed. */
  move = $state.raw<ReassignmentDialogTarget | null>(null);
  /** The fix or the stopped move that awaits the user's confirmation. */
  moveRequest = $state.raw<MoveRequest | null>(null);
  /** The open question about an action that can destroy records. */
  dataLoss = $state.raw<(DataLossPrompt & { answer(isConfirmed: boolean): void }) | null>(null);

  /** Resolves with whether the action may proceed. A null `prompt` needs no confirmation. */
  async confirmDataLoss(prompt: DataLossPrompt | null): Promise<boolean> {
    if (prompt === null) return true;
    this.dataLoss?.answer(false);
    return new Promise((resolve) => {
      const answer = (isConfirmed: boolean): void => {
        this.dataLoss = null;
        resolve(isConfirmed);
      };
      this.dataLoss = { ...prompt, answer };
    });
  }

  toggleFold(topic: string): void {
    this.folded = withItemToggled(this.folded, topic);
  }

  foldAll(topics: readonly string[]): void {
    this.folded = new Set(topics);
  }

  toggleFamily(family: EventFamily): void {
    this.families = withItemToggled(this.families, family);
  }

  showAllFamilies(): void {
    this.families = new Set(eventFamilies);
  }

  /** Selects an event, and turns on its category in the event filter so that the event is visible. */
  revealEvent(id: string, family: EventFamily): void {
    if (!this.families.has(family)) this.toggleFamily(family);
    this.selectedEvent = id;
  }
}
