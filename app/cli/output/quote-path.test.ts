import { expect, test } from 'vitest';
import { quotePath } from './quote-path.ts';

test.each([
  ['linux', './clones/prod-1', './clones/prod-1'],
  ['linux', 'a $(b) `c`', "'a $(b) `c`'"],
  ['linux', "it's", "'it'\\''s'"],
  ['darwin', '~/a\\b', "'~/a\\b'"],
  ['win32', 'C:\\clones\\prod', 'C:\\clones\\prod'],
  ['win32', 'C:\\my clones', '"C:\\my clones"'],
] as const)('on %s, the path %s is printed as %s', (platform, path, printed) => {
  expect(quotePath(path, platform)).toBe(printed);
});
