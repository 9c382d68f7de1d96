// `npm run campaign -- kafka-tests` runs the integration tests shipped in Apache Kafka's jars against Highwater
// brokers. See README.md in this folder.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync, existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { findProjectRoot } from '../../benchmarks/clusters/cluster.ts';
import { writeFiguresToReport } from '../../../support/reports.ts';
import { requireCommand, pinnedVersions, runCommand } from '../clients.ts';
import { fetchJars, requireJava } from '../programs/jvm.ts';
import { testClassGroups } from './classes.ts';
import { classifyResult, formatOutcomes, type RawTestResult } from './outcomes.ts';
import { renderReport } from './page.ts';
import { runKafkaTestClass } from './run-class.ts';

const usage = `usage: npm run campaign -- kafka-tests [options]
  --only PATTERN   run only classes whose name matches; they cover ${testClassGroups.map(({ title }) => `"${title}"`).join(', ')}
  --tests PATTERN  run only tests whose name matches
  --kafka          use Apache Kafka's own brokers, to check that this machine can pass the tests
  --cache DIR      directory for the jars (default: highwater-clients in the temporary directory)
  --parallel N     run N classes at the same time (default 1)
  --json FILE      save the results as JSON after every class
  --with FILE,…    continue from saved results; their classes are not run again
  --write-docs     write the results to tests/campaigns/figures`;

const artifacts = [
  ...['kafka_2.13', 'kafka-tools', 'kafka-streams', 'kafka-streams-test-utils', 'kafka-test-common-runtime'],
  ...['kafka_2.13', 'kafka-tools', 'kafka-clients', 'kafka-clients-integration-tests', 'kafka-server-common'].map(
    (name) => `${name}:test`,
  ),
  ...[
    'kafka-group-coordinator',
    'kafka-metadata',
    'kafka-storage',
    'kafka-streams',
    'kafka-streams-integration-tests',
  ].map((name) => `${name}:test`),
];
const thirdPartyArtifacts = [
  'org.junit.platform:junit-platform-launcher:1.13.1',
  'junit:junit:4.13.2',
  'org.mockito:mockito-core:5.20.0',
  'org.hamcrest:hamcrest:3.0',
  'org.slf4j:slf4j-simple:1.7.36',
];

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string', default: '' },
      tests: { type: 'string', default: '' },
      kafka: { type: 'boolean', default: false },
      cache: { type: 'string' },
      parallel: { type: 'string', default: '1' },
      json: { type: 'string' },
      with: { type: 'string' },
      'write-docs': { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) {
    console.log(usage);
    return 0;
  }
  const cache = resolve(values.cache ?? join(tmpdir(), 'highwater-clients'));
  const jars = await fetchTestJars(cache);
  const classes = await compileShim(jars);
  const results = (values.with?.split(',') ?? []).flatMap(
    (file) => JSON.parse(readFileSync(file, 'utf8')) as RawTestResult[],
  );
  // A class runs only once, so the report counts first attempts.
  const waiting = testClassGroups
    .flatMap((group) => group.classes)
    .filter((name) => new RegExp(values.only).test(name) && !results.some(({ className }) => className === name));
  // The `classes` directory overrides some of Kafka's test classes, so that the tests start Highwater brokers. With
  // --kafka, put the directory last on the class path so that Kafka's own classes take precedence.
  const classPath = values.kafka ? `${jars}/*:${classes}` : `${classes}:${jars}/*`;
  const runWaitingClasses = async (): Promise<void> => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
      const found = await runKafkaTestClass(name, classPath, values.tests);
      results.push(...found);
      for (const line of formatOutcomes(name, found.map(classifyResult))) console.log(line);
      if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(results, null, 1)}\n`);
    }
  };
  try {
    await Promise.all(Array.from({ length: Number(values.parallel) }, runWaitingClasses));
  } finally {
    rmSync(classes, { recursive: true, force: true });
  }
  const outcomes = results.map(classifyResult);
  if (values['write-docs']) {
    const command = 'npm run campaign -- kafka-tests --write-docs';
    writeFiguresToReport(command, renderReport(outcomes), 'kafka tests');
  }
  const unexplained = outcomes.filter(({ is }) => is === 'failed');
  console.log(`${outcomes.filter(({ is }) => is === 'passed').length} passed, ${unexplained.length} failed`);
  return unexplained.length === 0 ? 0 : 1;
}

async function fetchTestJars(cache: string): Promise<string> {
  const directory = join(cache, `kafka-tests-${pinnedVersions.java}`);
  const jars = join(directory, 'jars');
  if (existsSync(jars)) return jars;
  const versioned = artifacts.map((artifact) => {
    const [name = '', classifier] = artifact.split(':');
    return `org.apache.kafka:${name}:${pinnedVersions.java}${classifier === undefined ? '' : `:${classifier}`}`;
  });
  await fetchJars(directory, jars, [...versioned, ...thirdPartyArtifacts]);
  return jars;
}

/** Compiles the Java sources in `shim/` and returns the temporary directory that holds the classes. */
async function compileShim(jars: string): Promise<string> {
  await requireJava();
  await requireCommand('javac', ['-version'], 'apt-get install default-jdk-headless (17 or newer)');
  const sources = join(findProjectRoot(), 'tests/campaigns/compatibility/kafka-tests/shim');
  const files = readdirSync(sources).map((file) => join(sources, file));
  const classes = mkdtempSync(join(tmpdir(), 'highwater-kafka-tests-classes-'));
  await runCommand('javac', ['-nowarn', '-cp', `${jars}/*`, '-d', classes, ...files]);
  return classes;
}

process.exitCode = await main();
