import { describe, expect, it } from 'vitest';
import { toLeaderEpoch } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { notControllerError, type ApiError } from './decision.ts';
import { PendingResponses } from './pending-responses.ts';

const notController = (): ApiError => notControllerError(2);

function setUp() {
  const responses = new PendingResponses();
  const outcomes: string[] = [];
  const wait = (lastOffset: number, epoch: number): void =>
    responses.add({
      lastOffset,
      epoch: toLeaderEpoch(epoch),
      change: null,
      resolve: () => void outcomes.push(`${lastOffset} done`),
      reject: ({ code }) =>
        void outcomes.push(`${lastOffset} ${code === ErrorCode.NOT_CONTROLLER ? 'not done' : 'unknown'}`),
    });
  const commit = (lastOffset: number, epoch: number): void =>
    responses.onCommit({ lastOffset, epoch: toLeaderEpoch(epoch) }, () => undefined, notController);
  return { responses, outcomes, wait, commit };
}

describe('pending controller responses', () => {
  it('resolve only after the metadata records that they depend on are committed', () => {
    const { responses, outcomes, wait, commit } = setUp();
    wait(10, 3);
    wait(10, 3);
    wait(14, 3);
    commit(12, 3);
    expect(outcomes).toEqual(['10 done', '10 done']);
    commit(14, 3);
    expect(outcomes).toEqual(['10 done', '10 done', '14 done']);
    expect(responses.count).toBe(0);
  });

  it('succeed if the next leader kept their records, but fail with NOT_CONTROLLER if those records were overwritten', () => {
    const { outcomes, wait, commit } = setUp();
    wait(10, 3);
    wait(15, 3);
    commit(10, 3);
    commit(20, 4);
    expect(outcomes).toEqual(['10 done', '15 not done']);
  });

  it('fail with NOT_CONTROLLER on rejectAll(), and with REQUEST_TIMED_OUT on abandon()', () => {
    const { responses, outcomes, wait } = setUp();
    wait(10, 3);
    responses.rejectAll(notController());
    wait(11, 5);
    responses.abandon();
    expect(outcomes).toEqual(['10 not done', '11 unknown']);
  });
});
