// Runs scenarios on Apache Kafka, and saves each result as soon as it is known. Consecutive scenarios share a cluster.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorMessage } from '../../../main/core/error-message.ts';
import { installApacheKafka } from '../../../main/host/apache-kafka/installation.ts';
import { sourcePath, type Library } from '../results/writers.ts';
import { countSamples } from './count.ts';
import { KafkaCluster } from './kafka-cluster.ts';
import { KafkaRun } from './kafka-run.ts';
import { saveObservation } from './observations.ts';
import { hasStep, type Scenario } from './scenarios.ts';

type Options = { readonly libs: string; readonly python: string; readonly directory: string };

const ownPath = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

function prepareLibraries({ libs, python, directory }: Options): Library[] {
  const classPath = [directory, join(libs, '*')].join(delimiter);
  const sources = [sourcePath('JavaWriters.java'), ownPath('JavaClients.java')];
  execFileSync('javac', ['-proc:none', '-cp', classPath, '-d', directory, ...sources]);
  const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
  return [
    { name: 'java', command: ['java', ...flags, '-cp', classPath, 'JavaClients'] },
    { name: 'librdkafka', command: [python, ownPath('librdkafka_clients.py')] },
  ];
}

/** Returns whether every scenario ran to its end. */
export async function observeOnKafka(scenarios: readonly Scenario[], options: Options): Promise<boolean> {
  const { libs, python, directory } = options;
  const allLibraries = prepareLibraries(options);
  let cluster = null as KafkaCluster | null;
  let clusterLayout = '';
  let isComplete = true;
  for (const scenario of scenarios) {
    const needsRelays = scenario.linkDelayMs > 0 || hasStep(scenario, 'cutOff', 'cutClientsOff', 'loseResponses');
    const layout = [scenario.engine, needsRelays, ...scenario.offsetsReplicas].join();
    // After the topics of a reassignment below the minimum ISR were deleted, Kafka failed to register a killed broker.
    let isReusable = !hasStep(scenario, 'reassign');
    try {
      if (cluster === null || layout !== clusterLayout) {
        clusterLayout = layout;
        await cluster?.close();
        const brokerLibs = scenario.engine === 'apache-kafka' ? libs : (await installApacheKafka(scenario.engine)).libs;
        cluster = new KafkaCluster(brokerLibs, mkdtempSync(join(directory, 'cluster-')), needsRelays);
        await cluster.start();
      }
      const libraries = allLibraries.filter(({ name }) => name in scenario.copies);
      const evidence = await new KafkaRun(scenario, { cluster, libraries, python, directory }).run();
      writeFileSync(join(directory, `${scenario.name}-${evidence.endMs}.json`), JSON.stringify(evidence));
      saveObservation({
        scenario: scenario.name,
        load: Math.round(loadavg()[0] ?? 0),
        java: countSamples(scenario, evidence, 'java'),
        librdkafka: countSamples(scenario, evidence, 'librdkafka'),
      });
      console.log(`observed ${scenario.name}`);
    } catch (error) {
      console.log(`FAILED ${scenario.name}: ${errorMessage(error)}`);
      isComplete = false;
      isReusable = false;
    }
    if (isReusable) continue;
    await cluster?.close();
    cluster = null;
  }
  await cluster?.close();
  return isComplete;
}
