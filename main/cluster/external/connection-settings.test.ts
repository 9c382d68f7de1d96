import { expect, test } from 'vitest';
import { formatHostAndPort, parseBootstrap } from './connection-settings.ts';

test.each([
  ['broker:9093', 'broker:9093'],
  ['broker', 'broker:9092'],
  ['SASL_SSL://broker:9094', 'broker:9094'],
  ['[::1]:9092', '[::1]:9092'],
  [' a:1 , b:2,', 'a:1,b:2'],
  ['bootstrap.servers=a:9092', 'a:9092'],
  ['PLAINTEXT://a:9092', 'a:9092'],
  ['a:1 b:2\tc:3', 'a:1,b:2,c:3'],
  ['a:1\r\nb:2\n', 'a:1,b:2'],
  ['a:1; b:2;', 'a:1,b:2'],
  ['"a:1,b:2"', 'a:1,b:2'],
  ["'a:1', 'b:2'", 'a:1,b:2'],
  ['["a:1", "[::1]:2"]', 'a:1,[::1]:2'],
  ['"bootstrap.servers": "a:1,b:2",', 'a:1,b:2'],
  ['spring.kafka.bootstrap-servers: a:1', 'a:1'],
  ['bootstrap-servers:\n  - a:1\n  - b:2\nclient-id: x', 'a:1,b:2'],
  ['client.id=x\nbootstrap.servers=a:1,\\\n  b:2\nsecurity.protocol=SSL\n', 'a:1,b:2'],
  ['client.id=x, bootstrap.servers=a:1, b:2, security.protocol=SSL', 'a:1,b:2'],
  ['kafka-topics.sh --bootstrap-server a:1 --list', 'a:1'],
  ['\ufeffa:1\u200b', 'a:1'],
  ['brokers:9092', 'brokers:9092'],
  ['kafka-bootstrap-server:9092', 'kafka-bootstrap-server:9092'],
])('the bootstrap text %s is parsed as %s', (text, expected) => {
  expect(parseBootstrap(text).map(formatHostAndPort).join(',')).toBe(expected);
});

test.each(['', ',', 'broker:0', 'broker:70000', 'a b:1', '::1', '9092', 'broker: 9092', 'user:secret@host:1'])(
  'the bootstrap address "%s" is rejected',
  (text) => {
    expect(() => parseBootstrap(text)).toThrow(expect.objectContaining({ code: 'BAD_ADDRESS' }) as Error);
  },
);
