#!/usr/bin/env node
// Runs a bundle with precompiled V8 bytecode, because compiling took a third of the startup time. The build copies this
// file to dist/cli/main.js and dist/broker/process.js, and each copy runs the .cjs file of the same name. If there is
// no valid bytecode for this version of V8, the bundle is compiled as usual.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';

const bundle = fileURLToPath(import.meta.url).replace(/\.js$/, '.cjs');
const bytecode = bundle.replace(/\.cjs$/, `-${process.arch}-${process.versions.v8}.bytecode`);
// The build escapes all non-ASCII characters in these bundles, so reading them as Latin-1 is safe and skips UTF-8
// decoding.
const script = new Script(`(function (require, __filename, module) {${readFileSync(bundle, 'latin1')}\n})`, {
  filename: bundle,
  cachedData: existsSync(bytecode) ? readFileSync(bytecode) : undefined,
});
if (process.env.HIGHWATER_WRITE_BYTECODE === '1') {
  // V8 compiles functions lazily. Write the cache on exit, when it includes every function that has run.
  process.on('exit', () => {
    writeFileSync(`${bytecode}.${process.pid}`, script.createCachedData());
    renameSync(`${bytecode}.${process.pid}`, bytecode);
  });
}
script.runInThisContext()(createRequire(bundle), bundle);
