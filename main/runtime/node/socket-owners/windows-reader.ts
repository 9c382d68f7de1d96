// Finds the processes behind sockets on Windows, with `netstat` and PowerShell. Windows reports no working directory.

import type { ClientSocket } from '../../socket-owners.ts';
import { clientSocketKey, connectionKey, parseEndpoint } from './connection-key.ts';
import { queryCommand, type QueryCommand } from './query-command.ts';
import type { ProcessDescription, SocketHolder, SystemReader } from './system-reader.ts';

/** The state is localized and can have several words, so a row is recognized by its other columns. */
const netstatRowPattern = /^ *TCP +(\S+) +(\S+) +\S.* (\d+) *\r?$/gm;

export class WindowsReader implements SystemReader {
  readonly #query: QueryCommand;

  constructor(query = queryCommand) {
    this.#query = query;
  }

  async findHolders(sockets: readonly ClientSocket[]): Promise<readonly SocketHolder[]> {
    const output = await this.#query(['netstat.exe', '-ano']);
    const rows = [...output.matchAll(netstatRowPattern)];
    // The brokers' listeners are always in the table, so an empty one is a failure.
    if (rows.length === 0) throw new Error('netstat listed no TCP socket with a process id');
    const holders = new Map<string | null, number>();
    for (const [, local = '', remote = '', pid] of rows) {
      // A closed socket in TIME_WAIT has the pid 0.
      if (Number(pid) > 0) holders.set(connectionKey(parseEndpoint(local), parseEndpoint(remote)), Number(pid));
    }
    return sockets.map((socket) => holders.get(clientSocketKey(socket)) ?? 'missing');
  }

  /** Windows has no `exec`, and the finder forgets a process when it exits, so the pid suffices. */
  readImages(pids: readonly number[]): Promise<ReadonlyMap<number, string>> {
    return Promise.resolve(new Map(pids.map((pid) => [pid, ''])));
  }

  async describe(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessDescription>> {
    const found = await this.#readCommandLines(pids).catch(() => this.#readExecutableNames());
    return new Map(found.filter(([pid]) => pids.includes(pid)));
  }

  async #readCommandLines(pids: readonly number[]): Promise<[number, ProcessDescription][]> {
    const filter = pids.map((pid) => `ProcessId=${pid}`).join(' OR ');
    const script = [
      '[Console]::OutputEncoding = [Text.Encoding]::UTF8;',
      `ConvertTo-Json -Compress -InputObject @(Get-CimInstance Win32_Process -ErrorAction Stop -Filter '${filter}' |`,
      'Select-Object ProcessId, ParentProcessId, ExecutablePath, CommandLine,',
      "@{ Name = 'Started'; Expression = { [string]$_.CreationDate.ToFileTimeUtc() } })",
    ].join(' ');
    const output = await this.#query(['powershell.exe', '-NoProfile', '-NonInteractive', '-Command', script]);
    const rows = JSON.parse(output.trim()) as Record<string, unknown>[];
    return rows.flatMap(({ ProcessId, ParentProcessId, ExecutablePath, CommandLine, Started }) => {
      // Both are null for a process of another account.
      if (typeof ExecutablePath !== 'string' || typeof CommandLine !== 'string') return [];
      const description: ProcessDescription = {
        parentPid: Number(ParentProcessId),
        startTime: typeof Started === 'string' ? Started : '',
        executable: ExecutablePath,
        argv: splitWindowsCommandLine(CommandLine),
        hasExactArguments: true,
        workingDirectory: null,
      };
      return [[Number(ProcessId), description]];
    });
  }

  /** The fallback for a machine on which a policy blocks PowerShell. It can name only native executables. */
  async #readExecutableNames(): Promise<[number, ProcessDescription][]> {
    const output = await this.#query(['tasklist.exe', '/FO', 'CSV', '/NH']);
    return [...output.matchAll(/^"([^"]+)","(\d+)"/gm)].map(([, executable = '', pid]) => [
      Number(pid),
      { parentPid: 0, startTime: '', executable, argv: [], hasExactArguments: true, workingDirectory: null },
    ]);
  }
}

/** Splits a command line as Microsoft's C runtime does. Backslashes are special only before a quotation mark. */
export function splitWindowsCommandLine(commandLine: string): string[] {
  const argv: string[] = [];
  let current: string | null = null;
  let isQuoted = false;
  for (const [token, backslashes, quotes] of commandLine.matchAll(/(\\*)(""?)|\\+|[^]/g)) {
    if (backslashes === undefined || quotes === undefined) {
      const isSeparator = !isQuoted && (token === ' ' || token === '\t');
      if (isSeparator && current !== null) argv.push(current);
      current = isSeparator ? null : (current ?? '') + token;
      continue;
    }
    const isEscaped = backslashes.length % 2 === 1;
    const delimiters = quotes.length - Number(isEscaped);
    const hasLiteralQuote = isEscaped || (delimiters === 2 && isQuoted);
    current = (current ?? '') + '\\'.repeat(Math.floor(backslashes.length / 2)) + (hasLiteralQuote ? '"' : '');
    if (delimiters === 1) isQuoted = !isQuoted;
  }
  return current === null ? argv : [...argv, current];
}
