// Finds the id of each input, and the results that repeat it.

import { listPossibleIds } from '../../drills/common/possible-ids.ts';
import { areUnique, isNamedAsId, listUniquePaths, type Fields } from '../../drills/program-under-test/record-fields.ts';
import { toPlainId, type RecordIds } from '../../drills/program-under-test/record-ids.ts';
import type { StoredRecord } from '../../wire/records/record.ts';

export type ReadLog = { readonly topic: string; readonly partition: number; readonly records: readonly StoredRecord[] };
/** Returns a reader of the ids that an expression selects. */
export type SelectIds = (expression: string) => Pick<RecordIds, 'prepare' | 'listFields'>;

/** The first record with an id, and the number of records that have it. */
export type Identified = { readonly log: ReadLog; readonly record: StoredRecord; count: number };
/** Returns the known ids that a result names. */
export type FindIds = (log: ReadLog, record: StoredRecord) => readonly string[];

/** The id is learned from this many records of each partition. */
const sampleSize = 200;
/** Only the likeliest fields are tried, because each costs a pass over all inputs. */
const candidatesMax = 4;

/** A field with numbers counts as the id even if this many results repeat each of them. */
const fanOutMax = 4;

const isNumeric = (id: string): boolean => Number.isFinite(Number(id));

function takeSample({ records }: ReadLog): readonly StoredRecord[] {
  const step = Math.ceil(records.length / sampleSize);
  return records.filter((_, index) => index % step === 0);
}

const listSampleFields = (logs: readonly ReadLog[], select: SelectIds): Promise<Fields[]> =>
  select('key').listFields(logs[0]?.topic ?? '', logs.flatMap(takeSample));

/**
 * Returns the fields of one topic that can be its ids, with the key first if it is unique. An amount or a time also differs
 * between records, and reappears in a sum of one input, so a number must be named as an id.
 */
export async function listIdCandidates(logs: readonly ReadLog[], select: SelectIds): Promise<string[]> {
  const sample = await listSampleFields(logs, select);
  const isText = (path: string): boolean => sample.some((fields) => !isNumeric(fields.get(path) ?? '0'));
  return listUniquePaths(sample)
    .filter((path) => isNamedAsId(path) || isText(path))
    .slice(0, candidatesMax);
}

/** Returns the records of one topic by their ids, or null if the expression gives no unique ids. */
export async function identifyInputs(logs: readonly ReadLog[], expression: string, select: SelectIds) {
  const byId = new Map<string, Identified>();
  let count = 0;
  for (const log of logs) {
    const readIds = await select(expression).prepare(log.topic, log.records);
    for (const record of log.records) {
      const [id] = readIds(log.partition, record);
      if (id === undefined) continue;
      byId.getOrInsertComputed(toPlainId(id), () => ({ log, record, count: 0 })).count += 1;
      count += 1;
    }
  }
  return count > 0 && areUnique(byId.size, count) ? byId : null;
}

/**
 * Learns the field in which the results of one topic repeat the ids. A result without an id there, such as a dead letter
 * or a batch, may have it anywhere. `earlier` has the results whose inputs can be among `ids`.
 */
export async function learnResultIds(
  { logs, earlier }: Readonly<Record<'logs' | 'earlier', readonly ReadLog[]>>,
  ids: Pick<ReadonlySet<string>, 'has'>,
  inputPath: string,
  select: SelectIds,
): Promise<FindIds> {
  const sample = await listSampleFields(earlier, select);
  const hits = sample.flatMap((fields) => [...fields].filter(([, text]) => ids.has(toPlainId(text))));
  const [[path] = []] = [...Map.groupBy(hits, ([each]) => each)]
    .filter(([each, own]) => {
      const texts = own.map(([, text]) => text);
      // A count or the number of a customer equals some numeric id by chance, but does not follow the inputs one by one.
      const followsInputs = own.length > sample.length / 2 && new Set(texts).size >= own.length / fanOutMax;
      return (followsInputs && (each === inputPath || isNamedAsId(each))) || !texts.every(isNumeric);
    })
    .sort(([, one], [, other]) => other.length - one.length);
  const readIds = await select(path ?? 'key').prepare(
    logs[0]?.topic ?? '',
    logs.flatMap(({ records }) => records),
  );
  return ({ partition }, record) => {
    const inField =
      path === undefined
        ? []
        : readIds(partition, record)
            .map(toPlainId)
            .filter((id) => ids.has(id));
    if (inField.length > 0) return inField;
    const parts = [record.key, record.value, ...record.headers.map(({ value }) => value)];
    const words = listPossibleIds(parts.flatMap((part) => part?.toString() ?? []));
    return [...new Set(words.filter((word) => ids.has(word) && !isNumeric(word)))];
  };
}

/** Whether a topic has results of the inputs. A request has the id of its reply too, but precedes it. */
export function hasResults(
  logs: readonly ReadLog[],
  inputs: ReadonlyMap<string, Identified>,
  findIds: FindIds,
): boolean {
  const follows = logs.flatMap((log) =>
    takeSample(log).flatMap((result) =>
      findIds(log, result).map((id) => result.timestamp >= (inputs.get(id)?.record.timestamp ?? Infinity)),
    ),
  );
  return follows.filter(Boolean).length > follows.length / 2;
}
