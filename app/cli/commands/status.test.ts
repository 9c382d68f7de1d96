import { expect, test } from 'vitest';
import { exactly } from '../../../main/core/interval.ts';
import { buildTestClusterView, buildTestPartitionView } from '../../../renderer/state/fixtures.test-data.ts';
import { clusterStatusJson, statusText } from './status.ts';

test('the text lists an internal partition only if it cannot take writes, and the JSON lists all', () => {
  const changes = [{}, { inSyncReplicas: [1, 2] }, { inSyncReplicas: [1] }, { leader: -1 }];
  const internal = changes.map((each, index) =>
    buildTestPartitionView('__consumer_offsets', index, { inSyncMin: 2, ...each }),
  );
  const view = buildTestClusterView({ partitions: [buildTestPartitionView('sales', 0), ...internal] });
  const text = statusText(view);
  expect(text.match(/\w+-\d(?= )/g)).toEqual(['sales-0', '__consumer_offsets-2', '__consumer_offsets-3']);
  expect(text).toContain('not listed: 2 internal partitions with a leader (1 under-replicated)');
  expect(clusterStatusJson(view).partitions).toHaveLength(5);
});

test('the text calls a cluster without a quorum unavailable, and the JSON keeps its state', () => {
  const healthy = buildTestClusterView({});
  const brokers = healthy.brokers.map((each) => ({ ...each, isController: false }));
  const view = { ...healthy, brokers, quorum: { ...healthy.quorum, leaderId: null } };
  expect(statusText(view)).toMatch(/^unavailable /);
  expect(clusterStatusJson(view).state).toBe('degraded');
});

test('the text has the headline of the latest result, even if that is from an earlier launch', () => {
  const view = buildTestClusterView({});
  const result = {
    summary: '',
    sentences: [],
    caveat: '',
    hasLoss: true,
    mayHaveLoss: false,
    clients: [],
    isFinal: true,
  };
  const earlierResults = [
    { ...result, startWallMs: view.wallMs - 50_000, headline: 'No acknowledged record was lost.' },
    { ...result, startWallMs: view.wallMs - 20_000, headline: 'checkout lost 3 acknowledged records.' },
  ];
  expect(statusText(view)).not.toContain('latest failure');
  expect(statusText({ ...view, earlierResults })).toContain(
    '\nlatest failure (20.0 s ago): checkout lost 3 acknowledged records.\n',
  );
});

test('the JSON derives each field of a wait from the one duration, and names a group after its service', () => {
  const row = { failed: null, rejected: null, retried: null, lost: null, duplicated: null };
  const clients = [
    { ...row, name: 'pay', role: 'producer', pauseMs: { least: 0, most: 1300, estimate: 1200 } },
    { ...row, name: 'ledger', service: 'books', role: 'group', pauseMs: exactly(700), fetchedAgain: exactly(4) },
  ] as const;
  const words = { summary: '', sentences: [], caveat: '' };
  const earlierResults = [{ ...words, startWallMs: 0, hasLoss: false, mayHaveLoss: false, isFinal: true, clients }];
  const [result] = clusterStatusJson({ ...buildTestClusterView({}), earlierResults }).results;
  const producer = { name: 'pay', pauseMs: 1200, writesWaitedMs: clients[0].pauseMs };
  const group = { pauseMs: 700, readsWaitedMs: exactly(700), fetchedAgain: exactly(4) };
  expect(result).toMatchObject({
    clients: [producer, { ...group, name: 'ledger' }],
    services: [producer, { ...group, name: 'books', groupId: 'ledger' }],
  });
});

test('the text names a group whose consumer has crashed', () => {
  const view = buildTestClusterView({ monotonicMs: 60_000 });
  const group = {
    groupId: 'billing',
    protocolType: 'consumer',
    state: 'Empty',
    generation: 1,
    coordinator: 1,
  } as const;
  const trouble = { kind: 'exited', sinceMs: 29_000 } as const;
  expect(statusText({ ...view, groups: [{ ...group, members: [], partitions: [], totalLag: 5, trouble }] })).toContain(
    '\nbilling exited 31 s ago without leaving its group. 5 records wait for it.\n',
  );
});
