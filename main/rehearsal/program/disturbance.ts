// Injects one fault into a program: waits until any broker intercepts the chosen request, and then kills or freezes a
// process, or drops or delays the message. Afterwards the program and all brokers are running.

import type { ProbeMoment } from '../../contract/probe-views.ts';
import type { ActiveFault } from '../../core/faults.ts';
import type { ProgramUnderTest } from './program-under-test.ts';

/** How long to wait for the chosen request. It is long enough for a program that commits every 5 s, as many do. */
const reachMsMax = 12_000;
const holdMsMax = 60_000;
const lateMs = 3000;
/** How long Produce requests are dropped. This is longer than the 10 s after which kafkajs abandons a write. */
const refusedMs = 12_000;

/**
 * Returns the wall-clock time at which the request was caught, or null if the program never sent it. `isAtStart` means
 * that the request is sent only at startup.
 */
export async function injectDisturbance(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  isAtStart: boolean,
): Promise<number | null> {
  const caught = await catchMessage(program, moment, isAtStart);
  if (caught?.held === undefined) return null;
  await act(program, moment, caught);
  return caught.held.sinceWallMs;
}

async function act(program: ProgramUnderTest, { disturbance, when }: ProbeMoment, caught: ActiveFault): Promise<void> {
  const { control } = program.world;
  const { brokerId } = caught.fault;
  switch (disturbance) {
    case 'kill':
      await program.instances.kill();
      // If a request is being held, drop it. The broker would otherwise still process it after the program was killed.
      await (when === 'before' ? control.dropMessage(caught.id) : control.clearFault(caught.id));
      await program.endSessions();
      return program.instances.start();
    case 'drop':
      return control.dropMessage(caught.id);
    case 'late':
      await pollFor(program, lateMs);
      return control.clearFault(caught.id);
    case 'refuse':
      return refuse(program, caught);
    case 'broker':
      await control.kill(brokerId);
      await program.recover(0);
      return control.start(brokerId);
    case 'freeze':
      if (!program.instances.freeze()) return control.clearFault(caught.id);
      await control.clearFault(caught.id);
      await program.endSessions();
      program.instances.start();
      await program.recover(0);
      return program.instances.thaw();
    case 'join':
      program.instances.start();
      return control.clearFault(caught.id);
  }
}

async function pollFor(program: ProgramUnderTest, ms: number): Promise<void> {
  const { clock } = program.world.runtime;
  const untilMs = clock.monotonicMs() + ms;
  while (clock.monotonicMs() < untilMs) await program.poll();
}

/** Drops this write and all further ones, including retries, for `refusedMs`. */
async function refuse(program: ProgramUnderTest, first: ActiveFault): Promise<void> {
  const { control, view, runtime } = program.world;
  const { fault } = first;
  await control.dropMessage(first.id);
  const armed = new Set<string>();
  const arm = async (brokerId: number): Promise<void> => {
    armed.add((await control.addFault({ ...fault, brokerId })).id);
  };
  await Promise.all(view().brokers.map(({ id }) => arm(id)));
  const untilMs = runtime.clock.monotonicMs() + refusedMs;
  while (runtime.clock.monotonicMs() < untilMs) {
    const caught = control.listFaults().filter(({ id, held }) => armed.has(id) && held !== undefined);
    for (const each of caught) {
      await control.dropMessage(each.id);
      await arm(each.fault.brokerId);
    }
    await program.poll();
  }
  await Promise.all(
    control
      .listFaults()
      .filter(({ id }) => armed.has(id))
      .map(({ id, held }) => (held === undefined ? control.clearFault(id) : control.dropMessage(id))),
  );
}

/** Holds the next matching client request or response on any broker. Returns null on timeout. */
async function catchMessage(
  program: ProgramUnderTest,
  { api, when }: ProbeMoment,
  isAtStart: boolean,
): Promise<ActiveFault | null> {
  const { control, view, runtime } = program.world;
  const message = when === 'before' ? 'request' : 'answer';
  const arm = (brokerId: number): Promise<ActiveFault> =>
    control.addFault({ kind: 'hold', brokerId, peer: 'clients', clientId: null, api, message, forMs: holdMsMax });
  const brokers = view().brokers.filter(({ process }) => process === 'running');
  if (isAtStart) {
    // Kill the program while it is idle, so that the trial tests only the startup request.
    await program.drain();
    await program.instances.kill();
    await program.endSessions();
  }
  const armed = new Set((await Promise.all(brokers.map(({ id }) => arm(id)))).map(({ id }) => id));
  if (isAtStart) {
    program.feed.flow();
    program.instances.start();
  }
  const deadlineMs = runtime.clock.monotonicMs() + reachMsMax;
  let caught: ActiveFault | null = null;
  while (caught === null && runtime.clock.monotonicMs() < deadlineMs) {
    caught = control.listFaults().find(({ id, held }) => armed.has(id) && held !== undefined) ?? null;
    if (caught === null) await program.poll();
  }
  const others = control.listFaults().filter(({ id }) => armed.has(id) && id !== caught?.id);
  await Promise.all(others.map(({ id }) => control.clearFault(id)));
  return caught;
}
