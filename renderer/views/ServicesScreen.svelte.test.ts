import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { failedDrill, runningDrill } from '../features/drills/services/service-drill.test-data.ts';
import { renderOnPage } from '../testing/render-on-page.ts';
import ServicesScreen from './ServicesScreen.svelte';

test('the selected service shows its verdict in the latest finished drill', async () => {
  const service = {
    name: 'payment_service',
    program: 'payment_service.py',
    processIds: [100],
    exitedMs: null,
    clients: [{ clientId: 'orders', software: null }],
    groupIds: ['payments'],
    writtenTopics: [],
    readTopics: ['orders'],
  };
  const group = {
    groupId: 'payments',
    protocolType: 'consumer',
    state: 'Stable',
    generation: 1,
    coordinator: 1,
    members: [{ memberId: 'm', clientId: 'orders', host: '', partitionCount: 1, service: service.name }],
    partitions: [{ topic: 'orders', partition: 0, committedOffset: 1, logEndOffset: 1, lag: 0, memberId: 'm' }],
    totalLag: 0,
  };
  renderOnPage(
    ServicesScreen,
    {},
    {
      hash: '#/services?service=payment_service',
      cluster: { services: [service], groups: [group] },
      handlers: { 'serviceDrill.list': () => [runningDrill, failedDrill] },
    },
  );
  await screen.findByText(/^payment_service .*11 inputs/);
  const link = screen.getByText('Last drill').nextElementSibling?.querySelector('a');
  expect(link?.getAttribute('href')).toBe(`#/drills/services/${failedDrill.drillId}`);
});

test.each([
  [null, 1],
  [runningDrill.drillId, 0],
])('with the running drill %s, the screen has %i buttons that start one', (drillId, count) => {
  renderOnPage(ServicesScreen, {}, { prepare: ({ serviceDrill }) => void (serviceDrill.drillId = drillId) });
  expect(screen.queryAllByRole('button', { name: 'Drill my services…' })).toHaveLength(count);
});
