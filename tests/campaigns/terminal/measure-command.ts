// Measures the CPU time and the memory of a shell command for the terminal's benchmarks. Needs Linux.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';

export type Measurement = { readonly cpuSeconds: number; readonly peakMegabytes: number; readonly lines: number };

const memoryPollMs = 50;

/** Runs a command with its output piped to `count`. The CPU time excludes `count`, and the memory is that of the pipeline's first process. */
export async function measureCommand(directory: string, command: string, count = 'wc -l'): Promise<Measurement> {
  const [first, ...filters] = command.split(' | ');
  const pipeline = [`{ echo "$BASHPID" >&2; exec ${first}; }`, ...filters].join(' | ');
  const script = `set -o pipefail; TIMEFORMAT='CPU %U %S'; { time { ( ${pipeline} ); }; } | ${count}`;
  const shell = spawn('bash', ['-c', script], { cwd: directory, stdio: ['ignore', 'pipe', 'pipe'] });
  let [stdout, stderr, peakKilobytes] = ['', '', 0];
  shell.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
  shell.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  const timer = setInterval(() => {
    try {
      const status = readFileSync(`/proc/${Number.parseInt(stderr)}/status`, 'utf8');
      peakKilobytes = Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? peakKilobytes);
    } catch {
      // There is no memory figure to read if the command has not started yet or has already exited.
    }
  }, memoryPollMs);
  await once(shell, 'close').finally(() => clearInterval(timer));
  if (shell.exitCode !== 0) throw new Error(`${command} failed: ${stderr}`);
  const [, user, system] = /^CPU (\S+) (\S+)$/m.exec(stderr) ?? [];
  if (user === undefined) throw new Error(`the shell reported no CPU time for ${command}`);
  return {
    cpuSeconds: Number(user) + Number(system),
    peakMegabytes: peakKilobytes / 1024,
    lines: Number(stdout),
  };
}

export function requireCount(command: string, count: number, expected: number): void {
  if (count !== expected) throw new Error(`${command} gave ${count} records instead of ${expected}`);
}
