// Bundles Highwater's Node code into dist/, one file per entry point. Most dependencies are bundled too, because
// resolving modules slows startup. `external` lists the exceptions, such as packages with native or WebAssembly parts.
import { build } from 'esbuild';
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { generateEsmWrapper } from './embed-module.mjs';
import { replaceFiles } from './replace-files.mjs';
import { bundleAnimationScriptForReports, bundlePlayableTemplate } from './report-player.mjs';
import { bundleSimulator } from './simulator.mjs';
import { root } from '../root.mjs';

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const external = ['electron', '@node-rs/crc32', 'lz4-napi', 'lz4-wasm-nodejs', 'kafkajs', 're2js'];

/** @type {import('esbuild').BuildOptions} */
const commonOptions = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node26',
  minifySyntax: true,
  // Minify whitespace and drop comments, because V8 keeps the bundle's source in each process's memory. Identifiers are
  // kept and lines are short, so stack traces stay useful.
  minifyWhitespace: true,
  // Every line break costs about two bytes in the compressed package.
  lineLimit: 500,
  // The full license texts are in dist/THIRD-PARTY-LICENSES.txt.
  legalComments: 'none',
  metafile: true,
  logLevel: 'warning',
  define: { __HIGHWATER_VERSION__: JSON.stringify(version) },
  external,
};

/**
 * Builds the Node entry points and resolves with the paths of all bundled modules. If `isPackage` is true, the build is
 * for npm and omits the source maps and the desktop app.
 *
 * An npm build must also delete any existing desktop bundle. That bundle is the `main` file in package.json, so npm
 * would always pack it.
 */
export async function bundleNodeEntryPoints({ isPackage = false } = {}) {
  const cjs = {
    ...commonOptions,
    sourcemap: /** @type {const} */ (isPackage ? false : 'linked'),
    format: /** @type {const} */ ('cjs'),
    outExtension: { '.js': '.cjs' },
    outdir: 'dist',
    write: /** @type {const} */ (false),
    define: { ...commonOptions.define, 'import.meta.url': '__filename_url' },
    banner: { js: "const __filename_url = require('node:url').pathToFileURL(__filename).href;" },
  };
  const jobs = [
    build({
      ...cjs,
      entryPoints: {
        'cli/main': 'build/building/shared-entry.cjs',
        'broker/process': 'main/broker/process.ts',
        'broker/kafka-sidecar': 'main/host/apache-kafka/sidecar/process.ts',
        // The worker thread that searches messages.
        'broker/judge': 'main/records/io/judge-thread.ts',
      },
      // Compile `import()` to `require`: the launcher runs the bundle as a `vm.Script`, which has no module loader.
      supported: { 'dynamic-import': false },
    }),
  ];
  if (!isPackage) {
    jobs.push(
      build({ ...cjs, entryPoints: { 'electron/main': 'app/electron/main.ts' } }),
      // Omit the banner that the other bundles get, because a sandboxed preload script has no __filename and can
      // require very few modules.
      build({ ...cjs, entryPoints: { 'electron/preload': 'app/electron/preload.ts' }, banner: {} }),
    );
  }
  const [results, simulator] = await Promise.all([Promise.all(jobs), bundleSimulator(commonOptions.define ?? {})]);
  const files = new Map(results.flatMap(({ outputFiles }) => outputFiles.map(({ path, text }) => [path, text])));
  files.set(join(root, 'dist/embed.cjs'), "module.exports = require('./cli/main.cjs');\n");
  files.set(join(root, 'dist/embed.js'), generateEsmWrapper(readFileSync(join(root, 'main/host/embed.ts'), 'utf8')));
  for (const entry of ['cli/main', 'broker/process']) {
    const bundle = join(root, 'dist', `${entry}.cjs`);
    files.set(bundle, escapeNonAscii(files.get(bundle) ?? ''));
    files.set(join(root, 'dist', `${entry}.js`), readFileSync(join(root, 'build/building/launcher.mjs'), 'utf8'));
  }
  for (const name of ['embed.js.map', 'embed.cjs.map', ...(isPackage ? ['electron'] : [])])
    rmSync(join(root, 'dist', name), { recursive: true, force: true });
  replaceFiles([join(root, 'dist/cli'), join(root, 'dist/broker')], files);
  if (!isPackage) await cp(join(root, 'build/resources/tray'), join(root, 'dist/electron/tray'), { recursive: true });
  rmSync(join(root, 'dist/drills'), { recursive: true, force: true });
  await cp(join(root, 'main/drills/catalog'), join(root, 'dist/drills'), { recursive: true });
  chmodSync(join(root, 'dist/cli/main.js'), 0o755);
  const inPlayer = await bundleAnimationScriptForReports(join(root, 'dist/drills'));
  const inPage = await bundlePlayableTemplate(join(root, 'dist/drills'));
  writeFileSync(join(root, 'dist/drills/simulator.js'), simulator.script);
  return [
    ...results.flatMap(({ metafile }) => Object.keys(metafile.inputs)),
    ...inPlayer,
    ...inPage,
    ...simulator.modules,
  ];
}

/**
 * Escapes the non-ASCII characters in a bundle, because launcher.mjs reads bundles as Latin-1. esbuild already escapes
 * them in strings, but not in regular expressions.
 * @param {string} text
 */
function escapeNonAscii(text) {
  return text.replaceAll(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const startedMs = performance.now();
  await bundleNodeEntryPoints();
  console.log(`bundled in ${Math.round(performance.now() - startedMs)} ms`);
}
