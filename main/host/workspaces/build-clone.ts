// Builds a clone in a data directory. It starts the clone's brokers, adds the topics, schemas, records and groups, and
// then stops the brokers.

import { describeNodeCounts } from '../../core/nodes.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { copyRecords } from '../../records/copy/copy-records.ts';
import { countUnmaskable } from '../../records/copy/copy-result.ts';
import type { CopyOptions, CopyProgress, CopyResult } from '../../records/copy/copy-types.ts';
import { freeSpaceAdvice, isDiskFull } from '../../cluster/operations/free-space.ts';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { LockedDirectory } from '../../cluster/supervisor/locked-directory.ts';
import {
  plaintextBootstrapServers,
  schemaRegistryPortOffset,
  schemaRegistryUrlOf,
  type Topology,
} from '../../cluster/supervisor/topology.ts';
import type {
  PlannedCloneGroup,
  CloneDifference,
  ClonePlan,
  CloneProgress,
  CloneReport,
} from '../../contract/clone-views.ts';
import { assertDefined } from '../../core/assert.ts';
import { importSchemas } from '../../cluster/registry/server/import-schemas.ts';
import { formatCount, plural } from '../../core/text/format.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { Engine } from '../local-cluster/engine.ts';
import { buildTopologyNodes } from './topology-brokers.ts';
import {
  buildLaunchOptionsForClone,
  createGroupsInClone,
  copyElectionRules,
  createTopicsInClone,
  type CloneTarget,
} from '../../project/clone/apply-plan.ts';
import { CloneDifferenceCollector } from '../../project/clone/clone-difference-collector.ts';
import {
  createInProcessRequestFunction,
  summarizeClone,
  listCopyableTopics,
  type PreparedClone,
  type EndpointRequestFunction,
} from '../../project/clone/read-source.ts';
import { checkpointStoreOf, clearUnfinishedClone, markUnfinishedClone } from '../../project/clone/unfinished-clone.ts';
import { definitionOf } from '../../cluster/supervisor/cluster-definition.ts';

export type CloneRecordCopyOptions = Pick<CopyOptions, 'slice' | 'masking' | 'bytesPerSecond'> & {
  /**
   * True if the user supplied no secret for masking record fields, so the CLI generated one. A generated secret is not
   * saved, so an interrupted clone cannot be resumed.
   */
  readonly isSecretTemporary: boolean;
};

export type CloneBuildOptions = {
  readonly runtime: Runtime;
  readonly source: EndpointRequestFunction;
  readonly prepared: PreparedClone;
  readonly records: CloneRecordCopyOptions | null;
  /** The clone's data directory. The caller must have checked that it is empty or contains only an unfinished clone. */
  readonly dataDir: string;
  /**
   * Whether to continue an interrupted clone in the data directory instead of starting over. If true, the `prepared`
   * option must hold the plan with which that clone was started.
   */
  readonly resumes: boolean;
  readonly brokerScript: string;
  /** Returns the client port that the first broker will use once the clone is finished. */
  readonly choosePort: (brokerCount: number, controllerCount: number) => Promise<number>;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: CloneProgress) => void;
};

/**
 * Builds the clone and returns its report. A failure leaves an unfinished clone in the directory. If `signal` is
 * aborted, throws a ClusterError with the code CLONE_CANCELLED.
 */
export async function buildClone(options: CloneBuildOptions): Promise<CloneReport> {
  const { runtime, prepared, dataDir, brokerScript } = options;
  const directory = new ClusterDirectory(dataDir, runtime.disk);
  if (!options.resumes) beginClone(options);
  options.onProgress({
    text: `Starting ${describeNodeCounts(prepared.plan.brokers.length, prepared.plan.controllers?.length)}`,
    done: 0,
    total: 1,
  });
  // Run the brokers on arbitrary free ports until the clone is complete, so that the user's clients do not connect to
  // an unfinished clone.
  const launch = { ...buildLaunchOptionsForClone(prepared.plan), port: 0, schemaRegistry: false, buildsClone: true };
  const engine = await Engine.prepare({ ...launch, dataDir, brokerScript });
  let copy: CopyResult | null;
  try {
    await engine.start();
    copy = await fillClone(options, engine);
  } catch (error) {
    // The copy sees only that the clone's brokers have stopped responding.
    if (options.signal.aborted || !isDiskFull(runtime.disk, dataDir)) throw error;
    throw new ClusterError('DISK_FULL', 'the clone stopped, because its disk is full', freeSpaceAdvice, error);
  } finally {
    await engine.stop();
  }
  const topology = await assignFinalPorts(
    options,
    assertDefined(directory.readTopology(), 'the topology of the clone'),
  );
  LockedDirectory.change(runtime.disk, dataDir, (locked) => {
    locked.writeTopology(topology);
    locked.removeDocument('unfinished-clone.json');
    locked.removeDocument('clone-checkpoint.json');
    locked.removeDocument('clone-job.json');
  });
  const summary = summarizeClone(prepared);
  return {
    ...summary,
    notes: [...summary.notes, ...(copy === null ? [] : notesOfCopy(copy))],
    bootstrap: plaintextBootstrapServers(topology),
    schemaRegistryUrl: schemaRegistryUrlOf(topology),
    records: copy && {
      copied: copy.copied,
      skipped: copy.skipped,
      unmaskable: countUnmaskable(copy),
      warnings: copy.warnings,
    },
  };
}

function beginClone({ runtime: { disk }, prepared, records, dataDir }: CloneBuildOptions): void {
  LockedDirectory.change(disk, dataDir, (directory) => {
    directory.removeDocument('clone-checkpoint.json');
    markUnfinishedClone(directory, prepared, records?.isSecretTemporary ?? false);
    clearUnfinishedClone(disk, directory);
  });
}

function throwIfCancelled(signal: AbortSignal): void {
  if (signal.aborted) throw new ClusterError('CLONE_CANCELLED', 'the clone was cancelled');
}

async function fillClone(options: CloneBuildOptions, engine: Engine): Promise<CopyResult | null> {
  const { runtime, prepared, signal, onProgress } = options;
  const { plan, schemas } = prepared;
  const { host, brokers } = engine.supervisor.topology;
  const bootstrap = brokers.map(({ port }) => ({ host, port }));
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater' });
  const beginStep = (text: string): CloneTarget => {
    const report = (done: number, total: number): void => {
      throwIfCancelled(signal);
      onProgress({ text: total > 1 ? `${text}: ${formatCount(done)} of ${formatCount(total)}` : text, done, total });
    };
    report(0, 1);
    return { runtime, bootstrap, client, onProgress: report };
  };
  try {
    await copyElectionRules(client, plan);
    await createTopicsInClone(beginStep('Creating topics'), plan.topics);
    if (schemas !== null) await importSchemas(beginStep('Importing schemas').client, runtime.clock, schemas);
    const copy = await copyCloneRecords(options, engine);
    await createGroupsInClone(beginStep('Creating groups'), translateGroups(plan, copy));
    beginStep('Stopping the brokers');
    return copy;
  } finally {
    client.close();
  }
}

async function copyCloneRecords(options: CloneBuildOptions, engine: Engine): Promise<CopyResult | null> {
  const { runtime, source, prepared, records, signal, onProgress } = options;
  if (records === null) return null;
  const { handlers } = engine.api();
  const result = await copyRecords({
    source,
    target: createInProcessRequestFunction(() => handlers, 'write'),
    clock: runtime.clock,
    topics: listCopyableTopics(prepared.plan),
    slice: records.slice,
    masking: records.masking,
    groupOffsets: prepared.plan.groups.flatMap(({ groupId, offsets }) => offsets.map((each) => ({ groupId, ...each }))),
    bytesPerSecond: records.bytesPerSecond,
    checkpoint: checkpointStoreOf(engine.directory),
    signal,
    onProgress: (progress) =>
      onProgress({ text: describeCopy(progress), done: progress.offsetsDone, total: progress.offsetsTotal }),
  });
  throwIfCancelled(signal);
  return result;
}

function describeCopy({ phase, topic, copied, skipped }: CopyProgress): string {
  if (phase === 'locating') return `Finding the records of ${topic}`;
  if (phase === 'checking') return `Checking the fields to mask in ${topic}`;
  return `Copying ${topic}: ${plural(copied, 'record')} so far${skipped > 0 ? `, ${formatCount(skipped)} skipped` : ''}`;
}

/**
 * Returns the groups with their offsets translated to the clone. The offset is 0 for a partition into which no records
 * were copied.
 */
function translateGroups({ groups }: ClonePlan, copy: CopyResult | null): PlannedCloneGroup[] {
  const translated = Map.groupBy(copy?.groupOffsets ?? [], ({ groupId }) => groupId);
  return groups.map(({ groupId, offsets }) => {
    const known = new Map(translated.get(groupId)?.map((each) => [`${each.topic} ${each.partition}`, each.offset]));
    const offsetOf = (topic: string, partition: number) => known.get(`${topic} ${partition}`) ?? 0;
    return {
      groupId,
      offsets: offsets.map(({ topic, partition }) => ({ topic, partition, offset: offsetOf(topic, partition) })),
    };
  });
}

function notesOfCopy({ topics }: CopyResult): CloneDifference[] {
  const notes = new CloneDifferenceCollector();
  for (const { topic, skipped, changedSettings } of topics) {
    for (const { reason, count } of skipped) {
      notes.add('left-out', `Records (${reason})`, [`${formatCount(count)} of ${topic}`]);
    }
    for (const [name, value] of Object.entries(changedSettings)) {
      notes.add('changed', `${name} is ${value}, so that the copied records are not deleted`, [topic]);
    }
  }
  return notes.list();
}

async function assignFinalPorts({ choosePort, prepared }: CloneBuildOptions, built: Topology): Promise<Topology> {
  const definition = definitionOf(built);
  const first = await choosePort(definition.brokers.length, definition.controllers);
  return {
    ...built,
    ...buildTopologyNodes(first, definition, built),
    ...(prepared.schemas === null ? {} : { schemaRegistryPort: first + schemaRegistryPortOffset }),
  };
}
