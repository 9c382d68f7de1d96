import { expect, test } from 'vitest';
import type { ProjectChanges } from '../../../../main/contract/project-link.ts';
import { summarizeChanges } from './project-words.ts';

const none = {
  token: '',
  actions: [],
  undismissed: [],
  restartSettings: [],
  unlistedTopics: [],
  notes: [],
  retentionCuts: [],
  risks: [],
};

test.each<[Partial<ProjectChanges>, string]>([
  [
    { actions: ['adds refunds', 'gives orders 6 partitions'], unlistedTopics: ['coupons'] },
    'It adds refunds, and gives orders 6 partitions. It no longer lists coupons, which stays.',
  ],
  [
    { actions: ['adds a', 'seeds a', 'seeds b', 'sets retention.ms of c to 1'], retentionCuts: ['c'] },
    'It adds a, seeds a, and makes 2 more changes. That can delete records.',
  ],
  [{ restartSettings: ['the profile'] }, 'A restart is needed for the profile.'],
  [{ notes: ['One.', 'Two.', 'Three.'] }, 'One. 2 other differences would remain.'],
])('summarizes %j', (changes, summary) => {
  expect(summarizeChanges({ ...none, ...changes })).toBe(summary);
});
