// The entry point of the single executable. It unpacks Highwater's files on the first run of each build, and runs the
// command line. If its arguments name one of the unpacked scripts, such as the broker's, it runs that script instead.
const { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { homedir } = require('node:os');
const { dirname, join, resolve } = require('node:path');
const { getAsset } = require('node:sea');
const v8 = require('node:v8');
const { gunzipSync } = require('node:zlib');

/**
 * Matches a script of any build in any home. A running cluster keeps starting its own scripts after an update has
 * replaced the executable, and a program under `highwater run` may change its home.
 */
const unpackedScript = /[\\/]program[\\/][^\\/]+[\\/]dist[\\/](cli|broker)[\\/][\w-]+\.c?js$/;

/** Returns the directory of this build's files. */
function unpackIfNeeded() {
  const home = resolve(process.env.HIGHWATER_HOME || join(homedir(), '.highwater'));
  const root = join(home, 'program', getAsset('id', 'utf8'));
  if (existsSync(root)) return root;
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
  return root;
}

const [executable, , ...args] = process.argv;
const scriptIndex = args.findIndex((each) => !each.startsWith('--'));
// `highwater run` names the command's script too, as it would for Node.
const namesScript = unpackedScript.test(args[scriptIndex] ?? '');
if (namesScript && scriptIndex > 0) {
  // A single executable does not parse Node's own options, so explicitly apply the V8 flags that precede the script
  // path.
  for (const flag of args.slice(0, scriptIndex)) v8.setFlagsFromString(flag);
  globalThis.gc ??= require('node:vm').runInNewContext('gc');
}
const [script, ...rest] = namesScript ? args.slice(scriptIndex) : [join(unpackIfNeeded(), 'dist/cli/main.js'), ...args];
process.argv = [executable, script, ...rest];
// Load the launcher. The bundle beside it would only export the embeddable API.
createRequire(script)(script);
