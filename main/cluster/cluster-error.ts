// Defines ClusterError, an error for the user with a code, a message and optional advice, and converts Kafka error
// codes to it.

import type { ErrorResponse } from '../contract/contract.ts';
import { ErrorCode, errorName } from '../wire/protocol/errors.ts';

export class ClusterError extends Error {
  override readonly name = 'ClusterError';
  readonly code: string;
  readonly advice: string | null;
  constructor(code: string, message: string, advice: string | null = null, cause?: unknown) {
    super(message, { cause });
    this.code = code;
    this.advice = advice;
  }
}

export class DifferentClusterError extends ClusterError {
  readonly ids: { readonly knownId: string; readonly reportedId: string };
  constructor(knownId: string, reportedId: string, nextStep = 'disconnect and connect again to use it') {
    super(
      'DIFFERENT_CLUSTER',
      `a different cluster is running at this address (id ${reportedId} instead of ${knownId}): ${nextStep}`,
    );
    this.ids = { knownId, reportedId };
  }
}

export function outdatedPreviewError(difference: string): ClusterError {
  return new ClusterError(
    'PREVIEW_OUTDATED',
    `${difference}: this request changed nothing`,
    'review the change, and confirm it again',
  );
}

export const errorResponseToClusterError = ({ code, message, advice }: ErrorResponse) =>
  new ClusterError(code, message, advice);

/**
 * Throws ClusterError unless the code is NONE. An undefined code means that the response lacked the expected entry, and
 * is treated as UNKNOWN_SERVER_ERROR.
 */
export function requireOk(
  errorCode: number | undefined,
  message: string | null = null,
  advice: string | null = null,
): void {
  if (errorCode === ErrorCode.NONE) return;
  throw clusterErrorFromCode(errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR, message, advice);
}

/** Like {@link requireOk}, for the only result in a response. Returns that result. */
export function requireOkResult<Result extends { readonly errorCode: number; readonly errorMessage: string | null }>(
  results: readonly Result[],
): Result {
  const [result] = results;
  if (result?.errorCode === ErrorCode.NONE) return result;
  throw clusterErrorFromCode(result?.errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR, result?.errorMessage ?? null, null);
}

/**
 * Whether the error means that the coordinator is loading, unavailable or on another broker, so that a retry can
 * succeed.
 */
export function isTransientCoordinatorError(errorCode: number): boolean {
  return (
    errorCode === ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ||
    errorCode === ErrorCode.COORDINATOR_NOT_AVAILABLE ||
    errorCode === ErrorCode.NOT_COORDINATOR
  );
}

/**
 * Builds a ClusterError from a Kafka error code and the broker's message. An empty message gets a default text, and
 * Kafka's verbose message for a denied cluster operation is shortened. `advice` is dropped for authorization errors,
 * because only a permission can fix them.
 */
export function clusterErrorFromCode(
  errorCode: number,
  message: string | null,
  advice: string | null = null,
): ClusterError {
  const name = errorName(errorCode);
  const permission = requestDump.exec(message ?? '')?.[1];
  const text = permission === undefined ? message : `this user lacks the ${permission} permission on the cluster`;
  const isEmpty = text === null || text === '';
  return new ClusterError(name, isEmpty ? defaultMessageFor(name) : text, isAuthorizationError(name) ? null : advice);
}

/** Whether the code is an authorization error, which retrying cannot fix. */
export const isAuthorizationError = (code: string): boolean => code.endsWith('_AUTHORIZATION_FAILED');

export const isDenial = (error: unknown): boolean => error instanceof ClusterError && isAuthorizationError(error.code);

function defaultMessageFor(code: string): string {
  if (!isAuthorizationError(code)) return code;
  const resourceType = code.replace('_AUTHORIZATION_FAILED', '').toLowerCase().replaceAll('_', ' ');
  return `this user lacks a permission on the ${resourceType}`;
}

/** Matches Kafka's error message for a denied cluster operation, which contains a dump of the whole request. */
const requestDump = /^Request Request\(.*\) needs (\w+) permission\.?$/s;
