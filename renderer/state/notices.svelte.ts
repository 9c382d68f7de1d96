// Toast notifications for successful actions, warnings and errors.

import type { PageInput, PageTransport } from '../engine/page-transport.ts';
import type { Endpoint, ErrorResponse, OutputOf } from '../../main/contract/contract.ts';
import { capitalize } from '../../main/core/text/format.ts';
import { toDisplayableError } from '../engine/engine-link.ts';
import { stopNotSavedCode } from '../../main/contract/workspace-views.ts';

/** After these errors the action has or may have succeeded, so the title must not report a failure. */
const titlesByCode: ReadonlyMap<string, string> = new Map([
  ['TIMED_OUT', 'Outcome unknown'],
  ['REQUEST_TIMED_OUT', 'Outcome unknown'],
  ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'Outcome unknown'],
  ['OUTCOME_UNKNOWN', 'Outcome unknown'],
  [stopNotSavedCode, 'The stop could not be saved'],
]);

export type Notice = {
  readonly id: number;
  /** `fault` confirms an action that broke something on purpose, such as a kill. */
  readonly tone: 'done' | 'fault' | 'warning' | 'refused';
  readonly title: string;
  readonly detail: string | null;
  readonly action: { readonly label: string; run(): void } | null;
  /** Key by which a later notice replaces this one, or null if it is never replaced. */
  readonly subject: string | null;
};

type DoneTone = Extract<Notice['tone'], 'done' | 'fault'>;

/** The interface through which components show notices. */
export type Notifier = Pick<Notices, 'done' | 'warn' | 'refused'>;

/**
 * Returns a function that sends a request. If the request fails, that function shows an error notice and resolves to
 * undefined.
 */
export function withErrorNotices(bridge: PageTransport, notices: Notifier) {
  return async <Name extends Endpoint>(
    endpoint: Name,
    input: PageInput<Name>,
    whatFailed: string,
  ): Promise<OutputOf<Name> | undefined> => {
    try {
      return await bridge.request(endpoint, input);
    } catch (error) {
      const refusal = toDisplayableError(error);
      if (refusal.code !== declinedCode) notices.refused(whatFailed, refusal);
      return undefined;
    }
  };
}

/** The code of a request that the user has cancelled, which needs no notice. */
export const declinedCode = 'DECLINED';

const noticesMax = 4;
const autoDismissMs = 7_000;

export class Notices {
  list = $state.raw<readonly Notice[]>([]);
  #nextId = 1;
  /** Whether a notice is hovered or has keyboard focus. */
  #isHeld = false;
  /** Ids of the notices whose dismissal is postponed until no notice is hovered or focused. */
  readonly #overdue = new Set<number>();

  /**
   * Shows a success notice. It replaces any earlier notice with the same `subject` key, such as "broker 1", because
   * that notice's undo action may no longer apply.
   */
  done(title: string, action: Notice['action'] = null, subject: string | null = null, tone: DoneTone = 'done'): void {
    if (subject !== null) this.list = this.list.filter((notice) => notice.subject !== subject);
    const id = this.#add({ tone, title, detail: null, action, subject });
    setTimeout(() => (this.#isHeld ? this.#overdue.add(id) : this.dismiss(id)), autoDismissMs);
  }

  /**
   * Shows a warning that replaces any notice with the same subject. It has no timeout, because the user may be away.
   */
  warn(title: string, detail: string, action: Notice['action'], subject: string): void {
    this.list = this.list.filter((notice) => notice.subject !== subject);
    this.#add({ tone: 'warning', title, detail, action, subject });
  }

  /**
   * Shows an error notice, which has no timeout, so that the user does not miss it. It replaces any notice with the same
   * subject.
   */
  refused(title: string, refusal: ErrorResponse, subject: string | null = null): void {
    if (subject !== null) this.list = this.list.filter((notice) => notice.subject !== subject);
    const code = refusal.code === 'REQUEST_FAILED' ? '' : ` (${refusal.code})`;
    this.#add({
      tone: 'refused',
      title: `${titlesByCode.get(refusal.code) ?? title}${code}`,
      detail: joinMessageAndAdvice(refusal),
      action: null,
      subject,
    });
  }

  /** Suspends automatic dismissal while a notice is hovered or focused. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    if (isHeld) return;
    for (const id of this.#overdue) this.dismiss(id);
    this.#overdue.clear();
  }

  dismiss(id: number): void {
    this.list = this.list.filter((notice) => notice.id !== id);
  }

  dismissSubjects(subjects: readonly string[]): void {
    this.list = this.list.filter(({ subject }) => subject === null || !subjects.includes(subject));
  }

  /** Removes the notices that have an action button and for which `isOver` returns true. */
  withdraw(isOver: (notice: Notice) => boolean): void {
    this.list = this.list.filter((notice) => notice.action === null || !isOver(notice));
  }

  #add(notice: Omit<Notice, 'id'>): number {
    const id = this.#nextId++;
    const before = [...this.list];
    // Evict success notices first, because the user needs to read the errors.
    while (before.length >= noticesMax) {
      before.splice(
        Math.max(
          0,
          before.findIndex(({ tone }) => tone === 'done' || tone === 'fault'),
        ),
        1,
      );
    }
    this.list = [...before, { ...notice, id }];
    return id;
  }
}

/**
 * Shows notices for one cluster's page. `leave` is called when the page closes. It removes the page's notices that have
 * an action button, because the action could affect the wrong cluster. Notices shown after that are prefixed with the
 * cluster's name.
 */
export class ClusterNotices implements Notifier {
  readonly #all: Notices;
  readonly #nameOf: () => string;
  readonly #undoActions = new Set<Notice['action']>();
  #hasLeft = false;

  constructor(all: Notices, nameOf: () => string) {
    this.#all = all;
    this.#nameOf = nameOf;
  }

  done(title: string, action: Notice['action'] = null, subject: string | null = null, tone?: DoneTone): void {
    if (this.#hasLeft) return this.#all.done(this.#withClusterName(title), null, null, tone);
    if (action !== null) this.#undoActions.add(action);
    this.#all.done(title, action, subject, tone);
  }

  warn(title: string, detail: string, action: Notice['action'], subject: string): void {
    if (action !== null) this.#undoActions.add(action);
    this.#all.warn(this.#withClusterName(title), detail, this.#hasLeft ? null : action, subject);
  }

  refused(title: string, refusal: ErrorResponse, subject: string | null = null): void {
    this.#all.refused(this.#withClusterName(title), refusal, this.#hasLeft ? null : subject);
  }

  dismissSubjects(subjects: readonly string[]): void {
    if (!this.#hasLeft) this.#all.dismissSubjects(subjects);
  }

  leave(): void {
    this.#hasLeft = true;
    this.#all.withdraw(({ action }) => this.#undoActions.has(action));
    // Hovering over a notice suspends automatic dismissal. Resume it here, because removing the hovered notice fires no
    // `pointerleave` event.
    this.#all.hold(false);
  }

  #withClusterName(text: string): string {
    return this.#hasLeft ? `${this.#nameOf()}: ${text}` : text;
  }
}

function joinMessageAndAdvice({ message, advice }: ErrorResponse): string {
  if (advice === null) return message;
  return /[.!?]$/.test(message) ? `${message} ${capitalize(advice)}` : `${message}; ${advice}`;
}
