// The data that one poll of an external cluster could not fetch. Each key names the missing data, and its value is the
// reason.

import type { MissingGroups, PollGap } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { ClusterError, isAuthorizationError, isDenial } from '../cluster-error.ts';

export class MissingDataReasons extends Map<string, string> {
  /**
   * True if data is missing because a request got no response. The poll may then have waited for a timeout, so its
   * duration is not used to set the polling interval.
   */
  hasUnansweredRequest = false;
  /** The names of the data that is missing because the user lacks a permission. */
  readonly denied = new Set<string>();
  readonly #subjects = new Map<string, Pick<PollGap, 'groups' | 'part'>>();

  /** Returns the name under which missing groups are recorded, and remembers which groups it represents. */
  nameGroups(groups: MissingGroups): string {
    const name = 'groupId' in groups ? `offsets of group ${groups.groupId}` : `groups of broker ${groups.coordinator}`;
    this.#subjects.set(name, { groups });
    return name;
  }

  /** Returns the name under which missing offsets of partitions are recorded. */
  nameOffsets(topic?: string): string {
    const name = `offsets of ${topic ?? 'some partitions'}`;
    this.#subjects.set(name, { part: 'partition-offsets' });
    return name;
  }

  nameQuorum(): string {
    const name = 'the metadata quorum';
    this.#subjects.set(name, { part: 'quorum' });
    return name;
  }

  list(): PollGap[] {
    return [...this].map(([what, reason]) => ({ what, reason, ...this.#subjects.get(what) }));
  }

  add(dataName: string, reason: string, isDenied: boolean): void {
    this.set(dataName, reason);
    if (isDenied) this.denied.add(dataName);
  }

  /** Marks data as missing because a response had the error with this name. */
  refuse(dataName: string, code: string): void {
    this.add(dataName, code, isAuthorizationError(code));
  }

  /** Marks the data named `dataName` as missing, with `error` as the reason. */
  fail(dataName: string, error: unknown): void {
    this.hasUnansweredRequest ||=
      error instanceof NetworkError || (error instanceof ClusterError && noResponseCodes.has(error.code));
    this.add(dataName, errorMessage(error), isDenial(error));
  }
}

const noResponseCodes: ReadonlySet<string> = new Set([
  'CLUSTER_UNREACHABLE',
  'CONTROLLER_UNREACHABLE',
  'REQUEST_TIMED_OUT',
]);
