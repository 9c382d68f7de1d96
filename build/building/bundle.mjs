// Bundles everything that runs on Node into dist/: one file per entry, so that a broker starts in 0.1 s.
// Packages with native or wasm parts stay outside; the rest is bundled, because resolving it costs start time.
import { build } from 'esbuild';
import { chmodSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { embedModule } from './embed-module.mjs';
import { root } from '../root.mjs';

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const external = [
  'electron',
  '@node-rs/crc32',
  'lz4-napi',
  'lz4-wasm-nodejs',
  '@bokuweb/zstd-wasm',
  'kafkajs',
  're2js',
];

/** @type {import('esbuild').BuildOptions} */
const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node20',
  minifySyntax: true,
  // V8 keeps the source, and comments that it keeps in classes make it two bytes a character: 3.3 MB a process instead of
  // 1.3. Names stay, and lines stay short, so that a stack still tells where it was.
  minifyWhitespace: true,
  lineLimit: 160,
  // The licences' whole texts stand in dist/THIRD-PARTY-LICENSES.txt.
  legalComments: 'none',
  metafile: true,
  logLevel: 'warning',
  define: { __HIGHWATER_VERSION__: JSON.stringify(version) },
  external,
};

/**
 * Builds all Node entries; resolves with the paths of all modules in them when dist/ is complete. `isPackage`: for npm, without
 * source maps and without the desktop app, which npm would pack because package.json names it for Electron.
 */
export async function bundle({ isPackage = false } = {}) {
  for (const name of ['cli', 'broker', 'electron', 'embed.js', 'embed.js.map', 'embed.cjs', 'embed.cjs.map'])
    rmSync(join(root, 'dist', name), { recursive: true, force: true });
  mkdirSync(join(root, 'dist'), { recursive: true });
  const cjs = {
    ...common,
    sourcemap: /** @type {const} */ (isPackage ? false : 'linked'),
    format: /** @type {const} */ ('cjs'),
    outExtension: { '.js': '.cjs' },
    outdir: 'dist',
    define: { ...common.define, 'import.meta.url': '__filename_url' },
    banner: { js: "const __filename_url = require('node:url').pathToFileURL(__filename).href;" },
  };
  const jobs = [
    build({
      ...cjs,
      entryPoints: {
        'cli/main': 'app/cli/main.ts',
        'broker/process': 'main/broker/process.ts',
        // The thread in which messages are searched.
        'broker/judge': 'main/cluster/messages/judge-thread.ts',
      },
      // `import()` becomes `require`: a script that was compiled before knows no loader.
      supported: { 'dynamic-import': false },
    }),
    build({ ...cjs, entryPoints: { embed: 'main/host/embed.ts' } }),
  ];
  if (!isPackage) {
    cpSync(join(root, 'build/resources/tray'), join(root, 'dist/electron/tray'), { recursive: true });
    jobs.push(
      build({ ...cjs, entryPoints: { 'electron/main': 'app/electron/main.ts' } }),
      // A sandboxed preload has no __filename and may require next to nothing: without the banner.
      build({ ...cjs, entryPoints: { 'electron/preload': 'app/electron/preload.ts' }, banner: {} }),
    );
  }
  const results = await Promise.all(jobs);
  const api = readFileSync(join(root, 'main/host/embed.ts'), 'utf8');
  writeFileSync(join(root, 'dist/embed.js'), embedModule(api));
  for (const entry of ['cli/main.js', 'broker/process.js'])
    cpSync(join(root, 'build/building/launcher.mjs'), join(root, 'dist', entry));
  rmSync(join(root, 'dist/drills'), { recursive: true, force: true });
  cpSync(join(root, 'main/rehearsal/drills/catalog'), join(root, 'dist/drills'), { recursive: true });
  chmodSync(join(root, 'dist/cli/main.js'), 0o755);
  return results.flatMap(({ metafile }) => Object.keys(metafile.inputs));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const startedMs = performance.now();
  await bundle();
  console.log(`bundled in ${Math.round(performance.now() - startedMs)} ms`);
}
