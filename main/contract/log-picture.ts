// The data behind the picture of a log: its segments, a part of one segment's three files, and the path of a lookup.

export type IndexEntryView = { readonly offset: number; readonly position: number };
export type TimeIndexEntryView = { readonly timestamp: number; readonly offset: number };

export type LogLookup = { readonly offset: number } | { readonly timestamp: number };

/** A successful lookup chooses the segment. Otherwise `baseOffset` does, and the active segment is the default. */
export type LogFocus = { readonly baseOffset: number | null; readonly lookup: LogLookup | null };

/** The consecutive entries around a lookup, or the first ones. */
export type IndexWindow<Entry> = {
  readonly entries: readonly Entry[];
  /** The number of entries in the whole file. */
  readonly count: number;
  /** The position in `entries` of the entry that the lookup used, or −1 if it used none. */
  readonly used: number;
};

export type BatchCell = {
  readonly position: number;
  readonly bytes: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly isControl: boolean;
  /** Whether an entry of the offset index points to this batch. */
  readonly isIndexed: boolean;
};

export type FoundRecord = {
  readonly offset: number;
  readonly timestamp: number;
  /** The file position of the record's batch. */
  readonly position: number;
  readonly batchesScanned: number;
};

export type SegmentDetail = {
  readonly baseOffset: number;
  readonly timeIndex: IndexWindow<TimeIndexEntryView>;
  readonly offsetIndex: IndexWindow<IndexEntryView>;
  readonly batches: readonly BatchCell[];
  readonly found: FoundRecord | null;
};

export type KeyCell = {
  readonly offset: number;
  readonly key: string | null;
  readonly isTombstone: boolean;
  /** Whether a later record has the same key. */
  readonly isSuperseded: boolean;
};
