// `npm run campaign -- bench-single` compares the startup time, CPU and memory of a one-broker Highwater cluster with
// those of franz-go's kfake and librdkafka's mock broker. Requires Linux, Go, a C compiler and librdkafka's headers.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { writeFiguresToReport } from '../../../support/reports.ts';
import { findProjectRoot, pause } from '../clusters/cluster.ts';
import { readPssBytes, readThreadCpuMs } from '../processes.ts';
import { formatSamples } from '../report.ts';

const rounds = 7;
/** How long to wait after the broker is ready before measuring its memory. */
const settleMs = 1000;

type Product = { readonly title: string; readonly command: readonly [string, ...string[]]; readonly samples: Start[] };
type Start = { readonly readyMs: number; readonly cpuMs: number; readonly megabytes: number };

/** Runs the command, which must print a line as soon as its broker accepts clients. */
async function measureStart([program, ...args]: Product['command']): Promise<Start> {
  // Unset NODE_EXTRA_CA_CERTS, because Node would parse those certificates at startup and inflate the measured time.
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
  const startedMs = performance.now();
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const exited = once(child, 'exit');
  try {
    await Promise.race([once(createInterface(child.stdout), 'line'), exited]);
    const readyMs = performance.now() - startedMs;
    if (child.exitCode !== null || child.pid === undefined) throw new Error(`${program} did not start`);
    const children = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8').match(/\d+/g) ?? [];
    const pids = [child.pid, ...children.map(Number)];
    const cpuMs = readThreadCpuMs(pids);
    await pause(settleMs);
    return { readyMs, cpuMs, megabytes: readPssBytes(pids) / 1e6 };
  } finally {
    child.kill('SIGTERM');
    await exited;
  }
}

const root = findProjectRoot();
const sources = join(root, 'tests/campaigns/benchmarks/single-broker');
const directory = mkdtempSync(join(tmpdir(), 'highwater-single-broker-'));
try {
  const [kfake, mock] = [join(directory, 'kfake'), join(directory, 'mock')];
  execFileSync('go', ['build', '-o', kfake, '.'], { cwd: join(sources, 'kfake') });
  execFileSync('cc', ['-o', mock, join(sources, 'librdkafka-mock.c'), '-lrdkafka']);
  const up = [join(root, 'dist/cli/main.js'), 'up', '--json', '--ephemeral', '--port', '0', '--brokers', '1'];
  const products: Product[] = [
    { title: 'Highwater, supervisor and one broker', command: [process.execPath, ...up], samples: [] },
    { title: 'franz-go’s kfake', command: [kfake], samples: [] },
    { title: 'librdkafka’s mock', command: [mock], samples: [] },
  ];
  for (let round = 0; round < rounds; round++)
    for (const { command, samples } of products) samples.push(await measureStart(command));
  const table = [
    `| median and range of ${rounds} starts | ready, ms | CPU until ready, ms | memory (PSS), MB |`,
    '| - | -: | -: | -: |',
    ...products.map(({ title, samples }) => {
      const keys = ['readyMs', 'cpuMs', 'megabytes'] as const;
      return `| ${title} | ${keys.map((key) => formatSamples(samples.map((each) => each[key]))).join(' | ')} |`;
    }),
  ].join('\n');
  console.log(table);
  if (process.argv.includes('--write-docs'))
    writeFiguresToReport('npm run campaign -- bench-single', table, 'single broker');
} finally {
  rmSync(directory, { recursive: true, force: true });
}
