// Reads the value of a Kafka setting whose type is BOOLEAN.

/** Whether the value is `true`. Like Kafka, this ignores letter case and surrounding whitespace. */
export function isTrueSetting(value: string | null | undefined): boolean {
  return value?.trim().toLowerCase() === 'true';
}
