import { expect, test } from 'vitest';
import { rewordInputProblem } from './input-problem-words.ts';

test.each([
  ['options.perSecond must be >0, but is 0 (recordJobs.generate)', 'Per second must be more than 0, but is 0'],
  ['replicationFactor must be number, but is null (topic.create)', 'Replication factor must be a number'],
  ['before.0.offset: Invalid integer: Received 1.5 (topic.deleteRecords)', 'Offset: Invalid integer: Received 1.5'],
  ['records: the batch is cut off', 'records: the batch is cut off'],
])('%s is shown with the field’s name', (message, shown) => {
  expect(rewordInputProblem({ code: 'BAD_INPUT', message, advice: null }).message).toBe(shown);
});
