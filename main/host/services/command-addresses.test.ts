import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { assertDefined } from '../../core/assert.ts';
import { readProject } from '../../project/read-project.ts';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { findCommandAddresses } from './command-addresses.ts';
import { requireIsolation } from './require-isolation.ts';
import { ServiceConsent } from './service-consent.ts';

function setUp(shell: Record<string, string>) {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-addresses-'));
  for (const [name, value] of Object.entries(shell)) vi.stubEnv(name, value);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, { recursive: true });
  });
  // The shell that runs this test may have addresses of its own.
  const find = (env: Record<string, string> = {}) =>
    findCommandAddresses({ env, directory }, [19_092])
      .map(({ variable }) => variable)
      .filter((name) => name.startsWith('SHOP_') || name in shell);
  return { dotEnv: join(directory, '.env'), find };
}

test('a variable that Highwater or the project file sets is not inherited', () => {
  const { find } = setUp({ KAFKA_BOOTSTRAP_SERVERS: 'a.example:9092', SHOP_BROKERS: 'a.example:9092' });
  expect([find(), find({ SHOP_BROKERS: 'b.example:9092' })]).toEqual([['SHOP_BROKERS'], []]);
});

test('a .env file counts, unless the shell overrides it or it names a container', () => {
  const { dotEnv, find } = setUp({ SHOP_DB_HOST: 'localhost' });
  const lines = ['DB_HOST=db.example', 'BROKERS=kafka:9092', 'OWN=localhost:19092', 'STORE="redis://a.example"'];
  writeFileSync(dotEnv, lines.map((line) => `export SHOP_${line}\r\n`).join(''));
  expect(find()).toEqual(['SHOP_STORE']);
});

test('a value that the project file takes from .env counts as inherited, and no question shows it', () => {
  const { dotEnv } = setUp({});
  const { disk } = nodeRuntime();
  const file = join(dirname(dotEnv), 'highwater.yaml');
  writeFileSync(dotEnv, 'SHOP_PLACE=secret.example');
  writeFileSync(file, "services: { a: { command: a, env: { SHOP_DB_HOST: '${SHOP_PLACE}' } } }");
  const service = assertDefined(readProject(disk, file).services[0], 'a service');
  expect(findCommandAddresses(service, [])).toContainEqual({ variable: 'SHOP_DB_HOST', kind: 'database' });
  const question = new ServiceConsent(new ClusterDirectory(dirname(file), disk), disk).ask([service]);
  expect(question?.risks).toEqual([expect.stringContaining('SHOP_DB_HOST="${SHOP_PLACE}"')]);
});

test('a folder named .env is ignored', () => {
  const { dotEnv, find } = setUp({});
  mkdirSync(dotEnv);
  expect(find()).toEqual([]);
});

test.each([
  ['set -a; . ./.env; exec node a.js', true],
  ['source .env && node a.js', true],
  ['export $(cat .env | xargs); node a.js', true],
  ['. ./.env; export KAFKA_BOOTSTRAP_SERVERS={bootstrap}; node a.js', false],
  ['. ./.env.test; node a.js', false],
  ['node --env-file .env a.js', false],
])('the .env of the command %j replaces Highwater’s address: %s', (command, expected) => {
  const { dotEnv } = setUp({});
  writeFileSync(dotEnv, 'KAFKA_BOOTSTRAP_SERVERS=localhost:9092');
  const found = findCommandAddresses({ command, env: {}, directory: dirname(dotEnv) }, []);
  expect(found.some(({ form }) => form === 'sourced')).toBe(expected);
});

test('a command that sets a sourced variable again needs no further line in the project file', () => {
  const { dotEnv } = setUp({});
  writeFileSync(dotEnv, 'SHOP_BROKERS=localhost:9092\nSHOP_DB=postgres://db.example.com/shop');
  const command = '. ./.env; export SHOP_BROKERS={bootstrap} SHOP_DB=postgres://localhost/shop; node a.js';
  expect(findCommandAddresses({ command, env: {}, directory: dirname(dotEnv) }, [])).toEqual([]);
});

test('the advice for a sourced database does not name the project file, which the .env would override', () => {
  const found = [{ service: 'shop', variable: 'SHOP_DB', kind: 'database', form: 'sourced' }] as const;
  expect(() => requireIsolation(found, { allowsExternal: false })).toThrow(
    /SHOP_DB\. Set the value in the command, after it has loaded the \.env file, or add --allow-external\.$/,
  );
});
