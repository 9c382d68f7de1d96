// The entry point of the single executable. It unpacks Highwater's files on the first run of each build, and runs the
// command line. If its arguments name the broker script, it runs a broker instead.
const { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { homedir } = require('node:os');
const { dirname, join, resolve } = require('node:path');
const { getAsset } = require('node:sea');
const v8 = require('node:v8');
const { gunzipSync } = require('node:zlib');

const home = resolve(process.env.HIGHWATER_HOME || join(homedir(), '.highwater'));
const root = join(home, 'program', getAsset('id', 'utf8'));

if (!existsSync(root)) {
  // Unpack into a directory named after this process and rename it when complete, because two processes may unpack at
  // the same time.
  const unfinished = `${root}.${process.pid}`;
  const files = v8.deserialize(gunzipSync(Buffer.from(getAsset('files'))));
  for (const [path, content] of files) {
    mkdirSync(dirname(join(unfinished, path)), { recursive: true, mode: 0o700 });
    writeFileSync(join(unfinished, path), content);
  }
  try {
    renameSync(unfinished, root);
  } catch (error) {
    rmSync(unfinished, { recursive: true, force: true });
    if (!existsSync(root)) throw error;
  }
}

const [executable, , ...args] = process.argv;
const broker = join(root, 'dist/broker/process.js');
const brokerIndex = args.indexOf(broker);
if (brokerIndex >= 0) {
  // A single executable does not parse Node's own options, so explicitly apply the V8 flags that precede the script
  // path.
  for (const flag of args.slice(0, brokerIndex)) v8.setFlagsFromString(flag);
  globalThis.gc ??= require('node:vm').runInNewContext('gc');
}
const script = brokerIndex >= 0 ? broker : join(root, 'dist/cli/main.js');
// `highwater run` names the command's script too, as it would for Node.
process.argv = [executable, script, ...args.slice(args.indexOf(script) + 1)];
createRequire(script)(script.replace(/\.js$/, '.cjs'));
