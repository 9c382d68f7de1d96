// Maps each piece of data that a poll could not fetch to the reason.

import { errorMessage } from '../../core/error-message.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';

export class MissingPollData extends Map<string, string> {
  /** True if a request got no response, in which case the poll's duration does not reflect the cluster's size. */
  hasWaited = false;

  /** Records that the request for `what` failed with `error`. */
  fail(what: string, error: unknown): void {
    this.hasWaited ||= error instanceof NetworkError || (error instanceof ClusterError && silences.has(error.code));
    this.set(what, errorMessage(error));
  }
}

const silences: ReadonlySet<string> = new Set(['CLUSTER_UNREACHABLE', 'CONTROLLER_UNREACHABLE', 'REQUEST_TIMED_OUT']);
