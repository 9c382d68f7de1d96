// `highwater drill services`: takes the user's own services through the failures of brokers, and prints a verdict for each.
// It drills a running cluster, or runs a command on a temporary one. Only the result goes to standard output.

import { ClusterError } from '../../main/cluster/cluster-error.ts';
import type { SupervisorConnection } from '../../main/cluster/supervisor/control-client.ts';
import type { InputOf } from '../../main/contract/contract.ts';
import { canLoseRecords, type ComparedDrill, type ServiceDrillPlan } from '../../main/contract/service-drill.ts';
import { runInBackground } from '../../main/runtime/node/background-program.ts';
import { describeDrill, describePlan } from '../../main/service-drill/common/headline.ts';
import { renderReport, summarizeDrill } from '../../main/service-drill/common/reports.ts';
import { interruptDrill, judgeDrill } from '../../main/service-drill/common/verdict.ts';
import { commands, serviceDrillOptions } from './command-table.ts';
import { confirmChange, createStdioConsole, printResult, type CommandConsole } from './console.ts';
import { durationOption } from './duration-option.ts';
import { listenForShutdownSignals } from './end-signal.ts';
import { formatServiceDrill } from './output/service-drill.ts';
import { escapeToOneLine } from './output/terminal.ts';
import { writeFile } from './output/write-file.ts';
import { parseArguments, splitOffCommand, type OptionValues, type ParsedArguments } from './parse-options.ts';
import { describeStartError, withTemporaryCluster, type CommandSetting } from './run/temporary-cluster.ts';
import { connectToRunningCluster } from './running.ts';
import { selectProjectCluster } from './target/project-cluster.ts';
import { UsageError } from './usage.ts';

const options = { ...commands.run.options, ...serviceDrillOptions };
type Arguments = ParsedArguments<OptionValues<typeof options>>;
type Criteria = InputOf<'serviceDrill.start'>;

const exitCodes = { passed: 0, failed: 1, undecided: 3 };

export async function drillServices(args: string[], io = createStdioConsole()): Promise<number> {
  const { own, command } = splitOffCommand(args, { options });
  const parsed = parseArguments(own, { options, takesArguments: true });
  if (parsed.positionals.length > 0)
    throw new UsageError(
      `unexpected argument "${parsed.positionals[0]}"; repeat --service for each name, and put a command after "--"`,
    );
  if (args.includes('--') && !command[0]) throw new UsageError('drill services needs a command after "--"');
  const maxWaitMs = durationOption(parsed, 'max-wait');
  const criteria = {
    names: [...(parsed.values.service ?? [])],
    unchecked: [...(parsed.values.unchecked ?? [])],
    isStrict: parsed.values.strict === true,
    ...(maxWaitMs !== undefined && { maxWaitMs }),
  };
  try {
    if (command.length > 0) return await drillCommand(parsed, command, criteria, io);
    return await drillRunningCluster(parsed, criteria, io);
  } catch (error) {
    // The usual code of an error, 1, would mean that a service has failed.
    if (!(error instanceof ClusterError)) throw error;
    io.note(`highwater: ${error.message}${error.advice === null ? '' : `\n  ${error.advice}`}`);
    return exitCodes.undecided;
  }
}

async function drillRunningCluster(parsed: Arguments, criteria: Criteria, io: CommandConsole): Promise<number> {
  const ofCommand = Object.keys(parsed.values).find((name) => !(name in serviceDrillOptions));
  if (ofCommand !== undefined)
    throw new UsageError(`--${ofCommand} sets up a temporary cluster, so it needs a command, as in: -- ./start.sh`);
  const { cluster, data } = parsed.values;
  const selection = { ...(cluster !== undefined && { cluster }), ...(data !== undefined && { data }) };
  const target = selectProjectCluster('drill services', { values: selection, positionals: [] });
  const connection = await connectToRunningCluster(target.dataDir);
  try {
    const plan = await connection.request('serviceDrill.plan', { names: criteria.names });
    io.note(`Cluster: ${escapeToOneLine(target.label)}`);
    if (plan.obstacles.length > 0) return report(refuse(plan), parsed, io);
    const { summary, risk } = describePlan(plan);
    const text = [summary, risk ?? []].flat().map(escapeToOneLine).join('\n');
    await confirmChange(io, parsed, target, { text, json: {}, question: `Drill the services of ${target.name}?` });
    const confirmed = plan.drill.services.filter(canLoseRecords).map(({ name }) => name);
    return report(await follow(connection, { ...criteria, ...(!parsed.values.yes && { confirmed }) }, io), parsed, io);
  } finally {
    connection.close();
  }
}

async function drillCommand(
  parsed: Arguments,
  command: readonly string[],
  criteria: Criteria,
  io: CommandConsole,
): Promise<number> {
  const {
    service: _service,
    'max-wait': _maxWait,
    strict: _strict,
    unchecked: _unchecked,
    report: _report,
    junit: _junit,
    ...others
  } = parsed.values;
  const { json: _json, cluster, ...ofRun } = others;
  if (cluster !== undefined)
    throw new UsageError('a command runs on a temporary cluster, so --cluster cannot be used with it');
  const outcome = await withTemporaryCluster({ values: ofRun, positionals: [] }, command, (setting) =>
    runCommand(setting, criteria, io),
  );
  if ('result' in outcome) return report(outcome.result, parsed, io);
  return outcome.exitCode === 2 ? outcome.exitCode : exitCodes.undecided;
}

/** A command that fails during a failure may be the service itself, so the drill continues and judges it. */
async function runCommand(setting: CommandSetting, criteria: Criteria, io: CommandConsole): Promise<ComparedDrill> {
  const { cluster, command, env, parentExit } = setting;
  const connection = await connectToRunningCluster(cluster.dataDir);
  const plan = await connection.request('serviceDrill.plan', { names: criteria.names });
  if (plan.obstacles.length > 0) return refuse(plan);
  const program = runInBackground(command, env);
  let failure: string | null = null;
  void program.exited.then(
    ({ code, signal }) => {
      if (code !== 0) failure = `The command ${signal === null ? `exited with ${code}` : `was ended by ${signal}`}.`;
    },
    (error: unknown) => (failure = `The command ${describeStartError(command, error)}.`),
  );
  const mustStop = ({ drill }: ComparedDrill): boolean =>
    parentExit.aborted || (failure !== null && drill.phase === 'waiting');
  try {
    const { drill, previous } = await follow(connection, criteria, io, mustStop);
    const problem = drill.failures.length === 0 ? (failure ?? drill.problem) : (drill.problem ?? failure);
    return { drill: { ...drill, problem }, previous };
  } finally {
    connection.close();
    await program.end();
  }
}

const refuse = ({ drill, obstacles }: ServiceDrillPlan): ComparedDrill => ({
  drill: interruptDrill(drill, obstacles.join(' ')),
  previous: null,
});

const stopPollMs = 200;

/** Starts the drill, prints its progress, and returns its end. A signal stops it, and waits for the repair. */
async function follow(
  connection: SupervisorConnection,
  criteria: Criteria,
  io: CommandConsole,
  mustStop: (drill: ComparedDrill) => boolean = () => false,
): Promise<ComparedDrill> {
  const signals = listenForShutdownSignals();
  let latest: ComparedDrill | null = null;
  let shown = '';
  const ended = new Promise<void>((resolve) => {
    void connection.closed.then(() => resolve());
    connection.subscribe('serviceDrill.progress', (compared) => {
      latest = compared;
      if (compared.drill.phase === 'over') return resolve();
      const { title, detail } = describeDrill(compared.drill);
      if (title !== shown)
        io.note(escapeToOneLine(`highwater: ${title}${compared.drill.phase === 'recovering' ? '' : ` ${detail}`}`));
      shown = title;
    });
  });
  const timer = setInterval(() => latest !== null && mustStop(latest) && signals.request(), stopPollMs);
  try {
    const started = await connection.request('serviceDrill.start', criteria);
    // If the connection has closed, the drill has ended with its cluster.
    void signals.whenRequested.then(() => connection.request('serviceDrill.stop', {})).catch(() => undefined);
    await ended;
    const { drill, previous } = latest ?? started;
    return {
      drill: drill.phase === 'over' ? drill : interruptDrill(drill, 'The cluster ended during the drill.'),
      previous,
    };
  } finally {
    clearInterval(timer);
    signals.release();
  }
}

/** The verdict comes first, so that the user sees it even if a file cannot be written. */
function report(compared: ComparedDrill, parsed: Arguments, io: CommandConsole): number {
  printResult(io, parsed, summarizeDrill(compared.drill), formatServiceDrill(compared));
  if (parsed.values.report !== undefined) writeFile(parsed.values.report, renderReport(compared, 'html').text);
  if (parsed.values.junit !== undefined) writeFile(parsed.values.junit, renderReport(compared, 'junit').text);
  return exitCodes[judgeDrill(compared.drill)];
}
