// The file with which Linux desktops start the app at login, as the Desktop Application Autostart Specification defines.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export const loginArgument = '--at-login';

/** Whether the entry starts `program`. It does not if the desktop has disabled it, or if the program has moved. */
export function isAutostartEnabled(file: string, program: string): boolean {
  const text = readEntry(file);
  const isDisabled = /^(Hidden *= *true|X-GNOME-Autostart-enabled *= *false)\s*$/m.test(text);
  // A desktop's own editor may have removed the quotes.
  return !isDisabled && text.includes(escapeProgram(program));
}

export function writeAutostartEntry(file: string, program: string): void {
  mkdirSync(dirname(file), { recursive: true });
  const command = `"${escapeProgram(program)}" ${loginArgument}`;
  writeFileSync(file, `[Desktop Entry]\nType=Application\nName=Highwater\nExec=${command}\n`);
}

/** Changes only the program's path, so that a disabled entry stays disabled. */
export function moveAutostartProgram(file: string, from: string, to: string): void {
  const parts = readEntry(file).split(escapeProgram(from));
  if (parts.length > 1) writeFileSync(file, parts.join(escapeProgram(to)));
}

function readEntry(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** The Desktop Entry Specification escapes a quoted argument first, and then the backslashes of the whole value. */
function escapeProgram(program: string): string {
  return program
    .replaceAll(/["`$\\]/g, String.raw`\$&`)
    .replaceAll('\\', String.raw`\\`)
    .replaceAll('%', '%%');
}
