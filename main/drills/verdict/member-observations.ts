// Describes the consumers that an exception has ended, the stop of a group for a reset, and members with another topic.

import { formatList } from '../../core/text/format.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { MemberFailure } from '../clients/group-observations.ts';

function explainException({ member: { plan, instanceId }, error }: MemberFailure): string {
  const withoutReset = (event: string): string => `${event} ${plan.topic}, and auto.offset.reset is none`;
  switch (error.exception) {
    case 'FencedInstanceIdException':
      return `another consumer joined with the same instance id, ${instanceId}`;
    case 'UnreleasedInstanceIdException':
      return `the instance id ${instanceId} was still in use`;
    case 'InconsistentGroupProtocolException':
      return `the group’s members did not have the ${plan.assignor} assignor`;
    case 'NoOffsetForPartitionException':
      return withoutReset('the group had no committed offset for a partition of');
    case 'OffsetOutOfRangeException':
      return withoutReset('an offset was out of range in');
    case 'LogTruncationException':
      return withoutReset('a log was truncated in');
  }
}

export const describeException = (failure: MemberFailure): string =>
  `${failure.error.exception}, because ${explainException(failure)}`;

export function describeMemberFailures(failures: readonly MemberFailure[]): string[] {
  const byReason = Map.groupBy(failures, describeException);
  return [...byReason].map(([reason, own]) => {
    const names = [...new Set(own.map(({ member }) => member.name))];
    return `${names.length === 1 ? 'Consumer' : 'Consumers'} ${formatList(names)} ended with ${reason}.`;
  });
}

export function describeMembers({ plan, observations }: ConsumerGroupWorkload): (string | false)[] {
  const { failures, otherTopics, stopsForReset } = observations;
  return [
    ...describeMemberFailures(failures),
    stopsForReset.length > 0 &&
      `The drill stopped group “${plan.name}” for the reset and started it again, because Kafka refuses to reset the offsets of a running group.`,
    ...[...otherTopics].map(
      (topic) => `Group “${plan.name}” also subscribed to ${topic}, but its figures count only ${plan.topic}.`,
    ),
  ];
}
