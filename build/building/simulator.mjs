// Bundles app/simulator into one script that runs in a web worker and in Node.js.
import { build } from 'esbuild';
import { dirname, join, relative, sep } from 'node:path';
import { root } from '../root.mjs';

const portable = (/** @type {string} */ name) => join(root, 'app/simulator/portable', name);
/** @type {Readonly<Record<string, string>>} */
const replacements = {
  'node:module': portable('module.ts'),
  'node:zlib': portable('zlib.ts'),
  'node:path': join(root, 'node_modules/pathe/dist/index.mjs'),
  'main/runtime/node/macrotasks.ts': portable('macrotasks.ts'),
  'main/wire/protocol/struct-functions.ts': portable('struct-functions.ts'),
};
/** The modules that a simulated drill never calls: those of the real machine, of TLS and of the schema registry. */
const unused =
  /^(node:|main\/(runtime\/node\/|cluster\/security\/certificates|clients\/registered-schemas|drills\/program\/program-under-test))/;
/** Every export of an unused module is a function that throws. */
const unusedModule = `module.exports = Object.create(new Proxy({}, { get: (_, name) => name === '__esModule' ? false : function () {
  throw new Error(String(name) + ' is not available in the simulation');
} }));`;

/** @type {import('esbuild').Plugin} */
const withoutNode = {
  name: 'without-node',
  setup(bundler) {
    bundler.onResolve({ filter: /^node:|\.ts$/ }, ({ path, importer, kind }) => {
      if (kind === 'entry-point' || dirname(importer) === portable('')) return null;
      const name = path.startsWith('.') ? relative(root, join(dirname(importer), path)).replaceAll(sep, '/') : path;
      if (name in replacements) return { path: replacements[name] };
      return unused.test(name) ? { path: 'module', namespace: 'unused' } : null;
    });
    bundler.onLoad({ filter: /./, namespace: 'unused' }, () => ({ contents: unusedModule }));
  },
};

/** Resolves with the script, and with the paths of the bundled modules. */
export async function bundleSimulator(/** @type {Record<string, string>} */ define) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['app/simulator/main.ts'],
    bundle: true,
    write: false,
    metafile: true,
    minify: true,
    format: 'iife',
    globalName: 'highwaterSimulator',
    target: 'es2025',
    legalComments: 'inline',
    inject: [portable('buffer.ts')],
    define: { ...define, 'import.meta.url': '""' },
    plugins: [withoutNode],
    logLevel: 'warning',
  });
  const modules = Object.keys(metafile.inputs).filter((path) => !path.startsWith('unused:'));
  // A playable page holds the script in an element, where an HTML parser treats `<!--` specially.
  return { script: outputFiles.map(({ text }) => text.replaceAll('<!--', '\\x3c!--')).join(''), modules };
}
