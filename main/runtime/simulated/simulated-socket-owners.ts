// Supplies the processes behind the connections of a simulated world. A node has a process only once a program has been
// registered for it, so the simulation's own clients are hidden, as those in Highwater's real process are.

import { pause } from '../pause.ts';
import type { Clock } from '../runtime.ts';
import type { ClientSocket, Program, SocketOwner, SocketOwners } from '../socket-owners.ts';
import type { SimulatedWorld } from './simulated-world.ts';

export class SimulatedSocketOwners {
  /** The programs by node id. A node with null is a process whose command line names nothing. */
  readonly programs = new Map<number, Program | null>();
  /** Returns how long the next lookup takes, or null if it fails. */
  planLookup: () => number | null = () => 1;
  readonly #world: SimulatedWorld;

  constructor(world: SimulatedWorld) {
    this.#world = world;
  }

  /** Returns the view of a process with this clock. */
  seenWith(clock: Clock): SocketOwners {
    return {
      find: async (sockets) => {
        const delayMs = this.planLookup();
        await pause(clock, delayMs ?? 1);
        if (delayMs === null) throw new Error('the simulated lookup failed');
        return sockets.map((socket) => Promise.resolve(this.#findOwner(socket)));
      },
      isRunning: ({ pid }) => this.#world.isAlive(pid),
    };
  }

  #findOwner({ clientPort, serverPort }: ClientSocket): SocketOwner {
    const pid = this.#world.network.findNodeOfSocket(clientPort, serverPort);
    if (pid === undefined) return { kind: 'missing' };
    const program = this.programs.get(pid);
    return program === undefined ? { kind: 'hidden' } : { kind: 'process', pid, startTime: '', program };
  }
}
