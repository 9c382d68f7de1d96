import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readProject } from '../../main/project/read-project.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { findOrConvertProjectFile } from './project-folder.ts';

test('a folder with only a Compose file gets a project file, and only after a confirmation', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'project-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const confirm = vi.fn<Parameters<typeof findOrConvertProjectFile>[1]>().mockResolvedValue(null);
  await expect(findOrConvertProjectFile(folder, confirm)).rejects.toThrow('has no highwater.yaml and no Compose file');

  writeFileSync(join(folder, 'compose.yaml'), 'services: { kafka: { image: "apache/kafka:4.0.0" } }');
  expect(await findOrConvertProjectFile(folder, confirm)).toBeNull();
  expect(confirm.mock.lastCall?.[0].message).toBe('Convert compose.yaml?');
  expect(readdirSync(folder)).toEqual(['compose.yaml']);

  const file = join(folder, 'highwater.yaml');
  expect(await findOrConvertProjectFile(folder, confirm.mockResolvedValue(1))).toBe(file);
  expect(readFileSync(file, 'utf8')).toContain('brokers: 1');
  expect(await findOrConvertProjectFile(folder, confirm)).toBe(file);
  expect(confirm).toHaveBeenCalledTimes(2);
});

test('the question offers three brokers, and leaves out the notes about internal topics', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'project-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const kafka = { image: 'confluentinc/cp-kafka', environment: { KAFKA_ADVERTISED_LISTENERS: 'A://kafka:9092' } };
  const setup = { image: 'apache/kafka', command: 'kafka-topics --create --topic orders --replication-factor 1' };
  const compose = { name: 'My_Shop', services: { kafka, setup, payments: { build: '.' } } };
  writeFileSync(join(folder, 'compose.yaml'), JSON.stringify(compose));
  writeFileSync(join(folder, 'compose.override.yaml'), 'services: { payments: { depends_on: [kafka] } }');
  const ask = vi.fn<Parameters<typeof findOrConvertProjectFile>[1]>().mockResolvedValue(0);
  const file = await findOrConvertProjectFile(folder, ask);
  const [question] = ask.mock.lastCall ?? [];
  expect(question?.choices).toEqual(['Use 3 brokers', 'Keep 1 broker']);
  expect(question?.detail).toContain('1 broker, 1 topic and 1 service');
  expect(question?.detail).not.toContain('offsets.topic');
  const project = readProject(nodeRuntime().disk, String(file));
  const files = ['compose.yaml', 'compose.override.yaml'].map((name) => join(folder, name));
  expect(project).toMatchObject({
    name: 'my-shop',
    cluster: { brokers: 3 },
    topics: [{ name: 'orders', replicationFactor: 3 }],
    services: [{ name: 'payments', compose: { service: 'payments', files } }],
  });
  expect(project.cluster.configs).toEqual({});
  expect(readFileSync(String(file), 'utf8')).not.toContain('is lowered');
});
