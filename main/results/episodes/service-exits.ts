// Records the ends of the services' processes, so that a result can name a service that its failure ended. No clock is read.

import type { ServiceView } from '../../contract/service-views.ts';
import { recentMs } from '../../core/clients/pauses.ts';

type Process = { readonly service: string; readonly sinceMs: number };
type Exit = Process & { readonly atMs: number };

export type ServiceExit = {
  readonly service: string;
  readonly count: number;
  readonly lastMs: number;
  /** Whether the service has no running process. */
  readonly isGone: boolean;
};

const exitsMax = 1000;

export class ServiceExits {
  #running: ReadonlyMap<number, Process> = new Map();
  #exits: readonly Exit[] = [];

  /** Takes the services whenever they change. A process is followed by its id, because its service can be renamed. */
  observe(services: readonly ServiceView[], nowMs: number): void {
    const running = new Map<number, Process>();
    for (const { name, processIds } of services)
      for (const id of processIds) running.set(id, { service: name, sinceMs: this.#running.get(id)?.sinceMs ?? nowMs });
    const exitedMs = new Map(services.map((each) => [each.name, each.exitedMs]));
    const exits = [...this.#running]
      .filter(([id, { service }]) => !running.has(id) && exitedMs.has(service))
      .map(([, process]) => ({ ...process, atMs: exitedMs.get(process.service) ?? nowMs }));
    this.#exits = [...this.#exits, ...exits].slice(-exitsMax);
    this.#running = running;
  }

  /**
   * Returns the exits between two times, of the services that had been running for a while before the first. A command
   * that started later has probably just finished its work.
   */
  find(fromMs: number, untilMs: number, services: readonly ServiceView[] = []): readonly ServiceExit[] {
    const exits = this.#exits.filter(({ atMs }) => atMs >= fromMs && atMs <= untilMs);
    return [...Map.groupBy(exits, ({ service }) => service)]
      .filter(([, own]) => own.some(({ sinceMs }) => sinceMs <= fromMs - recentMs))
      .map(([service, own]) => ({
        service,
        count: own.length,
        lastMs: Math.max(...own.map(({ atMs }) => atMs)),
        isGone: !services.some(({ name, processIds }) => name === service && processIds.length > 0),
      }));
  }
}
