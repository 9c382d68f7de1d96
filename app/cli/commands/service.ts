// `highwater service list|start|stop|restart|logs`: controls the services that a running cluster's project file declares.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { SupervisorConnection } from '../../../main/cluster/supervisor/control-client.ts';
import type { DeclaredService } from '../../../main/contract/declared-services.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { askAboutServices, findScriptedAnswer } from '../confirm-services.ts';
import { createStdioConsole, printResult, type CommandConsole } from '../console.ts';
import { formatServiceLine, formatServiceTable } from '../output/services.ts';
import { escapeControlCharacters } from '../output/terminal.ts';
import { parseArguments } from '../parse-options.ts';
import { consentAdvice } from '../review-risks.ts';
import { connectToRunningCluster } from '../running.ts';
import { locateClusterOfProject } from '../target/project-cluster.ts';
import { unknownSubcommandError, UsageError } from '../usage.ts';

const verbs = ['list', 'start', 'stop', 'restart', 'logs'];
const replacementAdvice = 'add --yes and --replace-containers to allow that, or run the command in a terminal';

type Context = {
  readonly connection: SupervisorConnection;
  readonly parsed: ArgumentsOf<'service'>;
  readonly io: CommandConsole;
  /** Undefined if the command names no service. */
  readonly names: string[] | undefined;
};

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.service);
  const [verb = 'list', ...given] = parsed.positionals;
  if (!verbs.includes(verb)) throw unknownSubcommandError('service', verb, verbs);
  if (verb === 'list' && given.length > 0) throw new UsageError('service list takes no name');
  if (parsed.values.follow && verb !== 'logs') throw new UsageError('--follow is an option of service logs');
  const connection = await connectToRunningCluster(locateClusterOfProject('service', parsed));
  const names = given.length === 0 ? undefined : given;
  const context = { connection, parsed, io, names };
  try {
    if (verb === 'logs') return await printLogs(context);
    if (verb === 'start' || verb === 'restart') return await start(`services.${verb}`, context);
    const request = verb === 'stop' ? connection.request('services.stop', { names }) : null;
    printServices((await (request ?? connection.request('services.list', {}))).services, context);
    return 0;
  } finally {
    connection.close();
  }
}

function printServices(all: readonly DeclaredService[], { io, parsed, names }: Context): readonly DeclaredService[] {
  const services = all.filter(({ name }) => names?.includes(name) ?? true);
  printResult(io, parsed, { services }, formatServiceTable(services));
  return services;
}

async function start(endpoint: 'services.start' | 'services.restart', context: Context): Promise<number> {
  const { connection, parsed, io, names } = context;
  let outcome = await connection.request(endpoint, { names });
  if (outcome.question !== null) {
    const { question } = outcome;
    const answer = findScriptedAnswer(question, parsed.values) ?? (await askAboutServices(io, question, parsed.values));
    if (answer === false) throw new UsageError('nothing was started: the answer was not "yes"');
    if (answer === null && question.replacesContainers)
      throw new UsageError(`nothing was started: a container of yours would be replaced; ${replacementAdvice}`);
    if (answer === null) throw new UsageError(`nothing was started: a command is not accepted yet; ${consentAdvice}`);
    outcome = await connection.request(endpoint, { names, token: question.token });
  }
  if (outcome.question !== null) {
    const message = 'nothing was started, because a command changed while the question was open';
    throw new ClusterError('RISKS_NOT_ACCEPTED', message, 'run the command again to review it');
  }
  const started = printServices(outcome.services, context).filter((each) => names !== undefined || !each.isTraffic);
  return started.length === 0 || started.some(({ problem }) => problem !== null) ? 1 : 0;
}

async function printLogs({ connection, parsed, io, names }: Context): Promise<number> {
  const { services } = await connection.request('services.list', {});
  let news = Promise.withResolvers<'printed' | 'closed'>();
  connection.subscribe('services.printed', () => news.resolve('printed'));
  void connection.closed.then(() => news.resolve('closed'));
  let after: number | undefined;
  do {
    news = Promise.withResolvers();
    const { lines, cursor, hasGap } = await connection.request('services.output', { names, after });
    if (hasGap) io.note(`highwater: ${after === undefined ? 'earlier' : 'some'} lines are no longer kept`);
    after = cursor;
    const texts = lines.map((line) => {
      const instances = services.find(({ name }) => name === line.service)?.instances ?? 1;
      return `${parsed.values.json ? JSON.stringify(line) : formatServiceLine(line, instances)}\n`;
    });
    // The next request waits for this write, so a slow reader makes lines drop out instead of piling up.
    if (!(await io.write(Buffer.from(escapeControlCharacters(texts.join('')))))) return 0;
    if (!parsed.values.follow) return 0;
  } while ((await news.promise) === 'printed');
  io.note('highwater: the cluster has stopped or restarted');
  return 0;
}
