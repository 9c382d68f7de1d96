// The error codes and record sets found in a decoded message, including its nested structures. They may be incomplete
// for a very large message (see `objectsMax`).

export type MessageScanResult = {
  /** The distinct non-zero error codes. */
  readonly errors: number[];
  readonly records: Buffer[];
};

/** The maximum number of objects to visit, which bounds the cost for a response with thousands of partitions. */
const objectsMax = 2000;

export function collectErrorCodesAndRecordSets(message: object): MessageScanResult {
  const found: MessageScanResult = { errors: [], records: [] };
  const queue: object[] = [message];
  for (let index = 0; index < queue.length && index < objectsMax; index++) {
    const each = queue[index] as Readonly<Record<string, unknown>>;
    for (const name in each) {
      const value = each[name];
      if (typeof value === 'number') {
        if (value !== 0 && name.endsWith('rrorCode') && !found.errors.includes(value)) found.errors.push(value);
      } else if (typeof value === 'object' && value !== null) {
        if (value instanceof Uint8Array) {
          if (isRecords(name)) found.records.push(value as Buffer);
        } else if (!Array.isArray(value)) queue.push(value);
        else if (value[0] instanceof Uint8Array) {
          if (isRecords(name)) found.records.push(...(value as Buffer[]));
        } else if (typeof value[0] === 'object') for (const element of value) queue.push(element as object);
      }
    }
  }
  return found;
}

function isRecords(name: string): boolean {
  return name === 'records' || name === 'unalignedRecords';
}
