// Adds and clears the fixture cluster's faults. They are only listed and have no effect on its traffic.

import type { Fault } from '../../main/contract/views.ts';
import { FixtureRequestError, type FixtureClusterState } from './fixture-world.ts';

export function handleFixtureFaultRequest(
  world: FixtureClusterState,
  endpoint: string,
  input: Record<string, unknown>,
): unknown {
  if (endpoint === 'fault.replace') {
    for (const faultId of input['clear'] as string[]) handleFixtureFaultRequest(world, 'fault.clear', { faultId });
    for (const fault of input['add'] as Fault[]) handleFixtureFaultRequest(world, 'fault.add', { fault });
    return null;
  }
  if (endpoint === 'fault.add') {
    const fault = input['fault'] as Fault;
    const active = {
      id: `fault-${world.faultCount + 1}`,
      fault,
      sinceWallMs: world.wallMs(),
      sinceMonotonicMs: world.nowMs,
    };
    world.faultCount += 1;
    world.faults = [...world.faults, active];
    world.record('supervisor', { kind: 'fault.added', faultId: active.id, fault }, 'request: fault.add');
    return active;
  }
  const clearedFaults = world.faults.filter((each) => endpoint === 'fault.clearAll' || each.id === input['faultId']);
  if (endpoint === 'fault.clear' && clearedFaults.length === 0)
    throw new FixtureRequestError({ code: 'UNKNOWN_FAULT', message: 'There is no such fault.', advice: null });
  world.faults = world.faults.filter((each) => !clearedFaults.includes(each));
  for (const { id, fault } of clearedFaults)
    world.record('supervisor', { kind: 'fault.cleared', faultId: id, fault }, 'request: fault.clear');
  return endpoint === 'fault.clear' ? null : { cleared: clearedFaults.length };
}
