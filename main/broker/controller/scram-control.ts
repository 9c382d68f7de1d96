// Validates an AlterUserScramCredentials request (KIP-554) and returns the metadata records to write, like Kafka's
// ScramControlManager. A user may appear only once in a request, and an error for one user does not affect the others.
// Only derived keys are stored, never the password or a fast hash of it.

import {
  scramIterationsMax,
  scramMechanismOfType,
  deriveServerKey,
  deriveStoredKey,
  type ScramMechanism,
} from '../../wire/net/sasl/scram-keys.ts';
import { scramCredentialMapKey } from '../metadata/settings-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsResponse,
} from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import {
  ApiError,
  runAndCatchApiError,
  checkRecordLimit,
  type ControllerDecisionContext,
  type ControllerResult,
} from './decision.ts';

type Upsertion = AlterUserScramCredentialsRequest['upsertions'][number];
type Deletion = AlterUserScramCredentialsRequest['deletions'][number];
type Result = AlterUserScramCredentialsResponse['results'][number];

/** metadata.version 3.5-IV2, the first that supports SCRAM credential records. */
const metadataVersionMin = 11;

export function alterUserScramCredentials(
  { image }: ControllerDecisionContext,
  request: AlterUserScramCredentialsRequest,
): ControllerResult<AlterUserScramCredentialsResponse> {
  const isSupported = (image.features.metadataVersion ?? 0) >= metadataVersionMin;
  const outcomes = new Map<string, Result & { readonly record: MetadataRecord | null }>();
  const alter = (user: string, decide: () => MetadataRecord): void => {
    const before = outcomes.get(user);
    // Report only the first error for each user.
    if (before !== undefined && before.errorCode !== ErrorCode.NONE) return;
    let record: MetadataRecord | null = null;
    const error = runAndCatchApiError(() => {
      if (before !== undefined) {
        const message = 'A user credential cannot be altered twice in the same request';
        throw new ApiError(ErrorCode.DUPLICATE_RESOURCE, message);
      }
      if (!isSupported) {
        throw new ApiError(ErrorCode.UNSUPPORTED_VERSION, 'The current metadata.version does not support SCRAM');
      }
      record = decide();
    });
    outcomes.set(user, { user, ...error, record });
  };
  for (const deletion of request.deletions) alter(deletion.name, () => removalRecord(deletion, image.scram));
  for (const upsertion of request.upsertions) alter(upsertion.name, () => credentialRecord(upsertion));
  const records = [...outcomes.values()].flatMap(({ record }) => (record === null ? [] : [record]));
  checkRecordLimit(records.length);
  const results = [...outcomes.values()].map(({ user, errorCode, errorMessage }) => ({
    user,
    errorCode,
    errorMessage,
  }));
  return { records, response: { throttleTimeMs: 0, results } };
}

function removalRecord({ name, mechanism }: Deletion, existing: ReadonlyMap<string, unknown>): MetadataRecord {
  mechanismFor(name, mechanism);
  if (!existing.has(scramCredentialMapKey(mechanism, name))) {
    throw new ApiError(ErrorCode.RESOURCE_NOT_FOUND, 'Attempt to delete a user credential that does not exist');
  }
  return { name: 'RemoveUserScramCredentialRecord', version: 0, value: { name, mechanism } };
}

function credentialRecord({ name, mechanism, iterations, salt, saltedPassword }: Upsertion): MetadataRecord {
  const known = mechanismFor(name, mechanism);
  if (iterations < known.iterationsMin) throw unacceptableCredential('Too few iterations');
  if (iterations > scramIterationsMax) throw unacceptableCredential('Too many iterations');
  const value = {
    name,
    mechanism,
    salt: Buffer.from(salt),
    storedKey: deriveStoredKey(known, saltedPassword),
    serverKey: deriveServerKey(known, saltedPassword),
    iterations,
  };
  return { name: 'UserScramCredentialRecord', version: 0, value };
}

function mechanismFor(user: string, type: number): ScramMechanism {
  if (user === '') throw unacceptableCredential('Username must not be empty');
  const mechanism = scramMechanismOfType(type);
  if (mechanism === null) throw new ApiError(ErrorCode.UNSUPPORTED_SASL_MECHANISM, 'Unknown SCRAM mechanism');
  return mechanism;
}

function unacceptableCredential(message: string): ApiError {
  return new ApiError(ErrorCode.UNACCEPTABLE_CREDENTIAL, message);
}
