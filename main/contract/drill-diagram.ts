// The small picture of a drill. It shows the failures that the file injects before its first repair, with the brokers in
// their initial roles. It is schematic, and contains nothing that only a run can determine.

/** The number of cells in a full log. */
export const diagramCellsMax = 10;

export type DiagramMark =
  | 'killed'
  | 'stopped'
  | 'restarted'
  | 'upgraded'
  | 'frozen'
  | 'power-loss'
  | 'wiped'
  | 'cut'
  | 'partial-cut'
  | 'slow'
  | 'limited'
  | 'held'
  | 'errors'
  | 'disk'
  | 'slow-disk'
  | 'clock'
  | 'hot'
  | 'poisoned'
  | 'reset'
  | 'added'
  | 'configured';

/** A replica or a partition with its log, or a broker whose logs are not drawn. */
export type DiagramRow = {
  readonly kind: 'leader' | 'follower' | 'partition' | 'broker';
  readonly label?: string | undefined;
  readonly cells: number;
  /** The state of the last cells of the log, if it differs from the others. */
  readonly tail?: 'unflushed' | 'unread' | undefined;
  readonly mark?: DiagramMark | undefined;
  /** A fault on the connections of the clients, which leaves replication intact. */
  readonly linkMark?: DiagramMark | undefined;
  readonly isController?: boolean;
};

export type DiagramClient = {
  readonly label: string;
  /** The indexes of the rows that the client writes to or reads from. */
  readonly rows: readonly number[];
  readonly mark?: DiagramMark | undefined;
};

export type DrillDiagram = {
  readonly caption: string;
  readonly producers: readonly DiagramClient[];
  readonly rows: readonly DiagramRow[];
  readonly consumers: readonly DiagramClient[];
};
