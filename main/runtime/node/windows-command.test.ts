import { expect, test } from 'vitest';
import { buildWindowsCommand } from './windows-command.ts';

const files = new Set(['C:\\node\\node.exe', 'C:\\node\\npm.cmd', 'C:\\work\\gradlew.bat', 'C:\\work\\bin\\run.cmd']);
const searchEnvironment = {
  path: 'C:\\windows;C:\\node',
  extensions: '.COM;.EXE;.BAT;.CMD',
  directory: 'C:\\work',
  exists: (path: string) => files.has(path),
};
const commandOf = (...command: string[]) => buildWindowsCommand(command, searchEnvironment);

test('does not use cmd.exe for an .exe file or for a program that is not found', () => {
  expect(commandOf('node', 'app.js', 'a b')).toEqual({ file: 'node', args: ['app.js', 'a b'], isVerbatim: false });
  expect(commandOf('nothing')).toEqual({ file: 'nothing', args: [], isVerbatim: false });
});

test.each([
  [['npm', 'start'], 'C:\\node\\npm.cmd start'],
  [['C:\\R&D (new)\\roll.cmd', 'a'], '"C:\\R&D (new)\\roll.cmd" a'],
  [['C:\\%TEMP% x\\roll.cmd'], 'C:\\^%TEMP^%^ x\\roll.cmd'],
  [['gradlew.bat', '--version', '-Dhost=127.0.0.1:9092'], 'C:\\work\\gradlew.bat --version -Dhost=127.0.0.1:9092'],
  [['bin\\run', 'a b', 'c&d', '%PATH%', ''], 'C:\\work\\bin\\run.cmd ^"a^ b^" ^"c^&d^" ^"^%PATH^%^" ^"^"'],
  [['npm', 'say "x\\"', 'C:\\a b\\'], 'C:\\node\\npm.cmd ^^^"say^^^ \\^^^"x\\\\\\^^^"^^^" ^"C:\\a^ b\\\\^"'],
])('runs the script %j through cmd.exe', (command, line) => {
  expect(commandOf(...command)).toEqual({ file: 'cmd.exe', args: ['/d', '/s', '/c', `"${line}"`], isVerbatim: true });
});

test('does not escape the quotes or pipe in a command line that already starts with cmd.exe', () => {
  const line = 'type "my results.txt" | findstr order';
  expect(commandOf('cmd.exe', '/d', '/s', '/c', line)).toEqual({
    file: 'cmd.exe',
    args: ['/d', '/s', '/c', `"${line}"`],
    isVerbatim: true,
  });
});

test.each([
  [['C:\\node\\docker.exe'], 'C:\\node\\docker.exe'],
  [[], 'C:\\windows\\docker.exe'],
])('a docker in the working directory is never run (installed: %j)', (installed, file) => {
  const present = [...installed, 'C:\\work\\docker.bat', 'C:\\work\\docker.exe', '.\\docker.bat'];
  const found = {
    ...searchEnvironment,
    path: '.;C:\\windows;C:\\node',
    exists: (path: string) => present.includes(path),
  };
  expect(buildWindowsCommand(['docker', 'info'], found)).toEqual({ file, args: ['info'], isVerbatim: false });
});
