// Follows each producer from a real loss to its proof: it records the loss, notices the fix, and judges the repetition.

import { toFailureRunId } from '../../contract/failure-runs.ts';
import type { ObservedProducer, SeenProducer } from '../../contract/observed-producers.ts';
import {
  isSameWriter,
  type ProducerLoss,
  type RepetitionPlan,
  type StoredLoss,
  type StoredProducer,
  type Writer,
} from '../../contract/producer-losses.ts';
import type { BuiltResult } from '../../results/episodes/build-result.ts';
import type { WriterEvidence } from '../../results/episodes/episode-evidence.ts';
import {
  findFailureRecipe,
  findWriterCost,
  selectProcesses,
  selectWriter,
} from '../../results/episodes/writer-cost.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { interruptedDoubt, judgeRepetition } from './judge-repetition.ts';
import { LossStore, type LossDirectory } from './loss-store.ts';

type LossRecordOptions = {
  readonly clock: Clock;
  readonly directory: LossDirectory;
  /** Returns the names of the topics by their ids. */
  readonly readTopicNames: () => ReadonlyMap<string, string>;
  readonly listSeen: () => readonly SeenProducer[];
  readonly judge: (seen: readonly SeenProducer[]) => Promise<readonly ObservedProducer[]>;
  /** Whether the user's services are being drilled. */
  readonly isDrilling: () => boolean;
};

type Repetition = {
  readonly writer: Writer;
  readonly plan: Pick<RepetitionPlan, 'producer' | 'failures'>;
  readonly startMs: number;
  phase: ProducerLoss['phase'];
  /** Why the failure did not run as planned. */
  problem: string | null;
  onFinal(): void;
};

/** The caller causes the failure, and reports with these functions how far the proof has come. */
type Proof = {
  /** Marks the failure as repaired, and resolves when its result is final. */
  awaitResult(): Promise<void>;
  end(): void;
  /** Ends a proof whose failure did not run as planned. Without a result in progress, the next one is another failure's. */
  abandon(doubt: string, state: { readonly hasResult: boolean }): void;
};

/** The times of an episode are rounded. */
const roundingMs = 2;

/** Idempotence makes a producer less safe if the brokers have discarded its records as supposed retries. */
function safetyOf({ acks, isIdempotent, discardedRecords }: StoredProducer): number {
  if (acks !== -1) return acks;
  if (!isIdempotent) return 3;
  return discardedRecords === undefined ? 4 : 2;
}

const nameKinds = (failures: RepetitionPlan['failures']): string =>
  failures.map((each) => (each.kind === 'cut' ? `cut ${each.peer} ${each.direction}` : each.kind)).join();

const noRepetition = { repetition: null, earlierRepetition: null };

/** Prefers a producer that is known to have written during the failure. */
function findWeakest(namesakes: readonly SeenProducer[], evidence: WriterEvidence): SeenProducer | undefined {
  const weakestFirst = namesakes.toSorted((one, other) => safetyOf(one) - safetyOf(other));
  return weakestFirst.find((each) => selectProcesses(evidence, each).instances.length > 0) ?? weakestFirst[0];
}

export class LossRecord {
  readonly #options: LossRecordOptions;
  readonly #store: LossStore;
  readonly #recorded = new WeakSet<BuiltResult['result']>();
  /** The repetition whose result is not final yet. */
  #repetition: Repetition | null = null;
  /** The fixes that the repetition of a whole run tests, until its result is final. */
  #trials: readonly Pick<Repetition, 'plan' | 'startMs'>[] = [];

  constructor(options: LossRecordOptions) {
    this.#options = options;
    this.#store = new LossStore(options.directory);
  }

  /** Takes the cluster's results, oldest first, whenever one of them has changed. */
  observe(results: readonly BuiltResult[]): void {
    for (const built of results) {
      if (this.#recorded.has(built.result)) continue;
      this.#recorded.add(built.result);
      const repeated = this.#recordRepetition(built);
      for (const writer of listPossibleLosers(built))
        if (repeated === null || !isSameWriter(writer, repeated)) this.#recordLoss(built, writer);
      if (!built.result.isFinal) continue;
      this.#recordTrials(built);
      // If the producers cannot be judged, their proofs stay on offer.
      if (this.#options.isDrilling()) this.#recordDrilledFixes(built).catch(() => undefined);
      // A record that seemed lost can still arrive in a retry.
      for (const { producer, cost } of this.#store.all)
        if (!cost.isFinal && cost.startWallMs <= built.result.startWallMs) this.#store.remove(producer);
      this.#store.save();
    }
  }

  /** Returns the producers that lost records in a run, and have come back with safer settings. */
  async listFixed(runId: string): Promise<ObservedProducer[]> {
    const losses = (await this.list()).filter(({ cost }) => toFailureRunId(cost.startWallMs) === runId);
    return losses.flatMap(({ fixed }) => fixed ?? []);
  }

  /** Lets the failure that begins now count as the proof of these producers' fixes. */
  followTrials(fixed: readonly ObservedProducer[], failures: RepetitionPlan['failures']): void {
    const startMs = this.#options.clock.monotonicMs();
    this.#trials = fixed.map((producer) => ({ plan: { producer, failures }, startMs }));
  }

  #recordTrials(built: BuiltResult): void {
    const trials = this.#trials.filter(({ startMs }) => built.result.episode.startMs >= startMs - roundingMs);
    for (const { plan } of trials) this.#recordIfProven(built, plan);
    if (trials.length > 0) this.#trials = [];
  }

  /** A drill's failure proves a fix if it is of the same kind as the failure that lost the records. */
  async #recordDrilledFixes(built: BuiltResult): Promise<void> {
    for (const { fixed, recipe, repetition, cost: loss } of await this.list()) {
      if (fixed === null || recipe === null || repetition?.doubt === null) continue;
      const failures = findFailureRecipe(built.result.episode, fixed.topic)?.failures ?? [];
      if (loss.startWallMs >= built.result.startWallMs || nameKinds(failures) !== nameKinds(recipe.failures)) continue;
      this.#recordIfProven(built, { producer: fixed, failures });
    }
  }

  /** A trial with a doubt leaves the proof on offer, and a new loss has replaced the one that was fixed. */
  #recordIfProven(built: BuiltResult, plan: Repetition['plan']): void {
    const { cost, doubt } = judgeRepetition(built, plan);
    if (doubt !== null || cost?.lost.bounds.most !== 0) return;
    this.#store.update(plan.producer, {
      repetition: { cost, doubt, wasSafe: plan.producer.verdict.outcome === 'keeps' },
    });
    this.#store.save();
  }

  close(): void {
    this.#noteFixes(this.#options.listSeen());
    this.#store.save();
  }

  #recordLoss(built: BuiltResult, writer: Writer): void {
    const evidence = selectWriter(built.evidence, writer);
    if (evidence === null) return;
    const recipe = findFailureRecipe(built.result.episode, writer.topic);
    const known = this.#store.find(writer);
    const same = known?.cost.startWallMs === built.result.startWallMs ? known : undefined;
    const namesakes = this.#options.listSeen().filter((each) => isSameWriter(each, writer));
    const producer = same?.producer ?? findWeakest(namesakes, evidence);
    if (producer === undefined) return;
    const cost = findWriterCost(built, evidence, producer);
    const { least, most } = cost.lost.bounds;
    // A possible loss needs a failed leader and unsafe settings, and does not displace a certain one.
    const isPossible = most !== 0 && cost.isFinal && recipe !== null && evidence.acks.some((acks) => acks !== -1);
    if (least === 0 && (!isPossible || (known !== same && known?.cost.lost.bounds.least !== 0))) return;
    const topicId = same?.topicId ?? [...this.#options.readTopicNames()].find(([, name]) => name === writer.topic)?.[0];
    if (topicId === undefined) return;
    const namesakeKeys = namesakes
      .filter(({ isConnected, runCount }) => isConnected || runCount > 1)
      .map(({ key }) => key);
    this.#store.set({ topicId, producer, namesakeKeys, fixed: null, ...noRepetition, ...same, cost, recipe });
    if (same === undefined) this.#store.save();
  }

  /** Returns the producer whose repetition this result describes, or null. */
  #recordRepetition(built: BuiltResult): Writer | null {
    const repetition = this.#repetition;
    if (repetition === null || (built.result.episode.endMs ?? Infinity) < repetition.startMs - roundingMs) return null;
    const { writer, plan, problem } = repetition;
    const { cost, doubt } = judgeRepetition(built, plan);
    this.#store.update(writer, {
      repetition: { cost, doubt: problem ?? doubt, wasSafe: plan.producer.verdict.outcome === 'keeps' },
    });
    if (built.result.isFinal) {
      this.#repetition = null;
      repetition.onFinal();
    }
    return writer;
  }

  #noteFixes(seen: readonly SeenProducer[]): void {
    for (const { producer, namesakeKeys, cost, fixed } of this.#store.all) {
      const safer = seen
        .filter(
          (each) =>
            isSameWriter(each, producer) && each.software === producer.software && !namesakeKeys.includes(each.key),
        )
        .find(
          (each) =>
            each.acks === -1 && each.firstSeenMs > cost.startWallMs && safetyOf(each) > safetyOf(fixed ?? producer),
        );
      if (safer === undefined) continue;
      // An earlier repetition does not describe the new settings.
      this.#store.update(producer, { fixed: safer, ...noRepetition });
      this.#store.save();
    }
  }

  /** Leaves out the losses of topics that have been deleted since. */
  #listCurrent(): StoredLoss[] {
    const names = this.#options.readTopicNames();
    return this.#store.all.filter(({ topicId }) => names.has(topicId));
  }

  async list(): Promise<ProducerLoss[]> {
    if (this.#store.all.length === 0) return [];
    const seen = this.#options.listSeen();
    this.#noteFixes(seen);
    const stored = this.#listCurrent().flatMap(({ producer, fixed }) => (fixed ? [producer, fixed] : producer));
    const judged = await this.#options.judge(
      stored.map((each) => ({
        ...(seen.find(({ key }) => key === each.key) ?? { ...each, isConnected: false, runCount: 1 }),
        firstSeenMs: each.firstSeenMs,
      })),
    );
    const byKey = new Map(judged.map((each) => [each.key, each]));
    const running = this.#repetition;
    return this.#listCurrent().flatMap((loss) => {
      const producer = byKey.get(loss.producer.key);
      const phase = running && isSameWriter(running.writer, loss.producer) ? running.phase : null;
      return producer ? { ...loss, producer, fixed: byKey.get(loss.fixed?.key ?? '') ?? null, phase } : [];
    });
  }

  find(writer: Writer): StoredLoss | undefined {
    this.#noteFixes(this.#options.listSeen());
    return this.#listCurrent().find(({ producer }) => isSameWriter(producer, writer));
  }

  /** Lets the failure that begins now count as the repetition of a producer's loss. */
  beginProof(writer: Writer, plan: RepetitionPlan): Proof {
    const repetition: Repetition = {
      writer,
      plan,
      startMs: this.#options.clock.monotonicMs(),
      phase: 'failing',
      problem: null,
      onFinal: () => undefined,
    };
    const isFinal = new Promise<void>((resolve) => (repetition.onFinal = resolve));
    this.#repetition = repetition;
    // The next launch shows this state if the app is killed. That launch starts every broker without faults.
    const previous = this.#store.find(writer)?.repetition;
    this.#store.update(writer, {
      repetition: { cost: null, doubt: interruptedDoubt, wasSafe: false },
      ...(previous?.doubt === null && { earlierRepetition: previous }),
    });
    this.#store.save();
    const end = (): void => {
      repetition.phase = null;
      this.#store.save();
    };
    return {
      awaitResult: () => {
        repetition.phase = 'recovering';
        return isFinal;
      },
      end,
      abandon: (doubt, { hasResult }) => {
        repetition.problem = doubt;
        const cost = this.#store.find(writer)?.repetition?.cost ?? null;
        this.#store.update(writer, { repetition: { cost, doubt, wasSafe: false } });
        if (!hasResult) this.#repetition = null;
        end();
      },
    };
  }
}

function listPossibleLosers({ evidence }: BuiltResult): Writer[] {
  return evidence.writers.flatMap(({ harms, instances }) => {
    const exposed = [
      ...harms.filter(({ lost }) => lost.most !== 0),
      ...instances.filter(({ acks }) => acks.includes(0)),
    ];
    return [...new Map(exposed.map(({ clientId, service, topic }) => [topic, { clientId, service, topic }])).values()];
  });
}
