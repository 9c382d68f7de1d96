// `highwater reset`: empties a running local cluster, and applies its project file and seeds again.

import { describeClean, listUnlistedTopics, summarizeClean } from '../../../main/contract/clean-views.ts';
import { capitalize, formatList } from '../../../main/core/text/format.ts';
import { commands } from '../command-table.ts';
import { confirmChange, createStdioConsole, printResult } from '../console.ts';
import { parseArguments } from '../parse-options.ts';
import { completeOperation, sendRequestToRunningCluster } from '../running.ts';
import { selectProjectCluster } from '../target/project-cluster.ts';
import { UsageError } from '../usage.ts';

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.reset);
  const target = selectProjectCluster('reset', parsed);
  const preview = await sendRequestToRunningCluster(target.dataDir, 'cluster.previewClean', {});
  const deletesUnlisted = parsed.values['delete-unlisted'] === true;
  if (deletesUnlisted && preview.file === null)
    throw new UsageError(`--delete-unlisted needs a project file, and the cluster ${target.name} has none`);
  const unlisted = listUnlistedTopics(preview).map(({ topic }) => topic);
  const fate = deletesUnlisted ? 'deleted' : 'emptied (--delete-unlisted deletes them)';
  const text = [
    `Cluster: ${target.label}`,
    ...(preview.file === null ? [] : [`Project file: ${preview.file}`]),
    ...describeClean(preview),
    ...(unlisted.length === 0
      ? []
      : [`These topics are not in the file, and will be ${fate}: ${formatList(unlisted)}.`]),
    ...preview.risks.map((risk) => `Warning: ${risk}`),
  ].join('\n');
  const cluster = { name: target.name, dataDir: target.dataDir };
  const json = { cluster, ...preview, token: undefined };
  if (!(await confirmChange(io, parsed, target, { text, json, question: `Reset ${target.name}?` }))) return 0;
  const input = { token: preview.token, deletedTopics: deletesUnlisted ? unlisted : [] };
  await completeOperation('clean', sendRequestToRunningCluster(target.dataDir, 'cluster.clean', input), (result) => {
    const lines = [`${summarizeClean(result)}.`, ...result.changes.map((change) => `${capitalize(change)}.`)];
    printResult(io, parsed, { cluster, ...result }, lines.join('\n'));
    for (const warning of result.warnings) io.note(`highwater: warning: ${warning}`);
  });
  return 0;
}
