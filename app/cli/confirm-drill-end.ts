// Asks before a command on the brokers ends a drill of the user's services.

import { drillEndWarning } from '../../main/contract/broker-actions.ts';
import type { ArgumentsOf } from './command-table.ts';
import { confirmChange, createStdioConsole } from './console.ts';
import { sendRequestToRunningCluster } from './running.ts';
import { selectDataDirOfFolder } from './target/project-cluster.ts';

/** Throws UsageError if the user declines. Without a terminal, the command warns and continues. */
export async function confirmDrillEnd(parsed: ArgumentsOf<'broker'> | ArgumentsOf<'fault'>): Promise<void> {
  const dataDir = selectDataDirOfFolder(parsed);
  const [latest] = await sendRequestToRunningCluster(dataDir, 'serviceDrill.list', {});
  if (latest === undefined || latest.phase === 'over') return;
  const preview = { text: drillEndWarning, json: {}, question: 'End the drill?', continuesInScripts: true };
  await confirmChange(createStdioConsole(), parsed, { name: dataDir }, preview);
}
