// Writes measured results into the pages in docs/reports. It replaces only the section between a pair of HTML comments,
// such as `<!-- figures -->` and `<!-- end of figures -->`, and adds the date and a description of the machine.

import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const projectRoot = fileURLToPath(new URL('../..', import.meta.url));

export function resolveReportPath(name: string): string {
  return join(projectRoot, 'docs/reports', `${name}.md`);
}

/** Returns the line that states the command, date and machine that produced a report's results. */
export function formatMeasurementDetails(command: string): string {
  const day = new Date().toISOString().slice(0, 10);
  return `\`${command}\`, ${day}, ${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown'}, Node ${process.versions.node}.`;
}

export function writeFiguresToReport(name: string, command: string, figures: string, section = 'figures'): void {
  const marks = { begin: `<!-- ${section} -->`, end: `<!-- end of ${section} -->` };
  const path = resolveReportPath(name);
  const text = readFileSync(path, 'utf8');
  const [begin, end] = [text.indexOf(marks.begin), text.indexOf(marks.end)];
  if (begin < 0 || end < begin) throw new Error(`${path} has no marks for its figures`);
  const results = `${marks.begin}\n\n${formatMeasurementDetails(command)}\n\n${figures}\n\n`;
  writeFileSync(path, text.slice(0, begin) + results + text.slice(end));
}
