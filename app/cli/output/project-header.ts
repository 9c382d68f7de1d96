// Builds the header of a generated project file: the project's name, and the JSON Schema reference for editors.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { formatList, plural } from '../../../main/core/text/format.ts';
import type { Project } from '../../../main/project/project.ts';
import type { ProjectHeader } from '../../../main/project/convert/project-text.ts';
import { deriveUniqueWorkspaceId } from '../../../main/host/workspaces/workspace-file.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { resolveWorkspacesDir } from '../options.ts';

const installedSchemaPath = 'node_modules/highwater/docs/highwater.schema.json';

/**
 * Builds the header of a new project file that will be written to `out`. The project is named after the file's
 * directory. If a saved cluster already uses that name, a number is appended so that the project gets its own data
 * directory.
 */
export function buildProjectFileHeader(out: string, name: string | null = null): ProjectHeader {
  const directory = dirname(resolve(out));
  const { disk } = nodeRuntime();
  const root = resolveWorkspacesDir();
  const usedIds = new Set(['default', ...(disk.isDirectory(root) ? disk.list(root) : [])]);
  return {
    name: deriveUniqueWorkspaceId(name ?? basename(directory), usedIds),
    fileName: basename(out),
    schemaPath: existsSync(join(directory, installedSchemaPath)) ? `./${installedSchemaPath}` : null,
  };
}

/** Returns a phrase such as "1 broker, 5 topics and 2 services". */
export function describeProjectContents({ cluster, topics, services }: Project): string {
  return formatList([
    plural(cluster.brokers ?? 3, 'broker'),
    ...(cluster.controllers ? [plural(cluster.controllers, 'dedicated controller')] : []),
    plural(topics.length, 'topic'),
    ...(services.length > 0 ? [plural(services.length, 'service')] : []),
  ]);
}
