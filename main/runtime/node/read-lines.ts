// Splits a program's output into lines. Unlike `readline`, it does not hold a line that never ends in memory.

import type { Readable } from 'node:stream';

/** A line that is longer than `lengthMax` is cut, and ends with an ellipsis. */
export function readLines(stream: Readable, lengthMax: number, receive: (line: string) => void): void {
  let unfinished = '';
  let endedWithReturn = false;
  const append = (text: string): void => {
    if (unfinished.length <= lengthMax) unfinished += text;
  };
  const finish = (): void => {
    // A slice would keep the whole line in memory, so the kept part is copied.
    receive(unfinished.length > lengthMax ? `${structuredClone(unfinished.slice(0, lengthMax))}…` : unfinished);
    unfinished = '';
  };
  stream.setEncoding('utf8');
  stream.on('data', (chunk: string) => {
    const parts = (endedWithReturn && chunk.startsWith('\n') ? chunk.slice(1) : chunk).split(/\r\n|[\r\n]/);
    endedWithReturn = chunk.endsWith('\r');
    const rest = parts.pop() ?? '';
    for (const part of parts) {
      append(part);
      finish();
    }
    append(rest);
  });
  stream.on('end', () => unfinished !== '' && finish());
}
