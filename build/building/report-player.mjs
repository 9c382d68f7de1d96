// Bundles the script that animates the cluster diagram in a drill's HTML report. The script is saved with its hash,
// which the report's content security policy needs in order to allow it.
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compile, compileModule } from 'svelte/compiler';
import { root } from '../root.mjs';

/** @type {import('esbuild').Plugin} */
const svelte = {
  name: 'svelte',
  setup(bundler) {
    bundler.onLoad({ filter: /\.svelte$/ }, ({ path }) => ({
      contents: compile(readFileSync(path, 'utf8'), { filename: path, rootDir: root, css: 'injected' }).js.code,
    }));
    bundler.onLoad({ filter: /\.svelte\.js$/ }, ({ path }) => ({
      contents: compileModule(readFileSync(path, 'utf8'), { filename: path }).js.code,
    }));
  },
};

/**
 * Returns the app's design tokens and base styles, with `:root` replaced by `:host` so that they work in a shadow DOM.
 */
function playerStyles() {
  return ['tokens.css', 'base.css']
    .map((file) => readFileSync(join(root, 'renderer/theme', file), 'utf8'))
    .join('')
    .replace(/\/\*[^]*?\*\//g, '')
    .replace(/:root(\[[^\]]*\])/g, ':host($1)')
    .replace(/:root/g, ':host')
    .replace(/\s+/g, ' ');
}

/**
 * Bundles the script that animates the cluster diagram in HTML reports, and writes it into `directory`. Resolves with
 * the paths of the bundled modules.
 */
export async function bundleAnimationScriptForReports(/** @type {string} */ directory) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['renderer/report-player.ts'],
    bundle: true,
    write: false,
    metafile: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    conditions: ['svelte', 'production'],
    legalComments: 'inline',
    define: { __PLAYER_STYLES__: JSON.stringify(playerStyles()) },
    plugins: [svelte],
    logLevel: 'warning',
  });
  // Escape `<!--`, which Svelte has in string literals, because an HTML parser treats it specially inside a script
  // element.
  const script = outputFiles.map(({ text }) => text.replaceAll('<!--', '\\x3c!--')).join('');
  const sha256 = createHash('sha256').update(script).digest('base64');
  writeFileSync(join(directory, 'report-player.json'), JSON.stringify({ script, sha256 }));
  return Object.keys(metafile.inputs);
}
