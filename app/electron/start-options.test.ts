import { expect, test } from 'vitest';
import { isMeantForCommand } from './start-options.ts';

test.each(['run -- false', 'rnu -- false', '--no-sandbox drill run a.yaml', '--data x status', '--version', 'app -h'])(
  'the desktop app refuses "%s"',
  (line) => expect(isMeantForCommand(line.split(' '))).toBe(true),
);

test.each([
  '',
  'app',
  '--topic run',
  '--at-login',
  'run.yaml',
  'highwater://cluster/topics',
  '--disable-gpu .',
  '-psn_0_1',
])('the desktop app accepts "%s"', (line) => expect(isMeantForCommand(line.split(' '))).toBe(false));
