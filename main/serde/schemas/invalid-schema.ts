/** The text is not a schema, or uses something that is missing. */
export class InvalidSchema extends Error {
  override readonly name = 'InvalidSchema';
}
