// Starts the programs of the pictures. Each has a process of its own, because the app shows the file that it runs.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

export const programPath = (file: string): string => fileURLToPath(new URL(`programs/${file}`, import.meta.url));

export const startScript = (name: string, bootstrap: string) =>
  startProgram(process.execPath, [...process.execArgv, programPath(`${name}.ts`)], bootstrap);

export function startProgram(command: string, args: readonly string[], bootstrap: string) {
  const child = spawn(command, args, {
    env: { ...process.env, BROKERS: bootstrap, KAFKAJS_NO_PARTITIONER_WARNING: '1' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  return {
    lines: () => output.split('\n').slice(0, -1),
    nextLine: () => once(child.stdout, 'data'),
    stop: async () => {
      child.kill();
      await closed;
    },
  };
}
