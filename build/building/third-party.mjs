// Collects the licenses of bundled packages. Their texts must be distributed with the bundles.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Creates a Vite plugin that fills `modules` with the paths of all bundled modules and assets, such as fonts. */
export function createModuleCollectorPlugin(/** @type {Set<string>} */ modules) {
  let viteRoot = '';
  return {
    name: 'collect-modules',
    configResolved: (config) => void (viteRoot = config.root),
    generateBundle(_options, output) {
      for (const file of Object.values(output)) {
        for (const id of Object.keys(file.modules ?? {})) modules.add(id);
        for (const name of file.originalFileNames ?? []) modules.add(path.resolve(viteRoot, name));
      }
    },
  };
}

/** Writes a file with the name, version and license text of each package that contains one of `modules`. */
export function writeLicenses(root, modules, target) {
  const folders = new Set(modules.map((module) => findPackageDirectory(root, module)).filter((each) => each !== null));
  const texts = [...folders].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((each) => /^(licen[cs]e|copying)/i.test(each));
    const text = file === undefined ? '' : readFileSync(path.join(folder, file), 'utf8').trim();
    return `${name} ${version} (${license ?? 'see below'})\n\n${text}`.trim();
  });
  writeFileSync(target, `${texts.join(`\n\n${'─'.repeat(80)}\n\n`)}\n`);
}

/**
 * Returns the absolute directory of the npm package that contains a module, or null if the module is not in
 * node_modules. `module` may be a relative path from esbuild or an absolute one from Vite, with forward slashes even on
 * Windows.
 */
export function findPackageDirectory(root, module, { relative, resolve, sep } = path) {
  const file = resolve(root, module.replace(/^\0/, '').replace(/\?.*/, ''));
  const segments = relative(root, file).split(sep);
  const nameIndex = segments.lastIndexOf('node_modules') + 1;
  if (nameIndex === 0) return null;
  const nameLength = segments[nameIndex].startsWith('@') ? 2 : 1;
  return resolve(root, segments.slice(0, nameIndex + nameLength).join(sep));
}
