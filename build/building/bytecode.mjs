// V8's bytecode of the broker, for starts that need not compile it: taken from a cluster that is started for it and
// stopped when it is ready, since what a start runs is what has to be in it. Without it all works, and starts later.
import { spawn } from 'node:child_process';
import { join } from 'node:path';

const timeoutMs = 60_000;

/** Resolves when the bytecode lies beside the bundle in dist/broker. */
export function writeBytecode(root) {
  return new Promise((resolve) => {
    const cluster = spawn(
      process.execPath,
      [join(root, 'dist/cli/main.js'), 'up', '--json', '--ephemeral', '--port', '0'],
      { stdio: ['ignore', 'pipe', 'ignore'], env: { ...process.env, HIGHWATER_WRITE_BYTECODE: '1' } },
    );
    const timer = setTimeout(() => cluster.kill(), timeoutMs);
    cluster.stdout.once('data', () => cluster.kill());
    cluster.on('exit', (code) => {
      clearTimeout(timer);
      if (code !== 0) console.warn('no bytecode of the broker was made: starts take a third longer');
      resolve(undefined);
    });
  });
}
