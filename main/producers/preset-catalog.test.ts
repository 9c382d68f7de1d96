import * as v from 'valibot';
import { expect, test } from 'vitest';
import { presetDefinitionsSchema } from '../drills/clients/preset-definition.ts';
import { PresetCatalog } from './preset-catalog.ts';

function openCatalog() {
  const file = { text: 'null' };
  const catalog = new PresetCatalog({
    readDocument: (_name, schema) => v.parse(v.nullable(schema), JSON.parse(file.text)),
    writeDocument: (_name, value) => void (file.text = JSON.stringify(value)),
  });
  const save = (name: string, text: string, replace = false) =>
    catalog.handlers()['producers.savePreset']({ name, config: { text, library: 'java' }, replace });
  return { catalog, file, save };
}

test('a preset accepts quoted numbers and flags, and still checks their ranges', () => {
  const parse = (shop: object) => v.safeParse(presetDefinitionsSchema, { shop });
  expect(parse({ acks: '1', 'linger.ms': '20', 'enable.idempotence': 'false' }).output).toEqual({
    shop: { acks: 1, 'linger.ms': 20, 'enable.idempotence': false },
  });
  for (const shop of [
    { acks: '2' },
    { retries: '-1' },
    { retries: 'many' },
    { acks: '1', 'enable.idempotence': 'true' },
  ])
    expect(parse(shop).success).toBe(false);
});

test('a saved preset holds the settings in effect, but no address or secret', async () => {
  const { catalog, file, save } = openCatalog();
  await save('shop', 'bootstrap.servers=private-host:9092\nssl.key.password=private-word\nacks=1\nlinger.ms=20');
  expect(catalog.find('shop')).toMatchObject({
    origin: 'saved',
    isSafe: false,
    settings: { acks: 1, enableIdempotence: false, lingerMs: 20, requestTimeoutMs: 30_000 },
  });
  expect(file.text).not.toContain('private');
});

test('saving replaces only a saved preset, and only on request', async () => {
  const { catalog, save } = openCatalog();
  catalog.setProjectPresets({ team: { 'linger.ms': 50 } });
  await save('shop', 'acks=1');
  expect(() => save('shop', 'acks=0')).toThrow('a preset named shop exists');
  expect(() => save('durable', 'acks=0', true)).toThrow('built-in');
  expect(() => save('team', 'acks=0', true)).toThrow('the project file defines team');
  expect(() => save('../shop', 'acks=0')).toThrow('lower-case');
  expect(catalog.find('shop').settings.acks).toBe(1);
  await save('shop', 'acks=all', true);
  expect(catalog.find('shop').isSafe).toBe(true);
});

test('a configuration that the library rejects is not saved', () => {
  const { file, save } = openCatalog();
  expect(() => save('shop', 'acks=1\nenable.idempotence=true')).toThrow(
    expect.objectContaining({ code: 'INVALID_PRODUCER_CONFIG' }),
  );
  expect(file.text).toBe('null');
});

test('a project’s preset hides a saved one of the same name without deleting it', async () => {
  const { catalog, save } = openCatalog();
  const remove = (name: string) => catalog.handlers()['producers.deletePreset']({ name });
  await save('shop', 'acks=1');
  catalog.setProjectPresets({ shop: {} });
  expect(catalog.find('shop')).toMatchObject({ origin: 'project', isSafe: true });
  expect(() => remove('shop')).toThrow('project file');
  catalog.setProjectPresets({});
  expect(catalog.find('shop').settings.acks).toBe(1);
  await remove('shop');
  expect(() => catalog.find('shop')).toThrow('there is no preset shop');
});

const librdkafka = {
  text: 'from confluent_kafka import Producer\nProducer({"acks": "all", "enable.idempotence": True, "message.timeout.ms": 10000})',
};

test('a saved preset keeps its library and its verdict, also in a copy of its cluster', async () => {
  const { catalog } = openCatalog();
  const { verdict, summary } = await catalog.handlers()['producers.checkConfig'](librdkafka);
  expect(verdict).toBe('unsafe');
  await catalog.handlers()['producers.savePreset']({ name: 'shop', config: librdkafka, replace: false });
  const copy = openCatalog().catalog;
  const { presets, presetVerdicts } = catalog.export();
  copy.import(presets, presetVerdicts);
  for (const each of [catalog, copy])
    expect(each.find('shop')).toMatchObject({ isSafe: false, library: 'librdkafka', summary });
});

test('a deleted preset is restored with its verdict, but never over a newer one', async () => {
  const { catalog, save } = openCatalog();
  const handlers = catalog.handlers();
  await handlers['producers.savePreset']({ name: 'shop', config: librdkafka, replace: false });
  const before = catalog.find('shop');
  const deleted = await handlers['producers.deletePreset']({ name: 'shop' });
  await handlers['producers.restorePreset'](deleted);
  expect(catalog.find('shop')).toEqual(before);
  await save('shop', 'acks=all', true);
  expect(() => handlers['producers.restorePreset'](deleted)).toThrow('a preset named shop exists');
});

test('a preset that was saved without a verdict is judged as Java', () => {
  const { catalog, file } = openCatalog();
  file.text = JSON.stringify({ project: {}, saved: { shop: { acks: 1 } } });
  expect(catalog.find('shop')).toMatchObject({ origin: 'saved', isSafe: false });
});
