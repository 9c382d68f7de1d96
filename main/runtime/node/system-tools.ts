// Finds the system's tools by absolute path. Windows searches the current folder for a bare name first, so a file in a
// cloned project could otherwise run in a tool's place.

import { existsSync } from 'node:fs';
import { isAbsolute, win32 } from 'node:path';

/** The last folder is that of NixOS. */
const posixFolders = [
  '/bin',
  '/usr/bin',
  '/usr/sbin',
  '/usr/local/bin',
  '/usr/local/sbin',
  '/run/current-system/sw/bin',
];

/** Takes a name such as `ps` or `netstat.exe`. The path does not exist if the tool is not installed. */
export function locateSystemTool(name: string): string {
  if (isAbsolute(name)) return name;
  if (!name.endsWith('.exe'))
    return posixFolders.map((folder) => `${folder}/${name}`).find((path) => existsSync(path)) ?? `/usr/bin/${name}`;
  const folder = name === 'powershell.exe' ? 'WindowsPowerShell\\v1.0' : '';
  return win32.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', folder, name);
}
