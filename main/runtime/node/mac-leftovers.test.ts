import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { selectLeftovers, type ListedProcess } from './mac-leftovers.ts';
import { posixGuardian } from './program-guardian.ts';

const listed = (pid: number, parent: number, group: number, line: string): ListedProcess => ({
  pid,
  parent,
  group,
  line,
});

/** A Mac on which `npm test` has started Highwater (12). The system's own programs show no environment. */
const processes = [
  listed(1, 0, 1, 'launchd'),
  listed(5, 1, 5, '-zsh'),
  listed(10, 5, 10, 'npm test PATH=/bin'),
  listed(12, 10, 10, 'node highwater run PATH=/bin'),
  listed(13, 12, 10, 'node highwater up PATH=/bin'),
  listed(20, 1, 10, '/bin/sh loop.sh'),
  listed(21, 20, 10, '/bin/sleep 1'),
  listed(30, 1, 30, 'java GradleDaemon MARK=1.'),
  listed(31, 30, 30, '/bin/sh worker.sh'),
  listed(40, 1, 40, '/bin/sh unrelated.sh'),
];
const sharing = { pid: 12, older: new Set([1, 5, 10, 12, 13]) };

test('finds the shells whose environment macOS hides, in the process group and below a marked process', () => {
  expect(selectLeftovers(processes, 'MARK=1.', sharing)).toEqual([20, 21, 30, 31]);
});

test('spares the orphans of the process group if they may belong to another job', () => {
  const withOtherSuite = [...processes, listed(50, 10, 10, 'node other-suite PATH=/bin')];
  expect(selectLeftovers(withOtherSuite, 'MARK=1.', sharing)).toEqual([30, 31]);
  expect(selectLeftovers(processes, 'MARK=1.', { pid: 12, older: new Set([...sharing.older, 20]) })).toEqual([30, 31]);
  expect(selectLeftovers(processes, 'MARK=1.', null)).toEqual([30, 31]);
});

const withSharedDaemon = [
  ...processes,
  listed(60, 20, 60, 'java org.gradle.launcher.daemon.bootstrap.GradleDaemon MARK=1.'),
  listed(61, 60, 60, 'java OtherBuild PATH=/bin'),
  listed(62, 60, 60, 'java Service MARK=1.'),
];

test('spares a build daemon and its other work', () => {
  expect(selectLeftovers(withSharedDaemon, 'MARK=1.', sharing)).toEqual([20, 21, 30, 31, 62]);
});

test.skipIf(process.platform === 'win32')('the watchdog kills the shells below the program on macOS', () => {
  const table = withSharedDaemon.map(({ pid, parent, line }) => `  ${pid}  ${parent} ${line}`).join('\n');
  // `ps` and `kill` are replaced by shell functions, so no process is signaled.
  const doubles = `ps() { echo '${table}'; }\nrecord_kill() { echo "$3"; }`;
  const script = doubles + posixGuardian.replaceAll('/proc/', '/no-proc/').replaceAll('kill -s', 'record_kill -s');
  const output = execFileSync('/bin/sh', ['-c', script, 'guardian', 'MARK'], { input: '20\n', encoding: 'utf8' });
  expect(output.match(/\d+/g)?.sort()).toEqual(['20', '21', '30', '31', '62']);
});
