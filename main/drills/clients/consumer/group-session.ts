// A member's id and generation, and how the coordinator's error codes change them.

import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';
import { FatalConsumerError } from './fatal-consumer-error.ts';
import type { TimelineEventCallback } from './member-marks.ts';

/** Signals that the member must rejoin its group. This is not a failure. */
export class RejoinRequired extends Error {
  override readonly name = 'RejoinRequired';
}

export class GroupSession {
  memberId = '';
  /** The generation, or the member epoch under KIP-848. −1 while the member is not in the group. */
  generation = -1;
  /**
   * Whether the member must send a JoinGroup (classic protocol) or a heartbeat (KIP-848) immediately. The response may
   * change its assignment.
   */
  mustRejoin = true;
  readonly #addMark: TimelineEventCallback;
  readonly #onLost: () => void;

  /** `onLost` is called when the membership is lost and other members may already own the partitions. */
  constructor(addMark: TimelineEventCallback, onLost: () => void) {
    this.#addMark = addMark;
    this.#onLost = onLost;
  }

  /**
   * Handles a coordinator's error code. Throws RejoinRequired if the member must rejoin, FatalConsumerError if it
   * cannot continue, and Error for any other failure.
   */
  check(errorCode: number): void {
    switch (errorCode) {
      case ErrorCode.NONE:
        return;
      case ErrorCode.REBALANCE_IN_PROGRESS:
        this.mustRejoin = true;
        this.#addMark('rebalance', 'the group is rebalancing');
        throw new RejoinRequired();
      case ErrorCode.UNKNOWN_MEMBER_ID:
      case ErrorCode.ILLEGAL_GENERATION:
      case ErrorCode.FENCED_MEMBER_EPOCH:
        this.end(errorCode === ErrorCode.ILLEGAL_GENERATION ? this.memberId : '');
        this.#addMark('rebalance', `lost its membership (${errorName(errorCode)})`);
        this.#onLost();
        throw new RejoinRequired();
      case ErrorCode.FENCED_INSTANCE_ID:
        throw new FatalConsumerError('FencedInstanceIdException');
      case ErrorCode.UNRELEASED_INSTANCE_ID:
        throw new FatalConsumerError('UnreleasedInstanceIdException');
      case ErrorCode.INCONSISTENT_GROUP_PROTOCOL:
        throw new FatalConsumerError('InconsistentGroupProtocolException');
      default:
        throw new Error(errorName(errorCode));
    }
  }

  /** Ends the membership. The member rejoins as `memberId`, or with a new id if that is empty. */
  end(memberId = ''): void {
    this.memberId = memberId;
    this.generation = -1;
    this.mustRejoin = true;
  }
}
