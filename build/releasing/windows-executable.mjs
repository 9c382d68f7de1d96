// Prepares the single executable for Windows, so that it can be signed.
import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

// These offsets and values are from Microsoft's specification of the PE format.
const headerPointerOffset = 0x3c;
const optionalHeaderOffset = 24;
const magicOf64Bits = 0x20b;
const certificateEntryOffset = 144;
const certificateEntryBytes = 8;

/**
 * Returns a copy of a 64-bit executable without its Authenticode signature. Injecting files would corrupt Node's own
 * signature, and signtool refuses to sign a file that has a corrupt one.
 * @param {Buffer} executable
 * @returns {Buffer}
 */
export function removeWindowsSignature(executable) {
  const optionalHeader = executable.readUInt32LE(headerPointerOffset) + optionalHeaderOffset;
  if (executable.readUInt16LE(optionalHeader) !== magicOf64Bits)
    throw new Error('The single executable needs a 64-bit build of Node.js.');
  const entry = optionalHeader + certificateEntryOffset;
  const signatureStart = executable.readUInt32LE(entry);
  const signatureBytes = executable.readUInt32LE(entry + 4);
  const isAtEnd = signatureStart + signatureBytes === executable.length;
  const unsigned = Buffer.from(isAtEnd ? executable.subarray(0, signatureStart) : executable);
  return unsigned.fill(0, entry, entry + certificateEntryBytes);
}

/**
 * Copies each Windows executable in `directory` to a subdirectory of its own, which electron-builder.yml names.
 * electron-builder signs the files of a directory that it copies, but not a single file.
 * @param {string} directory
 */
export function stageWindowsExecutables(directory) {
  for (const file of readdirSync(directory)) {
    const processor = /^highwater-win32-(\w+)\.exe$/.exec(file)?.[1];
    if (processor === undefined) continue;
    const target = join(directory, `command-win32-${processor}`);
    mkdirSync(target, { recursive: true });
    copyFileSync(join(directory, file), join(target, 'highwater.exe'));
  }
}
