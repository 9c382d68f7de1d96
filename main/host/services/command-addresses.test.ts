import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findCommandAddresses } from './command-addresses.ts';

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

test('a folder named .env is ignored', () => {
  const { dotEnv, find } = setUp({});
  mkdirSync(dotEnv);
  expect(find()).toEqual([]);
});
