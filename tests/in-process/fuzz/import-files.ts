// Fuzzes file import with corrupted files. An import first scans the file and then reads its records. Either the scan
// must reject the file as unreadable, or both passes must find the same number of records.

import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { buildAvroFile, encodeAvroValues } from '../../../main/serde/import/avro-container.test-kit.ts';
import { readBatches, scanFile, type ImportScanResult } from '../../../main/serde/import/import-job.ts';
import { UnreadableFile } from '../../../main/serde/import/unreadable-file.ts';
import type { Random } from '../../../main/runtime/runtime.ts';
import { FuzzFinding, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { mutateBytes } from './mutate.ts';

const casesPerSeed = 30;
const fixtures = new URL('../../../main/serde/import/fixtures/', import.meta.url);

function anyFixture(random: Random): Buffer {
  return readFileSync(new URL(pickRandom(random, readdirSync(fixtures).sort()), fixtures));
}

function corruptedAvro(random: Random): Buffer {
  const fields = [
    { name: 'key', type: ['null', 'bytes'] },
    { name: 'at', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'tags', type: { type: 'map', values: { type: 'array', items: 'string' } } },
  ];
  const record = Buffer.from(encodeAvroValues(1, 'k', 1_767_225_600_000, 1, 'colors', 2, 'red', 'blue', 0, 0));
  // In half of the cases, corrupt a record before it is compressed. That corruption passes the codec's checks and
  // reaches the Avro decoder.
  const isInside = random.below(2) === 0;
  const blocks = [record, isInside ? mutateBytes(record, random) : record].map((bytes) => ({ count: 1, bytes }));
  const file = buildAvroFile(
    { type: 'record', name: 'R', fields },
    pickRandom(random, ['null', 'deflate', 'snappy']),
    blocks,
  );
  return isInside ? file : mutateBytes(file, random);
}

async function importFile(bytes: Buffer): Promise<void> {
  const source = { blob: new Blob([new Uint8Array(bytes)]), fileName: null };
  let scan: ImportScanResult | null = null;
  try {
    for await (const each of scanFile(source, {})) scan = each;
  } catch (error) {
    if (error instanceof UnreadableFile) return;
    throw new FuzzFinding(`${String(error)} for ${bytes.toString('base64')}`, { cause: error });
  }
  if (scan?.isComplete !== true) throw new FuzzFinding(`the scan did not complete for ${bytes.toString('base64')}`);
  let records = 0;
  const plan = { begin: 0, limits: { records: 100, bytes: 100_000 }, availablePartitions: [0] };
  for await (const { indexes } of readBatches(source, scan.view, plan)) records += indexes.length;
  if (records !== scan.records) {
    throw new FuzzFinding(`counted ${scan.records} records but sent ${records} for ${bytes.toString('base64')}`);
  }
}

function importTarget(name: string, corrupted: (random: Random) => Buffer): FuzzTarget {
  return {
    name,
    async run(random) {
      for (let index = 0; index < casesPerSeed; index++) await importFile(corrupted(random));
      return casesPerSeed;
    },
  };
}

export const fileImportFuzzTargets: readonly FuzzTarget[] = [
  importTarget('import:text', (random) => mutateBytes(anyFixture(random), random, anyFixture(random))),
  importTarget('import:gzip', (random) => mutateBytes(gzipSync(anyFixture(random)), random)),
  importTarget('import:avro', corruptedAvro),
];
