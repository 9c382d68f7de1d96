// Runs the test vectors for the partition log as unit tests, on both the real and the simulated disk.

import { describe, expect, test } from 'vitest';
import { createTemporaryDisk } from '../../../../main/runtime/node/temporary-disk.test-kit.ts';
import { runSuite } from '../suite.ts';
import { createDataDirectorySuite } from './datadir-suite.ts';
import {
  createCompactionSuite,
  createRecoverySuite,
  createSegmentsSuite,
  createProducerSequencesSuite,
  createSimulatedTestDisk,
} from './suite.ts';

describe.each([
  { name: 'the real disk', makeDisk: createTemporaryDisk },
  { name: 'the simulated disk', makeDisk: createSimulatedTestDisk },
])('the log matches Kafka’s test vectors on $name', ({ makeDisk }) => {
  test.each([
    { suite: createSegmentsSuite(makeDisk), count: 15, fact: 'writes the same partition files as Kafka' },
    { suite: createRecoverySuite(makeDisk), count: 22, fact: 'recovers a damaged directory as Kafka does' },
    { suite: createProducerSequencesSuite(makeDisk), count: 21, fact: 'checks producer sequences as Kafka does' },
    { suite: createCompactionSuite(makeDisk), count: 18, fact: 'compacts batches as Kafka does' },
    {
      suite: createDataDirectorySuite(makeDisk),
      count: 210,
      fact: 'opens and reads the data directories of a real Kafka cluster',
    },
  ])('the partition log $fact ($count test vectors)', ({ suite, count }) => {
    const { passed, failures } = runSuite(suite);
    expect(failures).toEqual([]);
    expect(passed).toBe(count);
  });
});
