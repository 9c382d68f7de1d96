import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { removeWindowsSignature, stageWindowsExecutables } from './windows-executable.mjs';

test('removes the signature and its entry in the header, and leaves an unsigned executable unchanged', () => {
  const unsigned = Buffer.alloc(1024, 7).fill(0, 0x120, 0x128);
  unsigned.writeUInt32LE(0x78, 0x3c);
  unsigned.writeUInt16LE(0x20b, 0x90);
  const signed = Buffer.concat([unsigned, Buffer.alloc(64, 9)]);
  signed.writeUInt32LE(1024, 0x120);
  signed.writeUInt32LE(64, 0x124);
  expect(removeWindowsSignature(signed)).toEqual(unsigned);
  expect(removeWindowsSignature(unsigned)).toEqual(unsigned);
  signed.writeUInt16LE(0x10b, 0x90);
  expect(() => removeWindowsSignature(signed)).toThrow('64-bit');
});

test('the Windows installer takes its command from a directory that holds nothing else', () => {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-executables-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const name of ['highwater-win32-x64.exe', 'highwater-linux-x64']) writeFileSync(join(directory, name), name);
  stageWindowsExecutables(directory);
  const config = parse(readFileSync(new URL('../../electron-builder.yml', import.meta.url), 'utf8'));
  const [{ from, to }] = config.win.extraResources;
  const source = from.replace('${env.HIGHWATER_EXECUTABLES}', directory).replace('${arch}', 'x64');
  expect(readdirSync(source).map((file) => `${to}/${file}`)).toEqual(['command/highwater.exe']);
  expect(readFileSync(join(source, 'highwater.exe'), 'utf8')).toBe('highwater-win32-x64.exe');
});
