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
const script = compile();

/** Frees the files' buffers at once, because a garbage collection may not come before the process is idle. */
function compile() {
  const code = readFileSync(bundle);
  // Joining strings instead would keep a second copy of the bundle on the heap.
  const wrapped = Buffer.concat([Buffer.from('(function (require, __filename, module) {'), code, Buffer.from('\n})')]);
  const cachedData = existsSync(bytecode) ? readFileSync(bytecode) : undefined;
  // The build escapes all non-ASCII characters in these bundles, so reading them as Latin-1 is safe and skips UTF-8
  // decoding.
  const compiled = new Script(wrapped.toString('latin1'), { filename: bundle, cachedData });
  // A small buffer shares its memory with others.
  for (const bytes of [code, wrapped, cachedData])
    if (bytes?.length === bytes?.buffer.byteLength) bytes?.buffer.transfer(0);
  return compiled;
}
if (process.env.HIGHWATER_WRITE_BYTECODE === '1') {
  // V8 compiles functions lazily. Write the cache on exit, when it includes every function that has run.
  process.on('exit', () => {
    writeFileSync(`${bytecode}.${process.pid}`, script.createCachedData());
    renameSync(`${bytecode}.${process.pid}`, bytecode);
  });
}
script.runInThisContext()(createRequire(bundle), bundle);
