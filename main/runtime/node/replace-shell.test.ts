import { expect, test } from 'vitest';
import { replaceShell } from './replace-shell.ts';

test.each(['python3 payments.py', './send.sh --to={bootstrap} "$HOME"', '"/opt/my tools/node" a.js', 'worker\n'])(
  'the program of %j replaces the shell, except on Windows',
  (line) => {
    expect([replaceShell(line, 'linux'), replaceShell(line, 'win32')]).toEqual([`exec ${line}`, line]);
  },
);

test.each(['a && b', 'a; b', 'a | b', 'a &', 'a\nb', 'PORT=1 a', '$RUN a', 'exec a', '. ./run.sh', 'exit 3', '! a'])(
  'the shell stays for %j',
  (line) => {
    expect(replaceShell(line, 'linux')).toBe(line);
  },
);
