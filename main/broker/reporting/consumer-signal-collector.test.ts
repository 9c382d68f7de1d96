import { expect, test } from 'vitest';
import type { RequestContext } from '../../wire/net/handler.ts';
import type { Route } from '../../wire/net/route.ts';
import { joinGroupApi } from '../../wire/protocol/messages/join-group.ts';
import { ConsumerSignalCollector } from './consumer-signal-collector.ts';

test('the signals of exited consumers do not displace that of a connected one', async () => {
  const collector = new ConsumerSignalCollector({ monotonicMs: () => 0 }, () => null);
  const [route] = collector.wrapRoutes([{ api: joinGroupApi, handler: () => ({ errorCode: 0 }) } as unknown as Route]);
  const join = (groupId: string) => {
    const context = { connectionId: groupId, clientId: groupId, clientAddress: '', principal: '' };
    return route?.handler(context as RequestContext, { groupId } as never);
  };
  await join('billing');
  for (let index = 0; index < 1000; index++) {
    await join(`test-${index}`);
    collector.connectionClosed(`test-${index}`);
  }
  expect(collector.takeReport()?.[0]).toMatchObject({ groupId: 'billing', closedMs: null });
});
