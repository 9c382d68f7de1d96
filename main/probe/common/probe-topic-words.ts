// Formats the input and output topics of a tested program, and its input records, for display in the app and in
// reports.

import type { ProbeReport, RecordOutcome } from '../../contract/probe-views.ts';

export function describeProgramTopics({ inputs, outputs }: ProbeReport): string {
  const reads = inputs.length === 0 ? 'gets records from the send command' : `reads ${inputs.join(', ')}`;
  return outputs.length === 0 ? reads : `${reads}, writes ${outputs.join(', ')}`;
}

/** Returns the record's id with its partition and offset, or only the id if the tested program has no input topic. */
export function describeInputRecord({ id, topic, partition, offset }: RecordOutcome, { from }: ProbeReport): string {
  return from === '' ? id : `${id} (${topic}-${partition}, offset ${offset ?? 'unknown'})`;
}
