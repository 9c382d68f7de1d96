// `highwater probe`: runs a user's program against a temporary cluster and injects faults while the program's requests
// are in flight. Exits with 0 if the program kept the expected delivery guarantee, 1 if it broke the guarantee, 2 for a
// usage error, and 3 if the result is inconclusive.

import { deliveryGuarantees, type DeliveryGuarantee } from '../../../main/contract/probe-views.ts';
import { recordIdKinds } from '../../../main/contract/program-settings.ts';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { choosePartitionCount, runProbeOnFreshCluster } from '../../../main/host/run-probe.ts';
import { generateDrillForFirstBug } from '../../../main/probe/generate-drill.ts';
import {
  createProgramPlan,
  findPlanProblems,
  type ProgramPlan,
} from '../../../main/drills/program-under-test/program-plan.ts';
import { usesRegistryPlaceholder } from '../../../main/drills/program-under-test/placeholders.ts';
import { renderProbeReportHtml } from '../../../main/probe/report-html.ts';
import { ProbePrinter } from '../../../main/probe/report-text.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { readProject } from '../../../main/project/read-project.ts';
import { confirmOnTerminal } from '../confirm-risks.ts';
import { createStdioConsole } from '../console.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { shellCommand } from '../../../main/runtime/node/spawn-command.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { brokerScript, engineOption, printEngineProgress, integerOption, pairsOption } from '../options.ts';
import { parseArguments, splitOffCommand } from '../parse-options.ts';
import { writeFile } from '../output/write-file.ts';
import { probeService, type ProbeResult } from '../probe-service.ts';
import { requireIsolatedCommand } from '../run/isolated-command.ts';
import { isClusterError, UsageError } from '../usage.ts';
import { confirmReview, reviewCluster } from '../review-risks.ts';

const exitCodes = { passed: 0, broken: 1, undecided: 3 } as const;
const defaultDuration = '5m';
const optionNames: Readonly<Record<string, string>> = { from: 'in', to: 'out', headers: 'header' };

export async function run(args: string[]): Promise<number> {
  const { own, command } = splitOffCommand(args, commands.probe);
  const parsed = parseArguments(own, commands.probe);
  const { service, json, only, save, report: html, strict } = parsed.values;
  const printer = json ? null : new ProbePrinter(console.log, { foldsRows: only === undefined });
  const result = await (service === undefined
    ? probeCommand(parsed, command, printer)
    : probeDeclared(service, parsed, command, printer));
  if (result === null) return exitCodes.undecided;
  const { report, drill } = result;
  // Print the report before writing files, so that an unwritable path cannot lose minutes of work.
  if (printer === null) console.log(JSON.stringify(report, null, 1));
  else printer.printReport(report);
  if (save !== undefined && drill !== null) writeFile(save, drill);
  if (html !== undefined) writeFile(html, renderProbeReportHtml(report));
  const failsStrictly = strict === true && report.warnings.length > 0;
  return exitCodes[failsStrictly ? 'broken' : report.outcome];
}

/** Returns null after an error, whose usual exit code would mean that the program has broken its guarantee. */
function reportOwnFailure(error: unknown): null {
  if (!isClusterError(error)) throw error;
  console.error(`highwater: ${error.message}${error.advice === null ? '' : `\n  ${error.advice}`}`);
  return null;
}

async function probeDeclared(
  name: string,
  parsed: ArgumentsOf<'probe'>,
  command: readonly string[],
  printer: ProbePrinter | null,
): Promise<ProbeResult | null> {
  if (command.length > 0)
    throw new UsageError('--service takes the command from the project file, so omit the one after "--"');
  const overrides = {
    ...readSettings(parsed),
    promise: promiseOf(parsed),
    partitions: integerOption(parsed, 'partitions'),
    forMs: durationMs(parsed.values.for ?? defaultDuration),
    only: parsed.values.only,
  };
  return probeService(name, parsed, overrides, printer).catch(reportOwnFailure);
}

async function probeCommand(
  parsed: ArgumentsOf<'probe'>,
  command: readonly string[],
  printer: ProbePrinter | null,
): Promise<ProbeResult | null> {
  if (parsed.values.cluster !== undefined || parsed.values.data !== undefined)
    throw new UsageError('--cluster and --data need --service, because a command is probed on a new cluster');
  const plan = planOf(parsed, command);
  const project = plan.file === null ? null : readProject(nodeRuntime().disk, plan.file);
  try {
    requireIsolatedCommand({
      test: 'probe',
      command,
      env: plan.env,
      firstPort: plan.port ?? 0,
      allowsExternal: parsed.values['allow-external'] === true,
      hasRegistry:
        plan.schema !== null ||
        plan.registryPort !== null ||
        project?.cluster.schemaRegistry === true ||
        usesRegistryPlaceholder(plan),
    });
  } catch (error) {
    return reportOwnFailure(error);
  }
  const promise = promiseOf(parsed);
  const partitions = choosePartitionCount(plan, integerOption(parsed, 'partitions'));
  const confirm = confirmOnTerminal(createStdioConsole(), 'cluster', parsed.values);
  const engine = engineOption(parsed);
  // A probe uses only the file's topics, schemas and seeds, so its broker settings cannot leak anything.
  await confirmReview(() => reviewCluster(null, project, engine), confirm, true);
  const controllers = integerOption(parsed, 'controllers');
  const end = listenForShutdownSignals();
  let printedEstimate: string | undefined;
  const report = await runProbeOnFreshCluster({
    plan,
    promise,
    forMs: durationMs(parsed.values.for ?? defaultDuration),
    endsOnceBroken: parsed.values.for === undefined,
    only: parsed.values.only ?? null,
    partitions,
    dataDir: makeTemporaryDirectory('highwater-probe-'),
    brokerScript,
    engine,
    controllers,
    onEngineProgress: printEngineProgress,
    onProgress: ({ estimate, warning }) => {
      if (warning !== undefined) console.error(warning);
      if (estimate !== printedEstimate) console.error(estimate);
      printedEstimate = estimate;
    },
    onStart: (probe) => void end.whenRequested.then(() => probe.abort()),
    onResult: (result) => printer?.printResult(result),
    onFindings: (findings, results) => printer?.printFindings(findings, results),
    ...(parsed.values.output === true ? { onOutput: (instance, line) => console.error(`${instance}: ${line}`) } : {}),
  }).catch(reportOwnFailure);
  end.release();
  return report && { report, drill: generateDrillForFirstBug(report, plan, partitions) };
}

function promiseOf(parsed: ArgumentsOf<'probe'>): DeliveryGuarantee {
  const promise = deliveryGuarantees.find((each) => each === (parsed.values.expect ?? 'at-least-once'));
  if (promise === undefined) throw new UsageError(`--expect must be one of ${deliveryGuarantees.join(', ')}`);
  return promise;
}

/** A setting that the command line does not give is undefined. */
function readSettings(parsed: ArgumentsOf<'probe'>) {
  const topics = (name: 'in' | 'out') => parsed.values[name]?.flatMap((list) => list.split(','));
  const shellOption = (name: 'check' | 'verify' | 'reset' | 'send'): string[] | undefined => {
    const line = parsed.values[name];
    return line === undefined ? undefined : [...shellCommand(line)];
  };
  const ids = recordIdKinds.find((each) => each === parsed.values.ids);
  if (ids !== parsed.values.ids) throw new UsageError(`--ids must be one of ${recordIdKinds.join(', ')}`);
  return {
    env: pairsOption('env', parsed.values.env),
    from: topics('in'),
    to: topics('out'),
    match: parsed.values.match,
    check: shellOption('check'),
    verify: shellOption('verify'),
    reset: shellOption('reset'),
    send: shellOption('send'),
    record: parsed.values.record,
    key: parsed.values.key,
    headers: pairsOption('header', parsed.values.header),
    ids,
    schema: parsed.values.schema,
    message: parsed.values.message,
    file: parsed.values.file,
    port: portOption(parsed, 'port'),
    registryPort: portOption(parsed, 'registry-port'),
    ready: parsed.values.ready,
  };
}

function planOf(parsed: ArgumentsOf<'probe'>, command: readonly string[]): ProgramPlan {
  const plan = createProgramPlan('program', { command, ...readSettings(parsed) });
  const [problem] = findPlanProblems(plan, (setting) => `--${optionNames[setting] ?? setting}`);
  if (problem !== undefined) throw new UsageError(problem.message);
  if (command.length === 0) throw new UsageError('probe needs the command of the program after "--"');
  return plan;
}

function portOption(parsed: ArgumentsOf<'probe'>, name: 'port' | 'registry-port'): number | undefined {
  const port = integerOption(parsed, name);
  if (port === undefined || (port >= 1 && port <= 65_535)) return port;
  throw new UsageError(`--${name} must be from 1 to 65535, not ${port}`);
}

function durationMs(value: string): number {
  const [, count, unit] = /^(\d+)(s|m)$/.exec(value) ?? [];
  if (count === undefined) throw new UsageError(`--for must be like 90s or 5m, not "${value}"`);
  return Number(count) * (unit === 'm' ? 60_000 : 1000);
}
