// Builds an uncompressed zip archive of a few small files, for a test's download server to serve.

import { crc32 } from '@node-rs/crc32';

export type ZipEntry = { readonly name: string; readonly text: string; readonly isExecutable?: boolean };

const [localMark, centralMark, endMark] = [0x04034b50, 0x02014b50, 0x06054b50];
const localBytes = 30;
const madeOnUnix = 3 << 8;

export function buildUncompressedZip(files: readonly ZipEntry[]): Buffer {
  const parts: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const { name, text, isExecutable = false } of files) {
    const [path, content] = [Buffer.from(name), Buffer.from(text)];
    const shared = Buffer.alloc(26);
    shared.writeUInt16LE(20, 0); // The minimum ZIP version needed to extract the file: 2.0.
    shared.writeUInt32LE(crc32(content), 10);
    shared.writeUInt32LE(content.length, 14);
    shared.writeUInt32LE(content.length, 18);
    shared.writeUInt16LE(path.length, 22);
    parts.push(uint32(localMark), shared, path, content);
    const rest = Buffer.alloc(14);
    rest.writeUInt32LE(((isExecutable ? 0o100755 : 0o100644) << 16) >>> 0, 6);
    rest.writeUInt32LE(offset, 10);
    directory.push(uint32(centralMark), uint16(madeOnUnix | 20), shared, rest, path);
    offset += localBytes + path.length + content.length;
  }
  const central = Buffer.concat(directory);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(files.length, 4);
  end.writeUInt16LE(files.length, 6);
  end.writeUInt32LE(central.length, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...parts, central, uint32(endMark), end]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}

function uint16(value: number): Buffer {
  const bytes = Buffer.alloc(2);
  bytes.writeUInt16LE(value);
  return bytes;
}
