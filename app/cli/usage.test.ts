import { expect, test } from 'vitest';
import { run as runBroker } from './commands/broker.ts';
import { run as runFault } from './commands/fault.ts';
import { didYouMean } from './usage.ts';

test.each([
  ['unfreeze 9', 'did you mean "resume"?'],
  ['crash 9', 'did you mean "kill"?'],
  ['isolate 9', 'did you mean "cut-off"?'],
  ['kill --zone a', 'did you mean --rack?'],
  ['cutOff', 'broker cut-off needs the id of one broker'],
  ['explode 1', 'it has add, replicate, start, stop, kill, restart, freeze, resume'],
])('"broker %s" is rejected with the advice: %s', async (args, advice) => {
  await expect(runBroker(args.split(' '))).rejects.toThrow(advice);
});

test.each([
  ['cutof', 'did you mean "add cut-off"?'],
  ['lst', 'did you mean "list"?'],
  ['mend', 'it has add, list, heal, drop'],
])('"fault %s" is rejected with the advice: %s', async (verb, advice) => {
  await expect(runFault([verb])).rejects.toThrow(advice);
});

test('the first words of a name suggest the whole name', () => {
  expect(didYouMean('two-zones', ['frozen-leader', 'two-zones-or-three'])).toBe('; did you mean "two-zones-or-three"?');
});
