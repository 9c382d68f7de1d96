// Stores the results of recent probes (fault tests of a user's program): one report per probe, and one recording per
// tested fault.

import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { DrillRunRecord, DrillRunSummary } from '../contract/drill-views.ts';
import type { ProbeReport, ProbeSummary } from '../contract/probe-views.ts';
import type { Disk } from '../runtime/runtime.ts';
import { drillRunFormat } from '../drills/saved-runs/run-file.ts';
import { RunStore } from '../drills/saved-runs/run-store.ts';
import { formatProbeReportTitle, formatProbeVerdict } from '../results/words/probe-words.ts';
import { upgradeProbe, type SavedProbeResult } from './upgrade-probe.ts';

const format = 'highwater-probe/1';
const fileSchema = v.looseObject({ format: v.literal(format) });

export class ProbeStore extends RunStore<SavedProbeResult, ProbeSummary> {
  readonly recordings: RunStore<DrillRunRecord, DrillRunSummary>;

  constructor(disk: Disk, directory: string) {
    super(disk, directory, {
      noun: 'probe',
      extension: '.hwprobe.json',
      keptMax: 10,
      serialize: (probe) => `${JSON.stringify({ format, ...probe }, null, 1)}\n`,
      parse: (text, path) => {
        const parsed = v.safeParse(fileSchema, parse(text));
        if (!parsed.success) throw new ClusterError('BAD_PROBE', `${path} is not the report of a probe`);
        return upgradeProbe(parsed.output as unknown as SavedProbeResult);
      },
      summarize: ({ report }, probeId) => summaryOf(probeId, report),
    });
    this.recordings = new RunStore(disk, directory, drillRunFormat);
  }

  /** Also deletes the recordings of deleted reports, and those whose report was never written. */
  override save(probeId: string, probe: SavedProbeResult): void {
    super.save(probeId, probe);
    const kept = new Set([probeId, ...this.listIds()]);
    this.#removeRecordings((owner) => !kept.has(owner));
  }

  override delete(probeId: string): void {
    super.delete(probeId);
    this.#removeRecordings((owner) => owner === probeId);
  }

  #removeRecordings(isRemoved: (probeId: string) => boolean): void {
    for (const runId of this.recordings.listIds()) {
      const owner = /^probe\.([a-z0-9]+)\.\d+$/.exec(runId)?.[1];
      if (owner !== undefined && isRemoved(owner)) this.recordings.remove(runId);
    }
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function summaryOf(probeId: string, report: ProbeReport): ProbeSummary {
  const { command, from, to, promise, passed, startedWallMs, elapsedMs, failure } = report;
  const summary = failure ?? formatProbeVerdict(report);
  return {
    probeId,
    ...(report.service !== undefined && { service: report.service }),
    title: formatProbeReportTitle(report),
    command,
    from,
    to,
    promise,
    passed,
    outcome: report.outcome,
    ...(report.warnings.length > 0 ? { hasWarnings: true } : {}),
    startedWallMs,
    elapsedMs,
    summary,
  };
}
