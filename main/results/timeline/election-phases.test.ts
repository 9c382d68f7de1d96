import { expect, it } from 'vitest';
import type { ElectionRecord, ClientOutage } from '../../contract/drill-views.ts';
import { measureElection } from './election-durations.ts';
import { findLongestElectionOutage } from './election-phases.ts';

const quorum: ElectionRecord = {
  of: 'quorum',
  epoch: 2,
  leader: 1,
  previousLeader: null,
  isUnclean: false,
  faultAtMs: 1141,
  decidedAtMs: 1756,
  detectionMs: 505,
  voteMs: 110,
  metadataMs: 58,
  discoveryMs: null,
  totalMs: 673,
};
const partition: ElectionRecord = {
  of: 'payments-0',
  epoch: 1,
  leader: 1,
  previousLeader: 3,
  isUnclean: false,
  trigger: 'sessionTimeout',
  faultAtMs: 1141,
  decidedAtMs: 2838,
  detectionMs: 1697,
  voteMs: null,
  metadataMs: 20,
  discoveryMs: 930,
  refusedMs: null,
  totalMs: 2647,
};
const wait: ClientOutage = { client: 'checkout', kind: 'writes', partition: 'payments-0', fromMs: 1142, toMs: 4788 };

it('splits the longest write outage into phases, including those of a controller election', () => {
  const outage = findLongestElectionOutage({ elections: [quorum, partition], gaps: [{ ...wait, toMs: 1500 }, wait] });
  expect(outage?.title).toBe('The longest wait, for writes to payments-0');
  expect(outage?.phases.map(({ name, ms, setting }) => [name, ms, setting])).toEqual([
    ['Noticing the lost controller', 505, 'controller.quorum.fetch.timeout.ms'],
    ['Electing a controller', 110, null],
    ['Noticing the lost broker', 1082, 'broker.session.timeout.ms'],
    ['Informing the new leader', 20, null],
    ['Finding the new leader', 930, null],
    ['Sending the backlog', 1000, null],
  ]);
  expect(outage?.ms).toBe(wait.toMs - 1141);
});

it.each([
  ['controlledShutdown', 'Starting the shutdown'],
  ['logDirectoryFailure', 'Noticing the failed disk'],
  ['other', 'Electing a leader'],
] as const)('does not blame the session timeout for an election whose trigger is %s', (trigger, name) => {
  const outage = findLongestElectionOutage({ elections: [{ ...partition, trigger }], gaps: [] });
  expect(outage?.phases[0]).toMatchObject({ name, ms: 1697, setting: null });
});

it('does not blame the fetch timeout for a quorum election after a resignation', () => {
  const outage = findLongestElectionOutage({ elections: [{ ...quorum, isAfterResignation: true }], gaps: [] });
  expect(outage?.phases[0]).toMatchObject({ name: 'Learning of the resignation', ms: 505, setting: null });
});

it('if an outage starts 200 ms before the fault, its first phase is "before the fault" and lasts 200 ms', () => {
  const outage = findLongestElectionOutage({ elections: [partition], gaps: [{ ...wait, fromMs: 941 }] });
  expect(outage?.phases[0]).toMatchObject({ name: 'Waiting before the fault', ms: 200 });
  expect(outage?.ms).toBe(wait.toMs - 941);
});

it('findLongestElectionOutage falls back to the slowest election if the longest write outage is unrelated to an election', () => {
  const elsewhere = { ...wait, partition: 'payments-1' };
  expect(findLongestElectionOutage({ elections: [partition], gaps: [elsewhere] })).toMatchObject({
    title: 'From the fault to the first write at the new leader of payments-0',
    ms: 2647,
  });
  expect(findLongestElectionOutage({ elections: [quorum], gaps: [] })).toMatchObject({
    title: 'From the fault to a new active controller',
    ms: 673,
  });
  expect(findLongestElectionOutage({ elections: [], gaps: [wait] })).toBeNull();
});

it('does not blame the fetch timeout for the time before the controller failed', () => {
  const later = { ...quorum, faultAtMs: 1541, detectionMs: 105 };
  const phases = findLongestElectionOutage({ elections: [later, partition], gaps: [wait] })?.phases ?? [];
  expect(phases.slice(0, 2).map(({ ms, setting }) => [ms, setting])).toEqual([
    [400, null],
    [105, 'controller.quorum.fetch.timeout.ms'],
  ]);
});

it('leaves the wait for a repair out of the phases of an election', () => {
  const waits = [{ fromMs: 1200, toMs: 2200, reason: 'noQuorum' }] as const;
  expect(measureElection({ ...partition, waits })).toMatchObject({ detectionMs: 697, repairMs: 1000, metadataMs: 20 });
  expect(measureElection(partition)).toMatchObject({ detectionMs: 1697, repairMs: null });
});
