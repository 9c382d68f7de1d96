// Writes the package's type declarations. The compiler emits one declaration file per module, and those that the
// embeddable API refers to are copied to dist/types.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';

const entry = 'main/host/embed';

/**
 * Writes dist/types and the two entry points that refer to it: dist/embed.d.ts for `import` and dist/embed.d.cts for
 * `require`.
 */
export function writeDeclarations(/** @type {string} */ root) {
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const tsc = (/** @type {string[]} */ ...args) =>
    execFileSync(process.execPath, [compiler, '--ignoreConfig', '--target', 'es2025', ...args], {
      cwd: root,
      encoding: 'utf8',
    });
  const types = join(root, 'dist/types');
  rmSync(types, { recursive: true, force: true });
  const emitted = realpathSync.native(mkdtempSync(join(tmpdir(), 'highwater-types-')));
  try {
    const emitOptions = ['--declaration', '--emitDeclarationOnly', '--noCheck', '--types', 'node'];
    tsc(`${entry}.ts`, ...emitOptions, '--rootDir', '.', '--outDir', emitted);
    const referenced = tsc(join(emitted, `${entry}.d.ts`), '--listFilesOnly', '--noLib');
    for (const file of referenced.trim().split(/\r?\n/)) {
      const copy = join(types, relative(emitted, file));
      mkdirSync(dirname(copy), { recursive: true });
      copyFileSync(file, copy);
    }
  } finally {
    rmSync(emitted, { recursive: true, force: true });
  }
  // ES modules can import CommonJS declarations but not the reverse, so one CommonJS copy serves both entry points.
  writeFileSync(join(types, 'package.json'), '{ "type": "commonjs" }\n');
  // The API uses `Symbol.asyncDispose`. Reference its type library explicitly, because the tsconfig of a project that
  // imports this package may not include it.
  const text = `/// <reference lib="esnext.disposable" />\nexport * from './types/${entry}.js';\n`;
  for (const name of ['embed.d.ts', 'embed.d.cts']) writeFileSync(join(root, 'dist', name), text);
}
