// `highwater drill services`: takes the user's own services through the failures of brokers, and prints a verdict for each.
// It drills a running cluster, or starts a temporary one with a project file's services or a command.
// Only the result goes to standard output.

import type { SupervisorConnection } from '../../main/cluster/supervisor/control-client.ts';
import type { InputOf } from '../../main/contract/contract.ts';
import { describeExternalVariables } from '../../main/contract/declared-services.ts';
import { canLoseRecords, type ComparedDrill, type ServiceDrillPlan } from '../../main/contract/service-drill.ts';
import { isInternalTopic } from '../../main/core/partitions/internal-topics.ts';
import { listWeakLines } from '../../main/project/grow-project.ts';
import type { Project } from '../../main/project/project.ts';
import { runInBackground } from '../../main/runtime/node/background-program.ts';
import { listWeakTopics } from '../../main/service-drill/cluster-fitness.ts';
import { describeCopies, describeDrill, describePlan } from '../../main/service-drill/common/headline.ts';
import { renderReport, summarizeDrill } from '../../main/service-drill/common/reports.ts';
import { interruptDrill, judgeDrill } from '../../main/service-drill/common/service-verdict.ts';
import { commands, serviceDrillOptions } from './command-table.ts';
import { confirmChange, createStdioConsole, printResult, type CommandConsole } from './console.ts';
import { durationOption } from './duration-option.ts';
import { listenForShutdownSignals } from './end-signal.ts';
import { integerOption, pairsOption } from './options.ts';
import { printError } from './output/print-error.ts';
import { formatServiceDrill } from './output/service-drill.ts';
import { escapeToOneLine } from './output/terminal.ts';
import { requireWritablePath, writeFile } from './output/write-file.ts';
import { parseArguments, splitOffCommand, type OptionValues, type ParsedArguments } from './parse-options.ts';
import { requireIsolatedCommand } from './run/isolated-command.ts';
import { planTemporaryDrill } from './run/temporary-drill.ts';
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
    ...(parsed.values['allow-external'] && { allowsExternal: true }),
  };
  requireWritablePath('report', parsed.values.report);
  requireWritablePath('junit', parsed.values.junit);
  try {
    if (command.length > 0 || parsed.values.file !== undefined)
      return await drillTemporaryCluster(parsed, command, criteria, io);
    return await drillRunningCluster(parsed, criteria, io);
  } catch (error) {
    // The usual code of an error, 1, would mean that a service has failed.
    if (error instanceof UsageError) throw error;
    printError(error);
    return exitCodes.undecided;
  }
}

async function drillRunningCluster(parsed: Arguments, criteria: Criteria, io: CommandConsole): Promise<number> {
  const ofCommand = Object.keys(parsed.values).find((name) => !(name in serviceDrillOptions));
  if (ofCommand !== undefined)
    throw new UsageError(
      `--${ofCommand} sets up a temporary cluster, so it needs --file highwater.yaml, or a command, as in: -- ./start.sh`,
    );
  const { cluster, data } = parsed.values;
  const selection = { ...(cluster !== undefined && { cluster }), ...(data !== undefined && { data }) };
  const target = selectProjectCluster('drill services', { values: selection, positionals: [] });
  const connection = await connectToRunningCluster(target.dataDir);
  try {
    const plan = await connection.request('serviceDrill.plan', { names: criteria.names });
    io.note(`Cluster: ${escapeToOneLine(target.label)}`);
    if (plan.obstacles.length > 0) return report(refuse(plan), parsed, io);
    const { summary, risk } = describePlan(plan);
    const copiesFor = parsed.values.copies ? [...(plan.readers ?? [])] : [];
    const copies = copiesFor.length > 0 ? describeCopies(copiesFor) : [];
    const text = [summary, risk ?? [], copies, plan.external ? describeExternalVariables(plan.external) : []]
      .flat()
      .map(escapeToOneLine)
      .join('\n');
    await confirmChange(io, parsed, target, { text, json: {}, question: `Drill the services of ${target.name}?` });
    const confirmed = plan.drill.services.filter(canLoseRecords).map(({ name }) => name);
    // Only the prompt confirms what the plan lists. A script needs --allow-external.
    const answered = !parsed.values.yes && { confirmed, ...(plan.external && { allowsExternal: true }) };
    return report(await follow(connection, { ...criteria, ...answered, copiesFor }, io), parsed, io);
  } finally {
    connection.close();
  }
}

async function drillTemporaryCluster(
  parsed: Arguments,
  command: readonly string[],
  criteria: Criteria,
  io: CommandConsole,
): Promise<number> {
  const {
    service: _service,
    'max-wait': _maxWait,
    strict: _strict,
    copies,
    unchecked: _unchecked,
    report: _report,
    junit: _junit,
    ...others
  } = parsed.values;
  const { json: _json, cluster, ...ofRun } = others;
  if (cluster !== undefined)
    throw new UsageError('--file or a command starts a temporary cluster, so --cluster cannot be used with it');
  const { project, values, grownFrom, growsProject, names } = planTemporaryDrill(ofRun, command, criteria);
  if (command.length > 0)
    requireIsolatedCommand({
      test: 'drill',
      command,
      hasRegistry: values['schema-registry'] === true || project?.cluster.schemaRegistry === true,
      env: pairsOption('env', values.env),
      firstPort: integerOption(parsed, 'port') ?? 0,
      brokerCount: integerOption({ values, positionals: [] }, 'brokers'),
      allowsExternal: criteria.allowsExternal === true,
    });
  // A cluster in --data is kept, together with the copies.
  const copiesFor = copies || ofRun.data === undefined ? ('all' as const) : [];
  const input = { ...criteria, names, copiesFor, ...(grownFrom !== undefined && { grownFrom }) };
  const drill = (setting: CommandSetting) => drillWithCommand(setting, input, project, io);
  const outcome = await withTemporaryCluster({ values, positionals: [] }, command, drill, {
    growsProject,
    isForDrill: true,
  });
  if ('result' in outcome) return report(outcome.result, parsed, io);
  return outcome.exitCode === 2 ? outcome.exitCode : exitCodes.undecided;
}

/** A command that fails during a failure may be the service itself, so the drill continues and judges it. */
async function drillWithCommand(
  { cluster, command, env, parentExit }: CommandSetting,
  criteria: Criteria,
  project: Project | null,
  io: CommandConsole,
): Promise<ComparedDrill> {
  const connection = await connectToRunningCluster(cluster.dataDir);
  let program: ReturnType<typeof runInBackground> | null = null;
  let failure: string | null = null;
  const mustStop = ({ drill }: ComparedDrill): boolean =>
    parentExit.aborted || (failure !== null && drill.phase === 'waiting');
  try {
    const plan = await connection.request('serviceDrill.plan', criteria);
    if (plan.obstacles.length > 0) return await addLinesToChange(refuse(plan), connection, project);
    program = command.length === 0 ? null : runInBackground(command, env);
    void program?.exited.then(
      ({ code, signal }) => {
        if (code !== 0) failure = `The command ${signal === null ? `exited with ${code}` : `was ended by ${signal}`}.`;
      },
      (error: unknown) => (failure = `The command ${describeStartError(command, error)}.`),
    );
    const { drill, previous } = await follow(connection, criteria, io, mustStop);
    const problem = drill.failures.length === 0 ? (failure ?? drill.problem) : (drill.problem ?? failure);
    return await addLinesToChange({ drill: { ...drill, problem }, previous }, connection, project);
  } finally {
    connection.close();
    await program?.end();
  }
}

/** If a drill ended early on a cluster with weak topics, its problem names the lines of the file that make them so. */
async function addLinesToChange(
  compared: ComparedDrill,
  connection: SupervisorConnection,
  project: Project | null,
): Promise<ComparedDrill> {
  const { problem, grownFrom, services } = compared.drill;
  if (problem === null || project === null || grownFrom !== undefined) return compared;
  // The cluster may have ended, which the problem then states.
  const snapshot = await connection.request('cluster.snapshot', {}).catch(() => null);
  if (snapshot === null) return compared;
  const used = new Set(services.flatMap(({ readTopics, writtenTopics }) => [...readTopics, ...writtenTopics]));
  const weak = listWeakTopics(snapshot.view).filter((topic) => used.has(topic) || isInternalTopic(topic));
  const lines = new Set(weak.flatMap((topic) => listWeakLines(project, topic)));
  return { ...compared, drill: { ...compared.drill, problem: [problem, ...lines].join(' ') } };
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
