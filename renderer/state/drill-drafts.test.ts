import { expect, test } from 'vitest';
import { DrillDrafts } from './drill-drafts.svelte.ts';
import { UnsavedInput } from './unsaved-input.svelte.ts';

test('keeps an edited drill file across a cluster switch', async () => {
  const kept = new UnsavedInput();
  const check = () => Promise.resolve({ problems: [], summary: null });
  await new DrillDrafts(check, kept).write('kill-leader', 'title: Mine');
  const restoredDrafts = new DrillDrafts(check, kept);
  expect(restoredDrafts.all.get('kill-leader')?.source).toBe('title: Mine');
  restoredDrafts.forget('kill-leader');
  expect(kept.drills.size).toBe(0);
});
