// Serves the drill library and the saved runs of clusters that are not running in this process.

import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { DrillArchive } from '../../drills/drill-archive.ts';
import { DrillLibrary } from '../../drills/drill-library.ts';
import { nextDrillAfter } from '../../learn/common/course/course.ts';
import { createProbeArchiveHandlers, type ProbeArchiveHandlers } from '../../probe/probe-archive.ts';
import { ProbeStore } from '../../probe/probe-store.ts';
import { PresetCatalog } from '../../producers/preset-catalog.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { CountedRecordReader } from '../failure-runs/counted-record-reader.ts';
import { DiscardedFolder } from '../failure-runs/discarded-folder.ts';
import { FailureRuns, openFailureRunStore } from '../failure-runs/failure-runs.ts';
import { ResultStore } from '../failure-runs/result-store.ts';
import { catalogDirectoryOf } from '../local-cluster/temporary-cluster.ts';

type RunHandlers = ProbeArchiveHandlers &
  Pick<
    EndpointHandlers,
    | `drill.${'list' | 'check' | 'grammar' | 'runs' | 'get' | 'report' | 'deleteRun'}`
    | `failure.${'list' | 'get' | 'delete'}`
    | `serviceDrill.${'list' | 'get' | 'leaveUnchecked' | 'delete' | 'report'}`
  >;

const clustersMax = 100;
/** A failure in progress saves its places more often than this. */
const recentMs = 10_000;

export class StoppedRuns {
  readonly #runtime: Runtime;
  readonly #catalogDirectory: string;
  readonly #library: DrillLibrary;
  /** The handlers of each cluster, by its path. They cache the summaries of the files that they have read. */
  readonly #opened = new Map<string, RunHandlers>();

  constructor(runtime: Runtime, brokerScript: string) {
    this.#runtime = runtime;
    this.#catalogDirectory = catalogDirectoryOf(brokerScript);
    this.#library = new DrillLibrary(runtime.disk, this.#catalogDirectory);
  }

  /** `findPath` is called only when a handler runs, and throws for an unknown workspace. */
  handlers(findPath: () => string): Partial<EndpointHandlers> {
    const opened = () => {
      const path = findPath();
      const handlers = this.#opened.get(path) ?? this.#open(path);
      setBounded(this.#opened, path, handlers, clustersMax);
      return handlers;
    };
    return {
      'drill.list': (input) => opened()['drill.list'](input),
      'drill.check': (input) => opened()['drill.check'](input),
      'drill.grammar': (input) => opened()['drill.grammar'](input),
      'drill.runs': (input) => opened()['drill.runs'](input),
      'drill.get': (input) => opened()['drill.get'](input),
      'drill.report': (input) => opened()['drill.report'](input),
      // The drill editor and the what-ifs offer the presets. They are read each time, because a run of the cluster can change them.
      'producers.presets': (input) =>
        new PresetCatalog(new ClusterDirectory(findPath(), this.#runtime.disk)).handlers()['producers.presets'](input),
      'drill.deleteRun': (input) => opened()['drill.deleteRun'](input),
      'failure.delete': (input) => opened()['failure.delete'](input),
      'failure.list': (input) => opened()['failure.list'](input),
      'failure.get': (input) => opened()['failure.get'](input),
      'serviceDrill.list': (input) => opened()['serviceDrill.list'](input),
      'serviceDrill.get': (input) => opened()['serviceDrill.get'](input),
      'serviceDrill.leaveUnchecked': (input) => opened()['serviceDrill.leaveUnchecked'](input),
      'serviceDrill.delete': (input) => opened()['serviceDrill.delete'](input),
      'serviceDrill.report': (input) => opened()['serviceDrill.report'](input),
      'probe.list': (input) => opened()['probe.list'](input),
      'probe.get': (input) => opened()['probe.get'](input),
      'probe.report': (input) => opened()['probe.report'](input),
      'probe.delete': (input) => opened()['probe.delete'](input),
      'failure.records': (input) =>
        new CountedRecordReader(this.#runtime, new ClusterDirectory(findPath(), this.#runtime.disk)).read(input),
    };
  }

  #open(path: string): RunHandlers {
    const runtime = this.#runtime;
    const directory = new ClusterDirectory(path, runtime.disk);
    const source = { runtime, catalogDirectory: this.#catalogDirectory, findNextDrill: nextDrillAfter };
    const folders = { runsDirectory: directory.file('drills'), probesDirectory: directory.file('probes') };
    const drills = new DrillArchive({ ...source, ...folders }, this.#library).handlers();
    const store = openFailureRunStore(runtime.disk, directory);
    const deleteResult = (runId: string): void => {
      new ResultStore(directory).delete(runId);
      const folder = new DiscardedFolder(runtime.disk, directory);
      folder.deletePlaces(runId);
      // Another process may be running the cluster, and a failure there needs its newest batches.
      const keptFromWallMs = directory.readRunningFile() === null ? Infinity : runtime.clock.wallMs() - recentMs;
      folder.sweep(() => failures.list().map((each) => each.runId), keptFromWallMs);
    };
    const failures = new FailureRuns({ store, listResults: () => new ResultStore(directory).earlier, deleteResult });
    const probes = createProbeArchiveHandlers(new ProbeStore(runtime.disk, folders.probesDirectory));
    return { ...drills, ...probes, ...failures.handlers(drills['drill.report'], source) };
  }
}
