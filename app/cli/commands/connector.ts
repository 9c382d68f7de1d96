// `highwater connector`: manages the connectors of Kafka Connect workers.

import { buffer } from 'node:stream/consumers';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { connectorPath } from '../../../main/cluster/connect/connect-client.ts';
import { validateConnectorName, type ConnectWorkerView } from '../../../main/contract/connect-views.ts';
import { parseConnectorConfig } from '../../../main/contract/connector-config-text.ts';
import { decodeTextFile } from '../../../main/serde/file-text.ts';
import { parseSubcommand } from '../command-definition.ts';
import { connectorCommand } from '../connector-command.ts';
import { confirmChange, printResult, createStdioConsole, type CommandConsole } from '../console.ts';
import { rejectReplacedCluster } from '../open-cluster.ts';
import { integerOption } from '../options.ts';
import { formatConnectorDetails, formatConnectors } from '../output/connectors.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { readTextFile, selectKafkaConnectTarget, type KafkaConnectTarget } from '../target/connect-target.ts';
import { UsageError } from '../usage.ts';

type Context = {
  readonly io: CommandConsole;
  readonly parsed: ArgumentsOf<'connector'>;
  readonly target: KafkaConnectTarget;
};

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const { subcommand, parsed } = parseSubcommand('connector', connectorCommand, args);
  const target = await selectKafkaConnectTarget(parsed);
  const isChange = subcommand !== 'list' && subcommand !== 'describe';
  if (target.isReadOnly && isChange) {
    const advice = 'change its settings in the app to allow changes';
    throw new ClusterError('READ_ONLY', `${target.name} is read-only: nothing was changed`, advice);
  }
  const context = { io, parsed, target };
  const [name = ''] = parsed.positionals;
  try {
    if (isChange && target.cluster !== undefined) await rejectReplacedCluster(target.cluster);
    if (subcommand === 'list') await list(context);
    else if (subcommand === 'describe') await describe(context, name);
    else if (subcommand === 'create') await create(context);
    else if (subcommand === 'restart') await restart(context, name);
    else if (subcommand === 'delete') await remove(context, name);
    else await setState(context, name, subcommand);
  } finally {
    await target.route?.close();
  }
  return 0;
}

function warnAboutWorkers(io: CommandConsole, workers: readonly ConnectWorkerView[]): void {
  for (const { url, health, problem } of workers)
    if (problem !== null) io.note(`Worker ${url} is ${health}: ${problem}`);
}

async function list({ io, parsed, target }: Context): Promise<void> {
  const overview = await target.handlers['connect.list']({});
  warnAboutWorkers(io, overview.workers);
  const { connectors } = overview;
  printResult(io, parsed, overview, connectors.length === 0 ? 'No connectors.' : formatConnectors(connectors));
}

async function describe({ io, parsed, target }: Context, name: string): Promise<void> {
  const details = await target.handlers['connect.describe']({ name });
  warnAboutWorkers(io, details.workers);
  printResult(io, parsed, details, formatConnectorDetails(details, parsed.values.trace === true));
}

async function create({ io, parsed, target }: Context): Promise<void> {
  const [file = '', givenName] = parsed.positionals;
  const read = parseConnectorConfig(file === '-' ? decodeTextFile(await buffer(io.input())) : readTextFile(file));
  if ('problem' in read) throw new UsageError(`${file === '-' ? 'standard input' : file}: ${read.problem}`);
  const name = (givenName ?? read.config['name'] ?? '').trim();
  const nameProblem = validateConnectorName(name);
  if (nameProblem !== null) throw new UsageError(nameProblem);

  const config = { ...read.config, name };
  const { fields, unknownKeys } = await target.handlers['connect.validate']({ config, existing: null });
  for (const { name: key, suggestion } of unknownKeys) {
    io.note(`The plugin does not define ${key}${suggestion === null ? '.' : `; did you mean ${suggestion}?`}`);
  }
  const errors = fields.flatMap((field) => field.errors.map((error) => `\n  ${field.name}: ${error}`));
  if (errors.length > 0)
    throw new ClusterError('INVALID_CONFIG', `the config of ${name} is invalid:${errors.join('')}`);
  if (parsed.values['dry-run'] === true) {
    return printResult(io, parsed, { dryRun: true, connector: name, unknownKeys }, `The config of ${name} is valid.`);
  }
  const stopped = parsed.values.stopped === true;
  await target.handlers['connect.create']({ name, config, stopped });
  printResult(
    io,
    parsed,
    { connector: name, action: 'create', unknownKeys },
    `Created ${name}${stopped ? ', stopped' : ''}.`,
  );
}

async function setState(context: Context, name: string, action: 'pause' | 'resume' | 'stop'): Promise<void> {
  const { io, parsed, target } = context;
  if (action !== 'resume' && (target.isProduction || parsed.values['dry-run'] === true)) {
    if (!(await confirm(context, name, action, 'It transfers no data until it is resumed.'))) return;
  }
  await target.handlers[`connect.${action}`]({ name });
  const participle = { pause: 'paused', resume: 'resumed', stop: 'stopped' }[action];
  printResult(io, parsed, { connector: name, action }, `${name} is being ${participle}.`);
}

async function restart({ io, parsed, target }: Context, name: string): Promise<void> {
  const task = integerOption(parsed, 'task');
  const isAll = parsed.values.all === true;
  if (isAll && task !== undefined) throw new UsageError('--all and --task cannot be used together');
  const { restarting } = await target.handlers['connect.restart']({ name, scope: task ?? (isAll ? 'all' : 'failed') });
  const restartScope =
    task === undefined ? (isAll ? `${name} and its tasks` : `the failed parts of ${name}`) : `task ${task} of ${name}`;
  const text =
    restarting === 0 && !isAll
      ? `No part of ${name} has failed. --all restarts everything.`
      : `Restarting ${restartScope}.`;
  printResult(io, parsed, { connector: name, action: 'restart', restarting }, text);
}

async function remove(context: Context, name: string): Promise<void> {
  const { io, parsed, target } = context;
  const withOffsets = parsed.values['with-offsets'] === true;
  const effect = withOffsets
    ? 'Its config and its offsets are deleted. Its topics are kept.'
    : 'Its config is deleted. Its topics and offsets are kept.';
  if (!(await confirm(context, name, 'delete', effect))) return;
  await target.handlers['connect.delete']({ name, withOffsets });
  printResult(io, parsed, { connector: name, action: 'delete', withOffsets }, `Deleted ${name}.`);
}

async function confirm(
  { io, parsed, target }: Context,
  name: string,
  action: string,
  effect: string,
): Promise<boolean> {
  // Validate the name before prompting the user. This call throws for names such as `..`, which cannot be used in a
  // REST path.
  connectorPath(name);
  const { state } = (await target.handlers['connect.describe']({ name })).connector;
  const clusterLabel = target.isProduction ? `the production cluster ${target.name}` : target.name;
  return confirmChange(io, parsed, target, {
    text: `This will ${action} connector ${name} (${state}) on ${clusterLabel}. ${effect}`,
    json: { connector: name, action, state },
    question: `Really ${action} ${name}?`,
  });
}
