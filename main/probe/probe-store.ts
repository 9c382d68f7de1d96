// Stores the results of recent probes (fault tests of a user's program): one report per probe, and one recording per
// tested fault.

import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { DrillRunRecord, DrillRunSummary } from '../contract/drill-views.ts';
import type { ProbeReport, ProbeSummary } from '../contract/probe-views.ts';
import { DiskError, type Disk } from '../runtime/runtime.ts';
import { createValueMask, withoutValues } from '../drills/program-under-test/secret-values.ts';
import { drillRunFormat } from '../drills/saved-runs/run-file.ts';
import { RunStore } from '../drills/saved-runs/run-store.ts';
import { formatProbeReportTitle, formatProbeVerdict } from '../results/words/probe-words.ts';
import { maskTexts } from './mask-texts.ts';
import { upgradeProbe, type SavedProbeResult } from './upgrade-probe.ts';

const format = 'highwater-probe/1';
const fileSchema = v.looseObject({ format: v.literal(format) });

const ownerOf = (runId: string): string | undefined => /^probe\.([a-z0-9]+)\.\d+$/.exec(runId)?.[1];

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
    super.save(probeId, { ...probe, plan: withoutValues(probe.plan) });
    const kept = new Set([probeId, ...this.listIds()]);
    this.#removeRecordings((owner) => !kept.has(owner));
  }

  /** Earlier versions saved the values of variables, so the first reading of such a probe removes them from the disk. */
  override read(probeId: string): SavedProbeResult {
    const saved = super.read(probeId);
    const plan = withoutValues(saved.plan);
    if (Object.keys(plan.env).length === Object.keys(saved.plan.env).length) return saved;
    const mask = createValueMask(saved.plan.env);
    // The report comes last, because only it has the values that the recordings must lose.
    for (const runId of this.recordings.listIds()) if (ownerOf(runId) === probeId) this.#maskRecording(runId, mask);
    const cleaned = { ...saved, report: maskTexts(saved.report, mask), plan };
    this.write(probeId, cleaned);
    return cleaned;
  }

  #maskRecording(runId: string, mask: (text: string) => string): void {
    try {
      if (this.recordings.write(runId, maskTexts(this.recordings.read(runId), mask))) return;
    } catch (error) {
      if (!(error instanceof ClusterError || error instanceof DiskError)) throw error;
    }
    // A recording that cannot be cleaned must not keep a secret, and the report opens without it.
    this.recordings.remove(runId);
  }

  override delete(probeId: string): void {
    super.delete(probeId);
    this.#removeRecordings((owner) => owner === probeId);
  }

  #removeRecordings(isRemoved: (probeId: string) => boolean): void {
    for (const runId of this.recordings.listIds()) {
      const owner = ownerOf(runId);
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
