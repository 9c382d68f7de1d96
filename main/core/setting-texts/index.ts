// Descriptions of all settings by resource type, for DescribeConfigs (KIP-569) and the screens. This folder imports
// nothing else, so that a broker can load it on demand.

import { brokerTexts, unused } from './brokers.ts';
import { securityTexts } from './security.ts';
import { clientMetricsTexts, groupTexts, topicTexts } from './topics-and-groups.ts';

export const texts = {
  topic: topicTexts,
  group: groupTexts,
  clientMetrics: clientMetricsTexts,
  broker: { ...brokerTexts, ...securityTexts },
  unused,
};

export type SettingTexts = typeof texts;
