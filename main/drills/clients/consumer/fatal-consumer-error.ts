// The exceptions that Java's poll() throws instead of retrying. They end an application that does not catch them.

export type ConsumerException =
  | 'FencedInstanceIdException'
  | 'UnreleasedInstanceIdException'
  | 'InconsistentGroupProtocolException'
  | 'NoOffsetForPartitionException'
  | 'OffsetOutOfRangeException'
  | 'LogTruncationException';

export class FatalConsumerError extends Error {
  override readonly name = 'FatalConsumerError';
  readonly exception: ConsumerException;
  /** The partition whose position caused the error, or null if the group has rejected the member. */
  readonly partition: number | null;

  constructor(exception: ConsumerException, partition: number | null = null) {
    super(exception);
    this.exception = exception;
    this.partition = partition;
  }
}
