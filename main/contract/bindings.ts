// Declares what each change is bound to: the facts of its preview that a request can carry (see `previewed.ts`).

import type { ChangingEndpoint } from './changes.ts';
import type { Previewed, PreviewedFact } from './previewed.ts';

/** `copy.readSelected` changes nothing, but its records are written to another cluster, which cannot check them. */
type BoundEndpoint = ChangingEndpoint | 'copy.readSelected';

/** Every change is bound to `clusterId`, and to the facts listed here. A new endpoint needs an entry. */
export const bindings = {
  'topics.delete': ['topics'],
  'topic.alterConfigs': ['topics', 'configs'],
  'topic.addPartitions': ['topics'],
  'topic.electLeaders': ['topics', 'candidates'],
  'partitions.throttle': ['topics'],
  'partitions.move': ['topics'],
  'topic.deleteRecords': ['topics'],
  'partition.electPreferred': ['topics'],
  'groups.reset': ['topics', 'offsets'],
  'groups.deleteOffsets': ['topics'],
  'messages.produce': ['topics', 'schemas'],
  'messages.produceMany': ['topics', 'schemas'],
  'messages.copy': ['topics', 'records'],
  'messages.sendBack': ['topics', 'records'],
  'messages.import': ['topics', 'schemas'],
  'messages.generate': ['topics', 'schemas'],
  'transactions.abortHanging': ['topics'],
  'schemas.delete': ['latestVersions'],
  'copy.readSelected': ['topics', 'records'],
  'broker.alterConfig': ['brokerConfigs'],
  // The remaining changes create their target, identify it in their input, or have a target without an id.
  'checkpoints.save': [],
  'checkpoints.restore': [],
  'checkpoints.delete': [],
  'cluster.clean': [],
  'moves.setThrottle': [],
  'moves.start': [],
  'topic.create': [],
  'broker.setLogLevel': [],
  'groups.delete': [],
  'groups.deleteMany': [],
  'groups.undoOffsetChange': [],
  'transactions.fence': [],
  'access.createAcls': [],
  'access.deleteAcl': [],
  'access.setPassword': [],
  'access.deleteUser': [],
  'access.setQuota': [],
  'schemas.register': [],
  'schemas.setLevel': [],
  'connect.create': [],
  'connect.resume': [],
  'connect.restart': [],
  'connect.update': [],
  'connect.pause': [],
  'connect.stop': [],
  'connect.delete': [],
  'connect.alterOffsets': [],
  'connect.resetOffsets': [],
  'watch.start': [],
  'broker.start': [],
  'broker.stop': [],
  'broker.kill': [],
  'broker.pause': [],
  'broker.resume': [],
  'broker.restart': [],
  'broker.powerLoss': [],
  'broker.wipe': [],
  'broker.add': [],
  'broker.remove': [],
  'broker.replicate': [],
  'broker.grow': [],
  'broker.cancelMoves': [],
  'groups.setQuickRejoin': [],
  'cluster.enableRegistry': [],
  'project.apply': [],
  'services.start': [],
  'services.stop': [],
  'services.restart': [],
  'fault.add': [],
  'fault.clear': [],
  'fault.drop': [],
  'fault.replace': [],
  'fault.clearAll': [],
  'quorum.setVoter': [],
  'quorum.upgrade': [],
  'assistant.record': [],
  'workload.start': [],
  'workload.stop': [],
  'tour.begin': [],
  'tour.startProducer': [],
  'tour.cutOff': [],
  'tour.end': [],
  'drill.run': [],
  'drill.abort': [],
  'drill.deleteRun': [],
  'failure.delete': [],
  'incident.start': [],
  'incident.notice': [],
  'incident.diagnose': [],
  'incident.repair': [],
  'incident.close': [],
  'labs.runKeys': [],
  'labs.changeKeys': [],
  'labs.endKeys': [],
  'probe.start': [],
  'probe.delete': [],
  'probe.stop': [],
  'producers.measure': [],
  'failure.repeat': [],
  'serviceDrill.start': [],
  'serviceDrill.stop': [],
  'serviceDrill.leaveUnchecked': [],
  'serviceDrill.delete': [],
  'producers.repeatFailure': [],
  'producers.stopRepetition': [],
  'producers.cancel': [],
  'producers.prove': [],
} as const satisfies Record<BoundEndpoint, readonly Exclude<PreviewedFact, 'clusterId'>[]>;

type FactOf<Name> = Name extends BoundEndpoint ? (typeof bindings)[Name][number] : never;

/** All facts that an endpoint is bound to. An empty list states that the preview showed no fact of that kind. */
export type FactsOf<Name> = Previewed & { readonly [Fact in FactOf<Name>]: NonNullable<Previewed[Fact]> };

/** The part of an input that the page must supply. A validation changes nothing, so it needs no facts. */
export type RequiredFacts<Name> = [FactOf<Name>] extends [never]
  ? unknown
  : { readonly previewed: FactsOf<Name> } | { readonly validateOnly: true };

export const isBoundEndpoint = (endpoint: string): endpoint is BoundEndpoint => Object.hasOwn(bindings, endpoint);

/** Returns a fact that the endpoint is not bound to. Ignoring it would promise the caller a check that is not made. */
export function findUnboundFact(endpoint: string, previewed: Previewed): string | undefined {
  const bound: readonly string[] = isBoundEndpoint(endpoint) ? ['clusterId', ...bindings[endpoint]] : [];
  return Object.keys(previewed).find((fact) => !bound.includes(fact));
}
