// `highwater probe`: runs a user's program against a temporary cluster and injects faults while the program's requests
// are in flight. Exits with 0 if the program kept the expected delivery guarantee, 1 if it broke the guarantee, 2 for a
// usage error, and 3 if the result is inconclusive.

import { deliveryGuarantees } from '../../../main/contract/probe-views.ts';
import { recordIdKinds } from '../../../main/contract/program-settings.ts';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { choosePartitionCount, runProbeOnFreshCluster } from '../../../main/host/run-probe.ts';
import { generateDrillForFirstBug } from '../../../main/probe/generate-drill.ts';
import {
  createProgramPlan,
  findPlanProblems,
  type ProgramPlan,
} from '../../../main/drills/program-under-test/program-plan.ts';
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
import { UsageError } from '../usage.ts';
import { confirmReview, reviewCluster } from '../review-risks.ts';

const exitCodes = { passed: 0, broken: 1, undecided: 3 } as const;
const defaultDuration = '5m';
const optionNames: Readonly<Record<string, string>> = { from: 'in', to: 'out', headers: 'header' };

export async function run(args: string[]): Promise<number> {
  const { own, command } = splitOffCommand(args, commands.probe);
  const parsed = parseArguments(own, commands.probe);
  const plan = planOf(parsed, command);
  const promise = deliveryGuarantees.find((each) => each === (parsed.values.expect ?? 'at-least-once'));
  if (promise === undefined) throw new UsageError(`--expect must be one of ${deliveryGuarantees.join(', ')}`);
  const partitions = choosePartitionCount(plan, integerOption(parsed, 'partitions'));
  const isJson = parsed.values.json === true;
  const confirm = confirmOnTerminal(createStdioConsole(), 'cluster', parsed.values);
  const engine = engineOption(parsed);
  const project = plan.file === null ? null : readProject(nodeRuntime().disk, plan.file);
  // A probe uses only the file's topics, schemas and seeds, so its broker settings cannot leak anything.
  await confirmReview(() => reviewCluster(null, project, engine), confirm, true);
  const controllers = integerOption(parsed, 'controllers');
  const end = listenForShutdownSignals();
  const printer = isJson ? null : new ProbePrinter(console.log, { foldsRows: parsed.values.only === undefined });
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
  });
  end.release();
  const found = generateDrillForFirstBug(report, plan, partitions);
  // Print the report before writing files, so that an unwritable path cannot lose minutes of work.
  if (printer === null) console.log(JSON.stringify(report, null, 1));
  else printer.printReport(report);
  const [save, html] = [parsed.values.save, parsed.values.report];
  if (save !== undefined && found !== null) writeFile(save, found);
  if (html !== undefined) writeFile(html, renderProbeReportHtml(report));
  const failsStrictly = parsed.values.strict === true && report.warnings.length > 0;
  return exitCodes[failsStrictly ? 'broken' : report.outcome];
}

function planOf(parsed: ArgumentsOf<'probe'>, command: readonly string[]): ProgramPlan {
  const topics = (name: 'in' | 'out') => (parsed.values[name] ?? []).flatMap((list) => list.split(','));
  const shellOption = (name: 'check' | 'verify' | 'reset' | 'send'): readonly string[] | undefined => {
    const line = parsed.values[name];
    return line === undefined ? undefined : shellCommand(line);
  };
  const ids = recordIdKinds.find((each) => each === (parsed.values.ids ?? 'text'));
  if (ids === undefined) throw new UsageError(`--ids must be one of ${recordIdKinds.join(', ')}`);
  const plan = createProgramPlan('program', {
    command,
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
  });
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
