// Connects the engine to a generated workload on the virtual clock, and checks every status that it publishes.

import { explainGroupStatus } from '../../../main/cluster/common/group-status-words.ts';
import { ExternalCluster } from '../../../main/host/connected-cluster/external-cluster.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { brokerPort, serveWorkload } from './brokers.ts';
import {
  findCauseViolations,
  findNamedMistake,
  toCauseStatement,
  type CauseSample,
} from './witnesses/polled-witness.ts';
import { findViolations, isUnchecked, pollMs, Witness, type Sample } from './witnesses/witness.ts';
import { brokerIds, runMs, tickMs, Workload } from './workload.ts';

export async function connectToWorkload(seed: number, options?: ConstructorParameters<typeof Workload>[1]) {
  const world = new SimulatedWorld({ seed });
  const workload = new Workload(world.runtimeFor(100).random, options);
  const counts = { requests: 0, stableOffsetFetches: 0 };
  const start = (id: number) => world.settle(serveWorkload(workload, id, world.runtimeFor(id), counts));
  for (const id of brokerIds) await start(id);
  const runtime = world.runtimeFor(200);
  runtime.disk.makeDirectory('/connection/highwater');
  const cluster = await world.settle(
    ExternalCluster.open({
      runtime,
      secrets: { password: null, privateKey: null },
      path: '/connection',
      settings: {
        bootstrap: `node-1:${brokerPort(1)}`,
        protocol: 'PLAINTEXT',
        mechanism: 'PLAIN',
        user: '',
        authority: null,
        certificate: null,
        environment: 'production',
        readOnly: true,
      },
    }),
  );
  const { handlers, subscribe } = cluster.api();
  // A subscriber makes the engine poll as often as it does for an open page.
  const closePage = subscribe('cluster.delta', () => undefined);
  return { world, workload, cluster, handlers, subscribe, closePage, start, counts };
}

type SeedOptions = {
  /** Adds the mistakes whose causes a connection must find by polling. */
  readonly makesMistakes?: boolean;
  readonly onSample?: (sample: Sample) => void;
  readonly onCauseSample?: (sample: CauseSample) => void;
};

/**
 * Returns each group's first violation of each kind, how often each status was sampled, how often it was unchecked, and
 * whether each mistake was ever named.
 */
export async function runGroupStatusSeed(
  seed: number,
  { makesMistakes = false, onSample, onCauseSample }: SeedOptions = {},
) {
  const { world, workload, cluster, handlers, start } = await connectToWorkload(seed, { makesMistakes });
  const witness = new Witness(workload);
  const violations = new Map<string, { readonly kind: string; readonly detail: string }>();
  let unchecked = 0;
  const mistakes = new Map<string, { readonly mistake: string; readonly isNamed: boolean }>();
  const statuses = new Map<string, number>();
  while (workload.nowMs < runMs) {
    workload.tick();
    witness.record();
    const { outage, nowMs } = workload;
    if (outage?.kind === 'dead' && nowMs === outage.fromMs) world.kill(2);
    if (outage?.kind === 'dead' && nowMs === outage.toMs) await start(2);
    await world.runFor(tickMs);
    if (nowMs % pollMs !== 0) continue;
    const { view } = await handlers['cluster.snapshot']({});
    for (const group of workload.groups) {
      const shown = view.groups.find(({ groupId }) => groupId === group.id);
      const label = shown?.status ?? `unknown (${shown?.judgment?.cause ?? 'not listed'})`;
      statuses.set(label, (statuses.get(label) ?? 0) + 1);
      const sample = { group, status: shown?.status ?? null, witness };
      onSample?.(sample);
      unchecked += Number(isUnchecked(sample));
      const statement = toCauseStatement(shown ?? {}, (shown && explainGroupStatus(shown)) ?? '', view.monotonicMs);
      const causeSample = { ...statement, group, workload, memberId: shown?.judgment?.subject?.memberId };
      onCauseSample?.(causeSample);
      const named = findNamedMistake(causeSample);
      const key = `${group.id} ${named?.mistake}`;
      if (named !== null && mistakes.get(key)?.isNamed !== true) mistakes.set(key, named);
      const all = [...findViolations(sample), ...findCauseViolations(causeSample)];
      for (const found of all.filter(({ kind }) => !violations.has(`${group.id} ${kind}`))) {
        const detail = `${group.id} at ${nowMs / 1000} s: ${found.detail}; ${JSON.stringify(shown?.judgment)}`;
        violations.set(`${group.id} ${found.kind}`, { ...found, detail });
      }
    }
  }
  await world.settle(cluster.stop());
  return { violations: [...violations.values()], statuses, unchecked, mistakes: [...mistakes.values()] };
}
