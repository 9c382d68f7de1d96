import { expect, test } from 'vitest';
import { applyStreamsAssignmentRecord, newStreamsGroupMember, streamsMemberStateCode } from './streams-group-member.ts';

function readState(state: number, revoking: readonly number[]) {
  const tasks = [{ subtopologyId: '0', partitions: revoking, assignmentEpochs: null }];
  return applyStreamsAssignmentRecord(newStreamsGroupMember('a'), {
    memberEpoch: 2,
    previousMemberEpoch: 1,
    state,
    activeTasks: [],
    standbyTasks: [],
    warmupTasks: [],
    activeTasksPendingRevocation: revoking.length > 0 ? tasks : [],
    standbyTasksPendingRevocation: [],
    warmupTasksPendingRevocation: [],
  }).state;
}

test.each([
  { state: 'stable', code: 1, revoking: [] },
  { state: 'unrevoked', code: 2, revoking: [0] },
  { state: 'unreleased', code: 3, revoking: [] },
  { state: 'unknown', code: 127, revoking: [] },
] as const)('the member state $state is stored as $code, as in Kafka', ({ state, code, revoking }) => {
  expect(streamsMemberStateCode(state)).toBe(code);
  expect(readState(code, revoking)).toBe(state);
});

test('member states that earlier Highwater versions stored as 0, 1 and 2 keep their meaning', () => {
  expect([readState(0, []), readState(1, [0]), readState(2, [])]).toEqual(['stable', 'unrevoked', 'unreleased']);
});
