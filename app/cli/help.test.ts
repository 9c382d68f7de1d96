import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parseSubcommand, type CommandDefinition } from './command-definition.ts';
import { commands } from './command-table.ts';
import { generateCompletionScript, formatHelp, formatUsageError } from './help.ts';
import { parseArguments } from './parse-options.ts';
import { UsageError } from './usage.ts';

test('formatHelp shows only the named command, or all commands for an unknown name', () => {
  const broker = formatHelp('broker');
  expect(broker).toContain('highwater broker add');
  expect(broker).toContain('highwater broker start|stop');
  expect(broker).not.toContain('highwater up');
  expect(formatHelp('brokr')).toBe(formatHelp(undefined));
});

test('the overview names every command and fits a terminal of 80 by 24 characters', () => {
  const overview = formatHelp(undefined);
  for (const name of Object.keys(commands)) expect(overview).toMatch(new RegExp(`  ${name} +[a-z]`));
  const lines = overview.split('\n');
  expect(lines.length).toBeLessThan(24);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test.each<[string, CommandDefinition]>(Object.entries(commands))(
  'the help for the %s command lists exactly the accepted options',
  (name, command) => {
    const documentedOptions = new Set(formatHelp(name).match(/(?<=--)[a-z][a-z-]*/g));
    expect(documentedOptions).toEqual(new Set(Object.keys(command.options)));
  },
);

test('the app command accepts every option of the up command', () => {
  expect(Object.keys(commands.app.options)).toEqual(expect.arrayContaining(Object.keys(commands.up.options)));
});

test.each([
  ['--brokres 3', 'there is no option --brokres; did you mean --brokers?'],
  ['-json', 'there is no option -json; did you mean --json?'],
  ['--constructor', 'there is no option --constructor'],
  ['--port', '--port needs a value: --port PORT'],
  ['--port --json', '--port needs a value; write --port=--json if that is the value'],
  ['--json=yes', '--json takes no value'],
  ['3', 'unexpected argument "3"'],
])('"up %s" is rejected with a usage error', (args, message) => {
  expect(() => parseArguments(args.split(' '), commands.up)).toThrow(new UsageError(message));
});

test('a usage error is two lines even if it quotes a value with a line break', () => {
  expect(formatUsageError(new UsageError('not "a\nb"'), 'up')).toBe(
    'highwater: not "a b"\n  Run "highwater help up" for its usage.',
  );
});

const testWithBash = test.skipIf(process.platform === 'win32');

testWithBash('bash completion escapes shell syntax in names from the cluster instead of executing it', () => {
  const script = `${generateCompletionScript('bash')}
    highwater() { printf '%s\\n' billing 'b$(echo x)' other; }
    COMP_WORDS=(highwater group describe b); COMP_CWORD=3; _highwater; printf '%s\\n' "\${COMPREPLY[@]}"`;
  expect(execFileSync('bash', ['-c', script], { encoding: 'utf8' })).toBe('billing\nb\\$\\(echo\\ x\\)\n');
});

test.each([
  ['lst', 'topic has no "lst"; did you mean "list"?'],
  ['create', 'topic create needs NAME'],
  ['create a b', 'unexpected argument "b"'],
  ['create a --dry-run', '--dry-run is an option of topic alter, delete, not of create'],
])('"topic %s" is rejected with a usage error', (args, message) => {
  expect(() => parseSubcommand('topic', commands.topic, args.split(' '))).toThrow(new UsageError(message));
});

testWithBash('bash completion offers commands, subcommands and options', () => {
  const complete = (...words: string[]) => {
    const script = `${generateCompletionScript('bash')}
      COMP_WORDS=(${words.map((each) => `'${each}'`).join(' ')}); COMP_CWORD=${words.length - 1}; _highwater; echo "\${COMPREPLY[@]}"`;
    return execFileSync('bash', ['-c', script], { encoding: 'utf8' }).trim().split(' ');
  };
  expect(complete('highwater', 'b')).toEqual(['broker']);
  expect(complete('highwater', 'broker', 'st')).toEqual(['start', 'stop']);
  expect(complete('highwater', 'up', '--adv')).toEqual(['--advertise']);
  const verbs = complete('highwater', 'drill', '').filter((word) => !word.startsWith('--'));
  expect(verbs).toEqual(['services', 'list', 'run', 'replay', 'explore', 'new', 'incident']);
  expect(complete('highwater', 'generate', '--pass')).toEqual(['--password-file']);
});
