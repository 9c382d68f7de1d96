// Builds dist/ for the npm package: before `npm pack`, and when npm installs Highwater from a git URL or a folder. An
// installation in the checkout itself builds nothing: `npm start` and `npm test` do it. Uses nothing but Node until
// node_modules exists, and prints to stderr: stdout belongs to npm's own answer.
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installIfNeeded } from '../starting/install.mjs';

const root = realpathSync(join(dirname(fileURLToPath(import.meta.url)), '../..'));

/** npm runs `prepare` after each installation here, and once more after `prepack`. */
function isForOthers() {
  if (process.env.npm_lifecycle_event === 'prepack') return true;
  const askedFrom = process.env.INIT_CWD;
  const isHere = askedFrom !== undefined && existsSync(askedFrom) && realpathSync(askedFrom) === root;
  return !isHere && !existsSync(join(root, 'dist/embed.d.ts'));
}

if (isForOthers()) {
  installIfNeeded(root, { isQuiet: true });
  const build = spawnSync(process.execPath, [join(root, 'build/building/build.mjs'), '--package'], {
    cwd: root,
    stdio: ['ignore', 2, 2],
  });
  process.exitCode = build.status ?? 1;
}
