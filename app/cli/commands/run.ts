// `highwater run -- COMMAND`: runs a command, such as a test suite, beside a temporary cluster, and exits with its code.
// Standard input and output belong to the command, so everything here is printed on standard error.

import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { isatty } from 'node:tty';
import { FreePortAllocator } from '../../../main/cluster/supervisor/free-ports.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { plural } from '../../../main/core/text/format.ts';
import { usesRegistryPlaceholder } from '../../../main/drills/program-under-test/placeholders.ts';
import { systemErrorCode } from '../../../main/runtime/node/disk-errors.ts';
import { runInForeground, type ForegroundExit } from '../../../main/runtime/node/foreground-program.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { confirmOnTerminal } from '../confirm-risks.ts';
import { createStdioConsole } from '../console.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { pairsOption, rejectCombinedOptions, resolveDataDir, resolveWorkspacesDir } from '../options.ts';
import { quotePath } from '../output/quote-path.ts';
import { escapeToOneLine } from '../output/terminal.ts';
import { watchParentExit } from '../parent-watch.ts';
import { parseArguments, splitOffCommand } from '../parse-options.ts';
import { startClusterProcess, type ReadyCluster } from '../run/cluster-process.ts';
import { bindCommandToCluster, type UserCommand } from '../run/environment.ts';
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
  rejectCombinedOptions(parsed, 'keep', 'ephemeral');
  const user = { command, env: pairsOption('env', parsed.values.env) };
  await confirmStart(parsed);
  const parentExit = new AbortController();
  if (parsed.values['with-parent'] === true) watchParentExit(() => parentExit.abort());
  const cluster = startClusterProcess(listUpArguments(parsed, user));
  const ready = await cluster.ready;
  if (ready === null || parentExit.signal.aborted) return (await cluster.stop()) || 1;
  let exit: ForegroundExit;
  let clusterExitCode: number;
  try {
    if (parsed.values.json === true) console.error(JSON.stringify(ready));
    else if (ready.uiUrl !== null) console.error(`highwater: the app is at ${ready.uiUrl}`);
    exit = await runOnCluster(user, ready, parentExit.signal);
  } finally {
    clusterExitCode = await cluster.stop();
  }
  if (clusterExitCode !== 0) console.error('highwater: the cluster did not shut down cleanly');
  if (parsed.values.keep === true)
    console.error(
      `highwater: the data is kept; open it with: highwater app --no-demo --data ${quotePath(ready.dataDir)}`,
    );
  // A shell ends its own loop or script after Ctrl-C only if the command has died of that signal.
  if (exit.signal === 'SIGINT') process.kill(process.pid, exit.signal);
  return exit.signal === null ? (exit.code ?? 1) : exitCodes.signalBase + constants.signals[exit.signal];
}

/** The cluster's own process has no terminal, so it cannot ask about the risks. */
async function confirmStart(parsed: ArgumentsOf<'run'>): Promise<void> {
  const { file, data, ephemeral, engine } = parsed.values;
  if ((!file && data === undefined) || !isatty(0)) return;
  // These modules are imported late, because most runs have nothing to review.
  const { readProject } = await import('../../../main/project/read-project.ts');
  const { requireSameRisks, reviewCluster } = await import('../review-risks.ts');
  const dataDir = data === undefined || ephemeral ? null : resolveDataDir(parsed);
  const project = file ? readProject(nodeRuntime().disk, file) : null;
  const reviewRisks = () => reviewCluster(dataDir, project, engine);
  const review = await reviewRisks();
  const confirm = confirmOnTerminal(createStdioConsole(), 'cluster', parsed.values);
  if (review.risks.length === 0 || !(await confirm(review.risks))) return;
  requireSameRisks(review, await reviewRisks());
  review.save(true);
}

function listUpArguments(parsed: ArgumentsOf<'run'>, user: UserCommand): string[] {
  const { env: _env, keep, json: _json, 'with-parent': _withParent, ...given } = parsed.values;
  const data = given.data === undefined ? keep && newSavedClusterPath() : resolveDataDir(parsed);
  // An existing cluster keeps its ports, which its other clients rely on.
  const isNew = data === undefined || !existsSync(join(data, 'highwater', 'cluster.json'));
  const values = {
    ...(isNew && { port: '0' }),
    ...(usesRegistryPlaceholder(user) && { 'schema-registry': true }),
    ...given,
    ...(data === undefined ? { ephemeral: true } : { data }),
  };
  return Object.entries(values).flatMap(([name, value]) =>
    [value].flat().map((each) => (typeof each === 'boolean' ? `--${name}` : `--${name}=${each}`)),
  );
}

/** Returns a path such as `~/.highwater/run-20261229-143005-4711`, where the app lists the cluster. */
function newSavedClusterPath(): string {
  const time = new Date().toISOString().slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');
  return join(resolveWorkspacesDir(), `run-${time}-${process.pid}`);
}

async function runOnCluster(user: UserCommand, cluster: ReadyCluster, abort: AbortSignal): Promise<ForegroundExit> {
  const ports = new FreePortAllocator(nodeRuntime());
  const [freePort = 0] = await ports.allocate(1);
  const { command, env } = bindCommandToCluster(user, cluster, freePort);
  await sendRequestToRunningCluster(cluster.dataDir, 'clients.problems', { isFinal: false });
  try {
    const exit = await runInForeground(command, env, abort);
    const failure = exit.signal === null ? `exited with ${exit.code}` : `was ended by ${exit.signal}`;
    if (exit.code !== 0 && exit.signal !== 'SIGINT') await printProblems(cluster, `the command ${failure}`);
    else if (exit.code === 0) await warnIfUnused(cluster);
    return exit;
  } catch (error) {
    const isMissing = systemErrorCode(error) === 'ENOENT';
    console.error(`highwater: ${command[0]} ${isMissing ? 'was not found' : `cannot be run: ${errorMessage(error)}`}`);
    return { code: isMissing ? exitCodes.notFound : exitCodes.notExecutable, signal: null };
  } finally {
    await ports.close();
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
