// The input and output types of controller decisions. A decision computes records and a response from the latest
// metadata and a request. The metadata does not change until the records are replayed.

import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import type { Random } from '../../runtime/runtime.ts';
import type { BrokerHeartbeats } from './broker-heartbeats.ts';

/** Rejects a request, or one item of it, with a Kafka error code. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: number;
  /**
   * The error message for the response. If it is null, only the error code is sent, and clients use their default
   * message for that code.
   */
  readonly errorMessage: string | null;
  constructor(code: number, message: string | null) {
    super(message ?? errorName(code));
    this.code = code;
    this.errorMessage = message;
  }
}

export function invalidRequest(message: string): ApiError {
  return new ApiError(ErrorCode.INVALID_REQUEST, message);
}

/** Builds a NOT_CONTROLLER error. Its message names the active controller, if one is known. */
export function notControllerError(activeControllerId: number | null): ApiError {
  const message =
    activeControllerId === null
      ? 'No controller appears to be active.'
      : `The active controller appears to be node ${activeControllerId}.`;
  return new ApiError(ErrorCode.NOT_CONTROLLER, message);
}

export type ControllerDecisionContext = {
  /** The latest metadata image, including records that are appended but not yet committed. */
  readonly image: MetadataImage;
  readonly settings: BrokerSettings;
  readonly clusterId: string;
  readonly random: Random;
  readonly heartbeats: BrokerHeartbeats;
  /** The current monotonic time in milliseconds. */
  readonly nowMs: number;
  readonly wallMs: number;
  /** The offset that the next record will have in the metadata log. */
  readonly nextOffset: number;
  /** The quorum's kraft.version, which is stored in Raft control records rather than in the metadata image. */
  readonly kraftVersion: number;
  /** Returns Kafka's error message if kraft.version cannot be raised to this level, or null if it can. */
  readonly kraftUpgradeRefusal: (version: number) => string | null;
  /** Charges partition creations or deletions to the client's mutation quota. May throw THROTTLING_QUOTA_EXCEEDED. */
  readonly useMutations?: (count: number) => void;
  /** The maximum number of replicas that one broker has memory for. */
  readonly replicasMax?: number;
  /** Returns the leader epoch of a new topic's partitions. The default is 0. */
  readonly firstLeaderEpochOf?: ((topic: string) => number) | undefined;
};

export type ControllerResult<Response> = {
  readonly records: readonly MetadataRecord[];
  readonly response: Response;
  /** If set, kraft.version is raised to this level before the records are written. */
  readonly kraftVersion?: number | null;
};

/** A Kafka error code and message, usually for one item of a request, such as a topic or a partition. */
export type RequestItemError = { readonly errorCode: number; readonly errorMessage: string | null };

export const noError: RequestItemError = { errorCode: ErrorCode.NONE, errorMessage: null };

export const toRequestItemError = ({ code, errorMessage }: ApiError): RequestItemError => ({
  errorCode: code,
  errorMessage,
});

/**
 * Runs `action` for one item of a request, such as a topic. Returns `noError` on success, or the code and message of
 * the ApiError that it throws.
 */
export function runAndCatchApiError(action: () => void): RequestItemError {
  try {
    action();
    return noError;
  } catch (error) {
    if (error instanceof ApiError) return toRequestItemError(error);
    throw error;
  }
}

/**
 * The record limit that `checkRecordLimit` enforces for one user request, as in Kafka. A request's records must fit in
 * a single batch.
 */
export const recordsPerRequestMax = 10_000;

/**
 * The maximum number of records that one run of leader rebalancing, unclean elections or token expiry writes, as in
 * Kafka. The next run continues the work.
 */
export const recordsPerPeriodicTaskMax = 1000;

export function checkRecordLimit(count: number): void {
  if (count > recordsPerRequestMax) {
    throw new ApiError(ErrorCode.POLICY_VIOLATION, 'Unable to perform excessively large batch operation.');
  }
}

export { ErrorCode };
