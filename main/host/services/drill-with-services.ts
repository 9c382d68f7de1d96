// Starts the accepted services that a drill needs, and stops them again when it has ended.

import type { InputOf, OutputOf } from '../../contract/contract.ts';
import { isServiceActive, type DeclaredService } from '../../contract/declared-services.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { PushDispatcher } from '../../contract/pushes.ts';
import type { ServiceDrillPlan } from '../../contract/service-drill.ts';
import type { DeclaredServiceView } from '../../contract/service-views.ts';
import { errorMessage } from '../../core/error-message.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { describeTrafficWait, mayStartTraffic, trafficTimeoutNote, type JudgedService } from './judge-traffic.ts';
import { listBrokerRefusals, listExternal, requireIsolation, type ServiceAddress } from './require-isolation.ts';
import type { ServiceManager } from './service-manager.ts';

export type DrillHandlers = Pick<EndpointHandlers, 'serviceDrill.plan' | 'serviceDrill.start'>;

type DrillSetting = {
  readonly manager: ServiceManager;
  readonly pushes: PushDispatcher;
  readonly clock: Clock;
  /** Returns what the brokers have seen of each declared service. */
  readonly listObserved: () => readonly Omit<DeclaredServiceView, 'bootstrap' | 'processIds'>[];
};

const trafficPollMs = 200;

/**
 * Returns the traffic and the named services, as far as they are not running. Without names, the other services are
 * included only if none of them runs, because the user has otherwise chosen which ones to drill.
 */
function selectForDrill(services: readonly DeclaredService[], names: readonly string[]): string[] {
  const startsAll = names.length === 0 && !services.some((each) => !each.isTraffic && isServiceActive(each));
  return services
    .filter((each) => !isServiceActive(each) && (each.isTraffic || startsAll || names.includes(each.name)))
    .map(({ name }) => name);
}

/** Covers every service that would run during the drill, because each of them meets the failures. */
function findAddresses(manager: ServiceManager, needed: readonly string[]): Promise<ServiceAddress[]> {
  const active = manager.list().flatMap((each) => (isServiceActive(each) ? each.name : []));
  const names = [...active, ...needed.filter((name) => manager.isAccepted(name))];
  return manager.findInherited(manager.definitions.filter(({ name }) => names.includes(name)));
}

/** Adds to a plan what the drill would start and reach, because its confirmation must list that. */
export async function planWithServices(manager: ServiceManager, plan: ServiceDrillPlan): Promise<ServiceDrillPlan> {
  const needed = selectForDrill(manager.list(), plan.drill.criteria.names);
  const accepted = needed.filter((name) => manager.isAccepted(name));
  const found = await findAddresses(manager, needed);
  const external = listExternal(found);
  // A drill runs the services as they were last applied, so an edit of the file alone changes nothing.
  const refusals = listBrokerRefusals(found).map(
    (each) =>
      `${each.replace(/\.?$/, '.')} After you edit the file, choose Apply in the app, or start the cluster again.`,
  );
  return {
    ...plan,
    obstacles: [...plan.obstacles, ...refusals],
    readers: [...(plan.readers ?? []), ...accepted.filter((name) => !plan.drill.criteria.traffic?.includes(name))],
    stopped: { accepted, unaccepted: needed.filter((name) => !accepted.includes(name)) },
    ...(external.length > 0 && { external }),
  };
}

function listJudged({ manager, listObserved }: DrillSetting, names: readonly string[]): JudgedService[] {
  const observed = listObserved();
  return manager
    .list()
    .filter(
      ({ name, isTraffic, state }) => !isTraffic && state !== 'stopped' && (names.length === 0 || names.includes(name)),
    )
    .map((service) => {
      const {
        hasConnected = false,
        groupIds = [],
        readTopics = [],
      } = observed.find(({ name }) => name === service.name) ?? {};
      const isReader = groupIds.length + readTopics.length > 0;
      return { hasConnected, isReader, isActive: isServiceActive(service) };
    });
}

/** Resolves with false if the drill has ended first. */
async function waitForReader(
  setting: DrillSetting,
  { names, traffic }: Record<'names' | 'traffic', readonly string[]>,
  ended: AbortSignal,
): Promise<boolean> {
  const { clock, manager } = setting;
  const startMs = clock.monotonicMs();
  const active = manager.list().flatMap((each) => (isServiceActive(each) ? each.name : []));
  const dotEnvBrokers = manager.listDotEnvBrokers([...active, ...traffic]);
  let lastNote = '';
  const note = (text: string): void => {
    if (text !== lastNote) for (const name of traffic) manager.note(name, text);
    lastNote = text;
  };
  for (; !ended.aborted; await pause(clock, trafficPollMs)) {
    const judged = listJudged(setting, names);
    if (mayStartTraffic(judged, clock.monotonicMs() - startMs, dotEnvBrokers)) {
      if (!mayStartTraffic(judged, 0, dotEnvBrokers)) note(trafficTimeoutNote);
      return true;
    }
    note(describeTrafficWait(judged, dotEnvBrokers));
  }
  return false;
}

export async function runDrillWithServices(
  setting: DrillSetting,
  input: InputOf<'serviceDrill.start'>,
  { 'serviceDrill.plan': plan, 'serviceDrill.start': start }: DrillHandlers,
): Promise<OutputOf<'serviceDrill.start'>> {
  const { manager, pushes } = setting;
  const { drill: planned, obstacles } = await plan(input);
  // A drill that is refused must not start anything.
  if (obstacles.length > 0) return start(input);
  const { names } = planned.criteria;
  const needed = selectForDrill(manager.list(), names);
  requireIsolation(await findAddresses(manager, needed), { allowsExternal: input.allowsExternal === true });
  const traffic = manager
    .list()
    .flatMap(({ name, isTraffic }) => (isTraffic && needed.includes(name) && manager.isAccepted(name) ? name : []));
  const started = await manager.startAccepted(needed.filter((name) => !traffic.includes(name)));
  if (started.length + traffic.length === 0) return start(input);
  const ended = new AbortController();
  const end = (): Promise<void> => {
    ended.abort();
    unsubscribe();
    // Applying the project file may have removed a service in the meantime.
    return manager.stop(manager.list().flatMap(({ name }) => (started.includes(name) ? name : [])));
  };
  const startTraffic = async (): Promise<void> => {
    if (!(await waitForReader(setting, { names, traffic }, ended.signal))) return;
    // Traffic that the user has started in the meantime outlives the drill.
    const idle = selectForDrill(manager.list(), names).filter((name) => traffic.includes(name));
    started.push(...idle);
    await manager.startAccepted(idle);
  };
  // Only one drill of services runs at a time, and the start of a second one is refused.
  const unsubscribe = pushes.subscribe('serviceDrill.progress', ({ drill }) => drill.phase === 'over' && void end());
  try {
    const drill = await start(input);
    if (traffic.length > 0)
      startTraffic().catch((error: unknown) => {
        for (const name of traffic) manager.note(name, `Not started: ${errorMessage(error)}.`);
      });
    return drill;
  } catch (error) {
    await end();
    throw error;
  }
}
