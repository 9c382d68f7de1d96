// Counts the inputs that a service has really missed or repeated, from the topics, its stores and its own log. It uses
// nothing that a drill has observed. Every result names the positions of its inputs, as "partition:offset", so the
// result of a copy that a drill wrote cannot hide the loss of the original.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import type { Order, Service } from './truths.ts';

export type TopicRecord = {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly value: string;
};

export type Audit = {
  readonly inputs: number;
  /** The inputs without a result that the service has passed, because a later one in their partition has a result. */
  readonly missing: number;
  /** The inputs without a result that it has not passed, because it was behind or had stopped reading. */
  readonly unread: number;
  /** The inputs with more than one result. */
  readonly repeated: number;
};

type Input = { readonly position: string; readonly partition: number; readonly isCounted: boolean };

/** The last inputs are left out, because the final stop of the services interrupts their work. */
const ignoredTailMs = 10_000;

export function auditService(service: Service, directory: string, records: readonly TopicRecord[]): Audit {
  const path = (extension: string): string => join(directory, `${service.name}.${extension}`);
  const written = records.filter(({ topic }) => service.writes.includes(topic));
  if (service.reads.length === 0) {
    const accepted = readRows(path('rows')).map(([id = '']) => ({ position: id, partition: 0, isCounted: true }));
    const ids = written.map(({ value }) => (JSON.parse(value) as Order).id);
    return count(accepted, ids, []);
  }

  const log = readRows(path('log'));
  const logged = (rows: readonly string[][], event: string): string[] =>
    rows.filter((row) => row[1] === event).map((row) => row[2] ?? '');
  const readResults = {
    topics: () => written.flatMap(({ value }) => (JSON.parse(value) as { from: string[] }).from),
    database: () => readSources(path('db')),
    file: () => readRows(path('rows')).map((row) => row[1] ?? ''),
    log: () => logged(log, 'done'),
    'last-run': () => logged(log.slice(log.findLastIndex((row) => row[1] === 'start')), 'done'),
  };
  const results = readResults[service.results]();
  return count(listInputs(service, records), results, logged(log, 'skip'), service.startsAtEnd);
}

/** Returns the inputs in the order of their offsets. A record that repeats an earlier id is not counted. */
function listInputs(service: Service, records: readonly TopicRecord[]): Input[] {
  const seen = new Set<string>();
  const inputs = records
    .filter(({ topic }) => topic === service.reads[0])
    .toSorted((a, b) => a.timestamp - b.timestamp || a.offset - b.offset)
    .map((record) => {
      // A reply has the id of its request.
      const order = JSON.parse(record.value) as Order & { readonly request?: string };
      const id = order.request ?? order.id;
      const isOriginal = !seen.has(id);
      seen.add(id);
      return { record, isOwed: isOriginal && (service.needsResult?.(order) ?? true) };
    });
  const end = (inputs.at(-1)?.record.timestamp ?? 0) - ignoredTailMs;
  return inputs
    .toSorted((a, b) => a.record.offset - b.record.offset)
    .map(({ record: { partition, offset, timestamp }, isOwed }) => ({
      position: `${partition}:${offset}`,
      partition,
      isCounted: isOwed && timestamp <= end,
    }));
}

function count(
  inputs: readonly Input[],
  results: readonly string[],
  skips: readonly string[],
  startsAtEnd = false,
): Audit {
  const copies = Map.groupBy(results, (position) => position);
  const skipped = new Set(skips);
  const isHandled = ({ position }: Input): boolean => copies.has(position) || skipped.has(position);
  const audit = { inputs: 0, missing: 0, unread: 0, repeated: 0 };
  for (const partition of Map.groupBy(inputs, (input) => input.partition).values()) {
    const first = startsAtEnd ? partition.findIndex(isHandled) : 0;
    const last = partition.findLastIndex(isHandled);
    for (const [index, input] of partition.entries()) {
      if (!input.isCounted || index < first) continue;
      audit.inputs++;
      if (!isHandled(input)) audit[index < last ? 'missing' : 'unread']++;
      if ((copies.get(input.position)?.length ?? 0) > 1) audit.repeated++;
    }
  }
  return audit;
}

function readRows(file: string): string[][] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line) => line.split(' '));
}

function readSources(file: string): string[] {
  if (!existsSync(file)) return [];
  const database = new DatabaseSync(file);
  const rows = database.prepare('select source from results').all();
  database.close();
  return rows.map((row) => String(row['source']));
}
