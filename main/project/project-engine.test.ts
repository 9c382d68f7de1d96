import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { mergeProjectOptions } from './project-launch.ts';
import { readProject } from './read-project.ts';

test('a project’s engine path is relative to its file and needs consent, but a release does not', () => {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const { disk } = nodeRuntime();
  const read = (engine: string) => {
    writeFileSync(join(directory, 'highwater.yaml'), `cluster: { engine: ${engine} }\n`);
    return readProject(disk, join(directory, 'highwater.yaml'));
  };
  const jars = join(directory, 'jars');
  const project = read('apache-kafka@./jars');
  expect(project.origin?.risks.map(({ text }) => text)).toEqual([`the brokers run the Java code in ${jars}`]);
  const options = mergeProjectOptions(disk, { dataDir: join(directory, 'data') }, project);
  expect(options).toMatchObject({ engine: `apache-kafka@${jars}` });
  expect(read('apache-kafka@3.9').origin?.risks).toEqual([]);
  expect(() => read('apache-kafka@3.6')).toThrow('3.7 or later');
});
