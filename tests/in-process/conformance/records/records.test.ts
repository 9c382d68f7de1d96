// Runs the test vectors for record batches as unit tests.

import { expect, test } from 'vitest';
import { runSuite } from '../suite.ts';
import {
  leaderAppendSuite,
  recordBatchFormatSuite,
  invalidBatchesSuite,
  kraftControlSuite,
  legacyFormatsSuite,
} from './suite.ts';

test.each([
  {
    suite: recordBatchFormatSuite,
    count: 146,
    fact: 'reads and builds format 2 batches as Kafka does',
  },
  { suite: legacyFormatsSuite, count: 28, fact: 'message formats 0 and 1 are read, compressed or not' },
  { suite: kraftControlSuite, count: 15, fact: 'control records of the metadata log are read and written' },
  { suite: leaderAppendSuite, count: 27, fact: 'a leader stores the bytes that Kafka stores' },
  { suite: invalidBatchesSuite, count: 129, fact: 'rejects invalid batches with Kafka’s error codes and messages' },
])('record batches: $fact ($count test vectors)', ({ suite, count }) => {
  const { passed, failures } = runSuite(suite);
  expect(failures).toEqual([]);
  expect(passed).toBe(count);
});
