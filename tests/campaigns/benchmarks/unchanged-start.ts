// Compares how long two builds take to start an unchanged cluster of three brokers, from the spawn of `highwater up` to
// its ready line. The builds take turns. The exit code is 1 if a median is over 10 % slower. It needs a build.
//
//   --other PATH   the other build's dist/cli/main.js
//   --runs N       the starts per build and cluster (default 11)

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { requirePositiveNumber } from '../../support/campaign-options.ts';
import { cliPath, createTemporaryDirectory } from '../../support/cluster.ts';

const { values } = parseArgs({ options: { other: { type: 'string' }, runs: { type: 'string', default: '11' } } });
if (values.other === undefined) throw new Error('--other must name the build to compare with');
const scripts = [values.other, cliPath];
const runs = requirePositiveNumber('--runs', values.runs);
const directory = createTemporaryDirectory();
const file = join(directory.path, 'highwater.yaml');
const project = `cluster: { configs: { min.insync.replicas: 2 } }
topics: { orders: { partitions: 6, configs: { retention.ms: -1 }, generate: { count: 1000 } } }
users: { alice: secret }`;

async function measureStart(script: string, args: readonly string[]): Promise<number> {
  const env = { ...process.env, HIGHWATER_HOME: directory.path };
  const startedMs = performance.now();
  const child = spawn(process.execPath, [script, 'up', '--json', '--with-stdin', ...args], { env });
  const closed = once(child, 'close');
  const output = String(await Promise.race([once(child.stdout, 'data'), closed]));
  const elapsedMs = performance.now() - startedMs;
  child.stdin.end();
  await closed;
  if (!output.includes('"bootstrap"')) throw new Error(`${script} did not start: ${output}`);
  return elapsedMs;
}

const median = (samples: readonly number[]): number => samples.toSorted((a, b) => a - b)[samples.length >> 1] ?? NaN;

try {
  writeFileSync(file, project);
  for (const [name, options] of Object.entries({ plain: [], project: ['--file', file] })) {
    const builds = scripts.map((script, index) => ({
      script,
      args: [...options, '--data', join(directory.path, `${name}-${index}`)],
      samples: [] as number[],
    }));
    for (const { script, args } of builds) await measureStart(script, [...args, '--port', '0', '--topic', 'orders:6']);
    for (let run = 0; run < runs; run += 1) {
      for (const { script, args, samples } of builds) samples.push(await measureStart(script, args));
    }
    const [otherMs = NaN, ownMs = NaN] = builds.map(({ samples }) => Math.round(median(samples)));
    console.log(
      `${name}: ${ownMs} ms, against ${otherMs} ms for the other build (${(ownMs / otherMs).toFixed(2)} times)`,
    );
    if (ownMs > 1.1 * otherMs) process.exitCode = 1;
  }
} finally {
  directory.remove();
}
