// `highwater clone`: reads a cluster without changing it, and recreates it as a local cluster, a project file or both.

import { lstatSync } from 'node:fs';
import { resolve } from 'node:path';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { previewMasking } from '../../../main/records/copy/survey-topics.ts';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { removeIfEmpty } from '../../../main/cluster/supervisor/own-files.ts';
import { brokersMax as brokersLimit, schemaRegistryPortOffset } from '../../../main/cluster/supervisor/topology.ts';
import type { CloneReport } from '../../../main/contract/clone-views.ts';
import { plural } from '../../../main/core/text/format.ts';
import type { TopicMasking } from '../../../main/records/common/masking-survey.ts';
import {
  buildClone,
  type CloneBuildOptions,
  type CloneRecordCopyOptions,
} from '../../../main/host/workspaces/build-clone.ts';
import { convertCloneToProject } from '../../../main/project/clone/clone-project.ts';
import {
  listCopyableTopics,
  prepareClone,
  summarizeClone,
  type PreparedClone,
} from '../../../main/project/clone/read-source.ts';
import {
  canResumeClone,
  discardUnfinishedClone,
  readUnfinishedClone,
  requireUsableCloneDirectory,
} from '../../../main/project/clone/unfinished-clone.ts';
import { renderConvertedProject } from '../../../main/project/convert/project-text.ts';
import { loadProject } from '../../../main/project/load-project.ts';
import { findFreePortRange } from '../../../main/host/workspaces/port-ranges.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { mergeShownNames } from '../../../main/serde/masking/shown-names.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { confirmChange, printResult, createStdioConsole, type CommandConsole } from '../console.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { withCluster } from '../open-cluster.ts';
import { integerOption, brokerScript, positiveIntegerOption } from '../options.ts';
import { formatClonePreviewLines, formatCloneReportLines } from '../output/clone.ts';
import { buildProjectFileHeader } from '../output/project-header.ts';
import { quotePath } from '../output/quote-path.ts';
import { writeFile } from '../output/write-file.ts';
import { parseArguments } from '../parse-options.ts';
import { parseCloneRecordOptions } from '../records/clone-options.ts';
import { listSavedClusters } from '../target/saved-clusters.ts';
import { selectTarget } from '../target/select-target.ts';
import { isClusterError, UsageError } from '../usage.ts';

const firstPortMax = 65_535 - schemaRegistryPortOffset;

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.clone);
  const { to, save, port, records, selection } = parseCloneOptions(parsed);
  const { disk } = nodeRuntime();
  const directory = to === undefined ? null : new ClusterDirectory(resolve(to), disk);
  if (directory !== null) requireUsableCloneDirectory(disk, directory);
  if (save !== undefined && lstatSync(save, { throwIfNoEntry: false }) !== undefined) {
    throw new ClusterError('FILE_EXISTS', `${save} already exists`, 'choose another file for --save');
  }
  return withCluster(selectTarget(parsed), { readOnly: true, needsView: false }, async ({ client, target }) => {
    const source: CloneBuildOptions['source'] = (endpoint, input) => client.request(endpoint, input);
    io.progress(`Reading ${target.name}`);
    const read = await prepareClone(source, selection);
    const resumed = directory && prepareResumedClone(directory, read, records);
    const prepared = resumed ?? read;
    const summary = summarizeClone(prepared);
    const project = save === undefined ? null : toProjectFile(save, prepared);
    const action = resumed ? 'Resume the clone of' : 'Clone';
    const replaces = directory?.isUnfinishedClone === true && !resumed ? ', replacing the incomplete clone there' : '';
    const heading = `${action} ${target.name} to ${to ?? save ?? ''}${replaces}`;
    const masking = resumed === null ? await previewCloneMasking(io, source, prepared, records) : [];
    const text = [heading, ...formatClonePreviewLines(summary, records, masking)].join('\n');
    // Copying unmasked records from a production cluster requires the same confirmation as a destructive change: the
    // prompt asks for the cluster's name.
    const isProduction = target.isProduction === true && records !== null && records.masking === null;
    const preview = { text, json: { ...summary, ...maskingJson(masking) }, question: 'Create the clone?' };
    const needsConsent = directory !== null || parsed.values['dry-run'] !== undefined;
    if (needsConsent && !(await confirmChange(io, parsed, { name: target.name, isProduction }, preview))) return 0;
    const build = { source, prepared, records: withShownNames(records, masking), resumes: resumed !== null };
    const report = directory && (await buildInterruptibly(io, directory, build, port));
    if (project !== null) writeFile(project.path, project.text, { replaces: false });
    const lines = [...(report === null ? [] : formatCloneReportLines(report, to ?? '')), ...(project?.lines ?? [])];
    const json = { dataDir: directory?.path ?? null, file: save ?? null, ...(report ?? summary) };
    printResult(io, parsed, { ...json, notInFile: project?.skipped }, lines.join('\n'));
    const unmaskable = report?.records?.unmaskable ?? 0;
    if (unmaskable === 0) return 0;
    io.note(`highwater: the clone lacks ${plural(unmaskable, 'record')} that could not be masked safely`);
    return 1;
  });
}

/** Surveys a sample of the records to mask. Throws ClusterError if a mask path matches no field. */
async function previewCloneMasking(
  io: CommandConsole,
  source: CloneBuildOptions['source'],
  { plan }: PreparedClone,
  records: CloneRecordCopyOptions | null,
): Promise<readonly TopicMasking[]> {
  if (records === null) return [];
  const options = { ...records, source, clock: nodeRuntime().clock };
  return previewMasking(options, listCopyableTopics(plan), (topic) => io.progress(`Sampling ${topic}`));
}

/** Limits the names that stay readable to those of the preview. A resumed clone has no preview, and keeps its plan. */
function withShownNames(records: CloneRecordCopyOptions | null, previewed: readonly TopicMasking[]) {
  if (!records?.masking || previewed.length === 0) return records;
  return { ...records, masking: { ...records.masking, shown: mergeShownNames(previewed.map(({ shown }) => shown)) } };
}

function maskingJson(topics: readonly TopicMasking[]): object {
  return topics.length === 0 ? {} : { masking: topics.map(({ plan: _, shown: __, ...findings }) => findings) };
}

function parseCloneOptions(parsed: ArgumentsOf<'clone'>) {
  const empty = (['to', 'save', 'topics'] as const).find((name) => parsed.values[name]?.trim() === '');
  if (empty !== undefined) throw new UsageError(`--${empty} needs a value, but it is empty`);
  const [to, save] = [parsed.values.to, parsed.values.save];
  if (to === undefined && save === undefined) throw new UsageError('clone needs --to DIR, --save FILE or both');
  const records = parseCloneRecordOptions(parsed);
  if (records !== null && to === undefined) throw new UsageError('a project file holds no records: add --to DIR');
  const [port, brokersMax] = [integerOption(parsed, 'port') ?? 0, positiveIntegerOption(parsed, 'max-brokers')];
  if (port > firstPortMax) throw new UsageError(`--port must be at most ${firstPortMax}`);
  if ((brokersMax ?? 0) > brokersLimit) throw new UsageError(`--max-brokers must be at most ${brokersLimit}`);
  const selection = {
    topics: parsed.values.topics ?? '',
    withSchemas: parsed.values['no-schemas'] !== true,
    withRecords: records !== null,
    brokersMax,
    controllers: integerOption(parsed, 'controllers'),
    replicasMax: positiveIntegerOption(parsed, 'max-replicas'),
  };
  return { to, save, port, records, selection };
}

/**
 * Returns the interrupted clone in `directory` with its original plan, or null if there is no clone to resume. If there
 * is one, throws ClusterError unless the command copies records and has the same source cluster and --topics.
 */
function prepareResumedClone(
  directory: ClusterDirectory,
  read: PreparedClone,
  records: CloneRecordCopyOptions | null,
): PreparedClone | null {
  const unfinished = readUnfinishedClone(directory);
  if (unfinished === null || unfinished.isSecretTemporary || !canResumeClone(directory)) return null;
  const mismatches = [
    ...(unfinished.sourceClusterId === read.sourceClusterId ? [] : ['of another cluster']),
    ...(unfinished.topicPattern === read.topicPattern ? [] : ['with other --topics']),
    ...(records === null ? ['that includes records'] : []),
  ];
  if (mismatches.length === 0) return { ...read, plan: unfinished.plan };
  const message = `${directory.path} holds an incomplete clone ${mismatches.join(' and ')}`;
  throw new ClusterError('CANNOT_RESUME', message, 'repeat the original command, or choose another --to');
}

function toProjectFile(path: string, prepared: PreparedClone) {
  const conversion = convertCloneToProject(prepared);
  const text = renderConvertedProject(buildProjectFileHeader(path), conversion);
  // Parse the generated project file to verify that "up --file" accepts it.
  loadProject({ where: path, text, read: (file) => nodeRuntime().disk.readFile(file) });
  const { skipped } = conversion;
  const notes = skipped.length === 0 ? [] : ['Not in the file:', ...skipped.map((each) => `  ${each}`)];
  const written = `Wrote ${path}. Start it with: highwater up --file ${quotePath(path)}`;
  return { path, text, skipped, lines: [written, ...notes] };
}

/**
 * Builds the clone until it completes, fails or is cancelled with Ctrl-C. An incomplete clone is kept if it can be
 * resumed, and deleted otherwise.
 */
async function buildInterruptibly(
  io: CommandConsole,
  directory: ClusterDirectory,
  build: Pick<CloneBuildOptions, 'source' | 'prepared' | 'records' | 'resumes'>,
  port: number,
): Promise<CloneReport> {
  const runtime = nodeRuntime();
  // Check the destination again, because files may have been added to it while the user was reading the preview.
  requireUsableCloneDirectory(runtime.disk, directory);
  const existed = runtime.disk.exists(directory.path);
  const cancellation = new AbortController();
  const end = listenForShutdownSignals();
  void end.whenRequested.then(() => cancellation.abort());
  try {
    return await buildClone({
      ...build,
      runtime,
      dataDir: directory.path,
      brokerScript,
      choosePort: async (brokers, controllers) =>
        port > 0 ? port : findFreePortRange(runtime.network, brokers, portsOfOtherClusters(directory), controllers),
      signal: cancellation.signal,
      onProgress: ({ text }) => io.progress(text),
    });
  } catch (error) {
    if (!directory.isUnfinishedClone || (isClusterError(error) && error.code === 'DIRECTORY_IN_USE')) throw error;
    const isResumable = canResumeClone(directory) && readUnfinishedClone(directory)?.isSecretTemporary === false;
    if (isResumable) io.note(`The clone in ${directory.path} is incomplete. Repeat the command to resume it.`);
    else {
      discardUnfinishedClone(runtime.disk, directory);
      if (!existed) removeIfEmpty(runtime.disk, directory.path);
      io.note('The incomplete clone was deleted.');
    }
    throw error;
  } finally {
    end.release();
  }
}

function portsOfOtherClusters({ path }: ClusterDirectory): ReadonlySet<number> {
  const others = listSavedClusters().clusters.filter((cluster) => resolve(cluster.path) !== path);
  return new Set(others.flatMap(({ ports }) => ports));
}
