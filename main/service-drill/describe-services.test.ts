import { expect, test } from 'vitest';
import type { DeclaredService } from '../contract/declared-services.ts';
import { buildDrill } from './common/drills.test-kit.ts';
import { findDoubt } from './common/reasons.ts';
import { judgeService } from './common/service-verdict.ts';
import { describeService, selectServices, withAbsent } from './describe-services.ts';
import { WatchedService } from './watched-service.ts';

test('a drill lists every declared service except the traffic, and waits only for one that has just started', () => {
  const watched = ['orders', 'load'].map((name, id) => new WatchedService(id, name, 0));
  for (const service of watched) service.writtenTopics.add('orders');
  const starts = { orders: 0, load: 0, starting: 90_000, web: 0, crashed: null };
  const declared = Object.entries(starts).map(([name, startedWallMs]) => ({
    name,
    startedWallMs,
    isTraffic: name === 'load',
  }));
  const criteria = { names: [], maxWaitMs: null, isStrict: false, unchecked: [], traffic: ['load'] };
  const present = selectServices(watched, criteria).map((each) => describeService(each, {}));
  expect(withAbsent(present, [], declared as DeclaredService[], 100_000)).toMatchObject([
    { name: 'orders', presence: 'present' },
    { name: 'starting', presence: 'absent', isStarting: true },
    expect.not.objectContaining({ isStarting: true }),
    { name: 'crashed', presence: 'absent', isStopped: true },
  ]);
});

test('a container without its own address is undecided if it may be a client without a process', () => {
  const declared = [{ name: 'legacy', startedWallMs: 0, container: { progress: null, lacksAddress: true } }];
  const judge = (others: readonly WatchedService[]) => {
    const services = withAbsent(
      others.map((each) => describeService(each, {})),
      [],
      declared as DeclaredService[],
      100_000,
    );
    const drill = { ...buildDrill([]), services };
    return services.slice(-1).map((each) => [judgeService(drill, each), findDoubt(drill, each)?.step]);
  };
  expect(judge([])).toEqual([['notTested', undefined]]);
  expect(judge([new WatchedService(0, 'rdkafka', 0)])).toEqual([['undecided', expect.stringContaining('{bootstrap}')]]);
});
