// Each mutation's `from` text must occur exactly once in its file, or the mutation cannot be applied.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { mutations } from './mutation-list.ts';

it.each(mutations)('$name matches its source file exactly once', ({ file, from }) => {
  expect(readFileSync(file, 'utf8').split(from)).toHaveLength(2);
});
