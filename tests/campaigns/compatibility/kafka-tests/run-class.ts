// Runs one Kafka test class in its own JVM, which prints a line for each finished test.

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findProjectRoot } from '../../benchmarks/clusters/cluster.ts';
import { classesWithSeparateController } from './classes.ts';
import type { RawTestResult } from './outcomes.ts';

const flags = ['-Xmx1g', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:+EnableDynamicAgentLoading'];
const noLoggingFlags = ['-Dorg.slf4j.simpleLogger.defaultLogLevel=off', '-Dlog4j2.level=OFF'];

/** The time limit for one test class, so that a hanging test does not block the remaining classes. */
const classTimeoutMs = 45 * 60_000;

/** Runs the tests of class `name` whose names match the pattern `tests`. */
export async function runKafkaTestClass(name: string, classPath: string, tests: string): Promise<RawTestResult[]> {
  const cli = join(findProjectRoot(), 'dist/cli/main.js');
  if (!existsSync(cli)) throw new Error('dist/cli/main.js is missing: run `npm run build` first');
  const properties = [
    `-Dhighwater.cli=${cli}`,
    `-Dhighwater.tests=${tests}`,
    `-Dhighwater.separateController=${classesWithSeparateController.has(name)}`,
  ];
  const args = [...flags, ...noLoggingFlags, ...properties, '-cp', classPath];
  const child = spawn('java', [...args, 'highwater.RunTests', name], { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  let errors = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (errors = (errors + chunk.toString()).slice(-4000)));
  const timer = setTimeout(() => child.kill('SIGTERM'), classTimeoutMs);
  await new Promise<void>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', () => resolve());
  });
  clearTimeout(timer);
  const resultLines = output
    .split('\n')
    .flatMap((line) => (line.startsWith('test ') ? [line.slice('test '.length)] : []));
  const results = resultLines.map((line) => JSON.parse(line) as RawTestResult);
  if (child.exitCode === 0) return results;
  const end = `ended with ${child.exitCode ?? child.signalCode}: ${errors}`;
  return [...results, { className: name, name: 'the rest of it', id: name, outcome: 'failed', reason: end, ms: 0 }];
}
