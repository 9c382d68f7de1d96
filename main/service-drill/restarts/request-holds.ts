// Holds one kind of request, or its response, on all connections of some instances of a service.

import type { MessagePart } from '../../core/faults/faults.ts';
import { BrokerFaultSet, buildHoldFault } from '../../drills/program-under-test/faults/broker-fault-set.ts';
import { pause } from '../../runtime/pause.ts';
import type { ServiceDrillEnvironment } from '../service-drill-environment.ts';

const renewalMs = 50;

export class RequestHolds extends BrokerFaultSet {
  readonly #environment: ServiceDrillEnvironment;
  readonly #select: (brokerId: number) => {
    readonly sockets: ReturnType<ServiceDrillEnvironment['services']['instances']['listSockets']>;
  };

  constructor(environment: ServiceDrillEnvironment, name: string, instances: readonly number[]) {
    const { view, services } = environment;
    super({ world: { view, control: services.faults } });
    this.#environment = environment;
    this.#select = (brokerId) => ({
      sockets: instances.flatMap((instance) => services.instances.listSockets(name, instance, brokerId)),
    });
  }

  hold(api: string, message: MessagePart): Promise<void> {
    return this.addToAll((brokerId) => ({ ...buildHoldFault(brokerId, api, message), ...this.#select(brokerId) }));
  }

  /** Also holds the requests on further connections, until `isOver` returns true. */
  async keep(isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      await this.renewHolds((fault) => ({ ...fault, ...this.#select(fault.brokerId) }));
      await pause(this.#environment.clock, renewalMs);
    }
  }
}
