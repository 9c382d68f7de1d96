// Decodes a held message from the bytes that its broker reported. Pure.

import type { MessageTree } from '../../contract/request-views.ts';
import type { BrokerReport } from '../../broker/contract.ts';
import { subjectOf } from '../requests/request-subject.ts';
import type { MessageHold } from '../../core/faults.ts';
import { responseTree, requestTree } from '../inspection/message-tree.ts';
import { apiNamed } from './fault-plan.ts';

export type HeldReport = Extract<BrokerReport, { type: 'message-held' }>;

/** Returns null if the bytes were not captured because they may contain secrets. */
export function heldMessageTree(
  { api: name, message }: MessageHold,
  { apiVersion, frame }: HeldReport,
  topicNames: ReadonlyMap<string, string>,
): MessageTree | null {
  const api = apiNamed(name);
  if (api === null || frame === null) return null;
  const read = message === 'request' ? requestTree : responseTree;
  return read(api, apiVersion, frame, (field, value) => (field === 'topicId' ? (topicNames.get(value) ?? null) : null));
}

export function subjectOfHeld(tree: MessageTree | null): string {
  return tree === null ? '' : subjectOf(tree.fields);
}
