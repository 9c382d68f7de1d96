// Gives every declared service a card, with the state of its processes and the topics that it is known to use.

import { missingAddressNote, type DeclaredService } from '../../../../main/contract/declared-services.ts';
import type { DeclaredServiceView, ServiceView } from '../../../../main/contract/service-views.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import {
  countInstances,
  describeExit,
  findMainGroup,
  hasLostInstance,
  isCrashing,
} from '../../../state/declared-troubles.ts';
import { capitalize, formatCount, plural } from '../../../text/format.ts';
import type { ClientState } from '../../stage/model/stage-state.ts';
import { type MapClient, type MapLink, toPlainState } from './map-nodes.ts';

/** Returns the observed services, and the declared ones with their remembered groups and topics. */
export function listServiceViews({ facts }: ClusterModel): readonly ServiceView[] {
  const { services = [], declaredServices = [] } = facts;
  const declared = declaredServices.map(({ name, processIds, groupIds, writtenTopics, readTopics }): ServiceView => ({
    program: null,
    clients: [],
    exitedMs: processIds.length > 0 ? null : facts.monotonicMs,
    processIds,
    ...services.find((each) => each.name === name),
    name,
    groupIds,
    writtenTopics,
    readTopics,
    isDeclared: true,
  }));
  return [...declared, ...services.filter(({ name }) => !declared.some((each) => each.name === name))];
}

/** `service` is undefined until the states have been loaded. */
export function showDeclaration(
  card: MapClient,
  view: DeclaredServiceView,
  service: DeclaredService | undefined,
  cluster: ClusterModel,
): MapClient {
  const rememberedWrites = view.writtenTopics
    .filter(
      (topic) => cluster.partitions.has(topic) && !card.links.some((link) => link.isWrite && link.topic === topic),
    )
    .map((topic): MapLink => {
      const id = `${topic} written by ${card.id}`;
      return { id, isWrite: true, topic, perSecond: 0, figures: 'no recent write seen', problem: null };
    });
  const links = [...card.links, ...rememberedWrites];
  if (service === undefined)
    return { ...card, links, state: toPlainState(view.processIds.length > 0 ? 'Running' : 'Not running') };
  const ownState = findState(service, view, card, cluster);
  const instances = service.instances > 1 ? `${plural(service.instances, 'instance')} · ` : '';
  const showsAddress = ownState?.word === notConnected.word && service.container?.lacksAddress !== true;
  return {
    ...card,
    links,
    declared: service,
    state: ownState ?? card.state,
    // The loss of records outlasts a process. Any other problem of a service that is not running follows from that.
    problem: ownState === null || hasLostInstance(service) || card.problem?.tone === 'lost' ? card.problem : null,
    detail: showsAddress ? view.bootstrap.replace(/,.*/, '') : `${instances}${service.command}`,
  };
}

const notConnected = toPlainState('Has not connected');
const stateTexts = { stopped: 'Stopped', starting: 'Starting', stopping: 'Stopping', finished: 'Finished' } as const;

/** Returns null if the service is running and connected, so that its traffic decides its state. */
function findState(
  service: DeclaredService,
  view: DeclaredServiceView,
  card: MapClient,
  cluster: ClusterModel,
): ClientState | null {
  const { state, crashes, lastExit, isTraffic } = service;
  const group = findMainGroup(service.name, cluster);
  const lag = group?.totalLag ? ` · lag ${group.uncommittedPartitions ? '≥ ' : ''}${formatCount(group.totalLag)}` : '';
  const tip = service.problem ?? undefined;
  if (state === 'failed')
    return { tone: 'lost', word: state, text: lastExit === null ? 'Cannot start' : `Failed${lag}`, tip };
  if (state === 'crash-loop') return { tone: 'lost', word: state, text: `Crash loop${lag}`, tip };
  if (hasLostInstance(service))
    return { tone: 'degraded', word: 'incomplete', text: `Runs ${countInstances(service)}`, tip };
  if (state === 'restarting' || isCrashing(service, cluster.facts.wallMs)) {
    const exits = crashes > 1 || lastExit === null ? `Exited ${plural(crashes, 'time')}` : describeExit(lastExit);
    return { tone: 'degraded', word: 'crashing', text: `${capitalize(exits)}${lag}` };
  }
  // A program that the user has started on the service's address, as in a debugger, has a state of its own.
  if (state === 'stopped' && view.processIds.length === 0 && card.service?.exitedMs === null) return null;
  if (state === 'stopped' && isTraffic) return toPlainState('Runs during a drill');
  if (service.container?.progress) return toPlainState(service.container.progress);
  if (state !== 'running') return toPlainState(`${stateTexts[state]}${lag}`);
  if (!view.hasConnected)
    return service.container?.lacksAddress === true ? { ...notConnected, tip: missingAddressNote } : notConnected;
  const hasWork = cluster.facts.services?.some(({ name }) => name === service.name) === true;
  return hasWork ? null : toPlainState('Connected');
}
