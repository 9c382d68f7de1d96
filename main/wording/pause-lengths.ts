// Gives each pause one length on a result. The measure of a pause can be longer than the pause that a result states,
// because an expectation also covers the drill's clean-up and the slow writes around a producer's pause.

import { isDurationKey, parseMeasureKey } from '../contract/measures.ts';
import { formatDuration, unknownValueText } from '../core/format.ts';
import { findWorstProducer } from '../results/timeline/client-gaps.ts';
import { findUnresolvedLengthMs, type HarmEvidence } from './harms.ts';
import { formatMeasureValue } from './measure-words.ts';

/** Returns the value that a result states for a measure, or null if it was not measured. */
export function findStatedValue(verdict: HarmEvidence, key: string): number | null {
  const measured = verdict.measures[key] ?? null;
  if (measured === null || !isDurationKey(key)) return measured;
  const { name, client } = parseMeasureKey(key);
  const producers = verdict.producers.filter(({ producer }) => client === null || producer === client);
  const writePauseMs = name === 'writesUnavailableMs' ? findWorstProducer(producers)?.unavailableMs : undefined;
  return findUnresolvedLengthMs(verdict, key) ?? writePauseMs ?? measured;
}

/** Formats a duration for a table. One that only the end of the drill limited is marked as a minimum. */
export function formatPauseLength(verdict: HarmEvidence, key: string): string {
  const lengthMs = findStatedValue(verdict, key);
  if (lengthMs === null) return unknownValueText;
  return `${findUnresolvedLengthMs(verdict, key) === null ? '' : '≥ '}${formatDuration(lengthMs)}`;
}

/** Formats the value against which an expectation was checked, and names what it includes besides the stated pause. */
export function formatCheckedValue(verdict: HarmEvidence, key: string, actual: number | null): string {
  const text = formatMeasureValue(key, actual);
  const stated = findStatedValue(verdict, key);
  if (actual === null || stated === null || stated >= actual || !isDurationKey(key)) return text;
  const extra = findUnresolvedLengthMs(verdict, key) === null ? 'of slow writes' : 'after the last step';
  return `${text}, including ${formatMeasureValue(key, actual - stated)} ${extra}`;
}
