import { expect, test } from 'vitest';
import { describeClean } from './clean-views.ts';

function describe(recreation: string | null): string {
  const topics = [{ topic: 'orders', records: 1, isListed: true, recreation }];
  return describeClean({ file: null, topics, created: [], seeded: [], kept: [], risks: [], token: '' }).join(' ');
}

test('the preview allows services to keep running only if no topic is created again', () => {
  expect(describe(null)).toContain('Services can keep running');
  const recreating = describe('it has 4 partitions instead of 3');
  expect(recreating).not.toContain('can keep running');
  expect(recreating).toContain('Stop its producers and consumers first');
});
