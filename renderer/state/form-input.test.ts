import * as v from 'valibot';
import { expect, test } from 'vitest';
import { inputToStore, restoredInput } from './form-input.ts';

const defaults = { name: '', count: 6, text: '' };

test('only edited values are stored', () => {
  expect(inputToStore(defaults, defaults)).toBeNull();
  expect(inputToStore(defaults, { name: 'tokens', count: 6, text: 'retention.ms=1' })).toEqual({
    name: 'tokens',
    text: 'retention.ms=1',
  });
});

test.each([
  'num.partitions=2\nssl.key.password=hush',
  'listener.name.x.plain.sasl.jaas.config = a required;',
  'delegation.token.secret.key=hush',
  'DB_PASSWORD=hush node app.js',
  'node app.js --sasl-password hush',
  'curl -u ann:hush localhost',
  'https://ann:hush@registry.example',
  '{"apiKey": "hush"}',
  '-----BEGIN PRIVATE KEY-----',
])('text with a secret is not stored: %s', (text) => {
  expect(inputToStore(defaults, { ...defaults, name: 'a', text })).toEqual({ name: 'a' });
});

test('an invalid or unknown stored value does not affect the other fields', () => {
  const schema = v.object({ name: v.string(), count: v.number(), text: v.string() });
  expect(restoredInput(schema, defaults, { count: null, gone: 1, name: 'a' })).toEqual({ ...defaults, name: 'a' });
});
