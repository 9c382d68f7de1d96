// Adds faults to the brokers and ends them together. The probe and the drill of services aim their kills with it.

import type { ClusterView } from '../../../contract/views.ts';
import type { ActiveFault, Fault, MessageHold, MessagePart } from '../../../core/faults/faults.ts';
import { pause } from '../../../runtime/pause.ts';
import type { Clock } from '../../../runtime/runtime.ts';

export type FaultWorld = {
  readonly view: () => Pick<ClusterView, 'brokers'>;
  readonly control: {
    addFault(fault: Fault): Promise<ActiveFault>;
    listFaults(): readonly ActiveFault[];
    clearFault(faultId: string): Promise<unknown>;
    dropMessage(faultId: string): Promise<unknown>;
  };
};

/**
 * The time after which the supervisor releases a held message. This is only a safety net, because the test releases the
 * message explicitly. It is long so that it does not expire while a slow program is starting.
 */
const holdMsMax = 600_000;
const pollIntervalMs = 3;

/**
 * A group of injected faults that are ended together. Typically the same fault is added to every running broker,
 * because the tested program may send a request to any of them.
 */
export class BrokerFaultSet {
  readonly #world: FaultWorld;
  readonly #ids = new Set<string>();
  readonly #renewedIds = new Set<string>();

  constructor({ world }: { readonly world: FaultWorld }) {
    this.#world = world;
  }

  async addToAll(faultFor: (brokerId: number) => Fault, exceptId: number | null = null): Promise<void> {
    const brokers = this.#world.view().brokers.filter(({ id, process }) => process === 'running' && id !== exceptId);
    await Promise.all(brokers.map(({ id }) => this.add(faultFor(id))));
  }

  async add(fault: Fault): Promise<void> {
    this.#ids.add((await this.#world.control.addFault(fault)).id);
  }

  get active(): readonly ActiveFault[] {
    return this.#world.control.listFaults().filter(({ id }) => this.#ids.has(id));
  }

  /** A fault that has caught its message, or null if none has. */
  get caught(): ActiveFault | null {
    return this.active.find(({ held }) => held !== undefined) ?? null;
  }

  /** Follows each hold that has caught a message with another, so that a retry on a new connection is held too. */
  async renewHolds(renew = (fault: Fault): Fault => fault): Promise<void> {
    for (const { id, fault, held } of this.active) {
      if (held === undefined || this.#renewedIds.has(id)) continue;
      this.#renewedIds.add(id);
      await this.add(renew(fault));
    }
  }

  /**
   * Resolves within milliseconds of the first catch, or as soon as `isOver` returns true. A later kill would let a
   * program that commits before it writes finish that write, which hides its defect.
   */
  async untilCaught(clock: Clock, isOver: () => boolean): Promise<void> {
    while (this.caught === null && !isOver()) await pause(clock, pollIntervalMs);
  }

  /**
   * Whether any of the faults is no longer active. For example, an error fault ends once it has failed the configured
   * number of requests.
   */
  get hasEnded(): boolean {
    return this.active.length < this.#ids.size;
  }

  /**
   * Clears every fault in this set except `keptId`. If a fault has intercepted a request or response, `messages`
   * decides whether that message is delivered or dropped.
   */
  async end(messages: 'deliver' | 'drop', keptId: string | null = null): Promise<void> {
    const { control } = this.#world;
    const endOne = async ({ id, held }: ActiveFault): Promise<void> => {
      try {
        await (messages === 'drop' && held !== undefined ? control.dropMessage(id) : control.clearFault(id));
      } catch (error) {
        // Ignore the error if the fault has ended by itself in the meantime.
        if (this.active.some((each) => each.id === id)) throw error;
      }
    };
    await Promise.all(this.active.filter(({ id }) => id !== keptId).map(endOne));
  }
}

export function buildHoldFault(brokerId: number, api: string, message: MessagePart): MessageHold {
  return { kind: 'hold', brokerId, peer: 'clients', clientId: null, api, message, forMs: holdMsMax };
}
