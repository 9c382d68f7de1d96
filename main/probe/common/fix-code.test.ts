import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { commitOrderCode, shutdownCode, type CodeByLibrary } from './fix-code.ts';

const programs: Record<keyof CodeByLibrary, string> = {
  java: 'jvm/src/main/java/relay/Plain.java',
  spring: 'jvm/src/main/java/relay/Listener.java',
  python: 'relay.py',
  kafkajs: 'relay.mjs',
  'franz-go': 'go/main.go',
};

test.each(Object.entries(programs))(
  'every line of the fixes for %s is in the program that tests them',
  (name, path) => {
    const url = new URL(`../../../tests/campaigns/probe/programs/restart-fixes/${path}`, import.meta.url);
    const tested = readFileSync(url, 'utf8')
      .split('\n')
      .map((line) => line.trim());
    const shown = [commitOrderCode, shutdownCode].flatMap((code) => code[name as keyof CodeByLibrary] ?? []);
    const statements = shown.map((line) => line.trim()).filter((line) => !/^(\/\/|#)/.test(line));
    expect(statements).not.toEqual([]);
    expect(statements.filter((line) => !tested.includes(line))).toEqual([]);
  },
);

test('the KafkaJS code for SIGTERM runs as it is pasted, and ends the process last', async () => {
  const calls: string[] = [];
  const record = (name: string) => () => void calls.push(name);
  let handler = (): Promise<void> => Promise.reject(new Error('No handler was registered.'));
  runInNewContext(shutdownCode.kafkajs?.join('\n') ?? '', {
    consumer: { stop: record('stop'), disconnect: record('leave') },
    producer: { disconnect: record('close') },
    process: { once: (_: string, given: typeof handler) => (handler = given), exit: record('exit') },
  });
  await handler();
  expect(calls).toEqual(['stop', 'leave', 'close', 'exit']);
});
