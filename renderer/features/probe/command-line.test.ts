import { expect, test } from 'vitest';
import { splitCommand } from './command-line.ts';

test.each([
  ['node service.js {bootstrap}', ['node', 'service.js', '{bootstrap}']],
  ['  python3   "my service.py"  ', ['python3', 'my service.py']],
  [String.raw`C:\tools\java.exe -jar 'C:\my apps\a.jar'`, ['C:\\tools\\java.exe', '-jar', 'C:\\my apps\\a.jar']],
  [`sh -c 'echo "$A" | cat'`, ['sh', '-c', 'echo "$A" | cat']],
  [String.raw`a "say \"hi\"" --x=""`, ['a', 'say "hi"', '--x=']],
  [`a "" b`, ['a', '', 'b']],
  ['', []],
  ['a "b', null],
])('splits the command line %j', (line, words) => {
  expect(splitCommand(line)).toEqual(words);
});
