// Passes real batches through a broker's recorder, and checks the explanation of a group whose consumer has exited.

import { expect, test } from 'vitest';
import { ConsumerActivityRecorder } from '../../broker/reporting/consumer-activity-recorder.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { explainGroupStatus } from '../common/group-status-words.ts';
import { buildGroupView } from '../live-state/group-view.ts';
import { KnownConsumers } from '../live-state/known-consumers.ts';
import { GroupStatusTracker } from './group-progress.ts';

type Compression = 'none' | 'gzip' | 'snappy';
/** A fetch's offset and the batches that it receives, which have one record each; a commit; or the consumer's exit. */
type Step = readonly [number, ...Compression[]] | { readonly commit: number } | 'exit';

function buildBatchAt(offset: number, compression: Compression): Buffer {
  const batch = buildBatch({ compression }, [{ key: null, value: Buffer.alloc(100), timestamp: 0 }]);
  batch.writeBigInt64BE(BigInt(offset));
  return batch;
}

function judge(...steps: Step[]) {
  const [recorder, consumers, tracker] = [
    new ConsumerActivityRecorder(),
    new KnownConsumers(),
    new GroupStatusTracker(),
  ];
  let committedOffset = -1;
  let client: { connectionId: string; clientId: string } | undefined;
  return Array.from({ length: 30 }, (_, second) => {
    const [step, atMs] = [steps[second], second * 1000];
    if (step === 'exit') {
      recorder.connectionClosed(client?.connectionId ?? '', atMs);
      client = undefined;
    } else if (step !== undefined && 'commit' in step) committedOffset = step.commit;
    else if (step !== undefined) {
      const [offset, ...codecs] = step;
      if (client === undefined) {
        client = { connectionId: `${second}`, clientId: 'kafkajs' };
        recorder.noteOffsetRead({ ...client, groupId: 'index', partition: 'zip-0', offset: committedOffset, atMs });
      }
      recorder.noteFetch(client, 'zip', 0, offset, atMs);
      const batches = codecs.map((codec, index) => buildBatchAt(offset + index, codec));
      if (batches.length > 0) recorder.noteBatches(client, 'zip', 0, batches);
    }
    consumers.apply(1, recorder.takeReport() ?? { runs: [], reads: [], commits: [] });
    consumers.attribute(atMs);
    const offsets = committedOffset < 0 ? [] : [{ topic: 'zip', partition: 0, committedOffset, metadata: '' }];
    const report = { groupId: 'index', protocolType: 'consumer', state: 'Empty', generation: 1, members: [], offsets };
    const view = buildGroupView(report, 1, () => ({ start: 0, end: 23, freshness: 'current' }), [], tracker.fetches);
    const { status, judgment } = tracker.observe(view, atMs, {
      lookUp: () => ({ kind: 'record', offset: committedOffset, timestamp: 0, batchMaxTimestamp: 0 }),
      activity: consumers.find('index'),
    });
    return { status, reason: explainGroupStatus({ ...view, judgment }) };
  }).at(-1);
}

const stopped = 'The group has no members, and has lag in zip-0.';
const exitAt = (offset: number): string =>
  `The last consumer of zip-0 fetched from offset ${offset}, received a batch with snappy compression, and disconnected without committing it. One possible cause is that it lacks a library for snappy.`;

test.each<[string, ...Step[]]>([
  ['its first fetch', { commit: 1 }, [1, 'snappy']],
  ['a later fetch', [0, 'none'], { commit: 1 }, [1, 'snappy']],
  ['a fetch after batches of another codec', [0, 'gzip'], { commit: 1 }, [1, 'gzip', 'snappy']],
])('a stopped group names the codec at which its consumer exited in %s', (_, ...steps) => {
  expect(judge(...steps, 'exit')).toEqual({ status: 'stopped', reason: `${stopped} ${exitAt(1)}` });
});

test('the codec is named if the consumer exited before the first commit, and the status stays unknown', () => {
  expect(judge([0, 'none', 'snappy'], 'exit')).toEqual({ status: null, reason: expect.stringContaining(exitAt(0)) });
});

test.each<[string, ...Step[]]>([
  ['received no compressed batch', { commit: 1 }, [1, 'none']],
  ['committed the batch', [0, 'snappy'], { commit: 1 }],
  ['fetched beyond the batch', { commit: 1 }, [1, 'snappy'], [2]],
  ['had committed past that codec', [0, 'snappy'], { commit: 1 }, [1, 'snappy']],
  ['had committed past that codec before a restart', [0, 'snappy'], { commit: 1 }, 'exit', [1, 'snappy']],
])('a stopped group names no codec if its consumer %s', (_, ...steps) => {
  expect(judge(...steps, 'exit')).toEqual({ status: 'stopped', reason: stopped });
});
