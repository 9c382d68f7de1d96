// Records which data a poll could not fetch, and why.

import { errorMessage } from '../../core/error-message.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';

export class MissingPollData extends Map<string, string> {
  /**
   * True if a request got no response. The poll then waited for a timeout, so its duration is not used to set the
   * polling interval.
   */
  hasWaited = false;

  /** Records that the request for `what` failed with `error`. */
  fail(what: string, error: unknown): void {
    this.hasWaited ||= error instanceof NetworkError || (error instanceof ClusterError && silences.has(error.code));
    this.set(what, errorMessage(error));
  }
}

const silences: ReadonlySet<string> = new Set(['CLUSTER_UNREACHABLE', 'CONTROLLER_UNREACHABLE', 'REQUEST_TIMED_OUT']);
