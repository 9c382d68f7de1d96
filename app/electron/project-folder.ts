// Finds the project file of a folder that the user opened, and offers to write one from the folder's Compose files.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { resilientCount } from '../../main/cluster/supervisor/fleet/replication-plan.ts';
import { formatList, plural } from '../../main/core/text/format.ts';
import { findComposeFiles } from '../../main/project/convert/compose-paths.ts';
import { convertFilesToProjectFile } from '../../main/project/convert/convert-files.ts';
import { renderConvertedProject } from '../../main/project/convert/project-text.ts';
import { findProjectFile } from '../../main/project/find-project-file.ts';
import { loadProject } from '../../main/project/load-project.ts';
import type { Project } from '../../main/project/project.ts';
import { readOptionalTextFile, readTextFile } from '../../main/project/read-project.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { buildProjectFileHeader, describeProjectContents } from '../cli/output/project-header.ts';

export type ConversionQuestion = {
  readonly message: string;
  readonly detail: string;
  /** The labels of the buttons that convert. The first is the default. */
  readonly choices: readonly string[];
};

const skippedShownMax = 8;
const servicesShownMax = 12;

/**
 * `ask` resolves with the index of a choice, or with null. Returns null if the user declines the conversion. Throws if the
 * folder has neither kind of file.
 */
export async function findOrConvertProjectFile(
  folder: string,
  ask: (question: ConversionQuestion) => Promise<number | null>,
): Promise<string | null> {
  const existing = findProjectFile(folder);
  if (existing !== null) return existing;
  const { disk } = nodeRuntime();
  const options = { read: (path: string) => readOptionalTextFile(disk, resolve(folder, path)) };
  const found = findComposeFiles({ read: options.read, shell: process.env }, '.');
  const names = found.map((path) => relative(folder, resolve(folder, path)));
  if (names.length === 0) {
    const message = `${folder} has no highwater.yaml and no Compose file`;
    throw new ClusterError('NO_PROJECT', message, 'run "highwater init" in that folder to write a project file');
  }
  const sources = names.map((where) => ({ where, text: readTextFile(disk, resolve(folder, where)) }));
  const conversion = convertFilesToProjectFile(sources, options);
  const file = join(folder, 'highwater.yaml');
  const header = buildProjectFileHeader(file, conversion.composeName);
  const read = (path: string) => disk.readFile(path);
  const project = loadProject({ where: file, text: renderConvertedProject(header, conversion), read });
  const brokers = project.cluster.brokers ?? resilientCount;
  const canGrow = brokers < resilientCount;
  const choice = await ask({
    message: `Convert ${formatList(names)}?`,
    detail: describeConversion(basename(folder), project, canGrow, conversion.mainNotes),
    choices: canGrow ? ['Use 3 brokers', `Keep ${plural(brokers, 'broker')}`] : ['Write highwater.yaml'],
  });
  if (choice === null) return null;
  const text = renderConvertedProject(header, convertFilesToProjectFile(sources, { ...options, grows: choice === 0 }));
  // A file that appeared while the question was open must not be replaced.
  if (!existsSync(file)) writeFileSync(file, text, { flag: 'wx' });
  return file;
}

function describeConversion(folder: string, project: Project, canGrow: boolean, notes: readonly string[]): string {
  const services = project.services.map(({ name }) => name);
  if (services.length > servicesShownMax) services.splice(servicesShownMax, Infinity, 'and others');
  const skipped = notes.map((each) => `• ${each}`);
  if (skipped.length > skippedShownMax) skipped.splice(skippedShownMax, Infinity, 'The new file lists the rest.');
  const paragraphs = [
    `${folder} has ${describeProjectContents(project)}. Highwater can write a highwater.yaml with them, and start that cluster. No other file is changed.`,
    services.length > 0 && `Services: ${services.join(', ')}. No container runs until you start a service.`,
    skipped.length > 0 && ['Not converted:', ...skipped].join('\n'),
    canGrow && 'Do you want three brokers, with three replicas of every topic? A drill of your services needs them.',
  ];
  return paragraphs.filter(Boolean).join('\n\n');
}
