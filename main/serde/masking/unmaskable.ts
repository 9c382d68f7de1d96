// The error for a record that cannot be masked. A topic copy skips such records. The module does no I/O.

/**
 * Thrown if a record cannot be masked safely. The message completes a sentence such as "The value …". It is shown to
 * the user and stored in checkpoints, so it must not contain record data.
 */
export class UnmaskableRecordError extends Error {
  override readonly name = 'UnmaskableRecordError';
}
