// Responses recorded from two Kafka Connect 4.3.1 workers. Worker addresses are replaced and help texts are left out.
// `demo.DemoSource` is a test connector that has a password and can be made to fail.

import { readFileSync } from 'node:fs';

export type RecordedHttpExchange<Body = unknown> = {
  readonly note: string;
  readonly request: { readonly method: string; readonly path: string; readonly body?: Record<string, string> };
  readonly status: number;
  readonly body: Body;
};

const recordings = readFileSync(new URL('recorded-responses.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n');

/**
 * Finds the first recorded request and response with the label `note` and a path that ends with `pathEnd`. Returns a
 * copy that the caller may modify.
 */
export function findRecordedExchange<Body = unknown>(note: string, pathEnd = ''): RecordedHttpExchange<Body> {
  for (const line of recordings.filter((each) => each.includes(JSON.stringify(note)))) {
    const recording = JSON.parse(line) as RecordedHttpExchange<Body>;
    if (recording.note === note && recording.request.path.endsWith(pathEnd)) return recording;
  }
  throw new Error(`no recording "${note}" for a path that ends with "${pathEnd}"`);
}
