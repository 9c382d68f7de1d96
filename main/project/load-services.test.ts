import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertDefined } from '../core/assert.ts';
import { expandVariables } from './expand-variables.ts';
import { loadProject } from './load-project.ts';

const shell = new Map([
  ['HOST', 'db'],
  ['EMPTY', ''],
]);
const lookUpVariable = (name: string) => shell.get(name);

function load(settings: string, head = '') {
  const text = `${head}\nservices:\n  a:\n    ${settings.replaceAll('\n', '\n    ')}\n`;
  const { services, warnings } = loadProject({ where: 'file', text, read: () => new Uint8Array(), lookUpVariable });
  return { ...assertDefined(services[0], 'a service'), warnings };
}

test.each(['1.10', '012345678901', '123e4567', '0x1F', '+1', '.nan', 'True'])(
  '%s reaches a program as written',
  (text) => {
    const service = load(
      `<<: *base\ncheck: [b, ${text}]`,
      `x-base: &base { command: [a, ${text}], env: { A: ${text} } }`,
    );
    expect(service).toMatchObject({ command: ['a', text], check: { command: ['b', text] }, env: { A: text } });
  },
);

test('an anchored number is a number for one setting, and text for a variable', () => {
  expect(load('command: a\ninstances: &count 02\nenv: { A: *count }')).toMatchObject({
    instances: 2,
    env: { A: '02' },
  });
});

test('env can be a list, in which a name without a value is inherited', () => {
  const { env, inheritedEnv } = load('command: a\nenv: [A=b=c, B=, HOST, UNSET]');
  expect([env, inheritedEnv]).toEqual([{ A: 'b=c', B: '', HOST: 'db' }, { HOST: '${HOST}' }]);
});

test('a duration can have several units', () => {
  expect(load('command: a\nstopTimeout: 1m30s500ms').stopTimeoutMs).toBe(90_500);
});

test.each([
  ['${HOST}:${UNSET:-5432}', 'db:5432'],
  ['${EMPTY:-a}|${EMPTY-b}|${UNSET-c}', 'a||c'],
  ['${HOST:+a}|${EMPTY:+b}|${EMPTY+c}', 'a||c'],
  ['${UNSET:-${HOST:?}}', 'db'],
  ['${UNSET:-{bootstrap}}', '{bootstrap}'],
])('%s is expanded, and counts as inherited', (written, value) => {
  const service = load(`command: a\nenv: { A: '${written}' }`);
  expect(service).toMatchObject({ env: { A: value }, inheritedEnv: { A: written }, warnings: [] });
});

test.each([
  '${random.uuid} ${HOST:default} ${HOST',
  'pa$$word$X',
  '{"brokers":1} { brokers } {{brokers}} #{brokers}',
  'awk {print} {date} {secret} {internal} {id} {}',
  '{bootstrap} {registry} {port} {instance} {data} {secured} {external}',
])('%s stays as it is', (text) => {
  const service = load(`command: [a, '${text}']\nenv: { A: '${text}' }`);
  expect(service).toMatchObject({ command: ['a', text], env: { A: text }, warnings: [] });
  expect(service.inheritedEnv).toBeUndefined();
});

test('a variable that is empty or not expanded by mistake gets a warning', () => {
  expect(load('command: a\nenv:\n  A: ${UNSET}\n  B: ./bin:$HOST').warnings).toEqual([
    expect.stringContaining('line 6: A uses the variable UNSET'),
    expect.stringContaining('write ${HOST}'),
  ]);
});

test.each([
  ["command: a\nenv: { A: '{brokers}' }", 'did you mean {bootstrap}?'],
  ["command: a\nenv: ['A={schema_registry_url}']", 'did you mean {registry}?'],
  ["command: a\nenv: { A: '${bootstrap}' }", 'did you mean {bootstrap}?'],
  ['command: a {boostrap}', 'did you mean {bootstrap}?'],
  ["command: a\ncheck: [b, '{PORT}']", 'did you mean {port}?'],
  ['command: a\nenv:\n  A: {bootstrap}', "quotes, as in '{bootstrap}'"],
  ['command: [a, {bootstrap}]', "quotes, as in '{bootstrap}'"],
  ['{ command: a --brokers {bootstrap} }', 'must be in quotes'],
  ['command: a\nenv: { A: ${HOST:-b} }', 'must be in quotes'],
  ["command: a\nenv: { A: '${EMPTY:?}' }", 'needs the variable EMPTY'],
  ["command: a\nenv: ['A: b']", 'NAME=value'],
  ['command: a\ncheck: None', 'in lower case'],
  ['command: a\nstopTimeout: 100000h', 'at most 24h'],
])('%j is refused', (settings, advice) => expect(() => load(settings)).toThrow(advice));

test('any text survives the expansion once its references are escaped', async () => {
  const parts = fc.array(fc.constantFrom('${', '}', '{', 'HOST', 'UNSET', ':-', ':+', '?', ' $ ', '.'), {
    maxLength: 30,
  });
  const property = fc.property(parts, (each) => {
    const text = each.join('');
    expandVariables(text, lookUpVariable);
    const escaped = text.replaceAll('${', () => '$${');
    expect(expandVariables(escaped, lookUpVariable)).toEqual({ text, isInherited: false, missing: [] });
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
