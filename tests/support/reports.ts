// Writes measured results into the pages in docs/reports. Several campaigns and hand-written text share each page, so a
// campaign replaces only the section between its markers, such as `<!-- clients -->` and `<!-- end of clients -->`.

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

export function writeFiguresToReport(name: string, command: string, figures: string, section: string): void {
  const path = join(projectRoot, 'docs/reports', `${name}.md`);
  const content = `${formatMeasurementDetails(command)}\n\n${figures}`;
  writeFileSync(path, replaceSection(readFileSync(path, 'utf8'), section, content));
}
