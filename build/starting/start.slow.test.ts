// Tests `npm start` in a temporary checkout whose build and app are stub scripts. Electron's real installer downloads
// from a server on loopback.

import { createHash } from 'node:crypto';
import { spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { buildUncompressedZip } from '../../tests/support/stored-zip.ts';

const checkout = join(dirname(fileURLToPath(import.meta.url)), '../..');
const binaryName = process.platform === 'darwin' ? 'Electron.app/Contents/MacOS/Electron' : 'electron';
const script = '#!/bin/sh\nshift\necho "desktop app: $@"\n';
const building = 'Building Highwater (this can take a minute; later starts skip it until the source changes)…\n';
const stubBuild = (work = '') => `
  import { writeFileSync } from 'node:fs';
  import { identifyInputs, recordBuild } from './build-record.mjs';
  const inputsId = identifyInputs();
  ${work}
  recordBuild(inputsId);`;

let root: string;
let server: Server;
let requests: string[];
let respond: (response: ServerResponse, archive: Buffer) => void;
let archive: Buffer;

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'highwater-start-'));
  requests = [];
  respond = (response, bytes) => response.writeHead(200, { 'content-length': bytes.length }).end(bytes);
  prepareCheckout(script);
  server = createServer((request, response) => {
    requests.push(request.url ?? '');
    respond(response, archive);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});

afterEach(async () => {
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  rmSync(root, { recursive: true, force: true });
});

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/**
 * Creates a stub Highwater checkout in `root` and builds a fake Electron archive to download. In that archive, the
 * Electron binary is replaced by the shell script `text`.
 */
function prepareCheckout(text: string): void {
  const { version } = JSON.parse(readFileSync(join(checkout, 'node_modules/electron/package.json'), 'utf8')) as {
    version: string;
  };
  archive = buildUncompressedZip([
    { name: 'version', text: version },
    { name: binaryName, text, isExecutable: true },
    { name: join(dirname(binaryName), 'chrome-sandbox'), text: '', isExecutable: true },
    { name: 'resources.pak', text: 'x'.repeat(3_000_000) },
  ]);
  const name = `electron-v${version}-${process.platform}-${process.arch}.zip`;
  cpSync(join(checkout, 'build'), join(root, 'build'), { recursive: true });
  write('build/building/build.mjs', stubBuild());
  for (const lock of ['package-lock.json', 'node_modules/.package-lock.json']) write(lock, '{"packages":{}}');
  write('dist/cli/main.js', "console.log('browser:', process.argv.slice(3).join(' '));");
  write('node_modules/electron/checksums.json', JSON.stringify({ [name]: sha256(archive) }));
  for (const file of ['install.js', 'package.json']) {
    cpSync(join(checkout, 'node_modules/electron', file), join(root, 'node_modules/electron', file));
  }
  for (const scope of ['@electron', '@electron-internal']) {
    const link = join(root, 'node_modules', scope);
    if (!existsSync(link)) symlinkSync(join(checkout, 'node_modules', scope), link);
  }
}

const sha256 = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex');

/** Runs `npm start -- --no-sandbox ARGS` and returns its output. Electron needs `--no-sandbox` to run as root. */
async function start(args: readonly string[] = [], environment: NodeJS.ProcessEnv = {}): Promise<string> {
  const { port } = (server.address() ?? { port: 0 }) as AddressInfo;
  const child = spawn(process.execPath, [join(root, 'build/starting/start.mjs'), '--no-sandbox', ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      DISPLAY: ':7',
      ELECTRON_MIRROR: `http://127.0.0.1:${port}/`,
      electron_config_cache: join(root, 'cache'),
      ELECTRON_OVERRIDE_DIST_PATH: undefined,
      NO_PROXY: '127.0.0.1',
      ...environment,
    },
  });
  let output = '';
  child.stdout.on('data', (part: Buffer) => (output += part.toString()));
  child.stderr.on('data', (part: Buffer) => (output += part.toString()));
  await new Promise((resolve) => child.on('close', resolve));
  return output;
}

test('the first start downloads Electron and shows progress, and the second needs no network', async () => {
  const first = await start(['--brokers', '1']);
  expect(first).toMatch(/Downloading Electron [\d.]+ \(only once\): 3 of 3 MB/);
  expect(first).toContain('desktop app: --no-sandbox --brokers 1');
  expect(requests).toHaveLength(1);
  expect(await start()).toBe('Opening the desktop app. Press Ctrl-C to quit it.\ndesktop app: --no-sandbox\n');
  expect(requests).toHaveLength(1);
});

test('builds again only after an input or an output has changed', async () => {
  const builds = async () => (await start(['--browser'])).includes(building);
  expect(await builds()).toBe(true);
  for (const path of ['main/new.ts', 'docs/DRILLS.md', 'dist/embed.d.ts']) {
    write(path, 'new');
    expect(await builds(), path).toBe(true);
  }
  rmSync(join(root, 'main/new.ts'));
  expect(await builds()).toBe(true);
  for (const path of ['main/new.test.ts', 'main/.DS_Store', 'README.md']) write(path, 'new');
  expect(await builds()).toBe(false);
});

test.each([
  ['failed', 'process.exit(1);'],
  ['missed an edit', "writeFileSync('tsconfig.json', '{}');"],
])('repeats a build that %s', async (_, work) => {
  write('build/building/build.mjs', stubBuild(work));
  await start(['--browser']);
  expect(await start(['--browser'])).toContain(building);
});

test('opens the app in a browser if the Electron download is refused, and does not retry next time', async () => {
  respond = (response) => response.writeHead(403).end();
  const output = await start(['--brokers', '1']);
  expect(output).toMatch(
    /^Building.*\nOpening the browser: Electron could not be downloaded \(127\.0\.0\.1:\d+ returned 403 Forbidden\)/,
  );
  expect(output).toContain('For the desktop app run "node node_modules/electron/install.js", then "npm start".');
  expect(output).toContain('browser: --brokers 1');
  expect(await start(['--brokers', '1'])).toBe(output.replace(building, ''));
  expect(requests).toHaveLength(1);
});

test('opens the app in a browser if the Electron download is interrupted, and retries next time', async () => {
  respond = (response, bytes) => {
    response.writeHead(200, { 'content-length': bytes.length });
    response.write(bytes.subarray(0, bytes.length / 2), () => response.destroy());
  };
  expect(await start()).toMatch(/could not be downloaded \(the connection was interrupted\)[^]*browser: /);
  respond = (response, bytes) => response.writeHead(200).end(bytes);
  expect(await start()).toContain('desktop app: --no-sandbox');
  expect(requests).toHaveLength(2);
});

test('reports the error of the installer if it fails after the download', async () => {
  const checksums = 'node_modules/electron/checksums.json';
  const valid = sha256(archive);
  archive = Buffer.from('This is not a zip archive.');
  write(checksums, readFileSync(join(root, checksums), 'utf8').replace(valid, sha256(archive)));
  const output = await start();
  expect(output).toMatch(/could not be downloaded \(.*(?:zip|archive)/i);
  expect(output).not.toContain('interrupted');
});

test('opens the app in a browser if the Electron download server is unresponsive or unreachable', async () => {
  respond = () => undefined;
  const impatient = { HIGHWATER_DOWNLOAD_PATIENCE_MS: '300' };
  expect(await start([], impatient)).toMatch(/\(127\.0\.0\.1:\d+ does not respond\)[^]*browser: /);
  rmSync(join(root, 'node_modules/.cache'), { recursive: true });
  const { port } = server.address() as AddressInfo;
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  const closed = { ELECTRON_MIRROR: `http://127.0.0.1:${port}/` };
  expect(await start([], closed)).toMatch(/\(connect ECONNREFUSED [^)]+\)[^]*browser: /);
});

test("downloads Electron through the proxy in npm's configuration", async () => {
  const tunnelTargets: string[] = [];
  const { port } = server.address() as AddressInfo;
  // The test's download server also acts as the proxy. It forwards every CONNECT request to its own port, whatever host
  // was requested.
  server.on('connect', (request, socket) => {
    tunnelTargets.push(request.url ?? '');
    const upstream = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
    socket.pipe(upstream).pipe(socket);
  });
  const elsewhere = createServer((_request, response) => response.writeHead(500).end());
  await new Promise<void>((resolve) => elsewhere.listen(0, '127.0.0.1', resolve));
  const mirror = `127.0.0.1:${(elsewhere.address() as AddressInfo).port}`;
  const settings = { npm_config_proxy: `http://127.0.0.1:${port}`, NO_PROXY: '', ELECTRON_MIRROR: `http://${mirror}/` };
  expect(await start([], settings)).toContain('desktop app: --no-sandbox');
  expect(tunnelTargets).toEqual([mirror]);
  elsewhere.close();
});

test('an archive with the wrong checksum is not unpacked', async () => {
  respond = (response, bytes) => response.writeHead(200).end(Buffer.concat([bytes, Buffer.from('more')]));
  expect(await start()).toMatch(/could not be downloaded \(.*checksum.*\)[^]*browser: /i);
  expect(existsSync(join(root, 'node_modules/electron/dist'))).toBe(false);
});

test('falls back to the browser if requested, if there is no display, or if Electron exits immediately', async () => {
  expect(await start(['--browser', '--brokers', '1'])).toBe(`${building}browser: --brokers 1\n`);
  expect(await start([], { DISPLAY: '', WAYLAND_DISPLAY: '' })).toContain('Opening the browser: no display was found.');
  expect(requests).toHaveLength(0);
  prepareCheckout('#!/bin/sh\necho "no sandbox" >&2\nkill -ABRT $$\n');
  expect(await start()).toMatch(/no sandbox\nOpening the browser: Electron exited immediately[^]*browser: /);
});

test('prints the commands that enable the sandbox if Chromium rejects its helper, and runs neither', async () => {
  const message = 'The SUID sandbox helper binary was found, but is not configured correctly.';
  prepareCheckout(`#!/bin/sh\necho "${message}" >&2\nkill -TRAP $$\n`);
  const output = await start();
  const helper = realpathSync(join(root, 'node_modules/electron/dist', dirname(binaryName), 'chrome-sandbox'));
  expect(output).toMatch(/Opening the browser: Electron cannot start Chromium's sandbox.*denies user namespaces/);
  expect(output).toContain(`  sudo chown root '${helper}'\n  sudo chmod 4755 '${helper}'\nbrowser: `);
  const setuidBit = 0o4000;
  expect(statSync(helper).mode & setuidBit).toBe(0);
});
