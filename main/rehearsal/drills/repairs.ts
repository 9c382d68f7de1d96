// What others do when whoever is on call asks for it. Each does what it says and no more: it ends the faults of its kind
// on that broker if there are any, and finds nothing to do where there are none.

import { faultKinds } from '../../core/fault-kinds.ts';
import type { Fault } from '../../contract/views.ts';
import type { RepairKind } from '../../contract/incident-views.ts';
import type { ClusterControl } from '../../cluster/supervisor/cluster-control.ts';
import type { DrillClients } from './drill-clients.ts';

export type RepairContext = {
  readonly control: ClusterControl;
  readonly clients: DrillClients;
  isThere(brokerId: number): boolean;
};

export async function carryOutRepair(
  repair: RepairKind,
  place: string,
  { control, clients, isThere }: RepairContext,
): Promise<void> {
  const brokerId = Number(place);
  switch (repair) {
    case 'restart-broker':
      if (isThere(brokerId)) await control.stop(brokerId);
      return control.start(brokerId);
    case 'network':
    case 'disk':
    case 'clock':
      for (const { id, fault } of control.listFaults()) {
        if (familyOf(fault) === repair && concerns(fault, brokerId)) await control.clearFault(id);
      }
      return;
    case 'restart-client':
      return clients.restart(place);
    case 'roll-back-client':
      clients.rollBack(place);
  }
}

function familyOf({ kind }: Fault): RepairKind {
  const { on } = faultKinds[kind];
  return on === 'link' || on === 'message' ? 'network' : on;
}

/** A link has two ends. */
function concerns(fault: Fault, brokerId: number): boolean {
  return fault.brokerId === brokerId || ('peer' in fault && fault.peer === brokerId);
}
