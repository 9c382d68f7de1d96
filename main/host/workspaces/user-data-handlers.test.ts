import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { PreferenceFiles } from './preference-files.ts';
import { createUserDataHandlers } from './user-data-handlers.ts';

function openHome() {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-drills-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const { disk } = nodeRuntime();
  const handlers = createUserDataHandlers(disk, new PreferenceFiles(disk), () => ({ directory, isEphemeral: false }));
  return {
    disk,
    handlers,
    folder: join(directory, '_drills'),
    write: async (name: string, source: string | null, previous: string | null = null) =>
      (await handlers['userDrills.write']({ name, source, previous })).name,
    read: async () =>
      Object.fromEntries((await handlers['userDrills.list']({})).drills.map(({ name, source }) => [name, source])),
  };
}

test('a drill is saved as it is, in a file that only its owner can read', async () => {
  const { folder, write, read } = openHome();
  const source = '\ufefftopics: { payment-authorization: [\r\n';
  await write('cards.yaml', source);
  await write('leader-dies', 'title: Changed');
  expect(await read()).toEqual({ 'cards.yaml': source, 'leader-dies': 'title: Changed' });
  expect(readFileSync(join(folder, 'cards.yaml'), 'utf8')).toBe(source);
  const modes = [folder, join(folder, 'cards.yaml')].map((path) => statSync(path).mode & 0o777);
  expect(process.platform === 'win32' ? [0o700, 0o600] : modes).toEqual([0o700, 0o600]);
});

test('a version that the caller has not seen is neither overwritten nor deleted', async () => {
  const { write, read } = openHome();
  await write('a.yaml', 'one');
  expect(await write('a.yaml', 'two', 'one')).toBe('a.yaml');
  expect(await write('a.yaml', 'three', 'one')).toBe('a-2.yaml');
  expect(await write('a.yaml', 'three', 'one')).toBe('a-2.yaml');
  expect(await write('A.yaml', 'four')).toBe('A-3.yaml');
  await expect(write('a.yaml', null, 'one')).rejects.toThrow('was changed elsewhere');
  await write('leader-dies', 'five');
  expect(await write('leader-dies', 'six')).toBe('leader-dies.yaml');
  expect(Object.values(await read()).toSorted()).toEqual(['five', 'four', 'six', 'three', 'two']);
});

test.each([
  ['../../outside.yaml', '-..-outside.yaml'],
  ['C:\\x.yml', 'C--x.yml'],
  ['nul.yaml', 'nul-drill.yaml'],
  ['.yaml', 'drill.yaml'],
  ['Zahlung für März.yaml', 'Zahlung für März.yaml'],
])('the name %s becomes %s', async (wanted, name) => {
  const { folder, write } = openHome();
  expect(await write(wanted, 'text')).toBe(name);
  expect(readdirSync(folder)).toEqual([name]);
});

test('a failed or interrupted save leaves the previous version', async () => {
  const { folder, write, read } = openHome();
  await write('a.yaml', 'one');
  mkdirSync(join(folder, 'a.yaml.tmp'));
  await expect(write('a.yaml', 'two', 'one')).rejects.toThrow('a.yaml');
  rmSync(join(folder, 'a.yaml.tmp'), { recursive: true });
  writeFileSync(join(folder, 'a.yaml.tmp'), 'tw');
  expect(await read()).toEqual({ 'a.yaml': 'one' });
  await write('a.yaml', 'two', 'one');
  expect(await read()).toEqual({ 'a.yaml': 'two' });
});

test('an unreadable file is reported, and hides no other drill', async () => {
  const { handlers, folder, write } = openHome();
  await write('a.yaml', 'one');
  mkdirSync(join(folder, 'b.yaml'));
  expect(await handlers['userDrills.list']({})).toMatchObject({
    drills: [{ name: 'a.yaml' }],
    problems: [expect.stringContaining('b.yaml')],
  });
  expect(await write('b.yaml', 'two')).toBe('b-2.yaml');
});

test('the drafts of 0.12.0 are imported once, even if the first attempt fails', async () => {
  const { handlers, folder, write, read } = openHome();
  const drills = ['a.yaml', 'b.yaml', 'leader-dies'].map((name) => ({ name, source: `text of ${name}` }));
  const value = JSON.stringify({ keyList: 'k1', drills });
  await handlers['preferences.write']({ scope: 'app', name: 'form:drafts', value });
  mkdirSync(join(folder, 'b.yaml.tmp'), { recursive: true });
  expect((await handlers['userDrills.list']({})).problems).toEqual([expect.stringContaining('not imported')]);
  rmSync(join(folder, 'b.yaml.tmp'), { recursive: true });
  expect((await handlers['preferences.read']({ scope: 'app' })).entries).toEqual([
    ['form:keyList', '{"keyList":"k1"}'],
  ]);
  await write('a.yaml', null, 'text of a.yaml');
  expect(await read()).toEqual({ 'b.yaml': 'text of b.yaml', 'leader-dies': 'text of leader-dies' });
});

test('a denied save names the folder and the cause instead of the lock file', async () => {
  const { disk, folder, write } = openHome();
  vi.spyOn(disk, 'lock').mockImplementationOnce((path) => {
    throw new DiskError('denied', path, `${path}: access denied: check owner and mode (lock)`);
  });
  const message = `the folder ${dirname(folder)}/_drills cannot be changed, because Highwater is not allowed to write there`;
  await expect(write('a.yaml', 'one')).rejects.toMatchObject({ code: 'REQUEST_FAILED', message });
});

test('a drill with a former name of a step is listed with the current one, and is then edited in place', async () => {
  const { folder, write, read } = openHome();
  await write('a.yaml', 'steps: [cut: broker 1]');
  expect(await write('a.yaml', 'steps: [cut: broker 2]', 'steps: [cut: broker 1]')).toBe('a.yaml');
  expect(await read()).toEqual({ 'a.yaml': 'steps: [{ cutOff: broker 2 }]' });
  expect(readFileSync(join(folder, 'a.yaml'), 'utf8')).toBe('steps: [cut: broker 2]');
  expect(await write('a.yaml', 'steps: [{ cutOff: broker 3 }]', 'steps: [{ cutOff: broker 2 }]')).toBe('a.yaml');
});
