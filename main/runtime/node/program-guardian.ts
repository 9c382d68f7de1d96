// Helps to kill the processes that a user's program leaves behind. On Linux and macOS, most are in the program's
// process group. Processes that left the group, such as daemons, are recognized by a marker environment variable that
// they inherited.
//
// If Highwater itself is killed, a small watchdog process kills the program's processes. The watchdog detects that
// Highwater has died when its own standard input closes. On Windows, the watchdog also kills the processes that remain
// after a program exits.

import type { ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { buildDaemonPattern, isBuildDaemon } from './build-daemons.ts';
import { listProcessesWithPs, selectLeftovers } from './mac-leftovers.ts';
import { spawnCommand } from './spawn-command.ts';
import { locateSystemTool } from './system-tools.ts';

/**
 * Shell script for the POSIX watchdog, which kills the user's programs if Highwater dies.
 *
 * Each input line lists the process groups of all running programs. When the input closes, the script acts on the last
 * line. If that line is empty, the script just exits. Otherwise it kills the listed groups, and every process that has
 * the environment variable named by `$1`. The variable identifies descendants that have left their process group.
 * macOS hides the variable of its own shells, so there the script first lists the descendants by their parent pids.
 * It spares build daemons and their other work.
 */
export const posixGuardian = `
trap '' HUP INT TERM
while read -r line; do groups=$line; done
[ -n "$groups" ] || exit 0
[ -r /proc/self/environ ] || marked=$(ps -axEww -o pid=,ppid=,command= | awk -v name="$1" -v roots=" $groups " '
  /^ *[0-9]+ +[0-9]+ / { parent[$1] = $2; if (index($0, name "=") || index(roots, " " $1 " ")) own[$1] = 1 }
  /^ *[0-9]+ +[0-9]+ .*(${buildDaemonPattern})/ { delete parent[$1] }
  END { for (pid in parent) for (p = pid; p + 0 > 1 && (p in parent); p = parent[p]) if (p in own) { print pid; break } }')
for group in $groups; do kill -s KILL -- "-$group" "$group"; done
[ -r /proc/self/environ ] && marked=$(grep -ls "$1=" /proc/[0-9]*/environ | cut -d/ -f3)
for pid in $marked; do grep -aqsE '${buildDaemonPattern}' "/proc/$pid/cmdline" || kill -s KILL "$pid"; done`;

/**
 * The PowerShell script of the watchdog process. Windows has no process groups, so the script finds descendants by
 * their parent pid, which remains set after the parent has exited.
 *
 * The input line `PID START` registers a program. `PID START END` kills its descendants, where END is the time of its
 * exit. `PID START END keep` only records that time. A process that was created later with this parent pid belongs to
 * another program, which has reused the pid.
 */
const windowsGuardian = `
function Stop-Descendants($all, [long]$parent, [long]$from, [long]$until) {
  foreach ($each in $all) {
    if ($each.ParentProcessId -ne $parent -or $each.ProcessId -eq $parent -or -not $each.CreationDate) { continue }
    $created = ([DateTimeOffset]$each.CreationDate).ToUnixTimeMilliseconds()
    if ($created -lt $from -or $created -gt $until) { continue }
    Stop-Process -Id $each.ProcessId -Force -ErrorAction SilentlyContinue
    Stop-Descendants $all $each.ProcessId $created ([long]::MaxValue)
  }
}
$running = @{}
while ($null -ne ($line = [Console]::In.ReadLine())) {
  $id, $from, $until, $keeps = $line.Split(' ')
  if (-not $until) { $running["$id $from"] = [long]::MaxValue; continue }
  if ($keeps) { $running["$id $from"] = $until; continue }
  $running.Remove("$id $from")
  Stop-Descendants (Get-CimInstance Win32_Process) $id $from $until
}
$all = Get-CimInstance Win32_Process
foreach ($key in $running.Keys) {
  $id, $from = $key.Split(' ')
  Stop-Descendants $all $id $from $running[$key]
}`;

const isWindows = process.platform === 'win32';
const needsPs = !isWindows && process.platform !== 'linux';

/** All processes that belong to one run of a program: the first process and its descendants. */
export type ProgramProcessTree = {
  /** Variables that must be added to the program's environment. */
  readonly env: Readonly<Record<string, string>>;
  /**
   * Registers the spawned program with the watchdog process, so that the program's processes are killed if Highwater
   * dies.
   */
  adopt(pid: number): void;
  /** Must be called in the program's `exit` event if `release` follows later, because its pid can be reused from then on. */
  recordExit(): void;
  /**
   * Signals every process whose environment contains this run's `HIGHWATER_RUN_…` variable, even one that has left the
   * process group, and returns their number. Does nothing on Windows.
   */
  signalMarked(name: NodeJS.Signals | 0): number;
  /** Lists the processes that `signalMarked` would signal. */
  listMarked(): readonly number[];
  /**
   * Stops tracking the program. On Windows, this also kills its remaining descendants. Call it after the program has
   * exited or has failed to start.
   */
  release(): void;
};

export class ProgramWatchdog {
  /**
   * Name of the environment variable that marks a program's processes. The name is random because the program may
   * itself start Highwater, which would overwrite a variable with a fixed name.
   */
  readonly #variable = `HIGHWATER_RUN_${randomBytes(8).toString('hex').toUpperCase()}`;
  readonly #running = new Set<number>();
  #process: ChildProcess | null = null;
  #count = 0;
  readonly #host: { readonly isWindows: boolean; readonly spawn: typeof spawnCommand };

  constructor(host = { isWindows, spawn: spawnCommand }) {
    this.#host = host;
  }

  /**
   * Prepares the tracking of one program's processes, and starts the watchdog process if it is not running. Call it
   * immediately before spawning the program. `sharesProcessGroup` is set if the program gets no group of its own.
   */
  createProcessTree({ sharesProcessGroup = false } = {}): ProgramProcessTree {
    this.#process ??= this.#spawn();
    const value = `${++this.#count}.`;
    const older = new Set(listLinuxProcesses());
    const sharing =
      needsPs && sharesProcessGroup
        ? { pid: process.pid, older: new Set(listProcessesWithPs().map(({ pid }) => pid)) }
        : null;
    const startMs = Date.now();
    let leader: number | null = null;
    let exitMs: number | null = null;
    const marker = `${this.#variable}=${value}`;
    const listMarked = () =>
      needsPs ? selectLeftovers(listProcessesWithPs(), marker, sharing) : findMarked(marker, older);
    return {
      env: { [this.#variable]: value },
      adopt: (pid) => {
        leader = pid;
        this.#running.add(pid);
        this.#report(`${pid} ${startMs}`);
      },
      recordExit: () => {
        exitMs ??= Date.now();
        if (leader !== null && this.#running.has(leader)) this.#report(`${leader} ${startMs} ${exitMs} keep`);
      },
      signalMarked: (name) => listMarked().filter((pid) => signalProcess(pid, name)).length,
      listMarked,
      release: () => {
        if (leader !== null && this.#running.delete(leader))
          this.#report(`${leader} ${startMs} ${exitMs ?? Date.now()}`);
        if (this.#running.size > 0) return;
        this.#process?.stdin?.end();
        this.#process = null;
      },
    };
  }

  #report(windowsLine: string): void {
    this.#process?.stdin?.write(`${this.#host.isWindows ? windowsLine : [...this.#running].join(' ')}\n`);
  }

  #spawn(): ChildProcess {
    // On Windows, Node kills its direct children when it dies, but not its grandchildren. Start PowerShell through
    // cmd.exe, so that the watchdog process is a grandchild and survives. Detaching PowerShell would not work, because
    // it needs a console.
    const script = Buffer.from(windowsGuardian, 'utf16le').toString('base64');
    const command = isWindows
      ? [
          locateSystemTool('cmd.exe'),
          '/d',
          '/c',
          locateSystemTool('powershell.exe'),
          '-NoProfile',
          '-NonInteractive',
          '-EncodedCommand',
          script,
        ]
      : ['/bin/sh', '-c', posixGuardian, 'highwater-guardian', this.#variable];
    const child = this.#host.spawn(command, { stdio: ['pipe', 'ignore', 'ignore'], detached: !isWindows });
    child.on('error', (error) => process.emitWarning(`programs may outlive a killed Highwater: ${error.message}`));
    // A write error means that the watchdog process has exited. Ignore it, because programs can still run without the
    // watchdog, although their processes may be left behind.
    child.stdin?.on('error', () => undefined);
    child.unref();
    if (child.stdin instanceof Socket) child.stdin.unref();
    return child;
  }
}

/**
 * Signals a process, or a process group if `pid` is negative. Returns false if the signal could not be sent, usually
 * because the target no longer exists.
 */
export function signalProcess(pid: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

/**
 * Whether a process group has a member that has not exited. On Linux, zombies are ignored, because some containers have
 * no init process that reaps orphans.
 */
export function isProcessGroupRunning(groupId: number): boolean {
  if (!signalProcess(-groupId, 0)) return false;
  if (process.platform !== 'linux') return true;
  return listLinuxProcesses().some((pid) => {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      // The state, parent pid and group id follow the command name, which may contain spaces and parentheses.
      const [state, , group] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      return Number(group) === groupId && state !== 'Z';
    } catch {
      // The process has exited.
      return false;
    }
  });
}

function listLinuxProcesses(): readonly string[] {
  return process.platform === 'linux' ? readdirSync('/proc').filter((name) => /^\d+$/.test(name)) : [];
}

/**
 * Returns the pids of the Linux processes whose environment contains `marker`. The pids in `older` are skipped,
 * because those processes existed before the program started. So are build daemons.
 */
function findMarked(marker: string, older: ReadonlySet<string>): readonly number[] {
  const isMarked = (pid: string): boolean => {
    try {
      return (
        readFileSync(`/proc/${pid}/environ`).includes(marker) &&
        !isBuildDaemon(readFileSync(`/proc/${pid}/cmdline`, 'utf8'))
      );
    } catch {
      // The process has exited or belongs to another user.
      return false;
    }
  };
  return listLinuxProcesses()
    .filter((pid) => !older.has(pid) && isMarked(pid))
    .map(Number);
}
