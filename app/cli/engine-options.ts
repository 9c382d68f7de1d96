// Converts command-line options into the options for starting a local cluster. Used by `highwater up`, `highwater app`
// and the Electron app.

import { dirname, join } from 'node:path';
import { makeTemporaryDirectory } from '../../main/cluster/supervisor/ephemeral-marker.ts';
import { localHosts } from '../../main/cluster/supervisor/cluster-definition.ts';
import type { UnexpectedBrokerExit } from '../../main/cluster/supervisor/supervised-broker.ts';
import type { FirstTopic } from '../../main/cluster/topics/first-topic.ts';
import { maxRackNameLength } from '../../main/contract/workspace-views.ts';
import type { EngineOptions } from '../../main/host/local-cluster/engine-options.ts';
import { holdRetentionCuts } from '../../main/host/start/project-retention.ts';
import type { Project } from '../../main/project/project.ts';
import { rejectLeaks } from '../../main/project/risk-review.ts';
import { mergeProjectOptions } from '../../main/project/project-launch.ts';
import { listProjectConcerns } from '../../main/project/project-ownership.ts';
import { readProject } from '../../main/project/read-project.ts';
import { recoverIfInterrupted } from '../../main/cluster/supervisor/recover-directory.ts';
import { nodeProcesses } from '../../main/runtime/node/node-processes.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import {
  choiceOption,
  parseConfigOptions,
  validateHostNames,
  integerOption,
  localCertificateHostNames,
  profileOption,
  engineOption,
  printEngineProgress,
  parseSecurityOptions,
  readEnvironmentVariable,
  rejectCombinedOptions,
  resolveWorkspacesDir,
} from './options.ts';
import type { ArgumentsOf } from './command-table.ts';
import { warnOnce, type ConfirmStart } from './confirm-risks.ts';
import { UsageError } from './usage.ts';
import { consentAdvice, requireSameRisks, reviewCluster } from './review-risks.ts';

/**
 * Builds the options for starting a local cluster. They come from the command line and from the project file (--file).
 *
 * The data directory is the first of these that applies:
 * - a temporary directory, if --ephemeral is given without --data;
 * - a directory named after the project file's `name`, unless --data or $HIGHWATER_DATA is set;
 * - `persistentDir`.
 *
 * The project's directory is in $HIGHWATER_HOME if that is set, and otherwise next to `persistentDir`.
 *
 * `confirmCuts` asks before the project file shortens a retention. The app omits it, because its page asks.
 */
export async function parseEngineOptions(
  parsed: ArgumentsOf<'up'>,
  persistentDir: string,
  confirm: ConfirmStart,
  confirmCuts?: (cuts: string) => Promise<boolean>,
  adaptProject = (project: Project): Project => project,
): Promise<Omit<EngineOptions, 'brokerScript'>> {
  const ephemeral = parsed.values.ephemeral === true;
  const brokers = integerOption(parsed, 'brokers');
  const controllers = integerOption(parsed, 'controllers');
  const racks = parseRacks(parsed);
  const port = integerOption(parsed, 'port');
  const logDirs = integerOption(parsed, 'log-dirs');
  const engine = engineOption(parsed);
  const profileName = profileOption(parsed);
  const secured = parseSecurityOptions(parsed);
  const advertise = advertisedHost(parsed);
  const host = choiceOption(parsed, 'host', localHosts);
  const startTimeout = integerOption(parsed, 'start-timeout');
  const hosts = [...validateHostNames(parsed.values['tls-host'] ?? [], '--tls-host'), ...localCertificateHostNames()];
  rejectCombinedOptions(parsed, 'quick-rejoin', 'no-quick-rejoin');
  const options = {
    ...(brokers === undefined ? {} : { brokers }),
    ...(controllers === undefined ? {} : { controllers }),
    ...(racks === undefined ? {} : { racks }),
    ...(port === undefined ? {} : { port }),
    ...(logDirs === undefined ? {} : { logDirs }),
    ...(profileName === undefined ? {} : { profile: profileName }),
    ...(engine === undefined ? {} : { engine }),
    ...(secured === undefined ? {} : { secured }),
    ...(advertise === undefined ? {} : { advertise }),
    ...(host === undefined ? {} : { host }),
    ...(parsed.values['schema-registry'] === true ? { schemaRegistry: true } : {}),
    ...(parsed.values['quick-rejoin'] === true ? { quickRejoin: true } : {}),
    ...(parsed.values['no-quick-rejoin'] === true ? { quickRejoin: false } : {}),
    ...(startTimeout === undefined ? {} : { startTimeoutMs: startTimeout * 1000 }),
    certificates: { hosts: advertise === undefined ? hosts : [advertise, ...hosts] },
    configs: parseConfigOptions(parsed),
    firstTopics: { topics: parseTopics(parsed), offsetsTopic: parsed.values['offsets-topic'] === true },
    onBrokerEnd: reportBrokerExit,
    onEngineProgress: printEngineProgress,
    ephemeral,
  };
  const { disk } = nodeRuntime();
  const file = parsed.values.file;
  if (file === '') throw new UsageError('--file needs a project file, but the value is empty');
  const project = file === undefined ? null : adaptProject(readProject(disk, file));
  const name = project?.name ?? null;
  const isDirectoryNamed =
    name !== null && (parsed.values.data ?? readEnvironmentVariable('HIGHWATER_DATA')) === undefined;
  const ownDir = isDirectoryNamed ? join(resolveWorkspacesDir(dirname(persistentDir)), name) : persistentDir;
  const isTemporary = parsed.values.data === undefined && ephemeral;
  // The project file is compared with the stored settings, which a recovery can change.
  if (project !== null && !isTemporary)
    await recoverIfInterrupted({ runtime: nodeRuntime(), processes: nodeProcesses() }, ownDir);
  const reviewRisks = () => reviewCluster(isTemporary ? null : ownDir, project, engine, advertise !== undefined);
  const review = await reviewRisks();
  const takeover = project === null ? [] : listProjectConcerns(disk, isTemporary ? null : ownDir, project);
  const concerns = [...takeover, ...review.risks];
  const confirmation =
    parsed.values.yes === true ? 'all' : concerns.length > 0 && (await confirm(concerns)) ? 'asked' : undefined;
  if (confirmation === undefined) rejectLeaks(review, consentAdvice);
  if (confirmation !== 'asked') for (const risk of review.risks) warnOnce(risk);
  else requireSameRisks(review, await reviewRisks());
  // Create the temporary directory last, so that an invalid option leaves none behind.
  const dataDir = isTemporary ? makeTemporaryDirectory('highwater-') : ownDir;
  const given = { dataDir, ...options };
  const merge = (applied: Project) => mergeProjectOptions(disk, given, applied, { confirmation, isDirectoryNamed });
  const merged = project && merge(project);
  // A program that reads --json cannot answer, in a terminal or on the page.
  const ask = parsed.values.json === true ? () => Promise.resolve(false) : confirmCuts;
  const hold =
    merged && ask && confirmation !== 'all' ? holdRetentionCuts(disk, merged, 'start once with --yes') : null;
  const isHeld = hold !== null && (await ask?.(hold.question)) !== true;
  if (isTemporary) review.save(confirmation === 'asked');
  else if (!ephemeral) review.save(confirmation !== undefined);
  return isHeld ? merge(hold.project) : (merged ?? given);
}

function reportBrokerExit({ brokerId, message, advice, isFinal }: UnexpectedBrokerExit): void {
  const restart = isFinal === true ? '' : `; start it again with: highwater broker start ${brokerId}`;
  console.error(`highwater: ${message}\n  ${advice}${restart}`);
}

function parseRacks(parsed: ArgumentsOf<'up'>): readonly string[] | undefined {
  const given = parsed.values.racks;
  const racks = given?.split(',').map((rack) => rack.trim());
  if (racks?.some((rack) => rack === '' || rack.length > maxRackNameLength) !== true) return racks;
  throw new UsageError(`--racks needs names of 1 to ${maxRackNameLength} characters, such as a,b,c, not "${given}"`);
}

function advertisedHost(parsed: ArgumentsOf<'up'>): string | undefined {
  const given = parsed.values.advertise;
  if (given === undefined) return undefined;
  if (/^[^:]*:\d+$/.test(given)) {
    throw new UsageError(`--advertise needs a host without a port, not "${given}": the ports are derived from --port`);
  }
  const [host] = validateHostNames([given], '--advertise');
  return host;
}

/** Parses `--topic NAME[:PARTITIONS[:REPLICAS]]`. */
function parseTopics(parsed: ArgumentsOf<'up'>): FirstTopic[] {
  return (parsed.values.topic ?? []).map((given) => {
    const match = /^([\w.-]+)(?::(\d+)(?::(\d+))?)?$/.exec(given);
    if (match === null)
      throw new UsageError(`--topic needs NAME, NAME:PARTITIONS or NAME:PARTITIONS:REPLICAS, not "${given}"`);
    const [, name = '', partitions, replicas] = match;
    return {
      name,
      ...(partitions === undefined ? {} : { partitions: Number(partitions) }),
      ...(replicas === undefined ? {} : { replicationFactor: Number(replicas) }),
    };
  });
}
