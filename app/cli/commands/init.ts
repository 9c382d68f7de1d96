// `highwater init`: writes a starter project file, or converts compose files and Strimzi topics into one.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { convertFiles } from '../../../main/host/project/convert/convert-files.ts';
import {
  convertedProjectText,
  starterProjectText,
  type ProjectHeader,
} from '../../../main/host/project/convert/project-text.ts';
import { loadProject } from '../../../main/host/project/load-project.ts';
import { readTextFile } from '../../../main/host/project/read-project.ts';
import { deriveUniqueWorkspaceId } from '../../../main/host/workspaces/workspace-file.ts';
import { plural } from '../../../main/rehearsal/timeline/format.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { commands } from '../command-table.ts';
import { repeatedOptionValues, resolveWorkspacesDir, stringOption } from '../options.ts';
import { writeFile } from '../output/write-file.ts';
import { parseArguments } from '../parse-options.ts';
import { UsageError } from '../usage.ts';

const installedSchemaPath = 'node_modules/highwater/docs/highwater.schema.json';

export function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.init);
  const from = repeatedOptionValues(parsed, 'from');
  const [unexpected] = parsed.positionals;
  if (from.length === 0 && unexpected !== undefined) {
    throw new UsageError(`unexpected argument "${unexpected}"; to convert it, write --from ${unexpected}`);
  }
  const out = stringOption(parsed, 'out') ?? 'highwater.yaml';
  if (existsSync(out) && parsed.values['force'] !== true) {
    throw new ClusterError(
      'FILE_EXISTS',
      `${out} already exists`,
      'add --force to replace it, or choose another --out',
    );
  }
  const { disk } = nodeRuntime();
  // The shell expands `--from topics/*.yaml` into one option and further arguments.
  const sources = [...from, ...parsed.positionals].map((where) => ({ where, text: readTextFile(disk, where) }));
  const conversion = sources.length === 0 ? null : convertFiles(sources);
  const header = headerFor(dirname(resolve(out)));
  const text = conversion === null ? starterProjectText(header) : convertedProjectText(header, conversion);
  const { cluster, topics } = loadProject({ where: out, text, read: (path) => disk.readFile(path) });
  writeFile(out, text);
  const skipped = conversion?.skipped ?? [];
  if (parsed.values['json'] === true) {
    console.log(
      JSON.stringify({ file: out, brokers: cluster.brokers, topics: topics.map(({ name }) => name), skipped }),
    );
    return Promise.resolve(0);
  }
  if (skipped.length > 0) console.error(['Not converted:', ...skipped.map((each) => `  ${each}`)].join('\n'));
  const contents = `${plural(cluster.brokers ?? 3, 'broker')} and ${plural(topics.length, 'topic')}`;
  console.log(`Wrote ${out} with ${contents}. Start it with: highwater up --file ${out}`);
  return Promise.resolve(0);
}

/** Names the project after its directory. The name differs from those of the user's clusters, whose data it would share. */
function headerFor(directory: string): ProjectHeader {
  const { disk } = nodeRuntime();
  const root = resolveWorkspacesDir();
  const taken = new Set(['default', ...(disk.isDirectory(root) ? disk.list(root) : [])]);
  return {
    name: deriveUniqueWorkspaceId(basename(directory), taken),
    schemaPath: existsSync(join(directory, installedSchemaPath)) ? `./${installedSchemaPath}` : null,
  };
}
