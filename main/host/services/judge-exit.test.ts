import { expect, test } from 'vitest';
import { judgeExit, type ExitFacts } from './judge-exit.ts';

const judge = (code: number | null, facts: Partial<ExitFacts> = {}, problem: string | null = null) =>
  judgeExit({
    exit: { code, signal: null, problem },
    uptimeMs: 500,
    lastLines: [],
    earlierExitsInRow: 0,
    restarts: true,
    program: null,
    ...facts,
  });

test.each([
  ['Error: listen EADDRINUSE: address already in use :::8080', 'port 8080'],
  ['Web server failed to start. Port 8080 was already in use.', 'port 8080'],
  ['2027/01/08 10:00:00 listen tcp 127.0.0.1:8080: bind: address already in use', 'port 8080'],
  ['OSError: [Errno 98] Address already in use', 'a port that it needs'],
])('a taken port ends the restarts after the second exit: %s', (line, subject) => {
  expect(judge(1, { lastLines: [line] }).kind).toBe('restart');
  expect(judge(1, { lastLines: [line], earlierExitsInRow: 1 })).toEqual({
    kind: 'failed',
    sentence: expect.stringContaining(`${subject} is taken`),
  });
});

test('exit code 127 means a missing program only if the shell reports that', () => {
  expect(judge(127, { lastLines: ['/bin/sh: 1: jaba: not found'] }).kind).toBe('failed');
  expect(judge(127).kind).toBe('restart');
});

test('a long run resets the delay', () => {
  expect(judge(1, { earlierExitsInRow: 5, uptimeMs: 60_000 })).toMatchObject({ kind: 'restart', delayMs: 1000 });
});

test('the reason for a failed start never quotes a variable', () => {
  const problem = "The property 'options.env['KEY']' must be a string without null bytes. Received 'secret'";
  expect(judge(null, { program: 'java' }, problem).sentence).not.toContain('secret');
});
