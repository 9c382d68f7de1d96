// Returns the label and tooltip for a topic's or partition's size. For an external cluster, the label is "Local size".
// Its brokers do not report data in tiered storage, so "Size 0 B" would wrongly suggest an empty topic.

import type { ClusterWideState } from '../../state/cluster-model.ts';

export function sizeLabelAndTooltip(
  { external }: Pick<ClusterWideState, 'external'>,
  tip: string,
): { label: string; tip: string } {
  return external === null
    ? { label: 'Size', tip }
    : { label: 'Local size', tip: `${tip}. Data in tiered storage is not included.` };
}
