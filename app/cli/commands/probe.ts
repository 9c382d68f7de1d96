// `highwater probe`: runs a user's program against a temporary cluster and injects a fault at each of its requests.
// Exits with 0 if the program kept the expected delivery guarantee, 1 if not, and 2 for a usage error.

import { errorMessage } from '../../../main/core/error-message.ts';
import { deliveryGuarantees } from '../../../main/contract/probe-views.ts';
import { compileValue } from '../../../main/cluster/messages/filter-expression.ts';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { runProbeOnFreshCluster } from '../../../main/host/run-probe.ts';
import { generateDrillForFirstFinding } from '../../../main/rehearsal/probe/found-drill.ts';
import { createProgramPlan, type ProgramPlan } from '../../../main/rehearsal/program/program-plan.ts';
import { renderProbeReportHtml } from '../../../main/rehearsal/probe/report-html.ts';
import { probeReportText, formatTrialResultLine } from '../../../main/rehearsal/probe/report-text.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { commands } from '../command-table.ts';
import { brokerScript, integerOption, stringOption, repeatedOptionValues } from '../options.ts';
import { parseArguments, type ParsedArguments } from '../parse-options.ts';
import { writeFile } from '../output/write-file.ts';
import { UsageError } from '../usage.ts';

const forDefault = '5m';
const partitionsDefault = 2;

export async function run(args: string[]): Promise<number> {
  const border = args.indexOf('--');
  const parsed = parseArguments(border < 0 ? args : args.slice(0, border), commands.probe);
  const plan = planOf(parsed, border < 0 ? [] : args.slice(border + 1));
  const promise = deliveryGuarantees.find((each) => each === (stringOption(parsed, 'expect') ?? 'at-least-once'));
  if (promise === undefined) throw new UsageError(`--expect must be one of ${deliveryGuarantees.join(', ')}`);
  const partitions = integerOption(parsed, 'partitions') ?? partitionsDefault;
  const isJson = parsed.values['json'] === true;
  const end = listenForShutdownSignals();
  const report = await runProbeOnFreshCluster({
    plan,
    promise,
    forMs: durationMs(stringOption(parsed, 'for') ?? forDefault),
    only: stringOption(parsed, 'only') ?? null,
    partitions,
    dataDir: makeTemporaryDirectory('highwater-probe-'),
    brokerScript,
    onStart: (probe) => void end.whenRequested.then(() => probe.abort()),
    ...(isJson ? {} : { onResult: (result) => console.log(formatTrialResultLine(result)) }),
    ...(parsed.values['output'] === true
      ? { onOutput: (instance, line) => console.error(`${instance}: ${line}`) }
      : {}),
  });
  end.release();
  const found = generateDrillForFirstFinding(report, plan, partitions);
  // Print the report before writing files, so that an unwritable path cannot lose minutes of work.
  console.log(isJson ? JSON.stringify(report, null, 1) : `\n${probeReportText(report)}`);
  const [save, html] = [stringOption(parsed, 'save'), stringOption(parsed, 'report')];
  if (save !== undefined && found !== null) writeFile(save, found);
  if (html !== undefined) writeFile(html, renderProbeReportHtml(report));
  return report.passed ? 0 : 1;
}

function planOf(parsed: ParsedArguments, command: readonly string[]): ProgramPlan {
  const from = stringOption(parsed, 'in');
  const to = stringOption(parsed, 'out');
  const check = stringOption(parsed, 'check');
  if (from === undefined) throw new UsageError('probe needs --in TOPIC: the topic that the program reads');
  if (to === undefined && check === undefined) throw new UsageError('probe needs --out TOPIC, or --check COMMAND');
  if (from === to) throw new UsageError('--in and --out must be different topics');
  if (command.length === 0) throw new UsageError('probe needs the command of the program after "--"');
  const match = stringOption(parsed, 'match');
  if (match !== undefined) requireExpression(match);
  return createProgramPlan('program', {
    command,
    env: environment(repeatedOptionValues(parsed, 'env')),
    from,
    to: stringOption(parsed, 'out'),
    match,
    check: check === undefined ? undefined : shell(check),
    record: stringOption(parsed, 'record'),
    ready: stringOption(parsed, 'ready'),
  });
}

function requireExpression(match: string): void {
  try {
    compileValue(match);
  } catch (error) {
    throw new UsageError(`--match: ${errorMessage(error)}`);
  }
}

/** Wraps a command line so that the system shell runs it. */
function shell(command: string): readonly string[] {
  return process.platform === 'win32' ? ['cmd.exe', '/d', '/s', '/c', command] : ['/bin/sh', '-c', command];
}

function environment(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const equals = pair.indexOf('=');
      if (equals < 1) throw new UsageError(`--env needs name=value, not "${pair}"`);
      return [pair.slice(0, equals), pair.slice(equals + 1)];
    }),
  );
}

function durationMs(value: string): number {
  const [, count, unit] = /^(\d+)(s|m)$/.exec(value) ?? [];
  if (count === undefined) throw new UsageError(`--for must be like 90s or 5m, not "${value}"`);
  return Number(count) * (unit === 'm' ? 60_000 : 1000);
}
