// Feeds a producer snippet numbered records while it loses a response and then its leader, and audits the log.

import type * as embed from '../../../main/host/embed.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { eventually } from '../../support/cluster.ts';
import type { SnippetProgram } from './programs.ts';

export async function startSnippetCluster(): Promise<embed.RunningCluster> {
  const { startCluster } = (await import(new URL('../../../dist/embed.js', import.meta.url).href)) as typeof embed;
  return startCluster();
}

const recordsPerPhase = 100;
const phaseMsMax = 120_000;

/** Returns the number of records sent, once the program has ended and the cluster is whole again. */
export async function sendThroughFailover(
  cluster: embed.RunningCluster,
  topic: string,
  program: SnippetProgram,
): Promise<number> {
  const partitions = () => cluster.view().partitions.filter((each) => each.topic === topic);
  const countStored = (): number => partitions().reduce((sum, { highWatermark }) => sum + (highWatermark ?? 0), 0);
  const hasEnded = (): boolean => program.child.exitCode !== null;
  const until = (description: string, condition: () => boolean) =>
    eventually(description, () => condition() || hasEnded(), phaseMsMax);
  let sent = 0;
  const feed = setInterval(() => {
    // Every third record has no key, which leaves its partition to the library.
    const key = sent % 3 === 0 ? '' : `key-${sent % 20}`;
    program.child.stdin.write(`${key}:${sent}\n`);
    sent += 1;
  }, 5);
  try {
    await until('records are stored', () => countStored() >= recordsPerPhase);
    const brokerId = assertDefined(partitions()[0], 'a partition').leader;
    await cluster.addFault({ kind: 'hold', brokerId, api: 'Produce', message: 'answer' });
    await until('a response is held', () => cluster.view().faults.some(({ held }) => held !== undefined));
    await cluster.kill(brokerId);
    await cluster.clearFaults();
    const sentAtKill = sent;
    await until('the leader is replaced', () => partitions().every(({ leader }) => leader >= 0 && leader !== brokerId));
    await until('writes resume', () => countStored() >= sentAtKill + recordsPerPhase);
    clearInterval(feed);
    program.child.stdin.end();
    await until('the program ends', hasEnded);
    await cluster.start(brokerId);
    await eventually('every ISR is complete', () =>
      cluster.view().partitions.every(({ inSyncReplicas, replicas }) => inSyncReplicas.length === replicas.length),
    );
    return sent;
  } finally {
    clearInterval(feed);
    await program.kill();
  }
}

/** `records` must be in the order of their offsets within each partition. */
export function auditLog(sent: number, records: readonly { readonly partition: number; readonly value: string }[]) {
  const seen = new Set<string>();
  const highest = new Map<number, number>();
  let reordered = 0;
  for (const { partition, value } of records) {
    if (seen.has(value)) continue;
    seen.add(value);
    if (Number(value) < (highest.get(partition) ?? 0)) reordered += 1;
    else highest.set(partition, Number(value));
  }
  return { missing: sent - seen.size, duplicated: records.length - seen.size, reordered };
}
