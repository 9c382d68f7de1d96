// Bundles the player that replays a run's cluster diagram into one script for HTML reports. The script is saved with
// its hash, because a report's content security policy allows only the script with that hash.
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
 * Returns the app's design tokens and base styles, rewritten for use in a shadow root: rules for the document's root
 * apply to the shadow host instead.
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

/** Writes the player into `directory`, and resolves with the paths of the bundled modules. */
export async function bundleReportPlayer(/** @type {string} */ directory) {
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
