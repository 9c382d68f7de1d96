// Fuzzes the text parsers: drill files, config values, message filters, topic regular expressions, deep links and the
// small files of a data directory. Each parser must finish quickly, and may throw only the errors that its callers
// expect.

import { parseDeepLink } from '../../../app/electron/deep-links.ts';
import { compileFilter, FilterError } from '../../../main/records/io/filter-expression.ts';
import { compileTopicRegex, InvalidRegex } from '../../../main/wire/protocol/topic-regex.ts';
import { DrillFileError, parseDrillFile } from '../../../main/drills/file-format/parse-drill-file.ts';
import {
  DamagedProducerSnapshotError,
  decodeProducerSnapshot,
  encodeProducerSnapshot,
} from '../../../main/broker/log/producer-snapshot.ts';
import {
  DamagedCheckpointError,
  readEpochCheckpoint,
  readOffsetCheckpoint,
} from '../../../main/broker/log/checkpoints.ts';
import { LogDirectoryError } from '../../../main/broker/log/log-error.ts';
import { readMetaProperties } from '../../../main/broker/log/meta-properties.ts';
import { findConfigValueError } from '../../../main/broker/metadata/configs/config-definition.ts';
import {
  brokerConfigs,
  clientMetricsConfigs,
  groupConfigs,
  topicConfigs,
} from '../../../main/broker/metadata/configs/config-schema.ts';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { readElectionFile } from '../../../main/broker/raft/election-state-file.ts';
import type { Disk, Random } from '../../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { readProcessCpuMs, FuzzFinding, isProgrammingError, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { mutateBytes } from './mutate.ts';

const durationMsMax = 1000;
const inputsPerSeed = 40;

/** Checks that `read` finishes in time, and that `isRefusal` returns true for any error that it throws. */
function checkParser(label: string, text: string, isRefusal: (error: unknown) => boolean, read: () => unknown): void {
  const startMs = readProcessCpuMs();
  try {
    read();
  } catch (error) {
    if (!isRefusal(error)) {
      throw new FuzzFinding(`${label}: ${String(error)} for ${JSON.stringify(text.slice(0, 300))}`, { cause: error });
    }
  }
  const tookMs = readProcessCpuMs() - startMs;
  if (tookMs > durationMsMax)
    throw new FuzzFinding(`${label}: ${Math.round(tookMs)} ms for ${JSON.stringify(text.slice(0, 300))}`);
}

/** Joins random words, repeating some of them many times, and sometimes corrupts the result. */
function randomText(random: Random, words: readonly string[], separator: string): string {
  const chosen = Array.from({ length: 1 + random.below(12) }, () => {
    const word = pickRandom(random, words);
    return random.below(12) === 0 ? word.repeat(1 + random.below(3000)) : word;
  });
  const text = chosen.join(separator);
  return random.below(3) === 0 ? mutateBytes(Buffer.from(text), random).toString('utf8') : text;
}

const drillText = `title: A leader dies
topics:
  payments: { partitions: 2, replicationFactor: 3, configs: { min.insync.replicas: 2 } }
producers:
  orders: { topic: payments, preset: durable, rate: 100, keys: 10 }
groups:
  readers: { topic: payments, members: 2 }
steps:
  - wait: { acknowledged: { by: orders, more: 100 } }
  - kill: leader of payments-0
    as: victim
  - wait: { newLeader: payments-0, within: 10s }
  - start: victim
`;
const drillWords = [
  ...drillText.split('\n'),
  'a: &a [x,x,x,x,x,x,x,x,x]',
  'b: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]',
  'c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]',
  'd: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]',
  '__proto__: { a: 1 }',
  '<<: *a',
  '? [1, 2]',
  '!!binary aGVsbG8=',
  '- - - -',
  '[',
  '{',
];

const drillFiles: FuzzTarget = {
  name: 'text:drill-files',
  run: (random) => {
    for (let count = 0; count < inputsPerSeed; count++) {
      const text =
        random.below(2) === 0
          ? mutateBytes(Buffer.from(drillText), random).toString('utf8')
          : randomText(random, drillWords, '\n');
      checkParser(
        'drill file',
        text,
        (error) => error instanceof DrillFileError,
        () => parseDrillFile(text, 'x.yaml'),
      );
    }
    return inputsPerSeed;
  },
};

const filterWords = [
  'value',
  'key',
  'headers',
  'offset',
  '.a',
  '["b"]',
  '[0]',
  '(',
  ')',
  'and',
  'or',
  'not',
  '!',
  '-',
  '+',
  '==',
  '<',
  'contains',
  'matches',
  '"(a+)+$"',
  '"(x*)*y"',
  'in',
  '[',
  ']',
  ',',
  '1',
  '"text"',
  'lower(',
  'exists(',
  'constructor',
  '__proto__',
  'length(',
  'toString',
  '%',
  '/',
  "'",
];
const filterScope = {
  key: 'a'.repeat(2000),
  value: { a: [1, { b: 'x'.repeat(5000) }], big: 'a'.repeat(20_000) },
  headers: { b: null, c: 'a'.repeat(50) + '!' },
  offset: 1,
  partition: 0,
  timestamp: 5,
  size: 10,
  totalSize: 10,
};

const filters: FuzzTarget = {
  name: 'text:filters',
  run: (random) => {
    for (let count = 0; count < inputsPerSeed; count++) {
      const text = randomText(random, filterWords, ' ');
      const isRefusal = (error: unknown): boolean => error instanceof FilterError;
      checkParser('filter', text, isRefusal, () => {
        const filter = compileFilter(text);
        // Only compilation errors are checked here. Evaluating a filter may throw anything, because its callers catch
        // every error and count the record as not evaluated.
        try {
          filter(filterScope);
        } catch {
          return;
        }
      });
    }
    return inputsPerSeed;
  },
};

const regexWords = [
  'a',
  '.',
  '*',
  '+',
  '?',
  '(',
  ')',
  '[',
  ']',
  '^',
  '$',
  '|',
  '{1000}',
  '{2,}',
  '\\d',
  '\\',
  '(?i)',
  '(?:',
  '[[:alpha:]]',
  '\\p{L}',
  'orders',
  '(a*)*',
  '(?=',
  '\\1',
];

const regexes: FuzzTarget = {
  name: 'text:topic-regexes',
  run: (random) => {
    for (let count = 0; count < inputsPerSeed; count++) {
      const text = randomText(random, regexWords, '');
      checkParser(
        'regular expression',
        text,
        (error) => error instanceof InvalidRegex,
        () => compileTopicRegex(text).matches('a'.repeat(249)),
      );
    }
    return inputsPerSeed;
  },
};

const configWords = [
  '1',
  '-1',
  '9223372036854775807',
  '9223372036854775808',
  'true',
  'TRUE',
  ' ',
  ',',
  '0:1',
  '*',
  'compact',
  'delete',
  'ms',
  '1e5',
  '0x10',
  'NaN',
  'Infinity',
  '\u0000',
  'PLAINTEXT://:9092',
  '{"a":1}',
  '__proto__',
];

const configValues: FuzzTarget = {
  name: 'text:config-values',
  run: (random) => {
    const tables = [brokerConfigs, topicConfigs, groupConfigs, clientMetricsConfigs];
    const definitions = [...pickRandom(random, tables).values()];
    for (const definition of definitions) {
      const text = randomText(random, configWords, pickRandom(random, ['', ',']));
      checkParser(
        definition.name,
        text,
        () => false,
        () => findConfigValueError(definition, text),
      );
    }
    return definitions.length;
  },
};

const links: FuzzTarget = {
  name: 'text:deep-links',
  run: (random) => {
    const words = [
      'highwater://',
      'cluster',
      '/',
      'topics',
      '..',
      '%2e%2e',
      '%',
      '%ff',
      'orders',
      '?a=',
      '#',
      '\\',
      'javascript:',
      '@',
      ':80',
    ];
    for (let count = 0; count < inputsPerSeed; count++) {
      const text = `${random.below(3) === 0 ? '' : 'highwater://cluster/'}${randomText(random, words, '')}`;
      checkParser(
        'link',
        text,
        () => false,
        () => {
          const link = parseDeepLink(text);
          if (link !== null && !/^#\/[a-z]/.test(link.hash)) throw new FuzzFinding(`${text} leads to ${link.hash}`);
        },
      );
    }
    return inputsPerSeed;
  },
};

type SmallFile = {
  readonly name: string;
  readonly text: string | Buffer;
  readonly read: (disk: Disk) => unknown;
  readonly isRefusal: (error: unknown) => boolean;
};

/**
 * Returns a predicate that accepts an error only if its message contains the file name `name`, so that a user knows
 * which file to repair. Programming errors are never accepted.
 */
const namesFile = (name: string) => (error: unknown) =>
  !isProgrammingError(error) && error instanceof Error && error.message.includes(name);

const smallFiles: readonly SmallFile[] = [
  {
    name: 'recovery-point-offset-checkpoint',
    text: '0\n2\norders 0 12\npayments 11 9007199254740991\n',
    read: (disk) => readOffsetCheckpoint(disk, '/d/recovery-point-offset-checkpoint'),
    isRefusal: (error) => error instanceof DamagedCheckpointError,
  },
  {
    name: 'leader-epoch-checkpoint',
    text: '0\n2\n0 0\n5 100\n',
    read: (disk) => readEpochCheckpoint(disk, '/d/leader-epoch-checkpoint'),
    isRefusal: (error) => error instanceof DamagedCheckpointError,
  },
  {
    name: 'meta.properties',
    text: '#\n#Thu Jan 01 00:00:00 UTC 1970\ncluster.id=abc\ndirectory.id=GOTMrur6GjUcg58XWgCh-A\nnode.id=1\nversion=1\n',
    read: (disk) => readMetaProperties(disk, '/d'),
    isRefusal: (error) => error instanceof LogDirectoryError && namesFile('meta.properties')(error),
  },
  {
    name: 'quorum-state',
    text: '{"leaderId":1,"leaderEpoch":3,"votedId":-1,"votedDirectoryId":"GOTMrur6GjUcg58XWgCh-A","data_version":1}',
    read: (disk) => readElectionFile(disk, '/d'),
    isRefusal: namesFile('quorum-state'),
  },
  {
    name: 'highwater/cluster.json',
    text: JSON.stringify({
      formatVersion: 1,
      clusterId: 'abc',
      profile: 'laptop',
      host: '127.0.0.1',
      brokers: [{ id: 1, port: 1000, controllerPort: 1100, rack: null }],
      configs: {},
    }),
    read: (disk) => {
      const topology = new ClusterDirectory('/d', disk).readTopology();
      // Use the parsed brokers as a caller would. This throws if the parser wrongly accepted a value such as `brokers:
      // null` or `[null]`.
      return topology?.brokers.map(({ id, port }) => ({ id, port: port + 1 })).length;
    },
    isRefusal: (error) => error instanceof ClusterError && namesFile('cluster.json')(error),
  },
  {
    name: 'highwater/running.json',
    text: JSON.stringify({ supervisorPid: 5, controlPort: 80, token: 't', uiUrl: null, brokers: [{ id: 1, pid: 7 }] }),
    read: (disk) => {
      const running = new ClusterDirectory('/d', disk).readRunningFile();
      return running?.brokers.map(({ pid }) => pid);
    },
    isRefusal: (error) => error instanceof ClusterError && namesFile('running.json')(error),
  },
  {
    name: '00000000000000000007.snapshot',
    text: encodeProducerSnapshot([
      {
        producerId: 5,
        producerEpoch: 1,
        coordinatorEpoch: 0,
        lastTimestamp: 7,
        currentTxnFirstOffset: -1,
        batches: [],
      },
    ]),
    read: (disk) => decodeProducerSnapshot(Buffer.from(disk.readFile('/d/00000000000000000007.snapshot'))),
    isRefusal: (error) => error instanceof DamagedProducerSnapshotError,
  },
];

const jsonWords = ['null', '{}', '[]', '"x"', '-1', '1e999', '{"__proto__":{"a":1}}', '[null]'];

function corruptText(text: string | Buffer, random: Random): Buffer {
  const isJson = typeof text === 'string' && text.startsWith('{');
  if (!isJson || random.below(2) === 0) return mutateBytes(Buffer.from(text), random);
  // Replace one whole JSON value with an arbitrary other one, such as null. Byte mutations rarely produce that.
  const fields = [...text.matchAll(/:("[^"]*"|-?\d+|null|\[[^\]]*\]|\{\})/g)];
  const field = pickRandom(random, fields);
  return Buffer.from(
    `${text.slice(0, field.index)}:${pickRandom(random, jsonWords)}${text.slice(field.index + field[0].length)}`,
  );
}

const files: FuzzTarget = {
  name: 'text:small-files',
  run: (random) => {
    const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
    disk.makeDirectory('/d/highwater');
    for (const { name, text, read, isRefusal } of smallFiles) {
      for (let count = 0; count < 10; count++) {
        const bytes = count === 0 ? Buffer.from(text) : corruptText(text, random);
        disk.writeFileAtomic(`/d/${name}`, bytes);
        checkParser(
          name,
          bytes.toString('utf8'),
          (error) => count > 0 && isRefusal(error),
          () => read(disk),
        );
      }
    }
    return smallFiles.length * 10;
  },
};

export const textParserFuzzTargets: readonly FuzzTarget[] = [drillFiles, filters, regexes, configValues, links, files];
