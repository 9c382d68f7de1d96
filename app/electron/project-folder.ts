// Finds the project file of a folder that the user opened, and offers to write one from the folder's Compose files.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { formatList, plural } from '../../main/core/text/format.ts';
import { convertFilesToProjectFile } from '../../main/project/convert/convert-files.ts';
import { renderConvertedProject } from '../../main/project/convert/project-text.ts';
import { findProjectFile } from '../../main/project/find-project-file.ts';
import { loadProject } from '../../main/project/load-project.ts';
import { readTextFile } from '../../main/project/read-project.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { buildProjectFileHeader } from '../cli/output/project-header.ts';

export type ConversionQuestion = { readonly message: string; readonly detail: string };

/** The names that Docker Compose looks for, in its order. */
const composeNames = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
const skippedShownMax = 8;

/** Returns null if the user declines the conversion. Throws if the folder has neither kind of file. */
export async function findOrConvertProjectFile(
  folder: string,
  confirm: (question: ConversionQuestion) => Promise<boolean>,
): Promise<string | null> {
  const find = (names: readonly string[]) => names.find((name) => existsSync(join(folder, name)));
  const existing = findProjectFile(folder);
  if (existing !== null) return existing;
  const compose = find(composeNames);
  if (compose === undefined) {
    const message = `${folder} has no highwater.yaml and no Compose file`;
    throw new ClusterError('NO_PROJECT', message, 'run "highwater init" in that folder to write a project file');
  }
  const names = [compose, find(composeNames.map((name) => name.replace('.y', '.override.y'))) ?? []].flat();
  const { disk } = nodeRuntime();
  const conversion = convertFilesToProjectFile(
    names.map((where) => ({ where, text: readTextFile(disk, join(folder, where)) })),
  );
  const file = join(folder, 'highwater.yaml');
  const text = renderConvertedProject(buildProjectFileHeader(file), conversion);
  const { cluster, topics } = loadProject({ where: file, text, read: (path) => disk.readFile(path) });
  const contents = `${plural(cluster.brokers ?? 3, 'broker')} and ${plural(topics.length, 'topic')}`;
  const skipped = conversion.skipped.map((each) => `• ${each}`);
  if (skipped.length > skippedShownMax) skipped.splice(skippedShownMax, Infinity, 'The new file lists the rest.');
  const detail = [
    `${basename(folder)} has no highwater.yaml. Highwater can write one with ${contents}, and start that cluster. No other file is changed.`,
    ...(skipped.length === 0 ? [] : ['', 'Not converted:', ...skipped]),
  ].join('\n');
  if (!(await confirm({ message: `Convert ${formatList(names)}?`, detail }))) return null;
  // A file that appeared while the question was open must not be replaced.
  if (!existsSync(file)) writeFileSync(file, text, { flag: 'wx' });
  return file;
}
