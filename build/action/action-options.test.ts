import { expect, test } from 'vitest';
import { splitActionOptions } from './action-options.mjs';

test('splits at spaces and newlines, but not inside quotes', () => {
  expect(splitActionOptions('')).toEqual([]);
  expect(splitActionOptions('  --brokers 1\n  --topic orders:3\n')).toEqual(['--brokers', '1', '--topic', 'orders:3']);
  expect(splitActionOptions(`--config "a=b c" --config a='b "c"' --config=a="b c" --data ""`)).toEqual([
    ...['--config', 'a=b c', '--config', 'a=b "c"'],
    ...['--config=a=b c', '--data', ''],
  ]);
});

test('keeps quotes and backslashes in the middle of an argument', () => {
  const words = ['--user', "ann:it's", '--user', "bob:it's", '--data', 'C:\\data', '--config', 'a={"b":"c"}', '"open'];
  expect(splitActionOptions(words.join(' '))).toEqual(words);
});
