// Generates V8 bytecode for the broker and the command line, so that later starts skip compilation. It starts a cluster
// and stops it as soon as it is ready, so the bytecode covers the functions that run at startup. The commands for topics
// and records have separate bytecode, which a few of them write on a second cluster. Without bytecode, clusters and
// commands just start more slowly.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';

const timeoutMs = 60_000;
const writingEnvironment = { ...process.env, HIGHWATER_WRITE_BYTECODE: '1' };
/** Each command adds its functions to the bytecode of those before it. */
const clientCommands = [
  ['topic', 'create', 'orders'],
  ['produce', 'orders', '--value', '{"id":1}'],
  ['consume', 'orders'],
  ['search', 'id', '--topic', 'orders'],
];

/** Resolves when the bytecode has been written next to the bundles. A failure only prints a warning. */
export async function writeBytecode(root) {
  const cli = join(root, 'dist/cli/main.js');
  const runClientCommands = async (dataDir) => {
    const options = { env: writingEnvironment, timeout: timeoutMs };
    for (const args of clientCommands)
      await promisify(execFile)(process.execPath, [cli, ...args, '--data', dataDir], options);
  };
  try {
    await withCluster(cli, [], writingEnvironment, () => undefined);
    await withCluster(cli, ['--brokers', '1'], process.env, runClientCommands);
  } catch {
    console.warn('Could not generate all bytecode. Clusters and commands will take about a third longer to start.');
  }
}

async function withCluster(cli, options, env, use) {
  const args = [cli, 'up', '--json', '--ephemeral', '--port', '0', '--with-stdin', ...options];
  const cluster = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'ignore'], env, timeout: timeoutMs });
  const exited = once(cluster, 'exit');
  try {
    for await (const line of createInterface({ input: cluster.stdout })) {
      await use(JSON.parse(line).dataDir);
      break;
    }
  } finally {
    // The bytecode is written on exit. On Windows, a signal would end the process before that.
    cluster.stdin.on('error', () => undefined).end();
    await exited;
  }
  if (cluster.exitCode !== 0) throw new Error(`the cluster ended with code ${cluster.exitCode}`);
}
