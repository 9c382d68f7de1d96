// Makes the brokers hold back a request from the user's program, or the response to it, so that a fault can be injected
// at that point.

import type { ProbeMoment } from '../../../contract/probe-views.ts';
import type { ActiveFault, Fault } from '../../../core/faults/faults.ts';
import type { Condition } from '../program-context.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';
import { buildHoldFault, type BrokerFaultSet } from './broker-fault-set.ts';
import { followsAppend } from './survivable-errors.ts';

/**
 * Adds a fault to every running broker. The fault targets one of the program's requests. Set `isAtStart` to target a
 * request that the program sends at startup. This function then kills the program, adds the faults and starts the
 * program again.
 */
export async function addRequestFaults(
  program: ProgramUnderTest,
  faults: BrokerFaultSet,
  isAtStart: boolean,
  faultFor: (brokerId: number) => Fault,
): Promise<void> {
  if (!isAtStart) return faults.addToAll(faultFor);
  // Let the program finish its backlog first, so that the kill does not interrupt its processing.
  await program.drain();
  await program.kill();
  await faults.addToAll(faultFor);
  program.feed.startProducing();
  program.instances.start();
}

/**
 * Holds the tested program's next `api` request, or the response to it, by adding a `hold` fault to every running
 * broker. Returns the fault that caught the message, or null if no message arrived.
 *
 * The faults are also added to `holds`, and the caller must end them.
 *
 * Set `isAtStart` if the program sends the request only at startup. The program is then restarted to trigger the
 * request.
 */
export async function holdNextMessage(
  program: ProgramUnderTest,
  holds: BrokerFaultSet,
  { disturbance, api, when }: ProbeMoment,
  isAtStart: boolean,
): Promise<ActiveFault | null> {
  const message = when === 'before' ? 'request' : 'answer';
  await addRequestFaults(program, holds, isAtStart, (brokerId) => buildHoldFault(brokerId, api, message));
  let isOver = false;
  if (disturbance === 'kill' && when === 'after')
    void holds
      .untilCaught(program.world.runtime.clock, () => isOver)
      .then(() => (isOver ? undefined : program.instances.kill()));
  try {
    await awaitRequest(program, () => holds.caught !== null, isAtStart);
  } finally {
    isOver = true;
  }
  return holds.caught;
}

/**
 * Waits until the tested program has connected to a broker, and then until `hasArrived` returns true. Returns false on
 * timeout. With `isAtStart`, it also returns false once the restarted program is processing records.
 */
export async function awaitRequest(
  program: ProgramUnderTest,
  hasArrived: () => boolean,
  isAtStart: boolean,
): Promise<boolean> {
  const { startMs, reachMs } = program.timeouts;
  const isOver = (): boolean => hasArrived() || (isAtStart && program.handlesAllSince(program.instances.startedMs));
  await program.pollUntil(() => isOver() || program.isConnected, startMs);
  await program.pollUntil(isOver, reachMs + program.timings.startMs);
  return hasArrived();
}

/** Holds the program's writes for `holdMs`, including its retries on new connections, or until it exits or `isOver`. */
export async function keepHolding(
  program: ProgramUnderTest,
  holds: BrokerFaultSet,
  holdMs: number,
  isOver: Condition = () => false,
): Promise<void> {
  const { ended } = program.instances;
  await program.pollUntil(async () => {
    await holds.renewHolds();
    return program.instances.ended > ended || isOver();
  }, holdMs);
}

export function buildErrorFault(brokerId: number, api: string, code: string): Fault {
  return { kind: 'error', brokerId, api, code, count: 1, fail: followsAppend(api, code) ? 'response' : 'request' };
}
