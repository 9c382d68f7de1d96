import { expect, test } from 'vitest';
import type { FailureResultView } from '../../contract/episode-views.ts';
import type { ProducerAccount } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import type { Claim } from '../../contract/claims.ts';
import { between, exactly, none, unknown } from '../../core/interval.ts';
import { ownedByDrill } from '../../contract/ownership.test-kit.ts';
import type { ClusterState } from './episode-journal.ts';
import { UserImpactObserver } from './user-impact.ts';

function measure(
  { topic = 'orders', acks = -1, fault = 'cut', deleted = 0, lost = none },
  claims: readonly Claim[] = [],
) {
  const stateAt = (logStartOffset: number) =>
    ({
      facts: { owned: [ownedByDrill('topic', 'orders')], producers: [{ clientId: 'shop', topic, acks }] },
      topics: [{ topic, internal: false }],
      partitions: new Map([[topic, [{ partition: 0, logStartOffset }]]]),
    }) as unknown as ClusterState;
  const account: ProducerAccount = {
    findCosts: () => ({ instances: [], gaps: [], rejections: [], isComplete: true }),
    ledger: { findHarm: () => ({ clients: [], lost, duplicated: none, limits: [] }), release: () => undefined },
  };
  const observer = new UserImpactObserver(stateAt(0), 0);
  observer.observe(stateAt(0), [{ entry: { kind: 'fault.added', fault: { kind: fault } } } as JournalEvent]);
  observer.addResult({ episode: { endMs: 1, failures: [] }, clients: [], claims } as unknown as FailureResultView);
  return observer.finish(stateAt(deleted), account, 2);
}

test.for([
  [{ deleted: 40 }, 'Your own topics lost no acknowledged record.'],
  [{ deleted: 40, fault: 'clock-skew' }, 'Your topic orders may have lost up to 40 acknowledged records.'],
  [{ lost: exactly(100) }, 'Your topic orders lost 100 acknowledged records.'],
  [{ lost: unknown }, 'It is unknown whether your topic orders lost records.'],
  [{ acks: 0 }, 'It is unknown whether your topic orders lost records.'],
  [{ topic: 'drill-orders' }, undefined],
  [{ topic: 'drill-bits', lost: exactly(2) }, 'Your topic drill-bits lost 2 acknowledged records.'],
] as const)('the summary of the user’s records follows the evidence %j', ([evidence, expected]) => {
  expect(measure(evidence)?.summary).toBe(expected);
});

test('a wait that no broker could measure is stated as the time without a leader, as in the result’s headline', () => {
  const common = {
    subject: { kind: 'producer', name: 'shop' },
    coverage: 'complete',
    cause: { kind: 'heldRequest' },
  } as const;
  const claims: Claim[] = [
    { ...common, measure: 'writesWaitedMs', bounds: between(300, 4900) },
    { ...common, measure: 'leaderUnusableMs', bounds: exactly(3700) },
  ];
  expect(measure({}, claims)?.waits).toEqual(['“shop” had no usable leader for 3.7 s.']);
});
