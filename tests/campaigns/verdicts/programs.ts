// Builds the programs of the campaign `verdicts` in a cache directory, which several checkouts can share.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { requireCommand, runCommand, type InstallOptions } from '../compatibility/clients.ts';
import { buildOnce, compileMavenProject, installPythonPackages } from '../probe/programs.ts';
import type { Library } from './truths.ts';

export type Programs = {
  /** The command of each library's services, to which the name of a service is added. */
  readonly commands: Readonly<Record<Library, readonly string[]>>;
  /** The Go program, which also supplies the traffic and reads the topics for the audit. */
  readonly go: string;
  /** The text for the shell that runs a Python script of the campaign if the script's name follows it. */
  readonly pythonPrefix: string;
};

const source = (name: string): string => join(import.meta.dirname, 'programs', name);

export async function buildPrograms(cache: string): Promise<Programs> {
  const options: InstallOptions = { cache, kafkaLibs: null, schemaRegistry: null };
  const requirements = source('python/requirements.txt');
  const environment = await buildOnce(options, 'verdicts/python', [requirements], (directory) =>
    installPythonPackages(directory, ['-r', requirements]),
  );
  const goDirectory = await buildOnce(options, 'verdicts/go', [source('go')], async (directory) => {
    await requireCommand('go', ['version'], 'install Go (go.dev)');
    cpSync(source('go'), directory, { recursive: true });
    await runCommand('go', ['build', '-o', 'service', '.'], directory);
  });
  const classPath = await compileMavenProject(options, 'verdicts/jvm', source('jvm'));
  const [python, go] = [join(environment, 'bin/python'), join(goDirectory, 'service')];
  return {
    commands: {
      'confluent-kafka': [python, '-B', source('python/with_confluent.py')],
      aiokafka: [python, '-B', source('python/with_aiokafka.py')],
      KafkaJS: [process.execPath, source('with-kafkajs.mjs')],
      'franz-go': [go],
      'kafka-go': [go],
      Java: ['java', '-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', classPath, 'shop.Shop'],
    },
    go,
    pythonPrefix: `"${python}" "${source('python')}"/`,
  };
}
