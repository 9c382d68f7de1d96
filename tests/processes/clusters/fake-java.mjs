// Takes the place of `java` in the tests of the apache-kafka engine, so that they need no Java. For `kafka.Kafka` it runs
// Highwater's own broker with the given server.properties. FAKE_JAVA_BROKER is the path of the broker's script.
import { fork } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';

const args = process.argv.slice(2);
const file = args.at(-1);
const lines = readFileSync(file, 'latin1').trim().split('\n');
const properties = Object.fromEntries(lines.map((line) => line.split(/=(.*)/).slice(0, 2)));
const logDir = properties['log.dirs'];

if (args.includes('kafka.tools.StorageTool')) {
  const clusterId = args.find((each) => each.startsWith('--cluster-id=')).split('=')[1];
  const directoryId = `A${randomBytes(16).toString('base64url').slice(1)}`;
  mkdirSync(logDir, { recursive: true });
  const meta = `version=1\ncluster.id=${clusterId}\nnode.id=${properties['node.id']}\ndirectory.id=${directoryId}\n`;
  writeFileSync(`${logDir}/meta.properties`, meta);
} else if ('fake.crash' in properties) {
  console.log('[2026-01-01 00:00:00,000] ERROR Exiting Kafka due to fatal exception');
  console.log(`org.apache.kafka.common.config.ConfigException: ${properties['fake.crash']}`);
  process.exit(1);
} else {
  const clusterId = /cluster\.id=(.+)/.exec(readFileSync(`${logDir}/meta.properties`, 'utf8'))[1];
  const configFile = `${logDir}/../fake-${properties['node.id']}.json`;
  writeFileSync(configFile, JSON.stringify({ properties, clusterId, logFile: null, telemetryIntervalMs: 1000 }));
  const broker = fork(process.env.FAKE_JAVA_BROKER, [configFile]);
  process.on('SIGTERM', () => broker.kill('SIGTERM'));
  broker.on('exit', (code) => process.exit(code === 0 ? 143 : 1));
}
