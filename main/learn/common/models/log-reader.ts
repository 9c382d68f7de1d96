// The course's first picture: a short log, and one consumer's position in it.

export type ReaderAction = 'write' | 'read' | 'rewind';

export type ReadLog = {
  /** A record's offset is its index. */
  readonly values: readonly string[];
  /** The offset that the consumer reads next. */
  readonly position: number;
};

const allValues = ['lamp', 'kettle', 'tent', 'pillow', 'teapot', 'jacket', 'charger', 'blender'];

export const firstReadLog: ReadLog = { values: allValues.slice(0, 4), position: 0 };

export function canApply({ values, position }: ReadLog, action: ReaderAction): boolean {
  if (action === 'write') return values.length < allValues.length;
  return action === 'read' ? position < values.length : position > 0;
}

export function applyToLog(log: ReadLog, action: ReaderAction): ReadLog {
  if (!canApply(log, action)) return log;
  if (action === 'write') return { ...log, values: allValues.slice(0, log.values.length + 1) };
  return { ...log, position: action === 'read' ? log.position + 1 : 0 };
}
