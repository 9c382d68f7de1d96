#!/usr/bin/env node
// Becomes dist/cli/main.js and dist/broker/process.js: runs the bundle beside it (main.cjs, process.cjs) with the bytecode
// that V8 made of it when dist/ was built. Compiling was a third of a start. Bytecode of another V8 is not found, or
// refused, and all is compiled as ever.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';

const bundle = fileURLToPath(import.meta.url).replace(/\.js$/, '.cjs');
const bytecode = bundle.replace(/\.cjs$/, `-${process.arch}-${process.versions.v8}.bytecode`);
// A bundle is plain ASCII: as latin1 it is read without being decoded.
const script = new Script(`(function (require, __filename) {${readFileSync(bundle, 'latin1')}\n})`, {
  filename: bundle,
  cachedData: existsSync(bytecode) ? readFileSync(bytecode) : undefined,
});
if (process.env.HIGHWATER_WRITE_BYTECODE === '1') {
  // At the end: by then it holds what a start needs, and not only what stands at the top.
  process.on('exit', () => {
    writeFileSync(`${bytecode}.${process.pid}`, script.createCachedData());
    renameSync(`${bytecode}.${process.pid}`, bytecode);
  });
}
script.runInThisContext()(createRequire(bundle), bundle);
