// Metrics of the groups that this broker coordinates: the `kafka.coordinator.group:type=GroupMetadataManager` and
// `kafka.server:type=group-coordinator-metrics` MBeans.

import type { GroupCounts } from '../coordinators/group/group-counts.ts';
import type { MBeanDomainAndType, MBeanSampleCollector } from './mbean-readings.ts';

const groupManagerBean: MBeanDomainAndType = ['kafka.coordinator.group', 'GroupMetadataManager'];
const coordinatorBean: MBeanDomainAndType = ['kafka.server', 'group-coordinator-metrics'];

const classicStates = ['PreparingRebalance', 'CompletingRebalance', 'Stable', 'Empty', 'Dead'];
const statesByProtocol = {
  consumer: ['Empty', 'Assigning', 'Reconciling', 'Stable', 'Dead'],
  share: ['Empty', 'Stable', 'Dead'],
  streams: ['Empty', 'NotReady', 'Assigning', 'Reconciling', 'Stable', 'Dead'],
} as const;

export function collectGroupMetrics(
  readings: MBeanSampleCollector,
  { byTypeAndState, offsetCount }: GroupCounts,
): void {
  const count = (type: string, state: string): number => byTypeAndState.get(type)?.get(state) ?? 0;
  const total = (type: string): number => [...(byTypeAndState.get(type)?.values() ?? [])].reduce((a, b) => a + b, 0);
  readings.gauge(groupManagerBean, 'NumGroups', total('classic'));
  readings.gauge(groupManagerBean, 'NumOffsets', offsetCount);
  for (const state of classicStates) readings.gauge(groupManagerBean, `NumGroups${state}`, count('classic', state));
  readings.attribute(coordinatorBean, 'group-count', total('classic'), { protocol: 'classic' });
  for (const [type, states] of Object.entries(statesByProtocol)) {
    readings.attribute(coordinatorBean, 'group-count', total(type), { protocol: type });
    for (const state of states) {
      readings.attribute(coordinatorBean, `${type}-group-count`, count(type, state), { state });
    }
  }
}
