// `highwater run -- COMMAND`: runs a command, such as a test suite, beside a temporary cluster, and exits with its code.
// Standard input and output belong to the command, so everything here is printed on standard error.

import { constants } from 'node:os';
import { errorMessage } from '../../../main/core/error-message.ts';
import { plural } from '../../../main/core/text/format.ts';
import { runInForeground, type ForegroundExit } from '../../../main/runtime/node/foreground-program.ts';
import { commands } from '../command-table.ts';
import { escapeToOneLine } from '../output/terminal.ts';
import { parseArguments, splitOffCommand } from '../parse-options.ts';
import type { ReadyCluster } from '../run/cluster-process.ts';
import {
  describeStartError,
  isCommandMissing,
  withTemporaryCluster,
  type CommandSetting,
} from '../run/temporary-cluster.ts';
import { sendRequestToRunningCluster } from '../running.ts';
import { UsageError } from '../usage.ts';

const shownProblemsMax = 6;
const noClientWarning =
  'highwater: no Kafka client connected to this cluster, apart from Highwater’s own. If the command uses Kafka, ' +
  'check whether an address in its code or configuration sent it to another cluster.';
/** The exit codes that shells use. */
const exitCodes = { notExecutable: 126, notFound: 127, signalBase: 128 };

export async function run(args: string[]): Promise<number> {
  const { own, command } = splitOffCommand(args, commands.run);
  const parsed = parseArguments(own, { ...commands.run, takesArguments: true });
  if (!command[0] || parsed.positionals.length > 0)
    throw new UsageError('run needs a command after "--", as in: highwater run -- mvn test');
  const outcome = await withTemporaryCluster(parsed, command, runOnCluster);
  if ('exitCode' in outcome) return outcome.exitCode;
  const exit = outcome.result;
  // A shell ends its own loop or script after Ctrl-C only if the command has died of that signal.
  if (exit.signal === 'SIGINT') process.kill(process.pid, exit.signal);
  return exit.signal === null ? (exit.code ?? 1) : exitCodes.signalBase + constants.signals[exit.signal];
}

async function runOnCluster({ cluster, command, env, parentExit }: CommandSetting): Promise<ForegroundExit> {
  await sendRequestToRunningCluster(cluster.dataDir, 'clients.problems', { isFinal: false });
  try {
    const exit = await runInForeground(command, env, parentExit);
    const failure = exit.signal === null ? `exited with ${exit.code}` : `was ended by ${exit.signal}`;
    if (exit.code !== 0 && exit.signal !== 'SIGINT') await printProblems(cluster, `the command ${failure}`);
    else if (exit.code === 0) await warnIfUnused(cluster);
    return exit;
  } catch (error) {
    console.error(`highwater: ${describeStartError(command, error)}`);
    return { code: isCommandMissing(error) ? exitCodes.notFound : exitCodes.notExecutable, signal: null };
  }
}

async function warnIfUnused({ dataDir }: ReadyCluster): Promise<void> {
  try {
    const { hadNoClient } = await sendRequestToRunningCluster(dataDir, 'clients.problems', { isFinal: false });
    if (hadNoClient) console.error(noClientWarning);
  } catch (error) {
    console.error(`highwater: whether a client connected is unknown: ${errorMessage(error)}`);
  }
}

async function printProblems({ dataDir, engine }: ReadyCluster, failure: string): Promise<void> {
  const note = (text: string): void => console.error(`highwater: ${failure}${text}`);
  try {
    const { problems, timesMs, gaps, hadNoClient } = await sendRequestToRunningCluster(dataDir, 'clients.problems', {
      isFinal: true,
    });
    if (hadNoClient) console.error(noClientWarning);
    const isApacheKafka = engine.name === 'apache-kafka';
    const caveats = [
      ...gaps.map(escapeToOneLine),
      ...(isApacheKafka
        ? ['Apache Kafka does not report skipped records, missing topics or rejected requests other than writes.']
        : []),
    ];
    const lead = ['.', ...caveats, `The brokers ${gaps.length > 0 ? 'reported' : 'saw'}`].join(' ');
    const checked = isApacheKafka
      ? 'writes that stayed rejected'
      : 'skipped records, missing topics or requests that stayed rejected';
    if (problems.length === 0) return note(`${lead} no ${checked}.`);
    note(`${lead}${problems.length > shownProblemsMax ? ` ${plural(problems.length, 'problem')}, including` : ''}:`);
    // The local time of day can be compared with the log of a test runner.
    for (const [index, problem] of problems.slice(0, shownProblemsMax).entries())
      console.error(`  ${new Date(timesMs[index] ?? NaN).toTimeString().slice(0, 8)} ${escapeToOneLine(problem)}`);
  } catch (error) {
    note(`, and what the brokers saw is unknown: ${errorMessage(error)}`);
  }
}
