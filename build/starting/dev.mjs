// `npm run dev`: runs the app for development. Changes to the page appear immediately. A change to the backend rebuilds
// and restarts it, by default with the same data. `-- --fixture large` shows sample data in place of a real cluster
// (renderer/dev/fixture-world.ts lists the names). Other options are passed to `highwater app`.
import { spawn } from 'node:child_process';
import { watch } from 'node:fs';
import { join } from 'node:path';
import { installDependenciesIfNeeded } from './install.mjs';
import { root } from '../root.mjs';

installDependenciesIfNeeded(root);
// Vite disables hot updates of components under NODE_ENV=production, which npm also sets if its settings omit `dev`.
process.env.NODE_ENV = 'development';
const { createServer } = await import('vite');
const { bundleNodeEntryPoints } = await import('../building/bundle.mjs');

const args = process.argv.slice(2);
const fixtureIndex = args.indexOf('--fixture');
const scenario = fixtureIndex < 0 ? null : (args.splice(fixtureIndex, 2)[1] ?? 'healthy');
const dataArgs =
  args.includes('--data') || args.includes('--ephemeral') ? [] : ['--data', join(root, '.highwater/dev')];
const clusterPortArgs = args.includes('--cluster-port') ? [] : ['--cluster-port', '0'];

/** @type {import('node:child_process').ChildProcess | null} */
let engine = null;
/** The port of the backend process. It is reused across restarts, because Vite's proxy points at it. */
let enginePort = 0;

/** Starts the backend process and resolves with its URL, which includes the access token. */
async function start() {
  if (scenario === null) await bundleNodeEntryPoints();
  const command =
    scenario === null
      ? [
          join(root, 'dist/cli/main.js'),
          'app',
          '--no-open',
          '--port',
          String(enginePort),
          ...dataArgs,
          ...clusterPortArgs,
          ...args,
        ]
      : ['renderer/dev/serve.ts', scenario, String(enginePort)];
  const child = spawn(process.execPath, command, { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] });
  engine = child;
  return new Promise((resolve, reject) => {
    let output = '';
    child.stdout.on('data', (part) => {
      output += part;
      const address = /http:\/\/\S+/.exec(output)?.[0];
      if (address !== undefined) resolve(new URL(address));
    });
    child.on('exit', () => reject(new Error('the engine exited before it reported its address')));
  });
}

async function stop() {
  const child = engine;
  engine = null;
  if (child === null || child.exitCode !== null || child.signalCode !== null) return;
  await new Promise((resolve) => {
    child.on('exit', resolve);
    child.kill('SIGTERM');
  });
}

const initialUrl = await start();
enginePort = Number(initialUrl.port);
const target = `http://127.0.0.1:${enginePort}`;
// Rewrite the Origin header when proxying, because the backend accepts API requests only from its own origin.
const engineProxy = { target, changeOrigin: true, ws: true, rewriteWsOrigin: true, headers: { origin: target } };
const vite = await createServer({
  configFile: join(root, 'renderer/vite.config.ts'),
  server: { host: '127.0.0.1', proxy: { '/api': engineProxy, '/enter': engineProxy, '/drills': engineProxy } },
  plugins: [
    {
      name: 'next-engine',
      transformIndexHtml: () => [
        {
          tag: 'script',
          attrs: { type: 'module' },
          children: "import.meta.hot?.on('next-engine', ({ search }) => (location.search = search));",
          injectTo: 'head',
        },
      ],
    },
  ],
});
await vite.listen();
const page = vite.resolvedUrls?.local[0] ?? '';
console.log(`\nThe page is at ${page}${initialUrl.search}`);

/**
 * True while the backend restarts. Restarts never overlap: a source change during a restart triggers one more restart
 * afterwards.
 */
let restarting = false;
let hasChanged = false;
async function restart() {
  hasChanged = true;
  if (restarting) return;
  restarting = true;
  while (hasChanged) {
    hasChanged = false;
    console.log('The engine’s source has changed. Restarting …');
    await stop();
    try {
      const { search } = await start();
      vite.ws.send({ type: 'custom', event: 'next-engine', data: { search } });
    } catch (error) {
      console.error(`${error instanceof Error ? error.message : error}. Waiting for the next change.`);
    }
  }
  restarting = false;
}

/** @type {NodeJS.Timeout | undefined} */
let debounceTimer;
for (const folder of scenario === null ? ['main', 'app'] : ['renderer/dev']) {
  watch(join(root, folder), { recursive: true }, (_, name) => {
    if (name === null || /\.test\.|~$/.test(name)) return;
    clearTimeout(debounceTimer);
    // Debounce, because editors save a file in several steps.
    debounceTimer = setTimeout(() => void restart(), 100);
  });
}
async function quit() {
  await stop();
  await vite.close();
  process.exit(0);
}
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void quit());
