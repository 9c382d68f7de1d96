// Makes the native libraries fail to load, as on a platform for which they ship no binary. no-native-code.test.ts
// preloads this file into its cluster's processes.
const Module = require('node:module');

const native = new Set(['@node-rs/crc32', 'lz4-napi']);
const load = Module._load;
Module._load = function (request, ...rest) {
  if (native.has(request)) throw new Error(`Cannot find native binding of ${request}`);
  return load.call(this, request, ...rest);
};
