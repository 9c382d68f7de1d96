// Prints the reports of the starts that the user makes in the app, so that the terminal shows the same as the page.

import type { AppApi } from '../../../main/contract/host.ts';
import type { StartReport } from '../../../main/contract/workspace-views.ts';
import { formatChangeLines } from './project.ts';

/** `isPrinted` recognizes the report of the launch itself. Returns a function that ends the printing. */
export function printLaterStartReports(app: AppApi, isPrinted: (report: StartReport) => boolean): () => void {
  const seen = new WeakSet<StartReport>();
  return app.subscribe('workspaces.changed', null, ({ workspaces }) => {
    for (const { name, report } of workspaces) {
      if (report === undefined || seen.has(report) || isPrinted(report)) continue;
      seen.add(report);
      console.log([`${name} has started`, ...formatChangeLines(report.changes, false)].join('\n'));
      for (const warning of report.warnings) console.error(`highwater: ${warning}`);
    }
  });
}
