import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readProjectWithoutBlocking } from './read-project.ts';
import { readValidServices } from './valid-services.ts';

async function read(text: string, wanted: string) {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-services-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'highwater.yaml');
  writeFileSync(file, text);
  return readValidServices(file, await readProjectWithoutBlocking(file).catch((error: unknown) => error), [wanted]);
}

const services = 'services:\n  a: { command: ./a }\n  b: { comand: ./b }\n  c: { command: ./c, stopTimeout: 30 }\n';

test('the invalid entries of other services are left out', async () => {
  expect(await read(services, 'a')).toMatchObject({ services: [{ name: 'a' }], invalidNames: ['b', 'c'] });
});

test('the remaining services keep the text of their values', async () => {
  const text = `topics:\n  orders:\n${services}  d: { <<: { command: [d, 123e4567] }, env: { A: 0123, B: '' } }\n`;
  expect((await read(text, 'd'))?.services[1]).toMatchObject({ command: ['d', '123e4567'], env: { A: '0123', B: '' } });
});

test('a problem in the wanted service or outside the services is not ignored', async () => {
  expect(await read(services, 'c')).toBeNull();
  expect(await read(`${services}topicz: {}\n`, 'a')).toBeNull();
});
