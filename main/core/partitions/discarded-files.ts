// The names of the files in `highwater/discarded`. Brokers write the batches that they discard there, and the engine
// reads and deletes them. A name has all that both need to choose a file, so neither has to open one.

/** The limits of one broker's copy. A segment's discarded part is cut to its newest `segmentBytes`. */
export const discardedMax = { bytes: 32 * 1024 * 1024, segmentBytes: 8 * 1024 * 1024, files: 500 };

export type DiscardedFile = {
  readonly topicId: string;
  readonly partition: number;
  /** The first offset, and the offset after the last. */
  readonly from: number;
  readonly to: number;
  readonly brokerId: number;
  readonly wallMs: number;
  readonly bytes: number;
};

const numbers = ['partition', 'from', 'to', 'brokerId', 'wallMs', 'bytes'] as const;

export const nameDiscardedFile = (file: DiscardedFile): string =>
  `${file.topicId}.${numbers.map((each) => file[each]).join('.')}.batches`;

export function parseDiscardedFiles(names: readonly string[]): (DiscardedFile & { readonly name: string })[] {
  return names.flatMap((name) => {
    if (!/^[\w-]+(\.\d+){6}\.batches$/.test(name)) return [];
    const [topicId = '', ...rest] = name.split('.');
    const [partition = 0, from = 0, to = 0, brokerId = 0, wallMs = 0, bytes = 0] = rest.map(Number);
    return { name, topicId, partition, from, to, brokerId, wallMs, bytes };
  });
}

/**
 * An empty file whose modification time is the deletion of a topic. A broker that was down at that
 * time can still discard records of an earlier failure, and this file keeps them from being listed or kept.
 */
export const nameDeletionMark = (topicId: string): string => `${topicId}.deleted`;

/** Like the mark of a topic, for the records that DeleteRecords has removed before an offset of one partition. */
export const namePurgeMark = (topicId: string, partition: number, offset: number): string =>
  nameDeletionMark(`${topicId}.${partition}.${offset}`);

export function parsePurgeMarks(names: readonly string[], topicId: string) {
  return names.flatMap((name) => {
    const [, id, partition, offset] = /^([\w-]+)\.(\d+)\.(\d+)\.deleted$/.exec(name) ?? [];
    return id === topicId ? { name, partition: Number(partition), offset: Number(offset) } : [];
  });
}
