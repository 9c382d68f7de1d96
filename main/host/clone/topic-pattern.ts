// Parses the pattern that selects the topics of a clone or a comparison.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { compileTopicRegex, InvalidRegex } from '../../wire/protocol/topic-regex.ts';

/** These characters cannot occur in a topic name or a wildcard pattern, except for `.*`. */
const regexSyntax = /[\\^$|()[\]{}+]|\.\*/;

/**
 * A pattern is a comma-separated list of names with the wildcards `*` and `?`, or a regular expression for the whole
 * name. An empty pattern selects every topic. Throws ClusterError.
 */
export function parseTopicPattern(pattern: string): (topic: string) => boolean {
  if (pattern.trim() === '') return () => true;
  const fromWildcards = (name: string) => name.trim().replaceAll('.', '\\.').replaceAll('?', '.').replace(/\*+/g, '.*');
  const hasCounts = /\{\d*,\d*\}/.test(pattern);
  const parts = hasCounts ? [pattern] : pattern.split(',');
  try {
    const expressions = parts.map((part) =>
      compileTopicRegex(regexSyntax.test(part) ? part.trim() : fromWildcards(part)),
    );
    return (topic) => expressions.some((expression) => expression.matches(topic));
  } catch (error) {
    if (!(error instanceof InvalidRegex)) throw error;
    const advice = 'write names such as orders,payments-*, or a regular expression';
    throw new ClusterError('INVALID_PATTERN', `the topic pattern ${pattern} is invalid: ${error.message}`, advice);
  }
}
