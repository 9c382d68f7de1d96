import { expect, test } from 'vitest';
import { planShutdown } from './shutdown-order.ts';

/** Each command is the child of the one before it, and the ids count from 1. */
const chain = (...commands: string[]) =>
  commands.map((commandLine, index) => ({ pid: index + 1, parent: index === 0 ? 999 : index, commandLine }));

test.each([
  ['a shell', ['/bin/sh -c java -jar orders.jar', 'java -jar orders.jar']],
  ['npm', ['/bin/sh -c npm start', 'npm start', 'sh -c node index.js', 'node index.js']],
  ['Yarn', ['node /usr/lib/yarn/bin/yarn.js start', '/usr/bin/node index.js']],
  ['Maven', ['/jdk/bin/java -cp boot.jar org.codehaus.plexus.classworlds.launcher.Launcher', 'java -cp x Orders']],
  ['go run', ['go run .', '/tmp/go-build1/exe/orders']],
])('the program behind %s comes first, and its own child is left to it', (_, commands) => {
  const launchers = commands.map((_command, index) => index).slice(1);
  expect(planShutdown(chain(...commands, 'sh -c helper', 'helper'))).toEqual({
    programs: [commands.length],
    launchers: launchers.toReversed(),
  });
});

test('a launcher without a child is the program itself', () => {
  const maven = 'java org.codehaus.plexus.classworlds.launcher.Launcher exec:java';
  expect(planShutdown(chain('sh -c mvn', maven))).toEqual({ programs: [2], launchers: [1] });
});

test('the reader of a pipeline outlasts the program that writes to it', () => {
  const tee = { pid: 3, parent: 1, commandLine: 'tee orders.log' };
  expect(planShutdown([...chain('sh -c pipeline', 'python3 orders.py'), tee]).programs).toEqual([2]);
  expect(planShutdown([tee]).programs).toEqual([3]);
});
