// Identifies and deletes Highwater's own files in a cluster directory.
//
// --data can point at any directory, such as a home directory or an existing Kafka log directory, so it may also hold
// the user's files. Only the following are safe to delete:
// - a file under `highwater/` with a name that Highwater uses
// - a `node-N` or `node-N-disk-M` directory that contains Kafka's `meta.properties`, or nothing but a lock file
// - a `highwater/checkpoints/N.hwcheckpoint` directory
// - an entry of the operations' journal (see operation-journal.ts)
// - a directory that is empty, apart from the files that the Finder and Explorer add to the folders that they show

import type { Disk } from '../../runtime/runtime.ts';

const fileManagerFiles: ReadonlySet<string> = new Set(['.DS_Store', 'Thumbs.db']);
const logDirectoryName = /^node-\d+(-disk-\d+)?$/;
const discardedFiles = { folder: 'highwater/discarded', names: /\.(batches|deleted|places\.json(\.tmp)?)$/ } as const;
/**
 * For each folder, the pattern that matches the names of Highwater's own files. Subfolders come before their parent, so
 * that they are removed first. The patterns include the `.tmp` files that a crash during an atomic write leaves behind.
 */
const managedFilePatterns = [
  { folder: 'highwater/logs', names: /^broker-\d+\.log(\.\d+)?$/ },
  {
    folder: 'highwater/drills',
    names: /(\.hwrun\.jsonl|^(owned|made-topics|changed-quotas|leftovers)\.json)(\.tmp)?$/,
  },
  { folder: 'highwater/failures', names: /\.(hwfailure\.jsonl|hwservices\.json|hwhistory\.json\.gz)(\.tmp)?$/ },
  discardedFiles,
  { folder: 'highwater/probes', names: /\.(hwrun\.jsonl|hwprobe\.json)(\.tmp)?$/ },
  { folder: 'highwater/watches', names: /\.hwrun\.jsonl(\.tmp)?$/ },
  { folder: 'highwater/compose', names: /((\.override|^isolation)\.yaml(\.tmp)?|^watchdog\.pid)$/ },
  { folder: 'highwater/bin', names: /^highwater(\.cmd)?$/ },
  { folder: 'highwater/tls', names: /^(ca|ca-key|broker|client-.+)\.pem(\.tmp)?$/ },
  {
    folder: 'highwater',
    names:
      /^((cluster|cluster-backup|connect|running|throttles|offsets|cordons|cleanup-policies|seeds|project|applied-project|last-start|origin|dismissed-changes|accepted-risks|accepted-services|restored|replicated|issued-ids|known-cluster|jobs|sent-letters|presets|measurements|losses|results|unfinished-clone|clone-checkpoint|clone-job|workspace|secrets|preferences|lag-history|watched-groups|service-work|ephemeral|broker-\d+)\.json(\.tmp)?|broker-\d+(\.log4j2?)?\.properties|(lock|node-\d+\.lock)(\..+)?)$/,
  },
] as const;

/**
 * Lists the subdirectories of `path` with names such as `node-1` or `node-1-disk-2`. Their contents are not checked, so
 * they may not be Kafka log directories.
 */
export function listCandidateLogDirectories(disk: Disk, path: string): string[] {
  if (!disk.isDirectory(path)) return [];
  return disk.list(path).filter((name) => logDirectoryName.test(name) && disk.isDirectory(`${path}/${name}`));
}

/** Lists the names of the Kafka log directories in `path`, whether or not their brokers are still in the topology. */
export function listLogDirectories(disk: Disk, path: string): string[] {
  return listCandidateLogDirectories(disk, path).filter((name) => isLogDirectory(disk, `${path}/${name}`));
}

/** Whether a file in `highwater/` belongs to the lock of the whole directory. */
export const isLockFileName = (name: string): boolean => /^lock(\..+)?$/.test(name);

export const isFormattedLogDirectory = (disk: Disk, path: string): boolean => disk.exists(`${path}/meta.properties`);

/**
 * Whether a directory is a Kafka log directory: either it has `meta.properties`, or it has not been formatted yet and
 * contains at most a `.lock` file.
 */
function isLogDirectory(disk: Disk, path: string): boolean {
  return (
    isFormattedLogDirectory(disk, path) ||
    disk.list(path).every((name) => name === '.lock' || fileManagerFiles.has(name))
  );
}

/** Replaces the cluster id of a copied log directory. */
export function rewriteClusterId(disk: Disk, logDirectory: string, clusterId: string): void {
  const path = `${logDirectory}/meta.properties`;
  if (!disk.exists(path)) return;
  const text = Buffer.from(disk.readFile(path)).toString('utf8');
  disk.writeFileAtomic(path, Buffer.from(text.replace(/^cluster\.id=.*$/m, `cluster.id=${clusterId}`)));
}

export const checkpointsFolderOf = (path: string): string => `${path}/highwater/checkpoints`;
export const checkpointDirectoryOf = (path: string, number: number): string =>
  `${checkpointsFolderOf(path)}/${number}.hwcheckpoint`;

/** Lists the numbers of the checkpoints' directories, complete or not, newest first. */
export function listCheckpointNumbers(disk: Disk, path: string): number[] {
  const folder = checkpointsFolderOf(path);
  const names = disk.isDirectory(folder) ? disk.list(folder) : [];
  const numbers = names.filter((name) => /^[1-9]\d{0,14}\.hwcheckpoint$/.test(name)).map((name) => parseInt(name, 10));
  return numbers.sort((a, b) => b - a);
}

/** Returns the paths of the brokers' application log files. */
export function listBrokerApplicationLogs(disk: Disk, path: string): string[] {
  return listManagedFiles(disk, path, managedFilePatterns[0]);
}

/** Deletes the brokers' copy of discarded records, which must not outlast the data that it came from. */
export function removeDiscardedRecords(disk: Disk, path: string): void {
  for (const file of listManagedFiles(disk, path, discardedFiles)) disk.remove(file);
}

/** Lists Highwater's files under `highwater/` (settings, logs, certificates and runs), relative to `path`. */
export function listHighwaterFiles(disk: Disk, path: string): string[] {
  return managedFilePatterns
    .flatMap((each) => listManagedFiles(disk, path, each))
    .map((file) => file.slice(path.length + 1));
}

/** Deletes Highwater's files, except those in `kept`. The paths in `kept` are relative to `path`. */
export function removeHighwaterFolder(disk: Disk, path: string, kept: readonly string[] = []): void {
  for (const file of listHighwaterFiles(disk, path)) if (!kept.includes(file)) disk.remove(`${path}/${file}`);
  for (const number of listCheckpointNumbers(disk, path)) disk.removeTree(checkpointDirectoryOf(path, number));
  removeIfEmpty(disk, checkpointsFolderOf(path));
  for (const { folder } of managedFilePatterns) removeIfEmpty(disk, `${path}/${folder}`);
}

function listManagedFiles(disk: Disk, path: string, { folder, names }: (typeof managedFilePatterns)[number]): string[] {
  const directory = `${path}/${folder}`;
  if (!disk.isDirectory(directory)) return [];
  const matchingNames = disk.list(directory).filter((name) => names.test(name));
  return matchingNames.map((name) => `${directory}/${name}`).filter((file) => !disk.isDirectory(file));
}

export function removeIfEmpty(disk: Disk, path: string): void {
  const isEmpty = (): boolean => disk.isDirectory(path) && disk.list(path).length === 0;
  try {
    const names = disk.isDirectory(path) ? disk.list(path) : [];
    if (names.every((name) => fileManagerFiles.has(name))) for (const name of names) disk.remove(`${path}/${name}`);
    if (isEmpty()) disk.remove(path);
  } catch (error) {
    // Another process may have created its lock in the directory since the check.
    if (isEmpty()) throw error;
  }
}
