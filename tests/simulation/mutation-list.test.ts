// Checks that `npm run campaign -- mutations` can still apply its deliberate bugs: each one's `from` text must occur
// exactly once in its file.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { mutations } from './mutation-list.ts';
import { statementMutations } from './statements/mutation-list.ts';

it.each([...mutations, ...statementMutations])(
  'mutation $name matches its source file exactly once',
  ({ file, from }) => {
    expect(readFileSync(file, 'utf8').split(from)).toHaveLength(2);
  },
);
