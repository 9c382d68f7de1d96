// Prepares the program with the producers of a client library.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { installApacheKafka } from '../../../main/host/apache-kafka/installation.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { kafkaJs, sourcePath, type Library } from './writers.ts';

export async function prepareLibrary(
  name: string,
  values: { readonly python: string; readonly 'kafka-libs'?: string },
): Promise<Library> {
  if (name === 'kafkajs') return kafkaJs;
  if (name === 'librdkafka') return { name, command: [values.python, sourcePath('librdkafka_writers.py')] };
  if (name !== 'java') throw new Error(`--clients must name librdkafka, java or kafkajs, not "${name}"`);
  const jars = join(values['kafka-libs'] ?? (await installApacheKafka('apache-kafka')).libs, '*');
  const classes = createTemporaryDirectory();
  process.on('exit', classes.remove);
  execFileSync('javac', ['-proc:none', '-cp', jars, '-d', classes.path, sourcePath('JavaWriters.java')]);
  const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', `${classes.path}:${jars}`];
  return { name, command: ['java', ...flags, 'JavaWriters'] };
}
