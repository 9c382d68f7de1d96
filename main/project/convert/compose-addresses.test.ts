import { expect, test } from 'vitest';
import { convertFilesToProjectFile } from './convert-files.ts';

const convertText = (text: string) => convertFilesToProjectFile([{ where: 'compose.yml', text }]);

function convert(outside: string, ports = ['19092:9092', '19094:9094']) {
  const environment = {
    KAFKA_LISTENERS: 'INSIDE://:9092,OUTSIDE://:9094',
    KAFKA_ADVERTISED_LISTENERS: `INSIDE://kafka:9092,OUTSIDE://${outside}`,
  };
  return convertText(JSON.stringify({ services: { kafka: { image: 'apache/kafka:4.0.0', ports, environment } } }));
}

test.each(['${HOST}', '$HOST', '${HOST:?set it}'])('an address with the host %s keeps its port', (host) => {
  expect(convert(`${host}:19094`).file.cluster?.port).toBe(19_094);
  expect(convert(`${host}:19094`, ['9092:9092', '19094:9094']).file.cluster?.port).toBe(19_094);
});

test('a port that is a variable gets a note that names the cause', () => {
  expect(convert('localhost:${PORT}').skipped.join()).toContain('ADVERTISED_LISTENERS: a port comes from a variable');
  expect(convert('localhost:9094', ['${PORT}:9094']).skipped.join()).toContain('${PORT}:9094 of service kafka');
});

test('a file that only includes others is refused with the way out', () => {
  expect(() => convertText('include: [kafka.yml]')).toThrow(
    expect.objectContaining({ advice: expect.stringContaining('name each included file') }),
  );
});
