// Recognizes the topics of Confluent's multi-region clusters that have observers: replicas that stay outside the ISR by
// design. Kafka's protocol does not report which replicas they are.

import type { ClusterShapeTopic } from '../contract/cluster-shape.ts';

/** The setting is a JSON object whose `observers` lists the placement rules for such replicas. */
export function hasObservers({ effectiveSettings }: Pick<ClusterShapeTopic, 'effectiveSettings'>): boolean {
  return /"observers"\s*:\s*\[\s*\{/.test(effectiveSettings?.['confluent.placement.constraints'] ?? '');
}
