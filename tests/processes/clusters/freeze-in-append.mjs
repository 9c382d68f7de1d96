// @ts-check
// Makes a broker freeze in the middle of an append, once it has written the text in FREEZE_AFTER_WRITING to a file.
// cluster-stop.test.ts preloads this module, because a signal from outside arrives at that point only by chance.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const text = process.env['FREEZE_AFTER_WRITING'];
// The broker writes the text again when it copies the record that it discards, which is no append.
let hasFrozen = false;

/** @param {unknown} data */
const containsText = (data) => text !== undefined && data instanceof Uint8Array && Buffer.from(data).includes(text);

for (const name of /** @type {const} */ (['writeSync', 'writevSync'])) {
  const write = fs[name];
  /** @param {unknown[]} args */
  fs[name] = (...args) => {
    const writtenBytes = Number(Reflect.apply(write, fs, args));
    if (!hasFrozen && args.flat().some(containsText)) {
      hasFrozen = true;
      process.kill(process.pid, 'SIGSTOP');
    }
    return writtenBytes;
  };
}
syncBuiltinESMExports();
