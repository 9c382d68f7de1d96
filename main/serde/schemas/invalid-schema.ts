/** Thrown when a schema is malformed or has an unresolved reference. */
export class InvalidSchema extends Error {
  override readonly name = 'InvalidSchema';
}
