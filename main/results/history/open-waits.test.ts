import { expect, test } from 'vitest';
import { exactly, upTo } from '../../core/interval.ts';
import { describeOpenBlocks } from './open-waits.ts';

test('a producer that may be idle is not described as paused', () => {
  const block = {
    subject: { kind: 'producer', name: 'shop' },
    durationMs: upTo(4000),
    isPartial: false,
  } as const;
  expect(describeOpenBlocks([block])).toBe('');
  expect(describeOpenBlocks([{ ...block, durationMs: exactly(4000) }])).toBe(
    'Writes from “shop” have been paused for 4.0 s.',
  );
});
