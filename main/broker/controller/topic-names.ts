// Topic name validation, with Kafka's error messages.

const topicNameLengthMax = 249;

/** Returns the reason why a name is invalid, or null if it is valid. */
export function findTopicNameError(name: string): string | null {
  if (name === '') return 'Topic name is invalid: the empty string is not allowed';
  if (name === '.') return "Topic name is invalid: '.' is not allowed";
  if (name === '..') return "Topic name is invalid: '..' is not allowed";
  if (name.length > topicNameLengthMax) {
    return `Topic name is invalid: the length of '${name}' is longer than the max allowed length ${topicNameLengthMax}`;
  }
  if (/^[a-zA-Z0-9._-]+$/.test(name)) return null;
  return `Topic name is invalid: '${name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`;
}

export function hasCollisionChars(name: string): boolean {
  return name.includes('.') || name.includes('_');
}

/**
 * Returns the form in which topic names are compared for collisions. Kafka's metric names replace periods with
 * underscores, so topics that differ only in those characters would share metrics in Kafka.
 */
export function normalizeForCollisionCheck(name: string): string {
  return name.replaceAll('.', '_');
}
