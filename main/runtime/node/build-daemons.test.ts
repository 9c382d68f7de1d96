import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isProcessRunning } from './process-table.ts';
import { signalProcess } from './program-guardian.ts';
import { spawnCommand } from './spawn-command.ts';

/** The daemon runs one program for the command that started it, and one for a build with another environment. */
const daemon = `
const start = (env) => child_process.spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { env, stdio: 'ignore' }).pid;
console.log(JSON.stringify({ daemon: process.pid, own: start(process.env), other: start({}) }));`;
const client = `
const words = ['-e', process.env.DAEMON, 'org.gradle.launcher.daemon.bootstrap.GradleDaemon'];
child_process.spawn(process.execPath, words, { detached: true, stdio: ['ignore', 'pipe', 'ignore'] }).stdout.pipe(process.stdout);`;
/** This process is in Highwater's place, so that a test can kill it. */
const highwater = `
const { nodeProgramLauncher } = await import(${JSON.stringify(import.meta.resolve('./node-programs.ts'))});
const program = nodeProgramLauncher().start({ command: ['/bin/sh', '-c', 'exec "$NODE" -e "$CLIENT"'], env: {}, directory: null });
program.onLine((line) => console.log(line));
program.onExit(() => process.exit());
process.on('SIGTERM', () => program.shutDown()).on('SIGINT', () => program.signal('SIGKILL'));`;

describe.skipIf(process.platform === 'win32')('a build daemon', () => {
  test.each([
    ['a stop', 'SIGTERM'],
    ['a crash', 'SIGINT'],
    ['a kill of Highwater', 'SIGKILL'],
  ] as const)('keeps its other work after %s, which ends the command’s own program', async (_, signal) => {
    const env = { ...process.env, NODE: process.execPath, DAEMON: daemon, CLIENT: client };
    const child = spawnCommand([process.execPath, '--input-type=module', '-e', highwater], { env });
    const [line] = await once(createInterface({ input: child.stdout }), 'line');
    const pids = JSON.parse(String(line)) as Record<'daemon' | 'own' | 'other', number>;
    onTestFinished(() => void signalProcess(-pids.daemon, 'SIGKILL'));
    child.kill(signal);
    await once(child, 'exit');
    await expect.poll(() => isProcessRunning(pids.own), { timeout: 20_000 }).toBe(false);
    expect([pids.daemon, pids.other].map(isProcessRunning)).toEqual([true, true]);
  });
});
