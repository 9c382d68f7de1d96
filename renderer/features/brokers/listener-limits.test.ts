import { expect, test } from 'vitest';
import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';
import { listenerLimitConfigName, nonControllerListenerNames } from './listener-limits.ts';

const config = (name: string, value: string) => ({ name, value }) as ConfigView;

test('finds the non-controller listeners and builds their Kafka config names', () => {
  const configs = [
    config('listeners', 'INTERNAL://:9092, PUBLIC://0.0.0.0:9094,CONTROLLER://:9093'),
    config('controller.listener.names', 'CONTROLLER'),
  ];
  expect(nonControllerListenerNames(configs)).toEqual(['INTERNAL', 'PUBLIC']);
  expect(nonControllerListenerNames([])).toEqual([]);
  expect(listenerLimitConfigName('PUBLIC', 'newPerSecond')).toBe('listener.name.public.max.connection.creation.rate');
});
