// One run of a drill: creates topics and clients, performs the steps in order, ends all faults, reads the logs and
// computes the verdict. It controls the brokers through DrillEnvironment, and records everything needed for a replay.

import { listNodes, nodeNamerOf } from '../../core/nodes.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { DrillProgress, DrillRunRecord, DrillVerdict, DrillRunState } from '../../contract/drill-views.ts';
import { incidentCauses } from '../../contract/incident-views.ts';
import type { ClusterDelta, ClusterView } from '../../contract/views.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { setEligibleLeaderReplicas } from '../../cluster/admin/eligible-leaders.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { DrillCommentaryGenerator } from '../../results/words/drill-commentary-generator.ts';
import type { Random } from '../../runtime/runtime.ts';
import type { FinalLog } from '../guarantees/history.ts';
import { isAboutConsumers } from '../answers/answer-question.ts';
import { createDrillTopics, startDrillClients } from '../steps/actions.ts';
import type { QuotaChangeTracker } from '../user-cluster/changed-quotas.ts';
import { ClusterRecording } from './cluster-recording.ts';
import { DrillClients } from './drill-clients.ts';
import { areTopicsReady, listDisplayedTopics, prefixedTopicName } from '../planning/drill-topics.ts';
import type { DrillPlan, IncidentPlan, PlannedStep, TopicPlan } from '../planning/drill-plan.ts';
import type { DrillEnvironment } from './drill-environment.ts';
import {
  removeEarlierRunResources,
  type EarlierDrillTopicLookup,
  adoptUnrecordedLeftovers,
} from '../user-cluster/earlier-run.ts';
import { createOffsetsTopic, fetchProducerQuota } from './drill-admin.ts';
import { isCauseRemoved, type PostIncidentState } from '../on-call/incident-cause.ts';
import { judgeFinalState, type ExerciseStart } from '../on-call/incident-debrief.ts';
import { IncidentMonitor } from '../on-call/incident-monitor.ts';
import { listClientTargets } from '../on-call/incident-targets.ts';
import { describeOutsideChanges } from './outside-changes.ts';
import { OperatorActions } from '../steps/operator-actions.ts';
import { OnCallSession } from '../on-call/on-call.ts';
import { performIncidentRepair } from '../on-call/repairs.ts';
import { removeClientFreezeEvents } from '../on-call/incident-filter.ts';
import { DrillChangeTracker, type DrillEnvironmentWithChangeTracker } from '../user-cluster/run-changes.ts';
import { DrillClock } from './drill-clock.ts';
import { chooseEligibleLeaderReplicas } from '../planning/drill-engine.ts';
import type { BrokerRole } from '../planning/roles.ts';
import { RunProgress } from './run-progress.ts';
import { telemetryDelayMs, finishRunAndReadLogs } from './settling.ts';
import { VerifyInterruptedError } from '../program-under-test/verify-results.ts';
import { StepRunner } from '../steps/step-runner.ts';
import { Aborted, StepSequence } from '../steps/step-sequence.ts';
import { findUnmatchedFaults, settleClientEffect, settleFaultEffect } from './final-effects.ts';
import { listStarvedPeriods, StarvationMeter } from './starvation-meter.ts';
import { describeStep, defaultWaitTimeoutMs } from '../planning/step-text.ts';
import { computeVerdict } from '../verdict/verdict.ts';
import { formatList } from '../../core/text/format.ts';
import type { OwnedResource } from '../../contract/ownership.ts';
import { DrillNetwork } from './drill-network.ts';
import { defaultRunLimits, findReachedLimit, type RunLimits } from '../planning/run-limits.ts';
import { listDrillResources, requireUnusedNames } from '../user-cluster/drill-resources.ts';

export type DrillRunOptions = {
  readonly plan: DrillPlan;
  readonly world: DrillEnvironment;
  readonly runId: string;
  readonly seed: number;
  /** The answer that the user predicted for each of the drill's questions, or null for an unanswered question. */
  readonly predictions?: readonly (string | null)[];
  /**
   * Whether a user handles the incident. If true, the fault is hidden and the user must find and fix it. If false, the
   * run fixes the fault itself. Ignored unless `plan.incident` is set.
   */
  readonly isOnCall?: boolean;
  readonly onProgress?: (progress: DrillProgress) => void;
  /**
   * Identifies the topics that earlier runs left behind, so that this run can first delete them and their groups.
   * Omitted on a temporary cluster.
   */
  readonly earlier?: EarlierDrillTopicLookup;
  /**
   * Records the client quotas that this drill changes, so that they can be restored. Omitted if the cluster is deleted
   * after the drill.
   */
  readonly quotas?: QuotaChangeTracker;
  /**
   * If true, an aborted run ends at once: its faults stay in place and the logs are not read. Use it for a cluster that
   * is deleted after the run.
   */
  readonly skipsSettlingOnAbort?: boolean;
  readonly limits?: RunLimits | undefined;
};

const sampleMs = 100;
const topicReadyTimeoutMs = 30_000;
/** When the user must diagnose an incident, its fault is injected after a random delay in this range. */
const incidentDelayMs = { least: 3000, most: 12_000 };
/** How long the user has to diagnose and fix the fault. */
const onCallMsMax = 1_200_000;
/**
 * When an on-call exercise runs unattended, the fault is fixed automatically after clients have been affected for this
 * long.
 */
const automaticFixDelayMs = 2500;
/**
 * How long to wait for the clients to stop when the normal cleanup fails or is skipped. Clients that take longer are
 * assumed to be waiting for an unavailable cluster.
 */
const clientStopTimeoutMs = 10_000;

class StoppedByUser extends Aborted {}

export class DrillRun {
  readonly onCall: OnCallSession | null;
  readonly #options: DrillRunOptions & { readonly world: DrillEnvironmentWithChangeTracker };
  readonly #startedWallMs: number;
  readonly #clock: DrillClock;
  readonly #random: Random;
  readonly #client: ClusterClient;
  readonly #clients: DrillClients;
  readonly #network: DrillNetwork;
  readonly #steps: StepRunner;
  readonly #sequence: StepSequence;
  readonly #starvation: StarvationMeter;
  readonly #operator: OperatorActions;
  readonly #incident: IncidentMonitor | null;
  readonly #recording: ClusterRecording;
  readonly #narrator: DrillCommentaryGenerator;
  readonly #resources: { readonly topics: readonly string[]; readonly owned: readonly OwnedResource[] };
  readonly #progress = new RunProgress();
  #isAbortRequested = false;
  /**
   * True if an abort cut the run short. An abort that arrives too late to skip any work leaves this false, so the run
   * still ends as passed or failed.
   */
  #isInterrupted = false;
  /** True once the run is only shutting down and computing its verdict. An abort then has no effect. */
  #isEnding = false;
  #nextSampleMs = 0;
  #stepsEndMs = 0;
  #lagsAtStepsEnd: ReadonlyMap<string, number> = new Map();
  #repairs: readonly string[] = [];
  #reachedLimit: string | null = null;

  constructor(options: DrillRunOptions) {
    const { seed, plan } = options;
    const changeTracker = new DrillChangeTracker(options.world, options.quotas);
    this.#network = new DrillNetwork(plan, options.world, seededRandom(seed, 'network'));
    const world = { ...options.world, control: this.#network.over(changeTracker.control), changeTracker };
    this.#options = { ...options, world };
    this.#startedWallMs = world.runtime.clock.wallMs();
    this.#clock = new DrillClock(world.runtime.clock, () => this.#poll());
    const { originMs } = this.#clock;
    this.#recording = new ClusterRecording(originMs);
    this.#random = seededRandom(seed, 'roles');
    const runtime = { ...world.runtime, random: seededRandom(seed, 'client') };
    this.#client = new ClusterClient({ runtime, bootstrap: world.bootstrap, clientId: 'highwater-drill' });
    const owned = listDrillResources(plan, world.prefix);
    this.#resources = { topics: listDisplayedTopics(plan, world.prefix), owned };
    this.#narrator = new DrillCommentaryGenerator(this.#resources);
    this.#clients = new DrillClients(plan, { ...world, runtime: this.#network.runtime }, seed, originMs);
    this.#incident = plan.incident === null ? null : new IncidentMonitor(plan.incident, originMs);
    this.onCall = plan.incident !== null && options.isOnCall === true ? this.#createOnCall() : null;
    this.#operator = new OperatorActions({
      plan,
      world,
      client: this.#client,
      clients: this.#clients,
      clock: this.#clock,
      createTopic: (name) =>
        this.#createTopics(
          plan.topics.filter((topic) => topic.name === name),
          true,
        ),
    });
    this.#steps = new StepRunner({
      // In an on-call exercise, hide the injected faults from the UI, because the user's task is to find them.
      world: this.onCall === null ? world : { ...world, control: world.incidentFilter.over(world.control) },
      client: this.#client,
      clients: this.#clients,
      clock: this.#clock,
      random: this.#random,
      recording: this.#recording,
      operator: this.#operator,
      controllerRacks: plan.controllerRacks ?? [],
      topicName: (name) => prefixedTopicName(world.prefix, name, plan.topics),
    });
    this.#sequence = new StepSequence({
      runner: this.#steps,
      clients: this.#clients,
      clock: this.#clock,
      progress: this.#progress,
      checkAborted: () => this.#checkAborted(),
      announce: (text, index) => this.#announce(text, index),
    });
    this.#starvation = new StarvationMeter(world.runtime.clock);
  }

  /**
   * Requests that the run end early. Unless `skipsSettlingOnAbort` is set, the run still removes the faults that it
   * injected.
   */
  abort(): void {
    this.#isAbortRequested = true;
    for (const { verifier } of this.#clients.programs.values()) if (verifier !== null) verifier.isInterrupted = true;
  }

  /**
   * Runs the drill to completion. If setup, a step or cleanup fails, the error is reported in the returned record
   * instead of being thrown.
   */
  async run(): Promise<DrillRunRecord> {
    const { world, plan } = this.#options;
    const { snapshot, end } = world.follow((delta) => this.#onDelta(delta));
    let failure: unknown = null;
    let logs: FinalLog[] = [];
    try {
      this.#enterState('preparing', 'Creating topics and starting clients.');
      await this.#claimNames();
      const hasElr = chooseEligibleLeaderReplicas(plan);
      if (hasElr !== undefined) await setEligibleLeaderReplicas(this.#client, hasElr);
      if (plan.offsetsReplicas) await createOffsetsTopic(this.#client, plan.offsetsReplicas);
      await this.#createTopics(plan.topics);
      await this.#network.open();
      await startDrillClients(plan, this.#clients, () => this.#poll());
      this.#enterState('running');
      if (world.isSimulated !== true) this.#starvation.start();
      const start = this.onCall && { atMs: this.#clock.elapsedMs, view: world.view() };
      if (this.onCall !== null)
        await this.#clock.pause(
          incidentDelayMs.least + this.#random.below(incidentDelayMs.most - incidentDelayMs.least),
        );
      // Do not inject the fault if the user has already ended the exercise.
      const steps = this.onCall?.isClosed === true ? [] : plan.steps;
      await this.#sequence.runAll(steps);
      if (plan.incident !== null && steps.length > 0) await this.#awaitIncidentEnd(plan.incident, start);
    } catch (error) {
      this.#isInterrupted ||= error instanceof VerifyInterruptedError;
      failure = error;
    }
    this.#endSteps();
    try {
      if (this.#options.skipsSettlingOnAbort === true) this.#checkAborted();
      const outcome = failure === null ? 'All steps are done. ' : '';
      this.#enterState('settling', `${outcome}Ending faults, waiting for the clients and reading the logs.`);
      world.incidentFilter.lift();
      logs = await this.#cleanUp();
    } catch (error) {
      if (error instanceof VerifyInterruptedError) {
        this.#isInterrupted = true;
        failure = error;
      }
      failure ??= error;
      this.#isEnding = true;
      let isOver = false;
      void this.#clients.end().then(() => (isOver = true));
      await this.#clock.until(() => isOver, clientStopTimeoutMs);
    }
    this.#isEnding = true;
    await this.#clock.pause(telemetryDelayMs);
    end();
    this.#operator.close();
    this.#client.close();
    const verdict =
      failure === null
        ? this.#computeVerdict(null, logs, snapshot)
        : {
            ...this.#computeVerdict(errorMessage(failure), logs, snapshot),
            isStopped: failure instanceof StoppedByUser || failure instanceof VerifyInterruptedError,
          };
    this.#enterState(this.#isInterrupted ? 'aborted' : verdict.passed ? 'passed' : 'failed', verdict.summary);
    return this.#buildRunRecord(snapshot, verdict);
  }

  /** Records the state that the steps have left, before the clean-up changes it. */
  #endSteps(): void {
    this.#stepsEndMs = this.#clock.elapsedMs;
    this.#starvation.stop();
    this.#lagsAtStepsEnd = new Map([...this.#clients.groups].map(([name, group]) => [name, group.lag()]));
    this.#progress.settleEffects((effect) => settleClientEffect(effect, this.#clients));
  }

  /** Repairs what the steps left broken, and reads the logs. The repairs are listed as a step, because they end outages. */
  async #cleanUp(): Promise<FinalLog[]> {
    const { plan, world } = this.#options;
    const repairs = [...world.changeTracker.listRepairs(), ...this.#clients.listRepairs()];
    this.#repairs = repairs;
    const step = {
      text: `Clean up: ${formatList(repairs)}`,
      kind: 'repair',
      startMs: this.#stepsEndMs,
      isCleanUp: true,
    } as const;
    const index = repairs.length === 0 ? -1 : this.#progress.beginStep(step);
    let outcome: 'done' | 'failed' = 'failed';
    try {
      this.#clients.stopSending();
      await this.#network.close();
      const logs = await finishRunAndReadLogs({
        plan,
        world,
        client: this.#client,
        clients: this.#clients,
        clock: this.#clock,
      });
      outcome = 'done';
      return logs;
    } finally {
      this.#progress.endStep(index, { outcome, detail: '', brokerId: null, endMs: this.#clock.elapsedMs });
    }
  }

  /** A topic that is created during the run may have replicas on brokers that are down, so it needs only leaders. */
  async #createTopics(topics: readonly TopicPlan[], isDuringRun = false): Promise<void> {
    const { world, plan } = this.#options;
    const context = { world, client: this.#client, resolve: (role: BrokerRole) => this.#steps.resolve(role) };
    const ids = await createDrillTopics({ racks: plan.racks, topics }, context);
    const awaited = {
      topics: isDuringRun ? topics.map((topic) => ({ ...topic, replicationFactor: 1, replicas: undefined })) : topics,
    };
    if (!(await this.#clock.until(() => areTopicsReady(awaited, world.prefix, ids, world.view()), topicReadyTimeoutMs)))
      throw new Error('timed out waiting for the partition leaders of the drill’s topics');
  }

  /** Removes the leftovers of earlier runs, and records this run's names. Topics are recorded when they have an id. */
  async #claimNames(): Promise<void> {
    const { world, earlier } = this.#options;
    const { topics, owned } = this.#resources;
    if (owned.length === 0) return;
    if (earlier !== undefined) await adoptUnrecordedLeftovers(this.#client, world, earlier);
    requireUnusedNames(owned, world.view());
    if (earlier !== undefined) await removeEarlierRunResources(this.#client, world, topics);
    for (const { kind, name, alias } of owned) if (kind !== 'topic') world.ownership.add('drill', kind, name, alias);
  }

  #announce(text: string, index: number): void {
    if (this.onCall !== null) return;
    const { world, plan } = this.#options;
    this.#progress.narrate({ sentence: `${text}.`, weight: 1 }, this.#clock.nowMs);
    world.record({ kind: 'drill.step', drill: plan.name, step: index + 1, text });
  }

  #createOnCall(): OnCallSession {
    const { world, plan } = this.#options;
    return new OnCallSession({
      level: plan.level,
      targets: {
        broker: listNodes(world.view()).map(({ id }) => String(id)),
        topic: plan.topics.map(({ name }) => world.prefix + name),
        ...listClientTargets(plan),
      },
      nowMs: () => Math.round(this.#clock.elapsedMs),
      addNote: (text) => this.#clients.addMark({ atMs: this.#clock.nowMs, client: 'on call', kind: 'note', text }),
      repair: (repair, target) =>
        performIncidentRepair(repair, target, {
          control: world.control,
          clients: this.#clients,
          hasProcess: (id) => listNodes(world.view()).some((each) => each.id === id && each.pid !== null),
        }),
    });
  }

  /**
   * Waits for the troubleshooting exercise to end, then checks whether the fault was fixed. An interactive run ends
   * when the user finishes or time runs out. An unattended run fixes the fault itself.
   */
  async #awaitIncidentEnd(incident: IncidentPlan, start: ExerciseStart | null): Promise<void> {
    const { world, plan } = this.#options;
    const isTopic = incidentCauses[incident.cause].at === 'topic';
    const lastAction = this.#progress.steps.findLast(({ kind }) => kind !== 'wait');
    const targets = incident.at.map((at) => {
      if (typeof at !== 'string') return String(this.#steps.resolve(at));
      return isTopic ? world.prefix + at : at;
    });
    this.#incident?.recordFault(this.#clock.originMs + (lastAction?.startMs ?? 0), targets);
    const { onCall } = this;
    if (onCall === null) {
      await this.#sequence.run(waitStep('unwell', incident));
      await this.#clock.pause(automaticFixDelayMs);
      await this.#sequence.runAll(incident.cure);
      await this.#sequence.run(waitStep('well', incident));
    } else await this.#clock.until(() => onCall.isClosed, onCallMsMax);
    await this.#incident?.untilDecided(
      this.#clock,
      () => onCall?.isRepairing === true,
      () => isCauseRemoved(plan.steps, incident.cure, this.#readIncidentState()),
    );
    if (onCall === null || start === null || this.#incident === null) return;
    const run = { plan, start, steps: this.#progress.steps, events: this.#recording.timedEvents() };
    const cluster = { view: world.view(), faults: world.control.listFaults(), state: this.#readIncidentState() };
    this.#incident.finalState = await this.#clock.pollWhile(judgeFinalState({ ...run, ...cluster, ...onCall.view() }));
  }

  #readIncidentState(): PostIncidentState {
    const { world } = this.#options;
    const { producers, groups, copiers } = this.#clients;
    return {
      brokers: listNodes(world.view()).filter(({ id }) => world.changeTracker.nodeIds.includes(id)),
      faultCount: world.control.listFaults().length,
      events: this.#recording.events,
      topicPrefix: world.prefix,
      producers,
      groups,
      copiers,
      fetchQuota: (producer) => fetchProducerQuota(this.#client, producer),
    };
  }

  /** Called during every wait: checks for an abort, takes samples and publishes progress. */
  #poll(): void {
    this.#checkAborted();
    const { nowMs } = this.#clock;
    if (nowMs < this.#nextSampleMs) return;
    this.#nextSampleMs = nowMs + sampleMs;
    const { world, limits = defaultRunLimits } = this.#options;
    const view = world.view();
    this.#progress.addSample(this.#clients.sample(nowMs, view));
    if (this.#progress.state === 'running') {
      const simulatedPartitions = world.isSimulated ? view.partitions : [];
      const usage = {
        producers: this.#clients.producers.values(),
        simulatedPartitions,
        elapsedMs: this.#clock.elapsedMs,
      };
      this.#reachedLimit ??= findReachedLimit(usage, limits);
      this.#incident?.observe(this.#steps.facts());
    }
    this.#publishProgress();
  }

  #checkAborted(): void {
    if (this.#reachedLimit !== null && this.#progress.state === 'running') throw new Aborted(this.#reachedLimit);
    const mustSettle = this.#progress.state === 'settling' && this.#options.skipsSettlingOnAbort !== true;
    if (!this.#isAbortRequested || mustSettle || this.#isEnding) return;
    this.#isInterrupted = true;
    throw new StoppedByUser('the run was stopped');
  }

  #computeVerdict(failure: string | null, logs: readonly FinalLog[], snapshot: ClusterView): DrillVerdict {
    const { plan, world, predictions = [] } = this.#options;
    const { events, hasAllEvents } = this.#recording;
    const unmatched = findUnmatchedFaults(events, (id) => world.isFaultUnmatched(id), hasAllEvents);
    this.#progress.settleEffects((effect) => settleFaultEffect(effect, unmatched, nodeNamerOf(world.view())));
    return computeVerdict({
      plan,
      prefix: world.prefix,
      originMs: this.#clock.originMs,
      failure,
      // In an on-call exercise, the user is meant to change the cluster.
      disturbance:
        this.onCall === null
          ? describeOutsideChanges(this.#recording.events, world.changeTracker.ownChanges, this.#clock.originMs)
          : null,
      logs,
      recreations: this.#operator.recreations,
      clients: this.#clients,
      steps: this.#progress.steps,
      stepsEndMs: this.#stepsEndMs,
      lagsAtStepsEnd: this.#lagsAtStepsEnd,
      repairs: this.#repairs,
      samples: this.#progress.samples,
      // A fault that matched nothing did not happen, so no episode or cause may name it.
      events: this.#recording.events.filter(({ entry }) => !('fault' in entry && unmatched.has(entry.faultId))),
      starvedPeriods: listStarvedPeriods(this.#starvation.periods, this.#recording.events, this.#clock.originMs),
      isSimulated: world.isSimulated === true,
      isJournalComplete: this.#recording.hasAllEvents,
      snapshot,
      finalView: world.view(),
      startedWallMs: this.#startedWallMs,
      deltas: this.#recording.deltas,
      predictions,
      incident: this.#incident?.report(this.onCall?.view() ?? null) ?? null,
      timeoutsMs: world.view().timeoutsMs,
    });
  }

  #onDelta(delta: ClusterDelta): void {
    const { nowMs } = this.#clock;
    this.#recording.add(delta, nowMs);
    for (const event of delta.events ?? []) {
      const narrated = this.#narrator.narrate(event);
      if (narrated !== null && this.onCall === null) this.#progress.narrate(narrated, nowMs);
    }
  }

  #enterState(state: DrillRunState, narration?: string): void {
    this.#progress.enter(state, narration);
    this.#publishProgress();
  }

  #publishProgress(): void {
    const { plan, runId, onProgress } = this.#options;
    if (onProgress === undefined) return;
    const onCall = this.onCall && { ...this.onCall.view(), ...this.#incident?.alert(plan.name) };
    const marks = this.#clients.newMarks();
    onProgress({
      runId,
      originMs: this.#clock.originMs,
      ...this.#resources,
      elapsedMs: Math.round(this.#clock.elapsedMs),
      ...this.#progress.takeChanges(),
      ...(onCall === null
        ? { drill: plan.name, title: plan.title, marks, onCall, isAboutConsumers: isAboutConsumers(plan) }
        : { drill: 'incident', title: 'On call', marks: removeClientFreezeEvents(marks), onCall, steps: [] }),
    });
  }

  #buildRunRecord(snapshot: ClusterView, verdict: DrillVerdict): DrillRunRecord {
    const { plan, runId, seed, world } = this.#options;
    const view = world.view();
    return {
      runId,
      drill: plan.name,
      title: plan.title,
      seed,
      state: this.#progress.state,
      startedWallMs: this.#startedWallMs,
      originMs: this.#clock.originMs,
      elapsedMs: Math.round(this.#clock.elapsedMs),
      narration: this.#progress.narration,
      steps: this.#progress.steps,
      samples: this.#progress.samples,
      marks: this.#clients.marks,
      ...this.#resources,
      verdict,
      source: plan.source,
      ...(plan.directory === undefined ? {} : { directory: plan.directory }),
      profile: view.profile ?? '',
      brokers: view.brokers.length,
      // Omit the events in the initial cluster view, because they happened before the run began.
      snapshot: { ...snapshot, events: [] },
      deltas: this.#recording.deltas,
      events: this.#recording.timedEvents(),
    };
  }
}

function waitStep(kind: 'well' | 'unwell', { well }: IncidentPlan): PlannedStep {
  const action = { kind: 'wait', wait: { kind, all: well }, withinMs: defaultWaitTimeoutMs * 2 } as const;
  return { action, as: null, text: describeStep(action) };
}
