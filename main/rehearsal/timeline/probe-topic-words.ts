// Names the topics and input records of a probe, for the page and for reports.

import type { ProbeReport, RecordOutcome } from '../../contract/probe-views.ts';

export function describeProbeTopics({
  from,
  to,
  inputs = [from],
  outputs = to === null ? [] : [to],
}: ProbeReport): string {
  const reads = inputs.length === 0 ? 'gets records from the send command' : `reads ${inputs.join(', ')}`;
  return outputs.length === 0 ? reads : `${reads}, writes ${outputs.join(', ')}`;
}

/** Returns the record's id and its position. A record from the send command has no position. */
export function describeInputRecord({ id, topic, partition, offset }: RecordOutcome, { from }: ProbeReport): string {
  return from === '' ? id : `${id} (${topic ?? from}-${partition}, offset ${offset ?? 'unknown'})`;
}
