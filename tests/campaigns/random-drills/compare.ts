// Compares a drill's verdict with the witness's notes and with the generated steps. It uses none of the code that
// computes the verdict, only the verdict's types.

import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
import type { Episode, Period } from '../../../main/contract/episode-views.ts';
import { brokerIds, partitionCount, type RandomStep } from './generate-drill.ts';
import type { WitnessedRun } from './witnessed-run.ts';

/**
 * The largest permitted difference for each comparison, in milliseconds. They allow for reconnects, handovers and the
 * producer's timeouts.
 */
export const tolerancesMs = {
  /** How far inside a reported outage the witness completed a write with acks=all. */
  servedWhileOffline: 100,
  /**
   * The longest time without a reported outage in which a partition's leader had failed and the other brokers rejected
   * writes. If no outage was reported at all, the comparison fails however short that time was.
   */
  unreportedFailover: 100,
  /** The longest time in which no broker accepted a write with acks=1, and no outage was reported. */
  unreportedOutage: 1500,
  /** By how much `writesUnavailableMs` is shorter than the witness's longest pause with acks=all. */
  writesTooShort: 1500,
  /** By how much it is longer. The drill's producer also has to time out, fetch metadata and find the leader. */
  writesTooLong: 5000,
  /** By how much `readsUnavailableMs` is shorter than the witness's longest pause with acks=1. */
  readsTooShort: 1500,
  /** The difference between `resultsUnavailableMs` and the longest time without a new result for an input partition. */
  results: 1500,
  /** How far a reported failure, repair or loss of the quorum lies outside the steps that caused it. */
  steps: 100,
} as const;

export type ComparisonName = keyof typeof tolerancesMs;

export type Comparison = {
  readonly disagreements: readonly string[];
  /** The largest difference found by each comparison that applied. */
  readonly differencesMs: Readonly<Partial<Record<ComparisonName, number>>>;
};

type Span = { readonly fromMs: number; readonly toMs: number };

/** A step that makes a node fail, and the step that repairs it. */
type FaultAndRepair = {
  readonly index: number;
  readonly step: Extract<RandomStep, { readonly brokerId: number }>;
  readonly fault: Span;
  readonly repair: Span;
};

const partitions = Array.from({ length: partitionCount }, (_, partition) => partition);
const lengthOf = ({ fromMs, toMs }: Span): number => toMs - fromMs;
const largest = (values: readonly number[]): number => values.reduce((most, value) => Math.max(most, value), 0);
const spansBetween = (times: readonly number[]): Span[] =>
  times
    .toSorted((a, b) => a - b)
    .flatMap((toMs, index, all) => (index === 0 ? [] : [{ fromMs: all[index - 1] ?? toMs, toMs }]));

/** Returns the parts of `span` that none of `others` covers. */
function uncovered(span: Span, others: readonly Span[]): readonly Span[] {
  return others.reduce<readonly Span[]>(
    (parts, other) =>
      parts
        .flatMap(({ fromMs, toMs }) => [
          { fromMs, toMs: Math.min(toMs, other.fromMs) },
          { fromMs: Math.max(fromMs, other.toMs), toMs },
        ])
        .filter((part) => lengthOf(part) > 0),
    [span],
  );
}

export function compareWithWitness(witnessed: WitnessedRun): Comparison {
  const { verdict } = witnessed.run;
  if (verdict?.episodes === undefined) return { disagreements: ['the run has no episodes'], differencesMs: {} };
  const comparer = new Comparer(witnessed, verdict, verdict.episodes);
  if (!verdict.passed && !hasOnlyDuplicatesOfKafka(witnessed, verdict))
    comparer.disagreements.push(`the drill failed: ${verdict.summary} ${verdict.violations.join(' ')}`);
  if (verdict.failure === null) {
    comparer.compareOutages();
    comparer.compareFailovers();
    comparer.comparePauses();
    comparer.compareReads();
    if (witnessed.drill.hasProgram) comparer.compareResults();
    comparer.compareRecords();
    if (witnessed.drill.hasTransactions) comparer.compareCopies();
    comparer.compareSteps();
    comparer.compareFigures();
  }
  return { disagreements: comparer.disagreements, differencesMs: comparer.differencesMs };
}

/**
 * Whether the drill failed only because of duplicates that Apache Kafka writes too. A broker that restarts after a clean
 * shutdown loads a snapshot with only the last batch of each producer. It rejects the retry of an older batch with
 * OUT_OF_ORDER_SEQUENCE_NUMBER, and Kafka's producer then sends its unacknowledged batches again under a new epoch.
 * Any other duplicate of an idempotent producer is a fault of Highwater.
 */
function hasOnlyDuplicatesOfKafka({ drill, run }: WitnessedRun, verdict: DrillVerdict): boolean {
  const stoppedAtMs = run.steps.find(({ index }) => drill.steps[index]?.verb === 'stop')?.startMs ?? Infinity;
  const marks = run.marks.filter(({ client }) => client === 'checkout');
  const isExplained = (violation: string): boolean => {
    const partition = /^duplicated: (\S+): checkout#/.exec(violation)?.[1];
    const rejection = marks.find(
      ({ text, untilMs }) =>
        untilMs > stoppedAtMs && text.startsWith(`OUT_OF_ORDER_SEQUENCE_NUMBER from ${partition}:`),
    );
    return rejection !== undefined && !marks.some(({ text }) => text.startsWith(`gave up on ${partition}:`));
  };
  return (
    verdict.failure === null &&
    verdict.violations.every(isExplained) &&
    verdict.expectations.every(({ passed, measure }) => passed || measure === 'violations')
  );
}

class Comparer {
  readonly disagreements: string[] = [];
  readonly differencesMs: Partial<Record<ComparisonName, number>> = {};
  readonly #witnessed: WitnessedRun;
  readonly #verdict: DrillVerdict;
  readonly #episodes: readonly Episode[];
  readonly #steps: readonly (Span & { readonly step: RandomStep })[];
  /** From the first failure to the end of the last step. */
  readonly #window: Span;
  readonly #stalls: readonly Span[];

  constructor(witnessed: WitnessedRun, verdict: DrillVerdict, episodes: readonly Episode[]) {
    const { drill, run, notes } = witnessed;
    this.#witnessed = witnessed;
    this.#verdict = verdict;
    this.#episodes = episodes;
    this.#steps = run.steps.flatMap(({ index, startMs, endMs }) => {
      const step = drill.steps[index];
      return step === undefined ? [] : [{ step, fromMs: startMs, toMs: endMs ?? run.elapsedMs }];
    });
    const firstFault = this.#steps.find(({ step }) => step.verb !== 'wait');
    this.#window = { fromMs: firstFault?.fromMs ?? 0, toMs: this.#steps.at(-1)?.toMs ?? 0 };
    this.#stalls = notes.stalls.map(({ fromMs, toMs }) => ({
      fromMs: this.#runTime(fromMs),
      toMs: this.#runTime(toMs),
    }));
  }

  #runTime(wallMs: number): number {
    return Math.round(wallMs - this.#witnessed.run.startedWallMs);
  }

  #span({ fromMs, toMs }: Period): Span {
    return { fromMs, toMs: toMs ?? this.#witnessed.run.elapsedMs };
  }

  #note(name: ComparisonName, differenceMs: number, what: string): void {
    const roundedMs = Math.max(0, Math.round(differenceMs));
    this.differencesMs[name] = Math.max(this.differencesMs[name] ?? 0, roundedMs);
    if (roundedMs > tolerancesMs[name]) this.disagreements.push(`${name} by ${roundedMs} ms: ${what}`);
  }

  #require(isTrue: boolean, what: string): void {
    if (!isTrue) this.disagreements.push(what);
  }

  /** Returns the times between the given wall-clock times, within the window of the failures. */
  #pausesBetween(wallTimesMs: readonly number[]): readonly Span[] {
    const { fromMs, toMs } = this.#window;
    const times = wallTimesMs.map((wallMs) => this.#runTime(wallMs)).filter((atMs) => atMs > fromMs && atMs < toMs);
    return spansBetween([fromMs, ...times, toMs]);
  }

  #writePauses(partition: number, acks: -1 | 1): readonly Span[] {
    const writes = this.#witnessed.notes.writes.filter((each) => each.partition === partition && each.acks === acks);
    return this.#pausesBetween(writes.map(({ acknowledgedMs }) => acknowledgedMs));
  }

  /** The time of a pause in which the witness was running, and therefore observed it. */
  #observedMs(pause: Span, except: readonly Span[] = []): number {
    return uncovered(pause, [...this.#stalls, ...except]).reduce((sum, part) => sum + lengthOf(part), 0);
  }

  #outagesOf(partition: string): readonly Span[] {
    const outages = this.#episodes.flatMap((episode) => episode.outages);
    return outages.filter((outage) => outage.partition === partition).map((outage) => this.#span(outage));
  }

  #listFaults(): readonly FaultAndRepair[] {
    return this.#steps.flatMap((fault, index) => {
      const { step } = fault;
      if (step.verb !== 'kill' && step.verb !== 'stop' && step.verb !== 'pause' && step.verb !== 'cut') return [];
      const { brokerId, verb } = step;
      const repair = this.#steps.slice(index).find(({ step: later }) => {
        if (later.verb === 'start') return verb !== 'cut' && later.brokerIds.includes(brokerId);
        return (
          later.verb === (verb === 'cut' ? 'heal' : 'resume') && 'brokerId' in later && later.brokerId === brokerId
        );
      });
      if (repair === undefined) throw new Error(`step ${index + 1} has no repair`);
      return { index, step, fault, repair };
    });
  }

  /**
   * Every failover must be reported. A failover is proven for the time in which the steps kept the last broker that
   * acknowledged a write out of service, while each other broker was out too or still went on to reject a write. Silence
   * proves nothing here, so a busy machine can shorten the proven time but cannot lengthen it.
   */
  compareFailovers(): void {
    const { writes, refusals } = this.#witnessed.notes;
    const absences = this.#listFaults()
      .filter(({ step }) => step.verb !== 'cut' || step.from === 'clients' || step.from === 'everyone')
      .map(({ step, fault, repair }) => ({ ...step, fromMs: fault.toMs, toMs: repair.fromMs }));
    for (const partition of partitions) {
      const name = `witness-${partition}`;
      const outages = this.#outagesOf(name);
      const served = writes.filter((each) => each.partition === partition && each.acks === 1);
      for (const [index, last] of served.entries()) {
        const nextMs = served[index + 1]?.acknowledgedMs ?? this.#witnessed.notes.endMs;
        const pause = { fromMs: this.#runTime(last.acknowledgedMs), toMs: this.#runTime(nextMs) };
        const possiblyServing = brokerIds.flatMap((id) => {
          const own = absences.filter(({ brokerId }) => brokerId === id);
          // A controlled shutdown hands the leadership over, which is not an outage.
          if (id === last.brokerId)
            return uncovered(
              pause,
              own.filter(({ verb }) => verb !== 'stop'),
            );
          const refusal = refusals.findLast(
            (each) => each.partition === partition && each.brokerId === id && each.sentMs < nextMs,
          );
          return uncovered(pause, [...own, { fromMs: -Infinity, toMs: this.#runTime(refusal?.sentMs ?? 0) }]);
        });
        for (const failover of uncovered(pause, possiblyServing).filter((each) => lengthOf(each) > 0)) {
          const what = `no broker served ${name} from ${Math.round(failover.fromMs)} to ${Math.round(failover.toMs)} ms`;
          if (outages.some(({ fromMs, toMs }) => fromMs <= failover.toMs && toMs >= pause.fromMs))
            this.#note('unreportedFailover', largest(uncovered(failover, outages).map(lengthOf)), what);
          else this.disagreements.push(`unreportedFailover: ${what}`);
        }
      }
    }
  }

  /** A partition must accept no write with acks=all while it is offline, and writes with acks=1 while it is not. */
  compareOutages(): void {
    for (let partition = 0; partition < partitionCount; partition++) {
      const name = `witness-${partition}`;
      const outages = this.#outagesOf(name);
      for (const write of this.#witnessed.notes.writes) {
        if (write.partition !== partition || write.acks !== -1) continue;
        const [sentMs, doneMs] = [this.#runTime(write.sentMs), this.#runTime(write.acknowledgedMs)];
        const depthMs = largest(outages.map(({ fromMs, toMs }) => Math.min(sentMs - fromMs, toMs - doneMs)));
        this.#note('servedWhileOffline', depthMs, `${name} acknowledged a write at ${doneMs} ms`);
      }
      for (const pause of this.#writePauses(partition, 1)) {
        const what = `${name} accepted no write from ${Math.round(pause.fromMs)} to ${Math.round(pause.toMs)} ms`;
        this.#note('unreportedOutage', largest(uncovered(pause, outages).map((part) => this.#observedMs(part))), what);
      }
    }
  }

  comparePauses(): void {
    const { measures } = this.#verdict;
    const byPartition = partitions.map((partition) => this.#writePauses(partition, -1));
    const reportedMs = measures['writesUnavailableMs.checkout'] ?? NaN;
    this.#require(!Number.isNaN(reportedMs), 'writesUnavailableMs is unknown');
    const observedMs = largest(byPartition.flat().map((pause) => this.#observedMs(pause)));
    this.#note('writesTooShort', observedMs - reportedMs, `${reportedMs} ms reported, ${observedMs} ms witnessed`);
    // A producer that is still looking for the leader misses a short recovery, and reports both pauses as one.
    // Its records also wait while the drill's own process does not run, which shows as a gap between its samples.
    const drillStalls = spansBetween(this.#witnessed.run.samples.map(({ atMs }) => atMs));
    const joined: Span[] = [];
    for (const pause of [...byPartition.flat(), ...drillStalls]
      .filter((each) => lengthOf(each) > 500)
      .sort((a, b) => a.fromMs - b.fromMs)) {
      const last = joined.at(-1);
      if (last === undefined || pause.fromMs > last.toMs + tolerancesMs.writesTooLong) joined.push(pause);
      else joined[joined.length - 1] = { fromMs: last.fromMs, toMs: Math.max(last.toMs, pause.toMs) };
    }
    const longestMs = largest(joined.map(lengthOf));
    this.#note(
      'writesTooLong',
      reportedMs - longestMs,
      `${reportedMs} ms reported, ${Math.round(longestMs)} ms witnessed`,
    );
  }

  /** No write can be read while a partition is offline, so the group's reads stalled for at least that long. */
  compareReads(): void {
    const reportedMs = this.#verdict.measures['readsUnavailableMs'] ?? NaN;
    this.#require(!Number.isNaN(reportedMs), 'readsUnavailableMs is unknown');
    const pauses = partitions.flatMap((partition) => this.#writePauses(partition, 1));
    const observedMs = largest(pauses.map((pause) => this.#observedMs(pause)));
    this.#note('readsTooShort', observedMs - reportedMs, `${reportedMs} ms reported, ${observedMs} ms witnessed`);
  }

  /** Compares the longest time without a new result for the records of one input partition. */
  compareResults(): void {
    const { reads, inputPartitions } = this.#witnessed.notes;
    const firstReads = new Map(
      reads
        .filter(({ topic }) => topic === 'invoices')
        .map((read) => [read.id, read] as const)
        .reverse(),
    );
    let [leastMs, mostMs] = [0, 0];
    for (const partition of partitions) {
      const results = [...firstReads.values()].filter(({ id }) => inputPartitions[id] === partition);
      const silences = this.#pausesBetween(results.map(({ readMs }) => readMs));
      leastMs = largest([leastMs, ...silences.map((each) => this.#observedMs(each))]);
      // A result appeared between its creation and the witness's read, which a failure can delay by seconds. A pause
      // can therefore last from the creation of one result until a later one is read.
      const possible = results.map(({ createdMs }) => {
        const nextReadMs = Math.min(
          ...results.filter((each) => each.createdMs > createdMs).map(({ readMs }) => readMs),
        );
        const { fromMs, toMs } = this.#window;
        return Math.min(toMs, this.#runTime(nextReadMs)) - Math.max(fromMs, this.#runTime(createdMs));
      });
      mostMs = largest([mostMs, ...silences.map(lengthOf), ...possible]);
    }
    const reportedMs = this.#verdict.measures['resultsUnavailableMs'] ?? NaN;
    this.#require(!Number.isNaN(reportedMs), 'resultsUnavailableMs is unknown');
    this.#note(
      'results',
      Math.max(leastMs - reportedMs, reportedMs - mostMs),
      `${reportedMs} ms reported, ${Math.round(leastMs)} to ${Math.round(mostMs)} ms witnessed`,
    );
  }

  /** Counts and ids must agree exactly. */
  compareRecords(): void {
    const { logs, writes, reads } = this.#witnessed.notes;
    const { measures, producers } = this.#verdict;
    const copiesIn = (topic: string): ReadonlyMap<string, number> => {
      this.#require(topic in logs, `the witness could not read ${topic}`);
      const copies = new Map<string, number>();
      for (const id of logs[topic] ?? []) copies.set(id, (copies.get(id) ?? 0) + 1);
      return copies;
    };
    const requireIds = (client: string, kind: 'lost' | 'repeated', ids: readonly string[]): void => {
      const lists = this.#episodes
        .flatMap(({ clients }) => clients.filter((cost) => cost.client === client))
        .map((cost) => cost[kind]);
      const count = lists.reduce((sum, list) => sum + (list?.count ?? NaN), 0);
      const isListed = lists.every((list) => list?.ids.every((id) => ids.includes(id)));
      this.#require(
        count === ids.length && isListed,
        `${client}: ${count} ${kind} reported, ${ids.length} witnessed (${ids.slice(0, 5).join(' ')})`,
      );
    };
    const payments = copiesIn('payments');
    for (const { producer, acknowledged, lost, failedButWritten, duplicated } of producers) {
      const own = [...payments].filter(([id]) => id.startsWith(`${producer}#`));
      const extra = own.reduce((sum, [, copies]) => sum + copies - 1, 0);
      this.#require(
        own.length === acknowledged - lost + failedButWritten,
        `${producer}: ${own.length} records are in the log`,
      );
      this.#require(extra === duplicated, `${producer}: ${duplicated} duplicates reported, ${extra} witnessed`);
      requireIds(
        producer,
        'repeated',
        own.filter(([, copies]) => copies > 1).map(([id]) => id),
      );
      const lostIds = this.#episodes
        .flatMap(({ clients }) => clients)
        .flatMap((cost) => (cost.client === producer ? (cost.lost?.ids ?? []) : []));
      this.#require(
        lostIds.length === lost || lost > 100,
        `${producer}: ${lost} lost, but ${lostIds.length} ids are listed`,
      );
      this.#require(
        lostIds.every((id) => !payments.has(id)),
        `${producer}: a record that is listed as lost is in the log`,
      );
    }
    const witnessed = copiesIn('witness');
    const missing = writes.filter(({ id }) => !witnessed.has(id));
    const vanished = reads.filter(({ topic, id }) => topic === 'witness' && !witnessed.has(id));
    const committed = missing.filter(({ acks }) => acks === -1).length + vanished.length;
    this.#require(
      committed === 0 || (measures['uncleanElections'] ?? 0) > 0,
      `the witness lost ${committed} committed records in clean elections`,
    );
    const truncated = measures['truncatedRecords'] ?? NaN;
    this.#require(
      truncated >= missing.length,
      `the witness lost ${missing.length} records, but ${truncated} were truncated`,
    );
    if (!this.#witnessed.drill.hasProgram) return;
    const [orders, invoices] = [copiesIn('orders'), copiesIn('invoices')];
    requireIds(
      'invoicer',
      'lost',
      [...orders.keys()].filter((id) => !invoices.has(id)),
    );
    requireIds(
      'invoicer',
      'repeated',
      [...invoices].filter(([, copies]) => copies > 1).map(([id]) => id),
    );
  }

  /** The copier's figures must agree with the committed records of `ledger`, each of which names a record of `payments`. */
  compareCopies(): void {
    const { logs, positions } = this.#witnessed.notes;
    this.#require('ledger' in logs, 'the witness could not read ledger');
    const surplus = new Map<string, number>();
    for (const id of logs['ledger'] ?? []) surplus.set(id, (surplus.get(id) ?? 0) + 1);
    for (const id of (positions['payments'] ?? []).map((position) => `copy of payments ${position}`))
      surplus.set(id, (surplus.get(id) ?? 0) - 1);
    const sum = (sign: number): number =>
      [...surplus.values()].reduce((all, each) => all + Math.max(0, sign * each), 0);
    const witnessed = { copies: logs['ledger']?.length, copiesLost: sum(-1), copiesDuplicated: sum(1) };
    for (const [measure, count] of Object.entries(witnessed)) {
      const reported = this.#verdict.measures[measure];
      this.#require(reported === count, `${measure}: ${reported} reported, ${count} witnessed`);
    }
  }

  /** The step that starts a broker waits for a working quorum. The step that starts a dedicated controller does not. */
  #votesAgainAtMs(nodeId: number, repair: Span): number {
    if (brokerIds.includes(nodeId)) return repair.toMs;
    const later = this.#witnessed.run.events.filter(({ atMs }) => atMs >= repair.fromMs);
    const joined =
      later.find(({ entry }) => entry.kind === 'quorum.leaderElected') ??
      later.find(({ entry }) => entry.kind === 'quorum.following');
    return Math.max(repair.toMs, joined?.atMs ?? 0);
  }

  /** Each failure must begin and be repaired during its own steps, and the quorum must be lost exactly when they imply. */
  compareSteps(): void {
    const failures = this.#episodes.flatMap((episode) => episode.failures);
    const kinds: Record<string, string> = { kill: 'killed', stop: 'stopped', pause: 'frozen', cut: 'fault' };
    const distance = (atMs: number | null, { fromMs, toMs }: Span): number =>
      atMs === null ? Infinity : Math.max(0, fromMs - atMs, atMs - toMs);
    const [surely, possibly]: [(Span & { brokerId: number })[], (Span & { brokerId: number })[]] = [[], []];
    for (const { index, step, fault, repair } of this.#listFaults()) {
      const { brokerId, verb } = step;
      const distances = failures
        .filter((each) => each.kind === kinds[verb] && each.brokerId === brokerId)
        .map((each) => Math.max(distance(each.atMs, fault), distance(each.repairedAtMs, repair)));
      this.#note('steps', Math.min(...distances), `step ${index + 1} (${verb} node ${brokerId})`);
      if (step.verb === 'cut' && step.from === 'clients') continue;
      possibly.push({ brokerId, fromMs: fault.fromMs, toMs: this.#votesAgainAtMs(brokerId, repair) });
      if (step.verb !== 'cut' || typeof step.from !== 'number')
        surely.push({ brokerId, fromMs: fault.toMs, toMs: repair.fromMs });
    }
    const withoutTwo = (absences: typeof surely): Span[] =>
      spansBetween(absences.flatMap(({ fromMs, toMs }) => [fromMs, toMs])).filter(({ fromMs, toMs }) => {
        const isAbsent = (id: number) =>
          absences.some((each) => each.brokerId === id && each.fromMs <= fromMs && each.toMs >= toMs);
        return this.#witnessed.drill.voterIds.filter(isAbsent).length >= 2;
      });
    const losses = this.#episodes.flatMap(({ quorumLosses }) => quorumLosses ?? []).map((loss) => this.#span(loss));
    const outside = (spans: readonly Span[], others: readonly Span[]) =>
      largest(spans.flatMap((each) => uncovered(each, others)).map(lengthOf));
    this.#note(
      'steps',
      outside(withoutTwo(surely), losses),
      'two voters were out, but the quorum was not reported lost',
    );
    this.#note(
      'steps',
      outside(losses, withoutTwo(possibly)),
      'the quorum was reported lost while two voters were healthy',
    );
  }

  /** The headline figures must cover the outages that the other comparisons have confirmed. */
  compareFigures(): void {
    const { measures, elections } = this.#verdict;
    const failures = this.#episodes.flatMap((episode) => episode.failures);
    const outages = this.#episodes.flatMap((episode) => episode.outages);
    const offlineMs = largest(outages.map((outage) => lengthOf(this.#span(outage))));
    this.#require(
      measures['offlineMs'] === offlineMs,
      `offlineMs is ${measures['offlineMs']}, but an outage lasted ${offlineMs} ms`,
    );
    this.#require((measures['repairWaitMs'] ?? NaN) <= offlineMs, 'repairWaitMs exceeds offlineMs');
    for (const { of, faultAtMs, decidedAtMs, totalMs } of elections) {
      const what = `the election of ${of} at ${decidedAtMs} ms`;
      // A failure of a broker that leads nothing affects a partition only from the moment that the broker is elected.
      const isElectedAfterFailure = elections.some(
        (earlier) =>
          earlier.of === of &&
          earlier.decidedAtMs === faultAtMs &&
          failures.some(
            ({ brokerId, atMs, repairedAtMs }) =>
              brokerId === earlier.leader && atMs <= faultAtMs && (repairedAtMs ?? Infinity) > faultAtMs,
          ),
      );
      this.#require(
        faultAtMs === null || isElectedAfterFailure || failures.some(({ atMs }) => atMs === faultAtMs),
        `${what} is not timed from a failure`,
      );
      const outage = outages.find(
        (each) => each.partition === of && each.fromMs < decidedAtMs && this.#span(each).toMs >= decidedAtMs,
      );
      if (outage === undefined || failures.some(({ isStartObserved }) => !isStartObserved)) continue;
      const leastMs = decidedAtMs - outage.fromMs;
      this.#require(
        (totalMs ?? 0) >= leastMs && (measures['electionMs'] ?? 0) >= leastMs,
        `${what} is reported as shorter than its outage`,
      );
    }
    const open = failures.filter(({ repairedAtMs, kind }) => repairedAtMs === null && kind !== 'unresponsive');
    this.#require(open.length === 0, 'a failure is reported as never repaired');
    const startMs = this.#episodes.find((episode) => episode.endMs === null)?.startMs ?? Infinity;
    const isDisturbedAgain = failures.some(({ kind }) => kind === 'unresponsive');
    this.#require(
      startMs > this.#window.toMs || isDisturbedAgain,
      'an episode never ends, although every replica is in sync',
    );
  }
}
