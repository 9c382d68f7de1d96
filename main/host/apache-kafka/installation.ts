// Turns an engine choice into a runnable Apache Kafka: a Java command and a directory of jars. Releases and archives
// are unpacked once, into the `.engines` folder of Highwater's home directory.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { ClusterError } from '../../cluster/cluster-error.ts';
import {
  compareVersions,
  defaultKafkaVersion,
  oldestKafkaVersion,
  parseBrokerEngine,
} from '../../core/broker-engine.ts';
import { expandHome } from '../../runtime/node/home-path.ts';
import { requireJava } from './java.ts';
import { fetchWithMaven, isMavenInstalled, type FetchOptions } from './maven.ts';
import { downloadRelease, mirrorVariable } from './release-download.ts';
import { runTool } from './run-tool.ts';

export type KafkaInstallation = {
  readonly version: string;
  /** The choice that selects this installation again: it has a complete version or an absolute path. */
  readonly choice: string;
  readonly java: string;
  /** The directory of jars. */
  readonly libs: string;
};

const pathAdvice = 'PATH must be an unpacked Kafka distribution, its .tgz file, or a folder of its jars';

/** Finds or fetches Apache Kafka. Java is checked before anything is downloaded. Throws ClusterError. */
export async function installApacheKafka(
  choice: string,
  { environment = process.env, onProgress = () => undefined }: Partial<FetchOptions> = {},
): Promise<KafkaInstallation> {
  const parsed = parseBrokerEngine(choice);
  if (typeof parsed === 'string') throw new ClusterError('BAD_OPTION', `the engine ${parsed}`);
  const cache = join(resolve(environment['HIGHWATER_HOME'] || join(homedir(), '.highwater')), '.engines');
  if (parsed.kind === 'path') {
    const path = resolve(expandHome(parsed.path));
    if (!existsSync(path)) {
      const advice = `name a version such as ${defaultKafkaVersion}, or a path. ${pathAdvice}`;
      throw new ClusterError('ENGINE_NOT_FOUND', `${path} does not exist`, advice);
    }
    await requireJava(null, environment);
    const jars = findJars(statSync(path).isDirectory() ? path : await unpackOnce(path, cache), path);
    return { ...jars, choice: `apache-kafka@${path}`, java: await requireJava(jars.version, environment) };
  }
  const version = (parsed.kind === 'release' ? parsed.version : null) ?? defaultKafkaVersion;
  const java = await requireJava(version, environment);
  const directory = await fillOnce(cache, `apache-kafka-${version}`, async (partial) => {
    if (!environment[mirrorVariable] && (await isMavenInstalled(environment))) {
      return fetchWithMaven(version, partial, { environment, onProgress });
    }
    const archive = join(partial, 'release.tgz');
    await downloadRelease(version, archive, { environment, onProgress });
    await unpack(archive, partial);
    rmSync(archive);
  });
  return { ...findJars(directory, directory), choice: `apache-kafka@${version}`, java };
}

/** An archive is unpacked again if its size or modification time has changed. */
function unpackOnce(archive: string, cache: string): Promise<string> {
  const { size, mtimeMs } = statSync(archive);
  const key = createHash('sha256').update(`${archive} ${size} ${mtimeMs}`).digest('hex').slice(0, 16);
  return fillOnce(cache, `archive-${key}`, async (partial) => {
    await unpack(archive, partial);
    findJars(partial, archive);
  });
}

/**
 * Returns the directory `name` in the cache, and fills it first if it is missing. It is filled under another name and
 * then renamed, so an interrupted download is never mistaken for an installation, and processes may race safely.
 */
async function fillOnce(cache: string, name: string, fill: (partial: string) => Promise<void>): Promise<string> {
  const directory = join(cache, name);
  if (existsSync(directory)) return directory;
  mkdirSync(cache, { recursive: true });
  const partial = mkdtempSync(`${directory}.partial-`);
  try {
    await fill(partial);
    renameSync(partial, directory);
  } catch (error) {
    if (!existsSync(directory)) throw error;
  } finally {
    rmSync(partial, { recursive: true, force: true });
  }
  return directory;
}

async function unpack(archive: string, directory: string): Promise<void> {
  const { code, problem, lines } = await runTool({ command: ['tar', '-xzf', archive], env: {}, directory });
  if (code === 0) return;
  const reason = problem ?? lines.find((line) => line !== '') ?? `tar exited with code ${code}`;
  throw new ClusterError('ENGINE_NOT_FOUND', `${archive} could not be unpacked: ${reason}`, pathAdvice);
}

/** Finds Kafka's jars in `root`, in its `libs` folder, or in the `libs` folder of an archive's top-level directory. */
function findJars(root: string, shownPath: string): Pick<KafkaInstallation, 'libs' | 'version'> {
  const list = (path: string): string[] => (existsSync(path) && statSync(path).isDirectory() ? readdirSync(path) : []);
  const nested = list(root).map((name) => join(root, name, 'libs'));
  const found = [root, join(root, 'libs'), ...nested].flatMap((libs) =>
    list(libs).flatMap((name) => {
      const version = /^kafka_2\.\d+-(\d+\.\d+\.\d+(?:-SNAPSHOT|-c[ce]s?)?)\.jar$/.exec(name)?.[1];
      return version === undefined ? [] : [{ libs, version }];
    }),
  );
  const [jars] = found;
  const refusal = (problem: string, advice = pathAdvice) =>
    new ClusterError('ENGINE_NOT_FOUND', `${shownPath} ${problem}`, advice);
  if (jars === undefined) throw refusal('holds no kafka_2.13-VERSION.jar');
  if (found.length > 1)
    throw refusal(`holds several versions of Kafka: ${found.map((each) => each.version).join(', ')}`);
  if (compareVersions(jars.version, oldestKafkaVersion) < 0) {
    throw refusal(`holds Apache Kafka ${jars.version}`, `use version ${oldestKafkaVersion} or later`);
  }
  // Without a logging back end, truncations and rebalances would go unnoticed and be reported as zero.
  if (!list(jars.libs).some((name) => /^(slf4j-(simple|reload4j|log4j12)|log4j-slf4j2?-impl)-/.test(name))) {
    throw refusal('holds no logging back end for SLF4J', 'add slf4j-simple-1.7.36.jar to the folder');
  }
  return jars;
}
