// Renders a finished run as a file that the user saves from the app.

import type { DrillRunRecord } from '../../contract/drill-views.ts';
import type { FailureRun } from '../../contract/failure-runs.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { savedRunFileExtension, serializeRun } from '../saved-runs/run-file.ts';
import { renderFailureReport, renderHtmlReport } from './html-report.ts';
import { renderJunitReport } from './junit-report.ts';
import { loadReportAnimationScript } from './replay.ts';
import type { NextDrillFinder } from './verdict-html.ts';

type Form = 'html' | 'json' | 'junit' | 'journal';
/** `catalogDirectory` has the script of the report's replay. */
export type ReportSource = {
  readonly runtime: { readonly disk: Disk };
  readonly catalogDirectory: string | null;
  readonly findNextDrill?: NextDrillFinder;
};

export function exportRun(run: DrillRunRecord, form: Form, { runtime, catalogDirectory, findNextDrill }: ReportSource) {
  if (form === 'json') return { fileName: `${run.runId}.json`, text: `${JSON.stringify(run, null, 1)}\n` };
  if (form === 'junit') return { fileName: `${run.runId}.xml`, text: renderJunitReport([run]) };
  if (form === 'journal') return { fileName: run.runId + savedRunFileExtension, text: serializeRun(run) };
  const player = catalogDirectory === null ? null : loadReportAnimationScript(runtime.disk, catalogDirectory);
  return { fileName: `${run.runId}.html`, text: renderHtmlReport(run, player, findNextDrill) };
}

export function exportFailureRun(
  run: FailureRun,
  earlier: FailureRun | null,
  form: 'html' | 'json',
  { runtime, catalogDirectory }: ReportSource,
) {
  if (form === 'json') return { fileName: `${run.runId}.json`, text: `${JSON.stringify(run, null, 1)}\n` };
  const player = catalogDirectory === null ? null : loadReportAnimationScript(runtime.disk, catalogDirectory);
  return { fileName: `${run.runId}.html`, text: renderFailureReport(run, earlier, player) };
}
