// `highwater init`: writes a starter project file, or converts compose files and Strimzi topics into one.

import { existsSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { formatList } from '../../../main/core/text/format.ts';
import { addImpliedFiles } from '../../../main/project/convert/compose-paths.ts';
import { convertFilesToProjectFile } from '../../../main/project/convert/convert-files.ts';
import { renderConvertedProject, renderStarterProject } from '../../../main/project/convert/project-text.ts';
import { loadProject } from '../../../main/project/load-project.ts';
import { readOptionalTextFile, readTextFile } from '../../../main/project/read-project.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { commands } from '../command-table.ts';
import { buildProjectFileHeader, describeProjectContents } from '../output/project-header.ts';
import { quotePath } from '../output/quote-path.ts';
import { writeFile } from '../output/write-file.ts';
import { parseArguments } from '../parse-options.ts';
import { UsageError } from '../usage.ts';

export function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.init);
  const from = parsed.values.from ?? [];
  const [unexpected] = parsed.positionals;
  if (from.length === 0 && unexpected !== undefined) {
    throw new UsageError(`unexpected argument "${unexpected}"; to convert it, write --from ${unexpected}`);
  }
  const out = parsed.values.out ?? 'highwater.yaml';
  // Treat positional arguments as further files to convert, because the shell expands `--from topics/*.yaml` into one
  // option value followed by positional arguments.
  const named = [...from, ...parsed.positionals];
  const { disk } = nodeRuntime();
  const read = (path: string) => readOptionalTextFile(disk, path);
  const sourcePaths = addImpliedFiles({ read, shell: process.env }, named, ['.']);
  if (sourcePaths.some((path) => isSameFile(path, out))) {
    throw new UsageError(`${out} is a file to convert, and would be overwritten; choose another --out`);
  }
  if (existsSync(out) && parsed.values.force !== true) {
    throw new ClusterError(
      'FILE_EXISTS',
      `${out} already exists`,
      'add --force to replace it, or choose another --out',
    );
  }
  const sources = sourcePaths.map((sourcePath) => ({ where: sourcePath, text: readTextFile(disk, sourcePath) }));
  const conversion =
    sources.length === 0 ? null : convertFilesToProjectFile(sources, { directory: dirname(out), read });
  const header = buildProjectFileHeader(out, conversion?.composeName);
  const text = conversion === null ? renderStarterProject(header) : renderConvertedProject(header, conversion);
  const project = loadProject({ where: out, text, read: (path) => disk.readFile(path) });
  const { cluster, topics, services } = project;
  writeFile(out, text);
  const skipped = conversion?.skipped ?? [];
  if (parsed.values.json === true) {
    console.log(
      JSON.stringify({
        file: out,
        brokers: cluster.brokers,
        topics: topics.map(({ name }) => name),
        services: services.map(({ name }) => name),
        skipped,
      }),
    );
    return Promise.resolve(0);
  }
  const implied = sourcePaths.filter((path) => !named.some((each) => isSameFile(each, path)));
  if (implied.length > 0) console.log(`Merged ${formatList(implied)} too, as Docker Compose does.`);
  if (skipped.length > 0) console.error(['Not converted:', ...skipped.map((each) => `  ${each}`)].join('\n'));
  console.log(
    `Wrote ${out} with ${describeProjectContents(project)}. Start it with: highwater up --file ${quotePath(out)}`,
  );
  return Promise.resolve(0);
}

function isSameFile(first: string, second: string): boolean {
  return existsSync(first) && existsSync(second) && realpathSync.native(first) === realpathSync.native(second);
}
