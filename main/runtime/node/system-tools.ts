// The absolute paths of the system's tools. Windows searches the current folder for a bare name first, so a file in a
// cloned project could otherwise run in a tool's place.

import { existsSync } from 'node:fs';
import { win32 } from 'node:path';

const inSystem32 = (file: string): string => win32.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', file);

const posixFolders = [
  '/bin',
  '/usr/bin',
  '/usr/sbin',
  '/usr/local/bin',
  '/usr/local/sbin',
  '/run/current-system/sw/bin',
];

const inPosixFolder = (name: string): string =>
  posixFolders.map((folder) => `${folder}/${name}`).find((path) => existsSync(path)) ?? `/usr/bin/${name}`;

export const systemTools = {
  netstat: inSystem32('netstat.exe'),
  tasklist: inSystem32('tasklist.exe'),
  powershell: inSystem32('WindowsPowerShell\\v1.0\\powershell.exe'),
  get ps(): string {
    return inPosixFolder('ps');
  },
  get lsof(): string {
    return inPosixFolder('lsof');
  },
};
