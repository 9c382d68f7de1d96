// Returns the label and tooltip for a topic's or partition's size. The label is "Local size" for an external cluster,
// because the reported size excludes data in tiered storage. "Size 0 B" would wrongly suggest an empty topic.

import type { ClusterWideState } from '../../state/cluster-model.ts';

export function sizeLabelAndTooltip(
  { external }: Pick<ClusterWideState, 'external'>,
  tip: string,
): { label: string; tip: string } {
  const onDisk = `${tip}. As in Kafka, deleted records count until their whole segment is removed.`;
  return external === null
    ? { label: 'Size', tip: onDisk }
    : { label: 'Local size', tip: `${onDisk} Data in tiered storage is not included.` };
}
