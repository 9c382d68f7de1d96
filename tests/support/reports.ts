// Saves the results of campaigns. The main benchmark is a section of docs/measurements.md, and every other table is a
// file in tests/campaigns/figures.

import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const projectRoot = fileURLToPath(new URL('../..', import.meta.url));

/** Returns the line that states the command, version, date and machine that produced a report's results. */
export function formatMeasurementDetails(command: string): string {
  const { version } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')) as { version: string };
  const day = new Date().toISOString().slice(0, 10);
  const machine = `${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown'}`;
  return `\`${command}\`, Highwater ${version}, ${day}, ${machine}, Node ${process.versions.node}.`;
}

/** Returns the page with new content between the section's markers. Throws if a marker is missing. */
export function replaceSection(page: string, section: string, content: string): string {
  const [opening, closing] = [`<!-- ${section} -->`, `<!-- end of ${section} -->`];
  const [begin, end] = [page.indexOf(opening), page.indexOf(closing)];
  if (begin < 0 || end < begin) throw new Error(`The report needs the markers ${opening} and ${closing}.`);
  return `${page.slice(0, begin)}${opening}\n\n${content.trimEnd()}\n\n${page.slice(end)}`;
}

export const mainTable = 'figures';

export function writeFiguresToReport(command: string, figures: string, table: string): void {
  const content = `${formatMeasurementDetails(command)}\n\n${figures.trimEnd()}\n`;
  const pagePath = join(projectRoot, 'docs/measurements.md');
  if (table === mainTable) writeFileSync(pagePath, replaceSection(readFileSync(pagePath, 'utf8'), table, content));
  else writeFileSync(join(projectRoot, 'tests/campaigns/figures', `${table.replaceAll(' ', '-')}.md`), content);
  console.log('The table is saved. Review the sentences about it in docs/measurements.md.');
}
