// Runs a generated scenario on the simulated engine, and checks its results after each act.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { ClientResult, FailureResultView } from '../../../main/contract/episode-views.ts';
import type { JournalEvent } from '../../../main/contract/views.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { pause } from '../../../main/runtime/pause.ts';
import type { Runtime } from '../../../main/runtime/runtime.ts';
import { alterPartitionReassignmentsApi } from '../../../main/wire/protocol/messages/alter-partition-reassignments.ts';
import { listRows, type ActRecord, type Truth } from './witnesses/act-record.ts';
import { checkAct, checkByClientId } from './witnesses/check-act.ts';
import { countNewDuplicates, listCopiesBetween, type StartedFailure } from './witnesses/count-duplicates.ts';
import { createFindings, type Findings } from './witnesses/findings.ts';
import { LogWitness } from './witnesses/log-witness.ts';
import { Reader } from './readers.ts';
import type { Act, WriterPlan, Failure, Scenario } from './scenario.ts';
import { createLeftoverGroup, listDrillFailures, repeatScript, runDrillBeside } from './scenario-clients.ts';
import { listUnresolvedIds, lookupDelaysMs, nameByProgram, toProgram } from './with-services.ts';
import { Writer } from './writers.ts';

export type ScenarioOutcome = Findings & {
  readonly acts: readonly ActRecord[];
  readonly results: readonly FailureResultView[];
  /** The rows of the results, and those of a drill's effect on the user's clients. */
  readonly clients: readonly ClientResult[];
  readonly truths: readonly Truth[];
  /** The latest events of the cluster's last launch. */
  readonly events: readonly JournalEvent[];
};

const recoveryMsMax = 200_000;

/** Causes a failure, waits, and repairs it. `onStart` gets the failure without the brokers that have already failed. */
async function cause(
  cluster: SimulatedCluster,
  runtime: Runtime,
  failure: Failure,
  topic: string,
  onStart: (failure: Failure) => void,
): Promise<void> {
  const { supervisor } = cluster;
  const attempt = async (action: () => Promise<unknown>): Promise<boolean> => {
    try {
      await action();
      return true;
    } catch (error) {
      if (error instanceof ClusterError) return false;
      throw error;
    }
  };
  await pause(runtime.clock, failure.afterMs);
  if (failure.kind === 'move') {
    const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'operator' });
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [...failure.replicas] }] }];
    if (await attempt(() => client.sendToAny(alterPartitionReassignmentsApi, { topics }))) onStart(failure);
    return client.close();
  }
  if (failure.kind === 'faults') {
    onStart(failure);
    const added = await Promise.all(failure.faults.map((fault) => supervisor.addFault(fault)));
    await pause(runtime.clock, failure.forMs);
    for (const { id } of added) await attempt(() => supervisor.clearFault(id));
    return;
  }
  if (failure.kind === 'hang') {
    // The supervisor does not learn of this, as when another program sends SIGSTOP.
    const pids = supervisor.brokers().flatMap(({ id, pid }) => (failure.brokerIds.includes(id) ? (pid ?? []) : []));
    onStart(failure);
    for (const pid of pids) cluster.world.pause(pid);
    await pause(runtime.clock, failure.forMs);
    for (const pid of pids) cluster.world.resume(pid);
    return;
  }
  const actions = {
    kill: (id: number) => supervisor.kill(id),
    stop: (id: number) => supervisor.stop(id),
    freeze: (id: number) => supervisor.pause(id),
    power: (id: number) => supervisor.powerLoss(id),
    wipe: (id: number) => supervisor.wipe([id]),
    torn: (id: number) => supervisor.powerLoss(id, { torn: true }),
  };
  const alive = failure.brokerIds.filter((id) =>
    supervisor.brokers().some((each) => each.id === id && each.state === 'running'),
  );
  if (alive.length === 0) return;
  onStart({ ...failure, brokerIds: alive });
  const action = actions[failure.kind];
  await Promise.all(alive.map((id) => attempt(() => action(id))));
  await pause(runtime.clock, failure.forMs);
  for (const id of alive)
    void attempt(() => (failure.kind === 'freeze' ? supervisor.resume(id) : supervisor.start(id)));
}

/** Starts the brokers that have exited, until all replicas are in sync and every result is final. */
async function recover(cluster: SimulatedCluster): Promise<boolean> {
  for (const untilMs = cluster.world.nowMs + recoveryMsMax; cluster.world.nowMs < untilMs;) {
    await cluster.world.runFor(1000);
    const { brokers, partitions, results = [] } = cluster.view();
    for (const { id } of brokers) {
      if (!cluster.supervisor.isAlive(id)) void cluster.supervisor.start(id).catch(() => undefined);
    }
    const isInSync = partitions.every(
      ({ leader, inSyncReplicas, replicas }) => leader >= 0 && inSyncReplicas.length === replicas.length,
    );
    if (isInSync && brokers.every(({ process }) => process === 'running') && results.every(({ isFinal }) => isFinal))
      return true;
  }
  return false;
}

function scheduleEnds(clients: readonly (Writer | Reader)[], { clock }: Runtime): void {
  for (const client of clients) {
    const { endsAfterMs } = client.plan;
    if (endsAfterMs !== undefined) clock.at(clock.monotonicMs() + endsAfterMs, () => void client.end());
  }
}

export async function runScenario(seed: number, scenario: Scenario): Promise<ScenarioOutcome> {
  const { brokers, topics, hasRetention, lookups, leftoverGroupIds = [] } = scenario;
  const mainTopic = topics[0]?.name ?? '';
  const configs = hasRetention ? { 'log.retention.check.interval.ms': '1000', 'log.initial.task.delay.ms': '0' } : {};
  // Fifty partitions of offsets would take most of the simulation's time.
  const groupCount = (scenario.readers ?? []).length + leftoverGroupIds.length;
  const groupConfigs = groupCount > 0 ? { 'offsets.topic.num.partitions': '1' } : {};
  const cluster = new SimulatedCluster({
    seed,
    brokers,
    configs: { ...configs, ...groupConfigs },
    firstTopics: { topics },
  });
  const { world } = cluster;
  await cluster.settle(cluster.start());
  const runtime = cluster.createClientRuntime();
  const witness = new LogWitness(cluster);
  const processes = new Map<WriterPlan, Runtime>();
  const writers = scenario.writers
    .filter(({ script }) => script === undefined)
    .map((plan) => {
      const process = cluster.createClientRuntime(toProgram(plan.program));
      processes.set(plan, process);
      return new Writer(plan, process, cluster.bootstrap);
    });
  await cluster.settle(Promise.all(writers.map((writer) => writer.start())));
  for (const groupId of leftoverGroupIds) await cluster.settle(createLeftoverGroup(cluster, groupId, mainTopic));
  for (const plan of scenario.writers)
    if (plan.script !== undefined) void repeatScript(cluster, plan, (writer) => writers.push(writer));
  const readers = (scenario.readers ?? []).map((plan) => {
    const relay = writers.find((each) => each.plan.relaysGroupId === plan.groupId);
    const process = (relay && processes.get(relay.plan)) ?? cluster.createClientRuntime(toProgram(plan.program));
    // The input of a relay has one partition and one idempotent producer, so an offset is the index of a write.
    const input = writers.find((each) => each.plan.topic === plan.topic)?.writes ?? [];
    return new Reader(
      plan,
      process,
      cluster.bootstrap,
      relay && ((offset) => relay.relay(input[offset]?.sentMs ?? NaN)),
    );
  });
  const findings = createFindings();
  const acts: ActRecord[] = [];
  const watchLogs = (): void => {
    witness.read();
    runtime.clock.at(runtime.clock.monotonicMs() + 1000, watchLogs);
  };
  if (hasRetention) watchLogs();
  const setSending = (isSending: boolean): void => {
    for (const writer of writers) writer.isSending = isSending && writer.plan.role !== 'idle';
  };
  /** Waits for the writes in flight, and returns the copies of each record and each writer's losses since the start. */
  const takeStock = async () => {
    setSending(false);
    await world.runUntil(
      () => writers.every(({ writes }) => writes.every((each) => each.outcome !== 'pending')),
      recoveryMsMax,
    );
    await world.runFor(100);
    const copies = witness.countCopies();
    const stocks = writers.map(({ writes }) => ({
      sent: writes.length,
      lost: writes.filter((each) => each.outcome === 'acknowledged' && !copies.has(each.id)).length,
    }));
    setSending(true);
    return { copies, stocks };
  };
  const prepare = async ({ before }: Act): Promise<void> => {
    if (before === 'relaunch') await cluster.settle(cluster.stop().then(() => cluster.start()));
    if (before === 'restore') await cluster.settle(cluster.saveCheckpoint('one'));
    await world.runFor(before === 'restore' ? 2000 : 0);
    if (before === 'restore') await cluster.settle(cluster.restoreCheckpoint('one'));
    await world.runFor(before === 'nothing' ? 1000 : 8000);
  };
  for (const act of scenario.acts) {
    cluster.socketOwners.planLookup = () => 1;
    await prepare(act);
    const resultsAfterLaunch = act.before === 'nothing' ? [] : (cluster.view().results ?? []);
    const start = await takeStock();
    const sinceMs = runtime.clock.monotonicMs();
    await world.runFor(3500);
    if (lookups !== undefined) cluster.socketOwners.planLookup = () => lookupDelaysMs[lookups];
    for (const writer of writers) {
      writer.hasRetried = false;
      writer.errors.clear();
    }
    if (act === scenario.acts.at(-1)) scheduleEnds([...writers, ...readers], runtime);
    const known = cluster.view().results?.length ?? 0;
    const started: StartedFailure[] = [];
    const noteStart = (failure: Failure): void => {
      started.push({ failure, atMs: runtime.clock.monotonicMs(), copies: witness.countCopies() });
    };
    await cluster.settle(Promise.all(act.failures.map((each) => cause(cluster, runtime, each, mainTopic, noteStart))));
    const verdict = act.drill === undefined ? null : await cluster.settle(runDrillBeside(cluster, act.drill, seed));
    if (!(await recover(cluster))) {
      findings.problems.push('the cluster did not recover, or a result did not become final');
      break;
    }
    const { copies, stocks } = await takeStock();
    // A change of leaders that no failure preceded gets its result only now.
    await recover(cluster);
    const results = cluster.view().results?.slice(known) ?? [];
    const periodEnds = [...listCopiesBetween(results, started), copies];
    const truths = writers
      .slice(0, stocks.length)
      .map(({ plan, writes, hasRetried, errors, acknowledgements, exitedMs }, index): Truth => {
        const [before = { sent: 0, lost: 0 }, after] = [start.stocks[index], stocks[index]];
        const assignment = topics.find(({ name }) => name === plan.topic)?.replicaAssignment ?? [];
        const duplicated = countNewDuplicates(writes, start.copies, periodEnds);
        return {
          plan,
          hasRetried,
          errors: [...errors],
          acknowledgements: [...acknowledgements],
          exitedMs,
          partitions: plan.partition === null ? [...assignment.keys()] : [plan.partition],
          sinceMs,
          untilMs: runtime.clock.monotonicMs(),
          lost: (after?.lost ?? NaN) - before.lost,
          duplicated,
          destroyedDuplicates: duplicated - countNewDuplicates(writes, start.copies, [copies]),
          destroyedIds: writes.flatMap(({ id }) =>
            !copies.has(id) && periodEnds.some((each) => each.has(id)) ? id : [],
          ),
          writes: writes
            .slice(before.sent, after?.sent)
            .map((write) => ({ copies: copies.get(write.id) ?? 0, ...write })),
        };
      });
    if (verdict !== null && verdict.failure !== null) findings.problems.push(`the drill failed: ${verdict.failure}`);
    const record: ActRecord = {
      results: results.map((result) => ({ ...result, evidence: cluster.publisher.evidence.get(result) })),
      drillRows: verdict === null ? null : (verdict.userImpact?.clients ?? []),
      resultsAfterLaunch,
      unresolvedIds: listUnresolvedIds(scenario),
      truths,
      readers: readers.map(({ plan, reads, fetches, repeats, discarded, closingMs }) => ({
        plan,
        reads: [...reads],
        fetches: [...fetches],
        repeats: [...repeats],
        discarded: [...discarded],
        closingMs,
      })),
      failures:
        verdict === null
          ? started.map(({ failure, atMs }) => ({ ...failure, atMs }))
          : listDrillFailures(cluster.view().events),
      events: cluster.view().events,
    };
    checkAct(lookups === undefined ? record : nameByProgram(record), findings);
    if (lookups !== undefined) checkByClientId(record, findings);
    acts.push(record);
  }
  return {
    ...findings,
    acts,
    results: acts.flatMap(({ results }) => results),
    clients: acts.flatMap(listRows),
    truths: acts.flatMap(({ truths }) => truths),
    events: cluster.view().events,
  };
}
