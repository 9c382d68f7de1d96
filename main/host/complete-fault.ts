// Checks a fault that a program passes to `addFault()`, and adds the defaults of the command line. JavaScript callers
// have no type checker, and a malformed fault would otherwise be stored and break every later one.

import * as v from 'valibot';
import { faultSchema } from '../contract/endpoints/faults.ts';
import { defaultPeerForFault, faultKindDefinition, faultKindNames } from '../core/fault-kinds.ts';
import type { Fault, FaultOptions } from '../core/faults.ts';

/** Throws TypeError with the name of the first field that is missing or wrong. */
export function completeFault(given: FaultOptions): Fault {
  if (!faultKindNames.includes(given.kind))
    throw new TypeError(`there is no fault "${given.kind}"; valid kinds: ${faultKindNames.join(', ')}`);
  const { on, amounts } = faultKindDefinition(given.kind);
  // The parameters of an `error` fault are optional in its stored form too.
  const defaults = on === 'requests' ? [] : Object.entries(amounts).map(([name, { otherwise }]) => [name, otherwise]);
  const defined = Object.entries<unknown>(given).filter(([, value]) => value !== undefined);
  const target = { peer: defaultPeerForFault(given.kind), direction: 'both' };
  const parsed = v.safeParse(faultSchema, {
    ...target,
    brokerId: undefined,
    ...Object.fromEntries([...defaults, ...defined]),
  });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  const problem =
    issue.expected === null ? `is invalid (${issue.message})` : `must be ${issue.expected}, but is ${issue.received}`;
  throw new TypeError(`${v.getDotPath(issue)} of the fault "${given.kind}" ${problem}`);
}
