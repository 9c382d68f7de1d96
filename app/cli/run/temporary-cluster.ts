// Provides the cluster of `highwater run` and of a temporary `highwater drill services`, and removes it afterwards.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isatty } from 'node:tty';
import { FreePortAllocator } from '../../../main/cluster/supervisor/free-ports.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { usesRegistryPlaceholder } from '../../../main/drills/program-under-test/placeholders.ts';
import { systemErrorCode } from '../../../main/runtime/node/disk-errors.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { confirmOnTerminal } from '../confirm-risks.ts';
import { createStdioConsole } from '../console.ts';
import { pairsOption, rejectCombinedOptions, resolveDataDir, resolveWorkspacesDir } from '../options.ts';
import { quotePath } from '../output/quote-path.ts';
import { watchParentExit } from '../parent-watch.ts';
import { drillArgument, growProjectArgument, startClusterProcess, type ReadyCluster } from './cluster-process.ts';
import { bindCommandToCluster, type UserCommand } from './environment.ts';

export type CommandSetting = ReturnType<typeof bindCommandToCluster> & {
  readonly cluster: ReadyCluster;
  /** It is aborted if `--with-parent` was given and the parent process has ended. */
  readonly parentExit: AbortSignal;
};

/** Calls `use` while the cluster runs. If the cluster does not start, it returns the exit code of the cluster's process instead. */
export async function withTemporaryCluster<Result>(
  parsed: ArgumentsOf<'run'>,
  command: readonly string[],
  use: (setting: CommandSetting) => Promise<Result>,
  { growsProject = false, isForDrill = false } = {},
): Promise<{ readonly result: Result } | { readonly exitCode: number }> {
  rejectCombinedOptions(parsed, 'keep', 'ephemeral');
  const user = { command, env: pairsOption('env', parsed.values.env) };
  await confirmStart(parsed);
  const parentExit = new AbortController();
  if (parsed.values['with-parent'] === true) watchParentExit(() => parentExit.abort());
  const clusterProcess = startClusterProcess([
    ...(growsProject ? [growProjectArgument] : []),
    ...(isForDrill ? [drillArgument] : []),
    ...listUpArguments(parsed, user),
  ]);
  const cluster = await clusterProcess.ready;
  if (cluster === null || parentExit.signal.aborted) return { exitCode: (await clusterProcess.stop()) || 1 };
  const ports = new FreePortAllocator(nodeRuntime());
  let result: Result;
  let clusterExitCode: number;
  try {
    if (parsed.values.json === true) console.error(JSON.stringify(cluster));
    else if (cluster.uiUrl !== null) console.error(`highwater: the app is at ${cluster.uiUrl}`);
    const [freePort = 0] = await ports.allocate(1);
    result = await use({ ...bindCommandToCluster(user, cluster, freePort), cluster, parentExit: parentExit.signal });
  } finally {
    await ports.close();
    clusterExitCode = await clusterProcess.stop();
  }
  if (clusterExitCode !== 0) console.error('highwater: the cluster did not shut down cleanly');
  if (parsed.values.keep === true)
    console.error(
      `highwater: the data is kept; open it with: highwater app --no-demo --data ${quotePath(cluster.dataDir)}`,
    );
  return { result };
}

export const isCommandMissing = (error: unknown): boolean => systemErrorCode(error) === 'ENOENT';

/** Returns a clause such as "./start.sh was not found". */
export const describeStartError = ([program]: readonly string[], error: unknown): string =>
  `${program} ${isCommandMissing(error) ? 'was not found' : `cannot be run: ${errorMessage(error)}`}`;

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
    ...(given.services === undefined && { 'no-services': true }),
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
