// `highwater cluster`: lists the clusters and connections that `--cluster` can name, accepts one, or compares two.

import { formatCell } from '../admin/view-gaps.ts';
import { parseSubcommand } from '../command-definition.ts';
import { commands } from '../command-table.ts';
import { printResult, createStdioConsole } from '../console.ts';
import { formatTable } from '../output/table.ts';
import { summarizeSavedCluster, listSavedClusters } from '../target/saved-clusters.ts';

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const { subcommand, parsed } = parseSubcommand('cluster', commands.cluster, args);
  if (subcommand === 'compare') return (await import('../admin/compare-clusters.ts')).runCompareCommand(parsed, io);
  if (subcommand === 'accept') return (await import('../admin/accept-cluster.ts')).runAcceptCommand(parsed, io);
  const { clusters, damaged } = listSavedClusters();
  const summaries = clusters.map(summarizeSavedCluster);
  const rows = summaries.map(({ name, kind, state, environment, readOnly, bootstrap, dataDir, obstacle }) =>
    [name, kind, obstacle?.kind ?? state ?? `${environment}${readOnly ? ', read-only' : ''}`, bootstrap, dataDir].map(
      formatCell,
    ),
  );
  printResult(io, parsed, summaries, formatTable(['name', 'kind', 'state', 'bootstrap', 'directory'], rows));
  for (const { name, obstacle } of summaries) if (obstacle) io.note(`highwater: ${name}: ${obstacle.text}`);
  for (const { path, problem } of damaged) io.note(`highwater: ${path} cannot be read: ${problem}`);
  return damaged.length > 0 ? 1 : 0;
}
