#!/usr/bin/env node
// Runs a bundle with precompiled V8 bytecode, because compiling took a third of the startup time. The build copies this
// file to dist/cli/main.js and dist/broker/process.js, and each copy runs the .cjs file of the same name. If there is
// no valid bytecode for this version of V8, the bundle is compiled as usual.

// An `import` of node:fs would also load its promises and streams, which a process may never use.
const fs = process.getBuiltinModule('node:fs');
const { createRequire } = process.getBuiltinModule('node:module');
const { Script } = process.getBuiltinModule('node:vm');

/** These commands share almost no functions with a cluster's start, so they have bytecode of their own. */
const clientCommands = ['acl', 'consume', 'generate', 'group', 'produce', 'schema', 'search', 'topic'];
const [wrapperStart, wrapperEnd] = ['(function (require, __filename, module) {', '\n})'];

const bundle = import.meta.filename.replace(/\.js$/, '.cjs');
const variant = clientCommands.includes(process.argv[2]) ? '-client' : '';
const bytecode = bundle.replace(/\.cjs$/, `${variant}-${process.arch}-${process.versions.v8}.bytecode`);

/** Reads the bundle into the middle of its wrapper, because joining strings would copy all of it to the heap. */
function readSource() {
  const file = fs.openSync(bundle, 'r');
  const end = wrapperStart.length + fs.fstatSync(file).size;
  const bytes = Buffer.allocUnsafeSlow(end + wrapperEnd.length);
  for (let at = bytes.write(wrapperStart); at < end;) {
    const count = fs.readSync(file, bytes, at, end - at, null);
    if (count === 0) throw new Error(`${bundle} was truncated while it was read`);
    at += count;
  }
  fs.closeSync(file);
  bytes.write(wrapperEnd, end);
  // The build escapes all non-ASCII characters in these bundles, so reading them as Latin-1 is safe and skips UTF-8
  // decoding.
  const source = bytes.toString('latin1');
  // Free the buffer now, so that the bytecode can reuse its memory.
  bytes.buffer.transfer(0);
  return source;
}

const script = new Script(readSource(), {
  filename: bundle,
  cachedData: fs.existsSync(bytecode) ? fs.readFileSync(bytecode) : undefined,
});
if (process.env.HIGHWATER_WRITE_BYTECODE === '1') {
  // V8 compiles functions lazily. Write the cache on exit, when it includes every function that has run.
  process.on('exit', () => {
    // V8 rejects bytecode that was written under other flags, so undo `keepUsualHeapGrowth` (idle-memory.ts).
    process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=0');
    fs.writeFileSync(`${bytecode}.${process.pid}`, script.createCachedData());
    fs.renameSync(`${bytecode}.${process.pid}`, bytecode);
  });
}
script.runInThisContext()(createRequire(bundle), bundle);
