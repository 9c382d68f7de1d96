// Java client tests beyond the matrix: the Admin API, share consumers, a killed Streams application, group protocol
// migration, and exactly-once copying while brokers are killed.

import { compile, kafkaJars, requireJava } from '../jvm.ts';
import { pinnedVersions, type InstallOptions } from '../../clients.ts';
import type { Program } from '../program.ts';
import { adminCase } from './admin.ts';
import { exactlyOnceCopyCases } from './copying.ts';
import { migrationCase } from './migration.ts';
import { shareCase } from './share.ts';
import { streamsCases } from './streams.ts';

export const javaPrograms: Program = {
  name: 'java-programs',
  prepare: async (setting: InstallOptions) => {
    await requireJava();
    const jars = await kafkaJars(setting);
    const classPath = await compile(['AdminWalk', 'Client', 'Copier', 'ShareWalk', 'WordCount'], jars, setting);
    return {
      version: pinnedVersions.java,
      cases: (around) => [
        adminCase(classPath, around),
        shareCase(classPath, around),
        ...streamsCases(classPath, around),
        migrationCase(classPath, around),
        ...exactlyOnceCopyCases(classPath, around),
      ],
    };
  },
};
