import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ReadyCluster } from './cluster-process.ts';
import { bindCommandToCluster } from './environment.ts';

function bind(env: Record<string, string>, schemaRegistryUrl: string | null = null, more: Partial<ReadyCluster> = {}) {
  const dataDir = mkdtempSync(join(tmpdir(), 'run-environment-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const cluster = {
    bootstrap: 'plain:1',
    securedBootstrap: 'secured:2',
    schemaRegistryUrl,
    dataDir,
    ...more,
  } as ReadyCluster;
  return { dataDir, env: bindCommandToCluster({ command: ['mvn'], env }, cluster, 3).env };
}

test('sets the narrower variables, which would otherwise lose to the keys in the user’s file', () => {
  expect(bind({}, 'http://registry').env).toMatchObject({
    SPRING_KAFKA_PRODUCER_BOOTSTRAP_SERVERS: 'plain:1',
    SPRING_KAFKA_CONSUMER_PROPERTIES_BOOTSTRAP_SERVERS: 'plain:1',
    SPRING_KAFKA_STREAMS_BOOTSTRAP_SERVERS: 'plain:1',
    MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_BOOTSTRAP_SERVERS: 'plain:1',
    SPRING_KAFKA_PRODUCER_PROPERTIES_SCHEMA_REGISTRY_URL: 'http://registry',
  });
  expect(bind({}).env).not.toHaveProperty('SPRING_KAFKA_PRODUCER_PROPERTIES_SCHEMA_REGISTRY_URL');
});

test('a variable from --env is passed on to the narrower variables that would override it', () => {
  const given = { SPRING_KAFKA_BOOTSTRAP_SERVERS: '{secured}', SPRING_KAFKA_CONSUMER_BOOTSTRAP_SERVERS: 'own:3' };
  expect(bind(given).env).toMatchObject({
    SPRING_KAFKA_PRODUCER_PROPERTIES_BOOTSTRAP_SERVERS: 'secured:2',
    SPRING_KAFKA_CONSUMER_PROPERTIES_BOOTSTRAP_SERVERS: 'own:3',
    MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_BOOTSTRAP_SERVERS: 'plain:1',
  });
});

test('highwater.cmd takes its paths from variables, so the code page cannot garble them', () => {
  const execPath = 'C:\\Users\\José\\node.exe';
  vi.stubGlobal('process', { ...process, platform: 'win32', execPath });
  onTestFinished(() => void vi.unstubAllGlobals());
  const { dataDir, env } = bind({});
  const batchFile = readFileSync(join(dataDir, 'highwater', 'bin', 'highwater.cmd'), 'latin1');
  expect(batchFile.replaceAll(/%(\w+)%/g, (_, name: string) => env[name] ?? '')).toMatch(
    /^@"C:\\Users\\José\\node\.exe" ".+" %\*\r\n$/,
  );
});

test('the command’s “docker compose” reaches the temporary project, even if the shell names another', () => {
  vi.stubEnv('COMPOSE_PROJECT_NAME', 'shop');
  onTestFinished(() => void vi.unstubAllEnvs());
  const composeVariables = { COMPOSE_PROJECT_NAME: 'highwater-1', COMPOSE_FILE: 'compose.yaml:isolation.yaml' };
  expect(bind({}, null, { composeVariables }).env).toMatchObject(composeVariables);
});
