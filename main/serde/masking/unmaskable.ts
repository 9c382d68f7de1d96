// The error that makes a copy skip a record. Pure.

/**
 * The message is shown to the user and stored in checkpoints, so it must be a fixed phrase without any record data. It
 * continues a sentence such as "The value …".
 */
export class Unmaskable extends Error {
  override readonly name = 'Unmaskable';
}
