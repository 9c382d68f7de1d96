// Combines the cases for Kafka's command-line tools into one program.

import { pinnedVersions, type InstallOptions } from '../../clients.ts';
import { kafkaJars, requireJava } from '../jvm.ts';
import type { Program } from '../program.ts';
import { aclCases } from './acls.ts';
import { groupCases } from './groups.ts';
import { KafkaCliTools } from './kafka-tools.ts';
import { loadToolCases } from './load.ts';
import { partitionCases } from './partitions.ts';
import { quorumCases } from './quorum.ts';
import { topicCases } from './topics.ts';

export const kafkaTools: Program = {
  name: 'kafka-tools',
  prepare: async (setting: InstallOptions) => {
    await requireJava();
    const jars = await kafkaJars(setting);
    return {
      version: pinnedVersions.java,
      cases: (around) => {
        const tools = new KafkaCliTools(`${jars}/*`, around);
        return [topicCases, groupCases, partitionCases, loadToolCases, aclCases, quorumCases].flatMap((cases) =>
          cases(tools),
        );
      },
    };
  },
};
