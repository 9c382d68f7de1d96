// Collects the licenses of bundled packages. Their texts must be distributed with the bundles.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** A Vite plugin that adds the id of every module in the renderer's bundle to `modules`. */
export function collectModules(/** @type {Set<string>} */ modules) {
  return {
    name: 'collect-modules',
    /** @param {unknown} _options @param {Record<string, { modules?: Record<string, unknown> }>} output */
    generateBundle(_options, output) {
      for (const chunk of Object.values(output)) for (const id of Object.keys(chunk.modules ?? {})) modules.add(id);
    },
  };
}

/** Writes the name, version and license text of each package that contains one of `modules`. */
export function writeLicenses(root, modules, target) {
  const folders = new Set(modules.map((module) => packageFolder(root, module)).filter((each) => each !== null));
  const texts = [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((each) => /^(licen[cs]e|copying)/i.test(each));
    const text = file === undefined ? '' : readFileSync(path.join(folder, file), 'utf8').trim();
    return `${name} ${version} (${license ?? 'see below'})\n\n${text}`.trim();
  });
  writeFileSync(target, `${texts.join(`\n\n${'─'.repeat(80)}\n\n`)}\n`);
}

/**
 * Returns the absolute directory of the package that contains a module, or null for Highwater's own and virtual
 * modules. esbuild reports relative paths and Vite absolute ones, and both use forward slashes even on Windows, so
 * the id cannot be compared with `root` as a string.
 */
export function packageFolder(root, module, { relative, resolve, sep } = path) {
  const file = resolve(root, module.replace(/^\0/, '').replace(/\?.*/, ''));
  const segments = relative(root, file).split(sep);
  const nameIndex = segments.lastIndexOf('node_modules') + 1;
  if (nameIndex === 0) return null;
  const nameLength = segments[nameIndex].startsWith('@') ? 2 : 1;
  return resolve(root, segments.slice(0, nameIndex + nameLength).join(sep));
}
