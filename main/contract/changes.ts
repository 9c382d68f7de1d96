// Classifies every cluster endpoint as reading, changing, or possibly causing a loss. Pure.
//
// Two safeguards depend on this table. A read-only connection serves only requests whose effect is `none`, and the page
// asks for confirmation before a `loss` on a production cluster. An endpoint that is classified too mildly bypasses
// both.

import type { ClusterEndpoint } from './contract.ts';

/** `loss` means that the request can cost data, offsets, access or availability. */
export type EndpointEffect = 'none' | 'change' | 'loss';

/**
 * The effect of each endpoint. The type requires an entry for every one, because read-only connections reject endpoints
 * that have none.
 */
const effects: Readonly<Record<ClusterEndpoint, EndpointEffect>> = {
  'cluster.snapshot': 'none',
  'topic.create': 'change',
  'topic.validate': 'none',
  'topics.delete': 'loss',
  'topic.configs': 'none',
  'topic.configDefaults': 'none',
  'topic.alterConfigs': 'loss',
  'topic.addPartitions': 'loss',
  'topic.electLeaders': 'change',
  'topic.electionLosses': 'none',
  'partitions.move': 'loss',
  'topic.offsetsAt': 'none',
  'topic.deleteRecords': 'loss',
  'partition.electPreferred': 'change',
  'partition.replicas': 'none',
  'broker.configs': 'none',
  'broker.alterConfig': 'loss',
  'broker.logDirs': 'none',
  'broker.loggers': 'none',
  'broker.setLogLevel': 'change',
  'groups.describe': 'none',
  'groups.events': 'none',
  'groups.previewReset': 'none',
  'groups.reset': 'loss',
  'groups.delete': 'loss',
  'groups.deleteOffsets': 'loss',
  'groups.lastOffsetChange': 'none',
  'groups.undoOffsetChange': 'loss',
  'messages.positions': 'none',
  'messages.read': 'none',
  'messages.latest': 'none',
  'messages.one': 'none',
  'messages.checkExpression': 'none',
  'messages.produce': 'change',
  'messages.produceMany': 'change',
  'messages.copy': 'change',
  'messages.import': 'change',
  'messages.generate': 'change',
  'transactions.list': 'none',
  'transactions.partitions': 'none',
  'transactions.hanging': 'none',
  'transactions.fence': 'loss',
  'transactions.abortHanging': 'loss',
  'access.acls': 'none',
  'access.createAcls': 'loss',
  'access.deleteAcl': 'loss',
  'access.users': 'none',
  'access.setPassword': 'loss',
  'access.deleteUser': 'loss',
  'access.quotas': 'none',
  'access.setQuota': 'loss',
  'schemas.list': 'none',
  'schemas.rows': 'none',
  'schemas.subject': 'none',
  'schemas.check': 'none',
  'schemas.register': 'change',
  'schemas.setLevel': 'change',
  'schemas.delete': 'loss',
  'schemas.byIds': 'none',
  'schemas.byGuids': 'none',
  'schemas.resolve': 'none',
  'schemas.forWriting': 'none',
  'quorum.describe': 'none',
  'quorum.events': 'none',
  'samples.broker': 'none',
  'samples.group': 'none',
  'producers.presets': 'none',
  'producers.measurements': 'none',
  // The remaining endpoints exist only on local clusters. Users break those on purpose, so none of these counts as a
  // `loss`.
  'broker.logTail': 'none',
  'drill.list': 'none',
  'drill.check': 'none',
  'drill.runs': 'none',
  'drill.get': 'none',
  'drill.report': 'none',
  'labs.keys': 'none',
  'probe.list': 'none',
  'probe.get': 'none',
  'probe.report': 'none',
  'quorum.log': 'none',
  'requests.recent': 'none',
  'requests.details': 'none',
  'fault.message': 'none',
  'partition.segments': 'none',
  'partition.compaction': 'none',
  'segment.batches': 'none',
  'segment.indexes': 'none',
  'segment.find': 'none',
  'segment.batch': 'none',
  'segment.record': 'none',
  'broker.start': 'change',
  'broker.stop': 'change',
  'broker.kill': 'change',
  'broker.pause': 'change',
  'broker.resume': 'change',
  'broker.restart': 'change',
  'broker.powerLoss': 'change',
  'broker.add': 'change',
  'broker.remove': 'change',
  'broker.cancelMoves': 'change',
  'fault.add': 'change',
  'fault.clear': 'change',
  'fault.drop': 'change',
  'fault.replace': 'change',
  'fault.clearAll': 'change',
  'quorum.setVoter': 'change',
  'quorum.upgrade': 'change',
  'assistant.record': 'change',
  'workload.start': 'change',
  'workload.stop': 'change',
  'drill.run': 'change',
  'drill.abort': 'change',
  'incident.start': 'change',
  'incident.notice': 'change',
  'incident.diagnose': 'change',
  'incident.repair': 'change',
  'incident.close': 'change',
  'labs.runKeys': 'change',
  'labs.changeKeys': 'change',
  'labs.endKeys': 'change',
  'labs.checkRetention': 'change',
  'probe.start': 'change',
  'probe.stop': 'change',
  'producers.measure': 'change',
  'producers.cancel': 'change',
};

/**
 * Returns the effect of a request, or null for an unknown endpoint. The inputs `validateOnly` and `unclean` override
 * the table.
 */
export function endpointEffect(endpoint: string, input: unknown): EndpointEffect | null {
  const { validateOnly, unclean } = (input ?? {}) as { validateOnly?: unknown; unclean?: unknown };
  if (validateOnly === true) return 'none';
  if (unclean === true) return 'loss';
  return effects[endpoint as ClusterEndpoint] ?? null;
}
