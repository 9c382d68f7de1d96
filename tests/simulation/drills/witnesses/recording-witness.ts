// Observes a simulated cluster without its view, and compares every frame of a failure's recording with its observations:
// the processes, the segment files of each replica, the voters' state files, and the decisions that the controllers
// journaled.

import type { FailureRecording } from '../../../../main/contract/failure-runs.ts';
import type { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import type { SimulatedFile } from '../../../../main/runtime/simulated/simulated-file.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';
import type { ReplicaMark, StageState } from '../../../../renderer/features/stage/model/stage-state.ts';
import type { UntidyTopic } from '../../../support/untidy-world.ts';

type Change<Value> = { readonly atMs: number; readonly value: Value };

type Compare = (subject: string, shown: string, truths: readonly string[]) => void;

const sampleMs = 50;
/** A frame is built from the brokers' reports, which are up to this old. */
const reportAgeMsMax = 600;

/** The values that each observed thing had over time. */
class Histories<Value> {
  readonly #changes = new Map<string, Change<Value>[]>();

  note(key: string, atMs: number, value: Value): void {
    const changes = this.#changes.get(key) ?? [];
    this.#changes.set(key, changes);
    if (changes.at(-1)?.value !== value) changes.push({ atMs, value });
  }

  /** Returns the values that a report can have had at `atMs`. */
  around(key: string, atMs: number): Value[] {
    const changes = (this.#changes.get(key) ?? []).filter((each) => each.atMs <= atMs + sampleMs);
    const first = changes.findLastIndex((each) => each.atMs <= atMs - reportAgeMsMax);
    return changes.slice(Math.max(0, first)).map(({ value }) => value);
  }
}

const describeLeadership = (leader: number, inSync: readonly number[]): string =>
  `leader ${leader}, ISR ${inSync.toSorted((one, other) => one - other).join()}`;

/** Returns the marks that are true of a replica in one state of its process and its partition. */
function listTrueMarks(brokerId: number, process: string, leadership: string, hasLed: boolean): ReplicaMark[] {
  const [leader, ...inSync] = (leadership.match(/-?\d+/g) ?? []).map(Number);
  const isInSync = leader !== -1 && inSync.includes(brokerId);
  if (process === 'paused') return [isInSync ? 'frozen' : 'out-of-sync'];
  if (process !== 'running') return ['offline'];
  if (isInSync) return [leader === brokerId ? 'leader' : 'in-sync'];
  return hasLed ? ['out-of-sync', 'old-leader', 'losing'] : ['out-of-sync'];
}

export class RecordingWitness {
  /** The marks and the elections that `check` has compared, so that a test can require evidence. */
  readonly seen = new Set<ReplicaMark | 'election' | 'discard'>();
  readonly #cluster: SimulatedCluster;
  readonly #topics: readonly UntidyTopic[];
  readonly #processes = new Histories<string>();
  readonly #leaderships = new Histories<string>();
  readonly #logEnds = new Histories<number>();
  /** The candidate of each voter, by its id. */
  readonly #votes = new Histories<number>();
  /** The replicas that have led, as `broker partition`. */
  readonly #formerLeaders = new Set<string>();
  readonly #leaders = new Map<string, number>();
  readonly #seenEvents = new WeakSet<object>();
  readonly #sizes = new Map<SimulatedFile, number>();

  constructor(cluster: SimulatedCluster, topics: readonly UntidyTopic[]) {
    this.#cluster = cluster;
    this.#topics = topics;
    for (const { name, replicaAssignment } of topics) {
      for (const [partition, replicas] of replicaAssignment.entries())
        this.#noteLeadership(`${name}-${partition}`, 0, replicas[0] ?? -1, replicas);
    }
    const { clock } = cluster.createClientRuntime();
    const sample = (): void => {
      this.#sample(clock.monotonicMs());
      clock.at(clock.monotonicMs() + sampleMs, sample);
    };
    sample();
  }

  /** Returns a sentence for each false statement of a frame. */
  check(recording: FailureRecording): string[] {
    const replay = new ReplayStageBuilder(recording);
    return recording.deltas.flatMap(({ atMs: frameMs }) => {
      const atMs = recording.originMs + frameMs;
      const { brokers, partitions } = replay.clusterAt(frameMs);
      const problems: string[] = [];
      const compare: Compare = (subject, shown, truths) => {
        if (!truths.includes(shown))
          problems.push(`${frameMs} ms: ${subject} shows ${shown}, not ${truths.join(' or ')}`);
      };
      for (const { id, process } of brokers) compare(`broker ${id}`, process, this.#processes.around(String(id), atMs));
      for (const { name, replicaAssignment } of this.#topics) {
        const views = partitions.get(name) ?? [];
        compare(name, `${views.length} partitions`, [`${replicaAssignment.length} partitions`]);
        for (const { partition, leader, inSyncReplicas, replicas } of views) {
          const key = `${name}-${partition}`;
          compare(key, describeLeadership(leader, inSyncReplicas), this.#leaderships.around(key, atMs));
          for (const { brokerId, logEndOffset } of replicas) {
            // A broker that is down cannot report the last records that it wrote.
            const isUp = this.#processes.around(String(brokerId), atMs).every((state) => state === 'running');
            const ends = this.#logEnds.around(`${brokerId} ${key}`, atMs);
            const isTrue =
              logEndOffset !== null && logEndOffset >= Math.min(...ends) && logEndOffset <= Math.max(...ends);
            if (isUp && !isTrue) compare(`${key} on broker ${brokerId}`, `offset ${logEndOffset}`, ends.map(String));
          }
        }
      }
      const stage = replay.at(frameMs, recording.topics[0] ?? '');
      this.#checkMarks(stage, atMs, compare);
      this.#checkVotes(stage, atMs, compare);
      return problems;
    });
  }

  #checkMarks({ topics, topic: framed, partitions }: StageState, atMs: number, compare: Compare): void {
    for (const { name, replicaAssignment } of this.#topics) {
      const columns = topics.find(({ topic }) => topic === name)?.columns ?? [];
      for (const [partition, replicas] of replicaAssignment.entries()) {
        const [key, marks] = [`${name}-${partition}`, columns[partition]?.marks];
        compare(`the column of ${key}`, `brokers ${[...(marks?.keys() ?? [])].join()}`, [`brokers ${replicas.join()}`]);
        for (const [brokerId, mark] of marks ?? []) {
          const replica = `${brokerId} ${key}`;
          const truths = this.#processes
            .around(String(brokerId), atMs)
            .flatMap((process) =>
              this.#leaderships
                .around(key, atMs)
                .flatMap((leadership) =>
                  listTrueMarks(brokerId, process, leadership, this.#formerLeaders.has(replica)),
                ),
            );
          compare(`the mark of ${key} on broker ${brokerId}`, mark, truths);
          this.seen.add(mark);
        }
      }
    }
    for (const { partition, replicas } of partitions) {
      for (const { brokerId, logEndOffset, truncated } of replicas) {
        if (!truncated?.byPowerLoss) continue;
        const replica = `${brokerId} ${framed}-${partition}`;
        compare(
          `the remaining log of ${replica}`,
          String(logEndOffset),
          this.#logEnds.around(replica, atMs).map(String),
        );
        this.seen.add('discard');
      }
    }
  }

  #checkVotes({ election, brokers }: StageState, atMs: number, compare: Compare): void {
    if (election === null) return;
    const { candidate, voters, isWon } = election;
    for (const id of [candidate, ...voters])
      compare(`the vote of broker ${id}`, String(candidate), this.#votes.around(String(id), atMs).map(String));
    if (!isWon) return;
    compare('the share of the votes', 2 * (voters.length + 1) > brokers.length ? 'a majority' : 'a minority', [
      'a majority',
    ]);
    compare('the crown', brokers.flatMap(({ id, isController }) => (isController ? id : [])).join(), [
      String(candidate),
    ]);
    this.seen.add('election');
  }

  #noteLeadership(key: string, atMs: number, leader: number, inSync: readonly number[]): void {
    this.#leaders.set(key, leader);
    this.#formerLeaders.add(`${leader} ${key}`);
    this.#leaderships.note(key, atMs, describeLeadership(leader, inSync));
  }

  #sample(nowMs: number): void {
    const { supervisor } = this.#cluster;
    for (const { id, state } of supervisor.brokers()) {
      this.#processes.note(String(id), nowMs, state);
      this.#sampleVote(id, nowMs);
    }
    const events = supervisor.view.recentEvents;
    for (const event of events.slice(events.findLastIndex((each) => this.#seenEvents.has(each)) + 1)) {
      this.#seenEvents.add(event);
      const { entry, monotonicMs } = event;
      if (!('inSyncReplicas' in entry)) continue;
      const key = `${entry.topic}-${entry.partition}`;
      const leader = 'leader' in entry ? entry.leader : (this.#leaders.get(key) ?? -1);
      this.#noteLeadership(key, monotonicMs, leader, entry.inSyncReplicas);
    }
    for (const { name, replicaAssignment } of this.#topics) {
      for (const [partition, replicas] of replicaAssignment.entries())
        for (const brokerId of replicas) this.#sampleLog(brokerId, `${name}-${partition}`, nowMs);
    }
  }

  #sampleVote(brokerId: number, nowMs: number): void {
    const { world, directory } = this.#cluster;
    const file = world.disk(0).find(`${directory.logDir(brokerId)}/__cluster_metadata-0/quorum-state`);
    const votedId = file?.kind === 'file' ? /"votedId":(-?\d+)/.exec(file.contents().toString())?.[1] : undefined;
    if (votedId !== undefined) this.#votes.note(String(brokerId), nowMs, Number(votedId));
  }

  /** The topics are too small to have a second segment. */
  #sampleLog(brokerId: number, key: string, nowMs: number): void {
    const { world, directory } = this.#cluster;
    const file = world.disk(0).find(`${directory.logDir(brokerId)}/${key}/${'0'.repeat(20)}.log`);
    if (file?.kind !== 'file' || this.#sizes.get(file) === file.size) return;
    this.#sizes.set(file, file.size);
    const bytes = file.contents();
    let last = -1;
    for (let start = 0; start + 61 <= bytes.length; start += 12 + bytes.readInt32BE(start + 8)) last = start;
    const end = last < 0 ? 0 : Number(bytes.readBigInt64BE(last)) + bytes.readInt32BE(last + 23) + 1;
    this.#logEnds.note(`${brokerId} ${key}`, nowMs, end);
  }
}
