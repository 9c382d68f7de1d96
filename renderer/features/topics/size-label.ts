// Labels topic and partition sizes. Brokers report only what is on their own disks. On an external cluster, most of a
// topic may be in tiered storage instead, and "Size 0 B" would suggest that it is empty.

import type { ClusterFacts } from '../../state/cluster-model.ts';

export function sizeLabelAndTooltip(
  { external }: Pick<ClusterFacts, 'external'>,
  tip: string,
): { label: string; tip: string } {
  return external === null
    ? { label: 'Size', tip }
    : { label: 'Local size', tip: `${tip}. Data in tiered storage is not included.` };
}
