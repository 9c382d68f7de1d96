// Disturbs a program's recovery: after a first fault, it fails the program's next request to one API.

import { hasTrait } from '../../../contract/moment-kinds.ts';
import type { ProbeMoment, RecoveryFault } from '../../../contract/probe-views.ts';
import { pause } from '../../../runtime/pause.ts';
import { BrokerFaultSet, buildHoldFault } from './broker-fault-set.ts';
import { buildErrorFault } from './held-requests.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';
import { followsRemoval } from './survivable-errors.ts';

const pollIntervalMs = 10;

export class SecondFault {
  /** Whether a request has met the fault. */
  hasHit = false;
  readonly #program: ProgramUnderTest;
  readonly #first: ProbeMoment;
  readonly #fault: RecoveryFault;
  readonly #faults: BrokerFaultSet;
  #isOver = false;
  #watching: Promise<void> = Promise.resolve();

  constructor(program: ProgramUnderTest, first: ProbeMoment, fault: RecoveryFault) {
    this.#program = program;
    this.#first = first;
    this.#fault = fault;
    this.#faults = new BrokerFaultSet(program);
  }

  /** Call this while broker `brokerId` holds the message for the first fault, so that no reaction is missed. */
  async arm(brokerId: number): Promise<void> {
    const { api, code } = this.#fault;
    const build = (id: number) =>
      code === undefined ? buildHoldFault(id, api, 'answer') : buildErrorFault(id, api, code);
    if (api !== this.#first.api) await this.#faults.addToAll(build);
    // The retry goes to the same broker, unless that broker loses its role. Other requests must not use up the fault.
    else if (hasTrait(this.#first.disturbance, 'movesRole')) await this.#faults.addToAll(build, brokerId);
    else await this.#faults.add(build(brokerId));
    this.#watching = this.#watch();
    // `end` reports a failure.
    this.#watching.catch(() => undefined);
  }

  /** Removes the fault if no request has met it. */
  async end(): Promise<void> {
    this.#isOver = true;
    await this.#watching;
  }

  async #watch(): Promise<void> {
    const faults = this.#faults;
    const hasHit = (): boolean => faults.hasEnded || faults.active.some(({ held }) => held !== undefined);
    while (!hasHit() && !this.#isOver) await pause(this.#program.world.runtime.clock, pollIntervalMs);
    this.hasHit = hasHit();
    await faults.end('drop');
    if (this.hasHit && followsRemoval(this.#fault.code ?? '')) await this.#program.endSessions();
  }
}
