// Describes the predicted impact of losing a broker, with one sentence per effect.

import type { BrokerLossImpact } from './blast-radius.ts';
import { plural } from '../../text/format.ts';
import { describeSplitCount, type SplitCount } from '../../state/hidden-topics.ts';

const total = ({ shown, hidden }: SplitCount): number => shown + hidden;

export function describeBrokerLossImpact(radius: BrokerLossImpact): readonly string[] {
  const { moved, leaderless, shrunk, uncommitted, groups, isController, losesMajority } = radius;
  const { mayBeLeaderless, writesRefused, groupsStopped } = radius;
  const lines = [
    losesMajority
      ? 'The quorum would lose its majority: no controller, no elections.'
      : isController && 'This is the active controller, so another one is elected.',
    total(leaderless) > 0 &&
      `${describeSplitCount(leaderless, 'partition')} without a leader${losesMajority ? '' : ': no other replica is in sync'}.`,
    total(mayBeLeaderless) > 0 &&
      `${describeSplitCount(mayBeLeaderless, 'partition')} without an in-sync replica: offline unless another can be elected.`,
    total(writesRefused) > 0 && `${describeSplitCount(writesRefused, 'partition')} on which writes with acks=all fail.`,
    total(groupsStopped) > 0 &&
      `${describeSplitCount(groupsStopped, 'group')} ${total(groupsStopped) === 1 ? 'stops' : 'stop'}.`,
    moved.shown > 0 && `${plural(moved.shown, 'partition gets', 'partitions get')} a new leader.`,
    shrunk.shown > 0 && `${plural(shrunk.shown, 'partition loses', 'partitions lose')} an in-sync replica.`,
    moved.hidden > 0 && `${plural(moved.hidden, 'hidden partition gets', 'hidden partitions get')} a new leader.`,
    uncommitted > 0 && `${plural(uncommitted, 'record')} not replicated yet: those written with acks=1 could be lost.`,
    groups.shown > 0 && `${plural(groups.shown, 'group needs', 'groups need')} a new coordinator.`,
  ];
  const sentences = lines.filter((line) => line !== false);
  return sentences.length === 0 ? ['No effect on your topics or clients.'] : sentences;
}
