import { expect, test } from 'vitest';
import { maxRetainedJournalEvents, type JournalEvent } from '../../contract/views.ts';
import { EventBuffer } from './event-buffer.ts';

const ready = (sequence: number): JournalEvent => ({
  id: `supervisor:${sequence}`,
  source: 'supervisor',
  sequence,
  wallMs: 0,
  monotonicMs: 0,
  cause: null,
  entry: { kind: 'cluster.ready', readyMs: 1 },
});

test('an election event stays in the quorum history after it is evicted from the recent events', () => {
  const events = new EventBuffer();
  const election: JournalEvent = {
    ...ready(1),
    entry: { kind: 'quorum.leaderElected', epoch: 4, leader: 2 },
  };
  events.add([election]);
  events.add(Array.from({ length: maxRetainedJournalEvents }, (_, index) => ready(2 + index)));
  expect(events.newest).toHaveLength(maxRetainedJournalEvents);
  expect(events.newest[0]?.sequence).toBe(2);
  expect(events.rare('quorum')).toEqual([election]);
  expect(events.rare('group')).toEqual([]);
});

test('pending events are returned once, and capped to the newest 500', () => {
  const events = new EventBuffer();
  events.add([ready(1)]);
  expect(events.takePending().map(({ sequence }) => sequence)).toEqual([1]);
  expect(events.takePending()).toEqual([]);
  events.add(Array.from({ length: 501 }, (_, index) => ready(2 + index)));
  expect(events.takePending()[0]?.sequence).toBe(3);
});
