// The requests that fail, repair, add or remove a broker. While the user's services are drilled, each of them ends the
// drill, because its figures would no longer describe its own failures. The page and the terminal ask first.

import type { ClusterEndpoint } from './contract.ts';

/** The effect of each request, as a predicate for its broker, or as a clause if the request names no broker. */
export const brokerActions = {
  'broker.start': 'was started',
  'broker.stop': 'was stopped',
  'broker.kill': 'was killed',
  'broker.pause': 'was frozen',
  'broker.resume': 'was resumed',
  'broker.restart': 'was restarted',
  'broker.powerLoss': 'was powered off',
  'broker.wipe': 'was wiped',
  'broker.remove': 'was removed',
  'broker.add': 'A broker was added',
  'broker.replicate': 'Replicas were added',
  'broker.grow': 'Replicas were added',
  'fault.add': 'A fault was added',
  'fault.clear': 'A fault was healed',
  'fault.clearAll': 'The faults were healed',
  'fault.replace': 'The faults were changed',
  'fault.drop': 'A message was dropped',
  'tour.cutOff': 'A broker was cut off',
} as const satisfies Partial<Record<ClusterEndpoint, string>>;

export type BrokerActionEndpoint = keyof typeof brokerActions;

export const isBrokerAction = (endpoint: string): endpoint is BrokerActionEndpoint =>
  Object.hasOwn(brokerActions, endpoint);

export const drillEndWarning =
  'A drill of your services is running. This action ends it without a verdict, and follows once the drill has repaired its own failure.';
