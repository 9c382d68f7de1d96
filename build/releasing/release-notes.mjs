// `node build/releasing/release-notes.mjs v0.2.0`: prints the changelog's section for a release. It fails if the tag
// differs from the version in package.json, or if the changelog has no section for that version.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from '../root.mjs';

/**
 * Returns the changelog's section for a version. Throws if it is missing or empty.
 * @param {string} changelog
 * @param {string} version
 */
export function extractReleaseNotes(changelog, version) {
  const sections = changelog.split(/^## /m).slice(1);
  const versionSection = sections.find((section) => section.split(/[\s\]]/, 1)[0]?.replace('[', '') === version);
  const text = versionSection?.slice(versionSection.indexOf('\n')).trim() ?? '';
  if (text === '') throw new Error(`CHANGELOG.md has no section "## ${version}"`);
  return `${text}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const read = (/** @type {string} */ name) => readFileSync(join(root, name), 'utf8');
  const { version } = JSON.parse(read('package.json'));
  const tag = process.argv[2];
  if (tag !== undefined && tag !== `v${version}`) throw new Error(`the tag is ${tag}, package.json says ${version}`);
  process.stdout.write(extractReleaseNotes(read('CHANGELOG.md'), version));
}
