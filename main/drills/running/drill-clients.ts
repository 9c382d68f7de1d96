// Manages the producers, consumers and other clients of one drill run, and collects their history and timeline events.

import type { ClientTimelineEvent, DrillSample } from '../../contract/drill-views.ts';
import type { ClusterView } from '../../contract/views.ts';
import { computeLinkCondition } from '../../core/faults/link-conditions.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { HistoryEvent } from '../guarantees/history.ts';
import { CopierWorkload } from '../clients/copier-load.ts';
import { ConsumerGroupWorkload, type ConsumerGroupWorkloadOptions } from '../clients/group-load.ts';
import { commitStartOffsets } from '../clients/consumer/start-offsets.ts';
import { PacedProducer } from '../clients/paced-producer.ts';
import { SchemaRegistrationWorkload } from '../clients/schema-registration-load.ts';
import { ProgramUnderTest } from '../program-under-test/program-under-test.ts';
import type { DrillPlan } from '../planning/drill-plan.ts';
import { ReadingRecorder } from './reading-recorder.ts';
import { TopicOffsets } from './topic-offsets.ts';
import type { DrillEnvironment } from './drill-environment.ts';

/**
 * The maximum gap for merging a client's identical timeline events into one event with a repeat count. The gap is
 * measured from the latest occurrence.
 */
const markMergeWindowMs = 1000;
export const marksMax = 2000;
const producerCloseMs = 35_000;
const kafkaCloseMsMax = 150_000;

export class DrillClients {
  readonly history: HistoryEvent[] = [];
  /** Every producer that was ever started. */
  readonly producers = new Map<string, PacedProducer>();
  readonly groups = new Map<string, ConsumerGroupWorkload>();
  readonly copiers = new Map<string, CopierWorkload>();
  readonly programs = new Map<string, ProgramUnderTest>();
  readonly registrars = new Map<string, SchemaRegistrationWorkload>();
  readonly #plan: DrillPlan;
  readonly #world: DrillEnvironment;
  readonly #seed: number;
  readonly #originMs: number;
  readonly #marks: ClientTimelineEvent[] = [];
  readonly #offsets = new TopicOffsets();
  readonly #readings: ReadingRecorder;
  #marksTaken = 0;
  /**
   * Indexes of the entries in `#marks` whose `count` increased after `newMarks` returned them. The next call returns
   * them again.
   */
  readonly #updatedMarks = new Set<number>();

  constructor(plan: DrillPlan, world: DrillEnvironment, seed: number, originMs: number) {
    this.#plan = plan;
    this.#world = world;
    this.#seed = seed;
    this.#originMs = originMs;
    this.#readings = new ReadingRecorder(plan, world.prefix, this.producers);
  }

  get marks(): readonly ClientTimelineEvent[] {
    return this.#marks;
  }

  /**
   * Returns the timeline events that are new or were repeated since the last call. A repeat increases the `count` of
   * the existing event. See `mergeClientTimelineEvents`.
   */
  newMarks(): readonly ClientTimelineEvent[] {
    const updated = [...this.#updatedMarks].flatMap((index) => this.#marks[index] ?? []);
    const fresh = this.#marks.slice(this.#marksTaken);
    this.#marksTaken = this.#marks.length;
    this.#updatedMarks.clear();
    return [...updated, ...fresh];
  }

  /** Starts the named producer, resumes it if it was stopped, or restarts it if it has crashed. */
  async startProducer(name: string): Promise<void> {
    const existing = this.producers.get(name);
    if (existing?.isDown === true) await existing.restart();
    else existing?.resume();
    const plan = this.#plan.producers.find((each) => each.name === name);
    if (plan === undefined || this.producers.has(name)) return;
    const { runtime, bootstrap, prefix } = this.#world;
    const producer = new PacedProducer({
      runtime,
      bootstrap,
      plan,
      topic: prefix + plan.topic,
      random: seededRandom(this.#seed, 'producer', name),
      isSmooth: (this.#plan.linkDelayMs ?? 0) > 0,
      history: this.history,
      addMark: (mark) => this.addMark(mark),
    });
    this.producers.set(name, producer);
    await producer.start();
  }

  /** Commits the first offsets of the groups with auto.offset.reset=none, which could not start without them. */
  async prepareGroups(): Promise<void> {
    for (const plan of this.#plan.groups)
      if (plan.offsetReset === 'none') await commitStartOffsets(this.#buildGroupOptions(plan));
  }

  startGroup(name: string): void {
    const plan = this.#plan.groups.find((each) => each.name === name);
    if (plan === undefined) return;
    const group = new ConsumerGroupWorkload(this.#buildGroupOptions(plan));
    this.groups.set(name, group);
    for (let count = 0; count < plan.members; count++) group.addMember();
  }

  #buildGroupOptions(plan: ConsumerGroupWorkloadOptions['plan']): ConsumerGroupWorkloadOptions {
    const { runtime, bootstrap, prefix } = this.#world;
    return {
      runtime,
      bootstrap,
      plan,
      groupId: prefix + plan.name,
      topic: prefix + plan.topic,
      deadLetters: plan.deadLetters === null ? null : prefix + plan.deadLetters,
      random: seededRandom(this.#seed, 'group', plan.name),
      history: this.history,
      addMark: (mark) => this.addMark(mark),
    };
  }

  /**
   * Starts a new instance of the named copier, a client that copies one topic to another. Returns the instance's name.
   */
  startCopier(name: string): string {
    const plan = this.#plan.copiers.find((each) => each.name === name);
    if (plan === undefined) return '';
    const { runtime, bootstrap, prefix } = this.#world;
    const load =
      this.copiers.get(name) ??
      new CopierWorkload({
        runtime,
        bootstrap,
        plan,
        identity: prefix + plan.name,
        from: prefix + plan.from,
        to: prefix + plan.to,
        random: seededRandom(this.#seed, 'copier', name),
        addMark: (mark) => this.addMark(mark),
      });
    this.copiers.set(name, load);
    return load.startProcess();
  }

  /**
   * Starts the program and resolves once its behavior without faults has been measured. Throws ProgramNotReadyError if
   * it does not process records. `onPoll` is called repeatedly during the start, and can throw to abort it.
   */
  async startProgram(name: string, onPoll: () => void): Promise<void> {
    const plan = this.#plan.programs.find((each) => each.name === name);
    if (plan === undefined) return;
    const { clock } = this.#world.runtime;
    let isStarting = true;
    const program = new ProgramUnderTest({
      world: this.#world,
      plan,
      onOutput: (client, text) => this.addMark({ atMs: clock.monotonicMs(), client, kind: 'note', text }),
      onPoll: () => {
        if (isStarting) onPoll();
      },
    });
    this.programs.set(name, program);
    const { irregularity } = await program.start().finally(() => (isStarting = false));
    // `highwater probe` stops if the program's number of results varies without a fault. A drill only warns, because
    // its expectations might not depend on that number.
    if (irregularity !== null) {
      const text = `the counts of lost and duplicated records are unreliable: without a fault, ${irregularity}`;
      this.addMark({ atMs: clock.monotonicMs(), client: name, kind: 'note', text });
    }
    program.feed.startProducing();
  }

  startRegistrar(name: string): void {
    const plan = this.#plan.registrars.find((each) => each.name === name);
    const registryUrl = this.#world.view().schemaRegistryUrl;
    if (plan === undefined || !registryUrl) return;
    const { clock } = this.#world.runtime;
    const subject = this.#world.prefix + plan.subject;
    const registrar = new SchemaRegistrationWorkload({
      clock,
      registryUrl,
      plan,
      subject,
      addMark: (mark) => this.addMark(mark),
    });
    this.registrars.set(name, registrar);
    registrar.start();
  }

  async stopRegistrars(): Promise<void> {
    await Promise.all([...this.registrars.values()].map((each) => each.stop()));
  }

  async stopPrograms(): Promise<void> {
    await Promise.all([...this.programs.values()].map((each) => each.stop()));
  }

  /**
   * Ends the start-up of the groups and copiers, whose rebalances and pauses count from now on. Repeated calls have no
   * further effect on a client.
   */
  endStartUp(): void {
    for (const group of this.groups.values()) group.markFormed();
    for (const { progress } of this.copiers.values()) progress.pauses.start(this.#world.runtime.clock.monotonicMs());
  }

  async restart(name: string): Promise<void> {
    await this.copiers.get(name)?.restart();
    await this.programs.get(name)?.restart();
    await this.producers.get(name)?.restart();
    await this.groups.get(name)?.restart();
  }

  /**
   * Resets a producer's send rate and key distribution, or a group's processing time, to the values in the drill file.
   */
  rollBack(name: string): void {
    const producer = this.producers.get(name);
    producer?.setRate(producer.plan.rate);
    producer?.setKeys(producer.plan.keys);
    const group = this.groups.get(name);
    group?.setProcessingTime(group.plan.workPerRecordMs);
  }

  /**
   * Lets each group finish reading: restores the processing time from the drill file, clears the poison record, and
   * restarts the group if a member is hung. Does not replace members that a step stopped or crashed.
   */
  async recover(): Promise<void> {
    for (const [name, group] of this.groups) {
      this.rollBack(name);
      group.clearPoison();
      if (group.hasHanging) await group.restart();
    }
  }

  /** Returns a phrase for each client that the end of the run repairs. */
  listRepairs(): readonly string[] {
    return [
      ...[...this.groups].flatMap(([name, group]) => (group.isImpaired ? `restore group ${name}` : [])),
      ...[...this.copiers].flatMap(([name, copier]) => (copier.activeProcess ? [] : `start copier ${name}`)),
    ];
  }

  sample(nowMs: number, view: ClusterView): DrillSample {
    for (const group of this.groups.values()) {
      const topic = this.#world.prefix + group.plan.topic;
      const producers = [...this.producers.values()].filter(({ plan }) => plan.topic === group.plan.topic);
      for (const { partition, highWatermark, logEndOffset } of view.partitions.filter((each) => each.topic === topic)) {
        if (highWatermark !== null) group.noteLogEnd(partition, highWatermark);
        if (logEndOffset === null) continue;
        // An acknowledged record beyond the leader's log end was lost, so the group is not waiting for it.
        const ends = producers.map(({ acknowledgedEnds }) => acknowledgedEnds.get(partition) ?? 0);
        group.noteAcknowledgedEnd(partition, Math.min(logEndOffset, Math.max(0, ...ends)));
      }
    }
    for (const { plan, progress } of this.copiers.values()) {
      const input = view.partitions.filter(({ topic }) => topic === this.#world.prefix + plan.from);
      for (const { partition, highWatermark } of input) {
        if (highWatermark !== null) progress.noteHighWatermark(partition, highWatermark, nowMs);
      }
    }
    const copiers = [...this.copiers].map(([name, copier]) => {
      const { from, mode } = copier.plan;
      return [name, { ...copier.sample(), ...this.#readings.sample(copier, from, view, mode) }] as const;
    });
    const groups = [...this.groups].map(
      ([name, group]) =>
        [name, { ...group.sample(nowMs), ...this.#readings.sample(group, group.plan.topic, view) }] as const,
    );
    for (const program of this.programs.values()) program.observe();
    const programs = [...this.programs].flatMap(([name, { outputCollector, ignoresIds }]) =>
      ignoresIds ? [] : [[name, { handled: outputCollector.copies.size }] as const],
    );
    const sampleProducer = (name: string, producer: PacedProducer) => {
      const sample = {
        ...producer.sample(nowMs),
        ...(this.#world.isSimulated && { latencyP50Ms: null, latencyP99Ms: null }),
      };
      // A producer cannot know that its leader was replaced, so this comes from the brokers' account of it.
      const { staleLeaders } =
        view.producers?.find(({ clientId, topic }) => clientId === name && topic === sample.topic) ?? {};
      return staleLeaders === undefined ? sample : { ...sample, staleLeaders };
    };
    return {
      atMs: Math.round(nowMs - this.#originMs),
      ...(programs.length === 0 ? {} : { programs: Object.fromEntries(programs) }),
      ...(copiers.length === 0 ? {} : { copiers: Object.fromEntries(copiers) }),
      producers: Object.fromEntries([...this.producers].map(([name, each]) => [name, sampleProducer(name, each)])),
      groups: Object.fromEntries(groups),
      topics: Object.fromEntries(
        this.#plan.topics.map(({ name }) => [name, this.#offsets.sample(this.#world.prefix + name, view.partitions)]),
      ),
      ...this.#sampleLinks(view),
    };
  }

  #sampleLinks({ brokers, faults }: ClusterView): Pick<DrillSample, 'links'> {
    const groups = [...this.groups.values()];
    const links = brokers.flatMap(({ id }) => {
      const bytesPerSecondMax = computeLinkCondition(faults, id, 'clients').bytesPerSecond;
      if (bytesPerSecondMax === null || groups.length === 0) return [];
      const fetchedBytes = groups.reduce((sum, group) => sum + (group.fetchedBytes.get(id) ?? 0), 0);
      return [[id, { fetchedBytes, bytesPerSecondMax }] as const];
    });
    return links.length === 0 ? {} : { links: Object.fromEntries(links) };
  }

  stopSending(): void {
    for (const producer of this.producers.values()) producer.stop();
  }

  /** Resolves when every record is acknowledged or has failed. */
  async closeProducers(): Promise<void> {
    const closeMs = ({ plan: { settings } }: PacedProducer): number =>
      this.#plan.profile === 'kafka'
        ? Math.min(kafkaCloseMsMax, settings.deliveryTimeoutMs + settings.requestTimeoutMs)
        : producerCloseMs;
    await Promise.all([...this.producers.values()].map((producer) => producer.close(closeMs(producer))));
  }

  async stopCopiers(): Promise<void> {
    await Promise.all([...this.copiers.values()].map((each) => each.stop()));
  }

  async stopGroups(): Promise<void> {
    await Promise.all([...this.groups.values()].map((group) => group.stop()));
  }

  /** Stops all clients and user programs after a run that could not finish normally. */
  async end(): Promise<void> {
    await Promise.allSettled([
      ...[...this.groups.values()].map((group) => group.abort()),
      ...[...this.programs.values()].map((program) => program.stop()),
      ...[...this.producers.values()].map((producer) => producer.close(0)),
      this.stopCopiers(),
      this.stopRegistrars(),
    ]);
  }

  /** Adds an event to the drill's timeline, in the row of `mark.client`. */
  addMark(mark: Omit<ClientTimelineEvent, 'count' | 'untilMs'>): void {
    const atMs = Math.round(mark.atMs - this.#originMs);
    for (let index = this.#marks.length - 1; index >= Math.max(0, this.#marks.length - 20); index--) {
      const before = this.#marks[index];
      if (before === undefined || before.client !== mark.client || before.text !== mark.text) continue;
      if (atMs - before.untilMs > markMergeWindowMs) break;
      this.#marks[index] = { ...before, count: before.count + 1, untilMs: atMs };
      if (index < this.#marksTaken) this.#updatedMarks.add(index);
      return;
    }
    if (this.#marks.length < marksMax) this.#marks.push({ ...mark, atMs, count: 1, untilMs: atMs });
  }
}
