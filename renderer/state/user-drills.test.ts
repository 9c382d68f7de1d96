import { expect, onTestFinished, test } from 'vitest';
import { FakeEngine, refuse } from '../testing/fake-engine.ts';
import { Notices } from './notices.svelte.ts';
import { UserDrills } from './user-drills.svelte.ts';

function createEngine() {
  const files = new Map<string, string>();
  const disk = { isFull: false };
  const engine = new FakeEngine({
    'userDrills.list': () => {
      return { drills: [...files].map(([name, source]) => ({ name, source })), problems: [], directory: '/drills' };
    },
    'userDrills.write': ({ name, source, previous }) => {
      if (disk.isFull) refuse('NO_SPACE', 'the disk is full');
      const isUnseen = files.has(name) && files.get(name) !== previous;
      if (source === null && isUnseen) refuse('DRILL_CHANGED', 'it was changed elsewhere');
      const target = isUnseen ? `copy-${name}` : name;
      if (source === null) files.delete(name);
      else files.set(target, source);
      return { name: target };
    },
  });
  async function openWindow() {
    const notices = new Notices();
    const drills = new UserDrills(engine, notices);
    onTestFinished(drills.follow());
    await drills.reload();
    const texts = () => Object.fromEntries([...drills.all].map(([name, { source }]) => [name, source]));
    return { drills, notices, texts };
  }
  return { files, disk, openWindow };
}

test('opening a file with the name of an edited drill keeps both', async () => {
  const { files, openWindow } = createEngine();
  const { drills } = await openWindow();
  drills.edit(drills.add('a.yaml', 'original'), 'edited');
  expect([drills.add('a.yaml', 'original'), drills.add('a.yaml', 'original')]).toEqual(['a-2.yaml', 'a-2.yaml']);
  await drills.reload();
  expect(Object.fromEntries(files)).toEqual({ 'a.yaml': 'edited', 'a-2.yaml': 'original' });
});

test('two windows that edit one drill both keep their versions', async () => {
  const { files, openWindow } = createEngine();
  files.set('a.yaml', 'original');
  const [first, second] = [await openWindow(), await openWindow()];
  first.drills.edit('a.yaml', 'first');
  await first.drills.reload();
  second.drills.edit('a.yaml', 'second');
  await second.drills.reload();
  expect(second.texts()).toEqual({ 'a.yaml': 'first', 'copy-a.yaml': 'second' });
  expect(second.notices.list).toMatchObject([{ title: 'Saved as copy-a.yaml' }]);
});

test('a drill that another window has changed is not deleted', async () => {
  const { files, openWindow } = createEngine();
  files.set('a.yaml', 'original');
  const { drills, notices, texts } = await openWindow();
  files.set('a.yaml', 'changed');
  drills.delete('a.yaml');
  await drills.reload();
  expect(texts()).toEqual({ 'a.yaml': 'changed' });
  expect(notices.list).toMatchObject([{ title: expect.stringContaining('was not deleted') }]);
});

test('an edit that cannot be saved is reported once, stays in the page, and is saved later', async () => {
  const { files, disk, openWindow } = createEngine();
  files.set('a.yaml', 'original');
  const { drills, notices, texts } = await openWindow();
  disk.isFull = true;
  drills.edit('a.yaml', 'edited');
  await drills.reload();
  expect([texts(), [...drills.failures.keys()], notices.list.length]).toEqual([{ 'a.yaml': 'edited' }, ['a.yaml'], 1]);
  disk.isFull = false;
  await drills.reload();
  expect([files.get('a.yaml'), drills.failures.size]).toEqual(['edited', 0]);
  expect(notices.list).toMatchObject([{ tone: 'done' }]);
});

test('a late validation does not bring back a deleted drill', async () => {
  const { drills, texts } = await createEngine().openWindow();
  drills.delete(drills.add('a.yaml', 'text'));
  drills.setChecked('a.yaml', { source: 'text', summary: null, problems: [] });
  expect(texts()).toEqual({});
});
