// Chooses the project name and the editor schema reference at the top of a generated project file.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { ProjectHeader } from '../../../main/host/project/convert/project-text.ts';
import { deriveUniqueWorkspaceId } from '../../../main/host/workspaces/workspace-file.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { resolveWorkspacesDir } from '../options.ts';

const installedSchemaPath = 'node_modules/highwater/docs/highwater.schema.json';

/**
 * Builds the header of the project file `out`. The project is named after the file's directory. The name is made unique
 * among the user's saved clusters, because a project shares the data of a cluster with the same name.
 */
export function buildProjectHeader(out: string): ProjectHeader {
  const directory = dirname(resolve(out));
  const { disk } = nodeRuntime();
  const root = resolveWorkspacesDir();
  const taken = new Set(['default', ...(disk.isDirectory(root) ? disk.list(root) : [])]);
  return {
    name: deriveUniqueWorkspaceId(basename(directory), taken),
    fileName: basename(out),
    schemaPath: existsSync(join(directory, installedSchemaPath)) ? `./${installedSchemaPath}` : null,
  };
}
