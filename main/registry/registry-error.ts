// Registry errors with the numeric codes that clients rely on. The first three digits of a code are its HTTP status.
// The module does no I/O.

import { InvalidSchema } from '../serde/schemas/invalid-schema.ts';

export const registryErrorCodes = {
  badRequest: 400,
  unauthorized: 401,
  forbidden: 403,
  notFound: 404,
  methodNotAllowed: 405,
  notAcceptable: 406,
  tooLargeRequest: 413,
  unsupportedMediaType: 415,
  failed: 500,
  subjectNotFound: 40401,
  versionNotFound: 40402,
  schemaNotFound: 40403,
  subjectSoftDeleted: 40404,
  subjectNotSoftDeleted: 40405,
  versionSoftDeleted: 40406,
  versionNotSoftDeleted: 40407,
  configNotFound: 40408,
  modeNotFound: 40409,
  incompatible: 40901,
  invalidSchema: 42201,
  invalidVersion: 42202,
  invalidLevel: 42203,
  invalidMode: 42204,
  notPermitted: 42205,
  isReferenced: 42206,
  invalidSubject: 42208,
  tooLarge: 42209,
  contextNotEmpty: 42211,
  storeFailed: 50001,
  storeTimedOut: 50002,
} as const;

export class RegistryError extends Error {
  override readonly name = 'RegistryError';
  readonly code: number;
  constructor(kind: keyof typeof registryErrorCodes, message: string, cause?: unknown) {
    super(message, { cause });
    this.code = registryErrorCodes[kind];
  }

  get status(): number {
    return Number(String(this.code).slice(0, 3));
  }
}

/**
 * Converts a RegistryError or an InvalidSchema error to a RegistryError that can be sent to the client. Returns null
 * for any other error.
 */
export function toRegistryError(error: unknown): RegistryError | null {
  if (error instanceof RegistryError) return error;
  if (!(error instanceof InvalidSchema)) return null;
  return new RegistryError('invalidSchema', `this schema can’t be used: ${error.message}`, error);
}
