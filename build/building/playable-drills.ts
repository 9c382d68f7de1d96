// Writes dist/highwater-drills.html, the playable page with the leading drills that a release has.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readFile } from 'node:fs/promises';
import { writePlayablePage } from '../../main/what-if/playable-page.ts';
import { loadLeadingDrills } from '../../renderer/features/what-if/leading-drills.ts';

export async function writeLeadingDrillsPage(dist: string): Promise<void> {
  const read = (name: string): Promise<string> => readFile(join(dist, 'drills', name), 'utf8');
  writeFileSync(join(dist, 'highwater-drills.html'), await writePlayablePage(await loadLeadingDrills(read), read));
}
