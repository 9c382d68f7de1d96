// Reads and checks the values of options that several commands share, and locates the files that ship with Highwater.

import { readFileSync } from 'node:fs';
import { homedir, hostname } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expandHome } from '../../main/runtime/node/home-path.ts';
import { findBrokerEngineProblem, mapBrokerEnginePath } from '../../main/core/settings/broker-engine.ts';
import { isHostName } from '../../main/core/text/host-name.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import type { SecuredAccess } from '../../main/cluster/security/secured-access.ts';
import { decodeTextFile } from '../../main/serde/file-text.ts';
import type { ArgumentsOf, ArgumentsWith } from './command-table.ts';
import type { ParsedArguments, ValueOptionName } from './parse-options.ts';
import { UsageError } from './usage.ts';
import { isUsersFileEntry, checkUsersFile } from './users-file.ts';

/** Returns the value of an option whose name is a parameter. Use `parsed.values` where the name is fixed. */
export function namedOptionValue<Values>(
  parsed: ParsedArguments<Values>,
  name: ValueOptionName<Values>,
): string | undefined {
  return parsed.values[name as keyof Values] as string | undefined;
}

export function integerOption<Values>(
  parsed: ParsedArguments<Values>,
  name: ValueOptionName<Values>,
): number | undefined {
  const value = namedOptionValue(parsed, name);
  if (value === undefined) return undefined;
  if (!/^\d+$/.test(value)) throw new UsageError(`--${name} must be a whole number, not "${value}"`);
  return Number(value);
}

export function positiveIntegerOption<Values>(
  parsed: ParsedArguments<Values>,
  name: ValueOptionName<Values>,
): number | undefined {
  const value = integerOption(parsed, name);
  if (value === 0) throw new UsageError(`--${name} must be at least 1`);
  return value;
}

/** Returns the value of an option that allows only the given choices. */
export function choiceOption<Values, Choice extends string>(
  parsed: ParsedArguments<Values>,
  name: ValueOptionName<Values>,
  choices: readonly Choice[],
): Choice | undefined {
  const value = namedOptionValue(parsed, name);
  const choice = choices.find((each) => each === value);
  if (value === undefined || choice !== undefined) return choice;
  throw new UsageError(`--${name} must be ${choices.join(', ')}, not "${value}"`);
}

/** Returns the partitions of `--partition 0 --partition 1,2`, or null if the option was not given. */
export function partitionsOption(parsed: ArgumentsWith<'consume', 'partition'>): number[] | null {
  const given = (parsed.values.partition ?? []).flatMap((value) => value.split(','));
  const invalidValue = given.find((value) => !/^\d{1,9}$/.test(value));
  if (invalidValue !== undefined) throw new UsageError(`--partition must be a whole number, not "${invalidValue}"`);
  return given.length === 0 ? null : [...new Set(given.map(Number))];
}

/** Throws UsageError if more than one of the options was given. */
export function rejectCombinedOptions<Values extends object>(
  parsed: ParsedArguments<Values>,
  ...names: readonly (string & keyof Values)[]
): void {
  const given = names.filter((name) => name in parsed.values);
  if (given.length > 1) throw new UsageError(`--${given.join(' and --')} cannot be used together`);
}

/** Returns the absolute data directory from --data, $HIGHWATER_DATA, $HIGHWATER_HOME or the default. */
export function resolveDataDir(
  parsed: ArgumentsWith<'up', 'data'>,
  otherwise = join(homedir(), '.highwater', 'default'),
): string {
  const given = parsed.values.data;
  // Reject an empty value, such as `--data "$DIR"` with DIR unset. It would resolve to the current directory.
  if (given === '') throw new UsageError('--data needs a directory, but the value is empty');
  return resolve(given ?? readEnvironmentVariable('HIGHWATER_DATA') ?? firstClusterDir(otherwise));
}

/** The variable wins over an existing cluster at `usual`, so that an isolated test cannot reach the user's own. */
function firstClusterDir(usual: string): string {
  const home = readEnvironmentVariable('HIGHWATER_HOME');
  return home === undefined ? usual : join(home, 'default');
}

/** Returns the directory that holds the app's saved clusters: $HIGHWATER_HOME, or else the default. */
export function resolveWorkspacesDir(otherwise = join(homedir(), '.highwater')): string {
  return resolve(readEnvironmentVariable('HIGHWATER_HOME') ?? otherwise);
}

/** Returns the value of an environment variable, or undefined if it is unset or empty. */
export function readEnvironmentVariable(name: string): string | undefined {
  const value = process.env[name];
  return value === '' ? undefined : value;
}

/** Returns the --engine choice, with an absolute path if it has one. */
export function engineOption(parsed: ArgumentsWith<'up', 'engine'>): string | undefined {
  const { engine } = parsed.values;
  if (engine === undefined) return undefined;
  const problem = findBrokerEngineProblem(engine);
  if (problem !== null) throw new UsageError(`--engine ${problem}`);
  return mapBrokerEnginePath(engine, (path) => resolve(expandHome(path)));
}

/** Prints the progress of fetching and starting Apache Kafka on stderr, which keeps --json output intact. */
export const printEngineProgress = (text: string): void => console.error(text);

export function profileOption(parsed: ArgumentsWith<'up', 'profile'>): 'laptop' | 'kafka' | undefined {
  const value = parsed.values.profile;
  if (value === undefined || value === 'laptop' || value === 'kafka') return value;
  throw new UsageError(`--profile must be laptop or kafka, not "${value}"`);
}

/** Parses the `--config name=value` pairs. */
export function parseConfigOptions(parsed: ArgumentsWith<'up', 'config'>): Record<string, string> {
  const pairs = Object.entries(pairsOption('config', parsed.values.config));
  return Object.fromEntries(pairs.map(([name, value]) => [name.trim(), value.trim()]));
}

/** Parses the values of a repeatable option such as `--env NAME=VALUE`. */
export function pairsOption(name: string, pairs: readonly string[] = []): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const equals = pair.indexOf('=');
      if (equals < 1) throw new UsageError(`--${name} needs name=value, not "${pair}"`);
      return [pair.slice(0, equals), pair.slice(equals + 1)];
    }),
  );
}

const clientAuths = ['none', 'requested', 'required'] as const;

/**
 * Parses the security options: `--sasl`, `--user`, `--users-file`, `--tls` with its related options,
 * `--secure-internal` and `--plaintext`. Returns undefined if none was given.
 */
export function parseSecurityOptions(parsed: ArgumentsOf<'up'>): SecuredAccess | undefined {
  const users: Record<string, string> = {};
  const add = (pair: string, source: string): void => {
    const colon = pair.indexOf(':');
    if (colon < 1 || colon === pair.length - 1) throw new UsageError(`${source} needs name:password`);
    users[pair.slice(0, colon)] = pair.slice(colon + 1);
  };
  const file = parsed.values['users-file'];
  if (file !== undefined) {
    const lines = readLines(file);
    for (const [index, line] of lines.entries()) if (isUsersFileEntry(line)) add(line, `line ${index + 1} of ${file}`);
    for (const warning of checkUsersFile(lines, file)) console.error(`highwater: ${warning}`);
    if (Object.keys(users).length === 0) {
      throw new UsageError(
        `${file} contains no users. Each line is name:password; lines that begin with # are comments.`,
      );
    }
  }
  for (const pair of parsed.values.user ?? []) add(pair, '--user');
  const hasUsers = parsed.values.sasl === true || Object.keys(users).length > 0;
  const value = parsed.values['client-auth'];
  const clientAuth = clientAuths.find((each) => each === value);
  if (value !== undefined && clientAuth === undefined) {
    throw new UsageError(`--client-auth must be none, requested or required, not "${value}"`);
  }
  const hasTls = parsed.values.tls === true || value !== undefined || (parsed.values['tls-host'] ?? []).length > 0;
  const isInternal = parsed.values['secure-internal'] === true;
  const plaintext = parsed.values.plaintext;
  if (plaintext !== undefined && plaintext !== 'open' && plaintext !== 'closed') {
    throw new UsageError(`--plaintext must be open or closed, not "${plaintext}"`);
  }
  if (plaintext === 'closed' && process.platform === 'win32') {
    throw new UsageError('--plaintext closed needs Linux or macOS');
  }
  if (!hasUsers && !hasTls && !isInternal && plaintext === undefined) return undefined;
  return {
    ...(hasUsers ? { users } : {}),
    ...(hasTls ? { tls: clientAuth === undefined ? {} : { clientAuth } } : {}),
    ...(isInternal ? { betweenNodes: {} } : {}),
    ...(plaintext === undefined ? {} : { isOnlyWay: plaintext === 'closed' }),
  };
}

/** Returns the names, or throws UsageError if one is not a valid host name or address for a certificate. */
export function validateHostNames(names: readonly string[], option: string): readonly string[] {
  const invalidName = names.find((name) => !isHostName(name));
  if (invalidName === undefined) return names;
  throw new UsageError(`${option} needs a host name or an address, not "${invalidName}"`);
}

/** Returns a list with this machine's host name, or an empty list if that name is not valid in a certificate. */
export function localCertificateHostNames(): readonly string[] {
  return [hostname()].filter(isHostName);
}

function readLines(file: string): string[] {
  try {
    return decodeTextFile(readFileSync(file)).split(/\r\n|\r|\n/);
  } catch (error) {
    throw new UsageError(`--users-file: ${errorMessage(error)}`);
  }
}

const distDir = join(dirname(fileURLToPath(import.meta.url)), '..');

export const cliScript = join(distDir, 'cli', 'main.js');
export const brokerScript = join(distDir, 'broker', 'process.js');
/** The directory of the built-in drills: the scripted failure scenarios that `highwater drill` runs. */
export const drillDirectory = join(distDir, 'drills');
export const rendererDir = join(distDir, 'renderer');
