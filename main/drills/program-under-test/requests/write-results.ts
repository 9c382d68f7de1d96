// Extracts the result for each topic from a Produce request, and finds a dead letter that no broker stored.

import type { MessageField, RequestView } from '../../../contract/request-views.ts';
import { fieldValue, findNestedFields, topicName } from './observed-commits.ts';

export type WriteResult = {
  readonly topic: string;
  readonly atMs: number;
  /** Kafka's name of the error, or null if the write was accepted. */
  readonly error: string | null;
};

export function extractWriteResults(
  { wallMs, errors }: Pick<RequestView, 'wallMs' | 'errors'>,
  request: readonly MessageField[],
  response: readonly MessageField[],
): readonly WriteResult[] {
  const hasError = ({ fields }: MessageField): boolean => Number.parseInt(fieldValue(fields, 'errorCode')) !== 0;
  const storedTopics = findNestedFields(response, 'responses')
    .filter(({ fields }) => !findNestedFields(fields, 'partitionResponses').some(hasError))
    .map(topicName);
  return findNestedFields(request, 'topicData')
    .map(topicName)
    .map((topic) => ({ topic, atMs: wallMs, error: storedTopics.includes(topic) ? null : (errors[0]?.name ?? null) }));
}

/**
 * Returns the refused write of a record that the program could not process, or null if there is none. `results` are the
 * writes since that record was sent. A refusal is harmless if a retry succeeded, or if the program wrote to another topic
 * than those that its valid records reach, because that topic may be its fallback.
 */
export function findRefusedDeadLetter(
  results: readonly WriteResult[],
  isUsualTopic: (topic: string) => boolean,
): { readonly topic: string; readonly error: string } | null {
  const inOrder = results.toSorted((one, other) => one.atMs - other.atMs);
  if (inOrder.some(({ topic, error }) => error === null && !isUsualTopic(topic))) return null;
  for (const [topic, error] of new Map(inOrder.map((each) => [each.topic, each.error]))) {
    if (error !== null) return { topic, error };
  }
  return null;
}
