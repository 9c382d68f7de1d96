// `highwater cluster accept`: accepts an imported connection's settings, and the cluster that responds at its address.

import type { ArgumentsOf } from '../command-table.ts';
import { confirmChange, printResult, type CommandConsole } from '../console.ts';
import { withCluster } from '../open-cluster.ts';
import { guardSavedConnection, reviewTarget, selectTarget } from '../target/select-target.ts';
import { UsageError } from '../usage.ts';

export async function runAcceptCommand(parsed: ArgumentsOf<'cluster'>, io: CommandConsole): Promise<number> {
  const target = selectTarget(parsed);
  const saved = guardSavedConnection(target);
  if (saved === undefined) throw new UsageError('cluster accept needs a saved connection; name it with --cluster');
  const review = reviewTarget(target);
  if (review !== null && review.risks.length > 0) {
    const question = 'These settings come from an imported file. Accept them?';
    await confirmChange(io, parsed, { name: target.name }, { text: review.risks.join('\n'), json: {}, question });
    review.save(true);
  }
  const previousId = saved.readClusterId();
  const clusterId = await withCluster(target, { readOnly: true, needsView: false }, ({ cluster }) =>
    Promise.resolve(cluster.clusterId),
  );
  if (clusterId !== null && previousId !== null && clusterId !== previousId) {
    const text = `Commands that name ${target.name} will then change the cluster with the id ${clusterId}.`;
    await confirmChange(io, parsed, target, { text, json: {}, question: 'Accept this cluster?' });
    saved.rememberClusterId(clusterId);
  }
  const text = `${target.name} is accepted${clusterId === null ? '' : `, with the cluster id ${clusterId}`}.`;
  printResult(io, parsed, { cluster: target.name, clusterId, previousId }, text);
  return 0;
}
