// `highwater doctor`: connects to any Kafka cluster step by step, as a client would, and reports where that fails.

import { readFileSync } from 'node:fs';
import { errorMessage } from '../../../main/core/error-message.ts';
import {
  usesTls,
  usesSasl,
  noBrokersFoundText,
  passwordMechanisms,
  securityProtocols,
  type ConnectionReport,
  type ConnectionStep,
} from '../../../main/contract/connection-views.ts';
import { testConnection } from '../../../main/cluster/external/connection-test.ts';
import { parseBootstrap, type ConnectionSettings } from '../../../main/cluster/external/connection-settings.ts';
import { certificatesToPem, privateKeyToPem } from '../../../main/cluster/external/given-certificates.ts';
import { textOfFile } from '../../../main/serde/file-text.ts';
import type { PasswordCredentials } from '../../../main/wire/net/sasl/sasl-client.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { commands } from '../command-table.ts';
import { integerOption, stringOption } from '../options.ts';
import { parseArguments, type ParsedArguments } from '../parse-options.ts';
import { UsageError } from '../usage.ts';

export async function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.doctor);
  const isJson = parsed.values['json'] === true;
  const timeoutMs = integerOption(parsed, 'timeout');
  const report = await testConnection({
    runtime: nodeRuntime(),
    settings: parseConnectionSettings(parsed),
    ...(timeoutMs === undefined ? {} : { timeoutMs }),
    ...(isJson ? {} : { onStep: (step) => console.log(stepText(step)) }),
  });
  console.log(isJson ? JSON.stringify(report) : verdictText(report));
  return report.ok ? 0 : 1;
}

/**
 * Builds the connection settings from the command line. Throws UsageError for invalid options, or ClusterError for an
 * invalid address.
 */
export function parseConnectionSettings(
  parsed: ParsedArguments,
): ConnectionSettings & { readonly credentials: PasswordCredentials | null } {
  const bootstrap = stringOption(parsed, 'bootstrap');
  if (bootstrap === undefined) throw new UsageError('doctor needs --bootstrap host:port');
  const user = stringOption(parsed, 'user');
  const files = ['ca', 'cert', 'key'].filter((name) => stringOption(parsed, name) !== undefined);
  const meant = `${user === undefined ? '' : 'SASL_'}${files.length > 0 ? 'SSL' : 'PLAINTEXT'}`;
  const given = stringOption(parsed, 'protocol') ?? meant;
  const protocol = securityProtocols.find((each) => each === given);
  if (protocol === undefined) throw new UsageError(`--protocol must be one of ${securityProtocols.join(', ')}`);
  if (!usesTls(protocol) && files.length > 0)
    throw new UsageError(`--${files[0] ?? ''} needs --protocol SSL or SASL_SSL`);
  if (usesSasl(protocol) !== (user !== undefined)) {
    throw new UsageError(user === undefined ? `${protocol} needs --user` : '--user needs SASL_PLAINTEXT or SASL_SSL');
  }
  if ((stringOption(parsed, 'cert') === undefined) !== (stringOption(parsed, 'key') === undefined)) {
    throw new UsageError('--cert and --key must be given together');
  }
  return {
    bootstrap: parseBootstrap(bootstrap),
    protocol,
    credentials: user === undefined ? null : credentialsOf(parsed, user),
    tls: usesTls(protocol)
      ? {
          trusted: fromFile(parsed, 'ca', certificatesToPem),
          certificateChain: fromFile(parsed, 'cert', certificatesToPem),
          privateKey: fromFile(parsed, 'key', privateKeyToPem),
        }
      : null,
  };
}

/** The password comes from a file or the environment, because other accounts can read the command line. */
function credentialsOf(parsed: ParsedArguments, user: string): PasswordCredentials {
  const given = stringOption(parsed, 'mechanism') ?? 'SCRAM-SHA-512';
  const mechanism = passwordMechanisms.find((each) => each === given);
  if (mechanism === undefined) throw new UsageError(`--mechanism must be one of ${passwordMechanisms.join(', ')}`);
  const password =
    fromFile(parsed, 'password-file', textOfFile)?.replace(/\r?\n$/, '') ?? process.env['HIGHWATER_PASSWORD'];
  if (password === undefined) throw new UsageError('--user needs --password-file FILE, or $HIGHWATER_PASSWORD');
  return { mechanism, user, password };
}

function fromFile(
  parsed: ParsedArguments,
  name: string,
  read: (bytes: Uint8Array, file: string) => string,
): string | null {
  const file = stringOption(parsed, name);
  if (file === undefined) return null;
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    throw new UsageError(`--${name}: ${errorMessage(error)}`);
  }
  return read(bytes, file);
}

function stepText({ stage, target, outcome, tookMs, message, advice, fixes }: ConnectionStep): string {
  const head = `${outcome === 'ok' ? 'ok    ' : 'FAILED'}  ${stage.padEnd(12)}  ${target.padEnd(22)}  ${String(Math.round(tookMs)).padStart(5)} ms  ${message}`;
  const below = [
    ...(advice === null ? [] : [`        ${advice}`]),
    ...fixes.flatMap(({ where, line }) => [`        ${where}:`, `          ${line}`]),
  ];
  return [head, ...below].join('\n');
}

function verdictText({ ok, brokers, clusterId, steps }: ConnectionReport): string {
  if (ok) return `\nClients with these settings can use cluster ${clusterId ?? 'without an id'}.`;
  if (brokers.length === 0) return `\n${noBrokersFoundText(steps)}`;
  const lost = brokers.filter(({ reachable }) => !reachable).map(({ id }) => id);
  return `\nClients connect and then hang. Not reachable from here: broker ${lost.join(', ')}.`;
}
