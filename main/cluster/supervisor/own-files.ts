// What in a cluster's directory is Highwater's, and how it is removed. People give any directory with --data: a project, a
// home, one that holds a Kafka log directory. So nothing is removed because of where it lies: files go by their names, log
// directories when Kafka's `meta.properties` is in them, the directories around them when they are empty.

import type { Disk } from '../../runtime/runtime.ts';

const logDirectoryName = /^node-\d+(-disk-\d+)?$/;
/** By folder, the outer one last. A crash may leave the temporary file of an atomic write. */
const ownNames = [
  { folder: 'highwater/logs', names: /^broker-\d+\.log(\.\d+)?$/ },
  { folder: 'highwater/drills', names: /(\.hwrun\.jsonl|^(made-topics|changed-quotas)\.json)(\.tmp)?$/ },
  { folder: 'highwater/probes', names: /\.(hwrun\.jsonl|hwprobe\.json)(\.tmp)?$/ },
  { folder: 'highwater/tls', names: /^(ca|ca-key|broker|client-.+)\.pem(\.tmp)?$/ },
  {
    folder: 'highwater',
    names:
      /^((cluster|running|throttles|offsets|cordons|workspace|secrets|ephemeral|broker-\d+)\.json(\.tmp)?|(lock|node-\d+\.lock)(\..+)?)$/,
  },
] as const;

/** Directories with the name of a log directory, whatever is in them. */
export function namedAsLogDirectories(disk: Disk, path: string): string[] {
  if (!disk.isDirectory(path)) return [];
  return disk.list(path).filter((name) => logDirectoryName.test(name) && disk.isDirectory(`${path}/${name}`));
}

/** Names of all log directories below `path`, also those of brokers that left. */
export function logDirectories(disk: Disk, path: string): string[] {
  return namedAsLogDirectories(disk, path).filter((name) => isLogDirectory(disk, `${path}/${name}`));
}

export const isFormatted = (disk: Disk, path: string): boolean => disk.exists(`${path}/meta.properties`);

/** One that its broker has not formatted yet holds a lock at most. */
function isLogDirectory(disk: Disk, path: string): boolean {
  return isFormatted(disk, path) || disk.list(path).every((name) => name === '.lock');
}

/** Paths of the brokers' own logs. */
export function brokerLogs(disk: Disk, path: string): string[] {
  return ownFiles(disk, path, ownNames[0]);
}

/** Settings, logs, certificates and drill runs: all below `highwater/` that is Highwater's, by its place below `path`. */
export function highwaterFiles(disk: Disk, path: string): string[] {
  return ownNames.flatMap((each) => ownFiles(disk, path, each)).map((file) => file.slice(path.length + 1));
}

/** But for `kept`, which are named as `highwaterFiles` does. */
export function removeHighwaterFolder(disk: Disk, path: string, kept: readonly string[] = []): void {
  for (const file of highwaterFiles(disk, path)) if (!kept.includes(file)) disk.remove(`${path}/${file}`);
  for (const { folder } of ownNames) removeIfEmpty(disk, `${path}/${folder}`);
}

function ownFiles(disk: Disk, path: string, { folder, names }: (typeof ownNames)[number]): string[] {
  const directory = `${path}/${folder}`;
  if (!disk.isDirectory(directory)) return [];
  const own = disk.list(directory).filter((name) => names.test(name));
  return own.map((name) => `${directory}/${name}`).filter((file) => !disk.isDirectory(file));
}

export function removeIfEmpty(disk: Disk, path: string): void {
  if (disk.isDirectory(path) && disk.list(path).length === 0) disk.remove(path);
}
