import { expect, test } from 'vitest';
import type { ServiceView } from '../../../../main/contract/service-views.ts';
import { rankCards } from '../model/stage-ranking.ts';
import type { StageConsumerGroup, StageProducer } from '../model/stage-state.ts';
import { buildStageCards } from './stage-cards.ts';

const nowMs = 60_000;

function service(name: string, changes: Partial<ServiceView> = {}): ServiceView {
  const usage = { clients: [], groupIds: [], writtenTopics: [], readTopics: [] };
  return { name, program: null, processIds: [], exitedMs: null, ...usage, ...changes };
}

function group(groupId: string, exitedMs: number | null = null): StageConsumerGroup {
  const observed = { explanation: null, isCoordinatorOffline: false, isLagIncomplete: false, memberCount: '1 member' };
  const reading = { detail: '', perSecond: 0, isEstimated: true, lag: 0, members: [] };
  return {
    name: groupId,
    groupId,
    ...reading,
    observed: { ...observed, status: 'caught-up', concern: 'active', exitedMs },
  };
}

function producer(name: string): StageProducer {
  const errors = { failedRequests: 0, rejectedRecords: 0, lastError: null, blockedMs: 0 };
  const observed = { clientId: name, topic: 'orders', acks: -1, recordsPerSecond: 0, partitions: [], ...errors };
  return { name, detail: 'acks=all', perSecond: 0, backlog: null, lost: null, observed };
}

const buildCards = (services: ServiceView[], groups: StageConsumerGroup[], producers: StageProducer[] = []) =>
  buildStageCards([{ topic: 'orders', producers, groups }], [], { histories: [], nowMs, services }).cards;

test('a group’s card has the name of its service, unless several or no services read with it', () => {
  const services = [service('notifier', { groupIds: ['mail', 'shared'] }), service('pager', { groupIds: ['shared'] })];
  const cards = buildCards(services, [group('mail'), group('shared'), group('unknown')]);
  expect(cards.map(({ title }) => title)).toEqual(['notifier', 'shared', 'unknown']);
});

test('a consumer whose process has exited is not caught up, and ranks after a running one', () => {
  const cards = buildCards([], [group('audit', nowMs - 5000), group('mail')]);
  expect(rankCards(cards, { topic: 'orders' }).map(({ name, state }) => [name, state.text])).toEqual([
    ['mail', 'Caught up · lag 0'],
    ['audit', 'Exited 5 s ago'],
  ]);
});

test('finished commands and Highwater’s own tools have no card', () => {
  const services = [service('kcat', { exitedMs: 0, isFinishedCommand: true }), service('checkout')];
  const cards = buildCards(services, [], ['kcat', 'checkout', 'highwater-messages'].map(producer));
  expect(cards.map(({ title }) => title)).toEqual(['checkout']);
});
