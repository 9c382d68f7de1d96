// Reads the events that Kafka reveals only in its application log: role changes of replicas, truncations, candidacies
// and the start of rebalances. The wording is not a stable interface. These patterns match Kafka 3.7 to 4.3.

import { unknownCause } from '../../../broker/controller/controller-journal.ts';
import type { QuorumReport } from '../../../broker/contract.ts';
import { metadataTopicName } from '../../../core/ids.ts';
import type { JournalEntry } from '../../../core/journal.ts';

export type KafkaLogListener = {
  record(entry: JournalEntry): void;
  onQuorumRole(role: QuorumReport['role']): void;
  onSessionExpired(brokerId: number): void;
  onRebalance(groupId: string, generation: number, reason: string, isClassic: boolean): void;
};

const quorumRoles: Readonly<Record<string, QuorumReport['role']>> = {
  Unattached: 'unattached',
  Prospective: 'prospective',
  Candidate: 'candidate',
  Voted: 'voted',
  Resigned: 'resigned',
};
const problemCharsMax = 400;
/** Longer lines are cut before they are matched, which bounds the cost of the patterns. */
const lineCharsMax = 2000;

export class KafkaLogReader {
  readonly #listener: KafkaLogListener;
  /** The state in which each replica last became a follower. It truncates before it appends, so that log end is exact. */
  readonly #followers = new Map<string, { readonly leaderEpoch: number; logEndOffset: number }>();
  #quorumState = '';
  #problem: string | null = null;
  #firstLine: string | null = null;

  constructor(listener: KafkaLogListener) {
    this.#listener = listener;
  }

  /** The last error or exception in the output, which usually explains why the JVM exited. */
  get problem(): string | null {
    return this.#problem;
  }

  read(fullLine: string): void {
    const line = fullLine.slice(0, lineCharsMax);
    if (line.includes(' starts at leader epoch ')) this.#readRoleChange(line);
    else if (line.includes('Truncating to offset ')) this.#readTruncation(line);
    else if (line.includes('Completed transition to ')) this.#readQuorumTransition(line);
    else if (line.includes(' INFO ')) this.#readCoordination(line);
    else this.#readProblem(line);
  }

  #readRoleChange(line: string): void {
    const match = /(Leader|Follower) (\S+)-(\d+) .*?starts at leader epoch (\d+) from offset (\d+)/.exec(line);
    if (match === null) return;
    const [, role, topic = ''] = match;
    const [partition = 0, leaderEpoch = 0, logEndOffset = 0] = match.slice(3).map(Number);
    if (role === 'Leader') {
      this.#followers.delete(`${topic}-${partition}`);
      return this.#listener.record({ kind: 'replica.leading', topic, partition, leaderEpoch, logEndOffset });
    }
    this.#followers.set(`${topic}-${partition}`, { leaderEpoch, logEndOffset });
    const leader = /Current leader is (?:Some\(|Optional\[)?(\d+)/.exec(line)?.[1];
    if (leader === undefined) return;
    this.#listener.record({ kind: 'replica.following', topic, partition, leaderEpoch, leader: Number(leader) });
  }

  #readTruncation(line: string): void {
    const [, topic, partition, offset] = /partition=(\S+)-(\d+), .*Truncating to offset (\d+)/.exec(line) ?? [];
    if (topic === undefined || topic === metadataTopicName) return;
    const follower = this.#followers.get(`${topic}-${partition}`);
    const to = Number(offset);
    if (follower === undefined || follower.logEndOffset <= to) return;
    const { leaderEpoch, logEndOffset: from } = follower;
    follower.logEndOffset = to;
    this.#listener.record({ kind: 'replica.truncated', topic, partition: Number(partition), from, to, leaderEpoch });
  }

  #readQuorumTransition(line: string): void {
    const [, name = '', details = ''] = /Completed transition to ([A-Z][a-z]+)(?:State)?\((.*?) from /.exec(line) ?? [];
    const epoch = Number(/\bepoch=(\d+)/.exec(details)?.[1]);
    const state = `${name} ${epoch}`;
    if (Number.isNaN(epoch) || state === this.#quorumState) return;
    const [previousName, previousEpoch] = this.#quorumState.split(' ');
    this.#quorumState = state;
    const { record, onQuorumRole } = this.#listener;
    onQuorumRole(quorumRoles[name] ?? 'unattached');
    const reason = unknownCause;
    if (previousName === 'Leader') record({ kind: 'controller.inactive', epoch: Number(previousEpoch) });
    if (name === 'Prospective') record({ kind: 'quorum.prospective', epoch, reason });
    if (name === 'Candidate') record({ kind: 'quorum.candidate', epoch });
    if (name === 'Resigned') record({ kind: 'quorum.resigned', epoch, reason });
    const leader = name === 'Follower' ? /\bleader(?:Id)?=(\d+)/.exec(details)?.[1] : undefined;
    if (leader !== undefined) record({ kind: 'quorum.following', epoch, leader: Number(leader) });
  }

  #readCoordination(line: string): void {
    const { onSessionExpired, onRebalance } = this.#listener;
    const fenced = /Fencing broker (\d+) .*because its session has timed out/.exec(line)?.[1];
    if (fenced !== undefined) return onSessionExpired(Number(fenced));
    const classic = /Preparing to rebalance group (.+?) in state \w+ with old generation (\d+) .*?\(reason: (.*)/.exec(
      line,
    );
    if (classic !== null) {
      const [, groupId = '', generation, rest = ''] = classic;
      const reason = rest.replace(/ \([\w.$]+\)$/, '').replace(/\.?\)\.?$/, '');
      return onRebalance(groupId, Number(generation) + 1, reason, true);
    }
    const [, groupId, epoch] = /\[GroupId (.+?)\].* Bumped (?:streams )?group epoch to (\d+)/.exec(line) ?? [];
    if (groupId !== undefined) onRebalance(groupId, Number(epoch), 'the group epoch was raised', false);
  }

  #readProblem(line: string): void {
    const exception = /^(?:Caused by: |Exception in thread "[^"]*" )?[\w.$]+(?:Exception|Error): (.+)/.exec(line)?.[1];
    const problem = exception ?? /(?:^|\] )(?:ERROR|Error:) (.+)/.exec(line)?.[1];
    // The launcher prints what is wrong with the JVM's options first, and then two errors that name no cause.
    if (/^Error: (Could not create the Java Virtual Machine|A fatal exception has occurred)/.test(line)) {
      this.#problem ??= this.#firstLine;
    } else if (problem !== undefined) this.#problem = problem.slice(0, problemCharsMax);
    if (line !== '' && !line.includes('Picked up ')) this.#firstLine ??= line.slice(0, problemCharsMax);
  }
}
