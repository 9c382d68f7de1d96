// Decides the first lines of a project file that a command writes.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { ProjectHeader } from '../../../main/host/project/convert/project-text.ts';
import { deriveUniqueWorkspaceId } from '../../../main/host/workspaces/workspace-file.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { resolveWorkspacesDir } from '../options.ts';

const installedSchemaPath = 'node_modules/highwater/docs/highwater.schema.json';

/** Names the project after its directory. The name differs from those of the user's clusters, whose data it would share. */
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
