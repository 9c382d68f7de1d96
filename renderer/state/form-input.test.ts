import * as v from 'valibot';
import { expect, test } from 'vitest';
import { selectFormValuesToStore, restoreFormValues } from './form-input.ts';

const defaults = { name: '', count: 6, text: '' };

test('only edited values are stored', () => {
  expect(selectFormValuesToStore(defaults, defaults)).toBeNull();
  expect(selectFormValuesToStore(defaults, { name: 'tokens', count: 6, text: 'retention.ms=1' })).toEqual({
    name: 'tokens',
    text: 'retention.ms=1',
  });
});

test.each([
  'num.partitions=2\nssl.key.password=hush',
  'listener.name.x.plain.sasl.jaas.config = a required;',
  'delegation.token.secret.key=hush',
  'DB_PASSWORD=hush node app.js',
  'DB_PASS=hush node app.js',
  'MYSQL_PWD=hush node app.js',
  'STRIPE_KEY=hush node app.js',
  'REDISCLI_AUTH=hush node app.js',
  'node app.js --pass hush',
  'node app.js --db-pwd=hush',
  'node app.js --access-key hush',
  '{"user": "ann", "pass": "hush"}',
  'node app.js --sasl-password hush',
  'curl -u ann:hush localhost',
  'https://ann:hush@registry.example',
  '{"apiKey": "hush"}',
  '-----BEGIN PRIVATE KEY-----',
])('text with a secret is not stored: %s', (text) => {
  expect(selectFormValuesToStore(defaults, { ...defaults, name: 'a', text })).toEqual({ name: 'a' });
});

test.each(['key: order-1', 'bypass=true', 'ssl.client.auth=required', 'node app.js --key id --passes 2'])(
  'text that only resembles a secret is stored: %s',
  (text) => {
    expect(selectFormValuesToStore(defaults, { ...defaults, text })).toEqual({ text });
  },
);

test('an invalid or unknown stored value does not affect the other fields', () => {
  const schema = v.object({ name: v.string(), count: v.number(), text: v.string() });
  expect(restoreFormValues(schema, defaults, { count: null, gone: 1, name: 'a' })).toEqual({ ...defaults, name: 'a' });
});
