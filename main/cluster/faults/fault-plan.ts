// Validates injected faults, and works out which of them each broker must enforce. The module does no I/O.

import { findFaultParameterError, type FaultProblem } from '../../core/faults/fault-kinds.ts';
import type { ActiveFault, Fault } from '../../core/faults/faults.ts';
import {
  faultFreeLink,
  isNetworkFault,
  computeLinkCondition,
  type NetworkFault,
  matchesFaultPeer,
} from '../../core/faults/link-conditions.ts';
import { findClosestName } from '../../core/text/closest-name.ts';
import { apis } from '../../wire/protocol/api-keys.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import {
  noBrokerFaults,
  type BrokerFaults,
  type DiskFaults,
  type LinkFaults,
} from '../../runtime/faulty/broker-faults.ts';
import { findErrorCode, validateErrorResponseFault } from './error-fault.ts';

/** Returns the faults that one broker must apply, given all active faults of the cluster. */
export function faultsToApplyOnBroker(
  brokerId: number,
  faults: readonly ActiveFault[],
  brokerIds: readonly number[],
): BrokerFaults {
  return faults
    .filter(({ fault }) => fault.brokerId === brokerId)
    .reduce(withLocalFault, { ...noBrokerFaults, links: linksOf(brokerId, faults, brokerIds) });
}

/**
 * Returns the brokers that must apply the fault: its own broker and, for a network fault, the brokers at the other ends
 * of its links.
 */
export function listBrokersAffectedByFault(fault: Fault, brokerIds: readonly number[]): number[] {
  if (!isNetworkFault(fault)) return [fault.brokerId];
  return brokerIds.filter((id) => id === fault.brokerId || matchesFaultPeer(fault.peer, id));
}

/** Validates a fault independently of any cluster. Returns the problem, or null if it is valid. */
export function findFaultValidationError(fault: Fault): FaultProblem | null {
  if (fault.kind === 'error') return validateErrorResponseFault(fault) ?? findFaultParameterError(fault);
  if (fault.kind !== 'hold' || findApiByName(fault.api) !== null) return findFaultParameterError(fault);
  const names = apis.map(({ name }) => name);
  const near = findClosestName(fault.api, names);
  return {
    parameter: 'api',
    message: `Kafka has no request ${fault.api}${near === null ? '' : `; did you mean ${near}?`}`,
  };
}

/** Returns null if Kafka has no API with this name. */
export function findApiByName(name: string): Api | null {
  return apis.find((api) => api.name === name) ?? null;
}

function linksOf(brokerId: number, faults: readonly ActiveFault[], brokerIds: readonly number[]): LinkFaults[] {
  const peers = [...brokerIds.filter((id) => id !== brokerId), 'clients'] as const;
  return peers
    .map((peer) => ({
      peer,
      out: computeLinkCondition(faults, brokerId, peer),
      in: computeLinkCondition(faults, peer, brokerId),
    }))
    .filter((link) => link.out !== faultFreeLink || link.in !== faultFreeLink);
}

type LocalFault = Exclude<Fault, NetworkFault>;
type LocalFaultKind = LocalFault['kind'];
type Effect<K extends LocalFaultKind> = (
  faults: BrokerFaults,
  fault: Extract<Fault, { kind: K }>,
  active: ActiveFault,
) => BrokerFaults;

/**
 * For each kind of fault except network faults, a function that adds the fault to a broker's `BrokerFaults`. Network
 * faults are handled in link-conditions.ts.
 */
const effects: { readonly [K in LocalFaultKind]: Effect<K> } = {
  hold: (faults, { peer, clientId, message, api, sockets }, { id }) => {
    const apiKey = findApiByName(api)?.key;
    if (apiKey === undefined) return faults;
    const added = { holdId: id, peer, clientId, message, apiKey, ...(sockets && { sockets }) };
    return { ...faults, holds: [...faults.holds, added] };
  },
  error: (faults, { api, code, topic = null, clientId = null, count = null, fail }, { id, failedRequests = 0 }) => {
    const [apiKey, errorCode] = [findApiByName(api)?.key, findErrorCode(code)];
    if (apiKey === undefined || errorCode === null) return faults;
    const isCarriedOut = fail === 'response';
    const added = { faultId: id, apiKey, errorCode, topic, clientId, isCarriedOut, count, failed: failedRequests };
    return { ...faults, errors: [...faults.errors, added] };
  },
  'disk-full': (faults, { freeBytes }) =>
    withDisk(faults, { freeBytes: Math.min(faults.disk.freeBytes ?? Infinity, freeBytes) }),
  'slow-disk': (faults, { syncMs, writeMs }) =>
    withDisk(faults, {
      syncDelayMs: faults.disk.syncDelayMs + syncMs,
      writeDelayMs: faults.disk.writeDelayMs + writeMs,
    }),
  'disk-error': (faults, { operations, path }, { id }) =>
    withDisk(faults, { errors: [...faults.disk.errors, { faultId: id, operations, path }] }),
  'clock-skew': (faults, { offsetMs, rate }, { sinceMonotonicMs }) => ({
    ...faults,
    clock: [...faults.clock, { offsetMs, rate, sinceMonotonicMs }],
  }),
};

function withDisk(faults: BrokerFaults, change: Partial<DiskFaults>): BrokerFaults {
  return { ...faults, disk: { ...faults.disk, ...change } };
}

function withLocalFault(faults: BrokerFaults, active: ActiveFault): BrokerFaults {
  const { fault } = active;
  if (isNetworkFault(fault)) return faults;
  return (effects[fault.kind] as Effect<LocalFaultKind>)(faults, fault, active);
}
