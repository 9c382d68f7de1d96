// Module hooks that compile TypeScript for Node. The output is cached in node_modules/.cache for later processes. Node's
// own type stripping would compile every file again in each process.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import nodeModule from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const cache = fileURLToPath(new URL('../../node_modules/.cache/compiled-typescript', import.meta.url));
mkdirSync(cache, { recursive: true });
const require = nodeModule.createRequire(import.meta.url);
/** @type {readonly string[] | null} The URLs of the folders whose files these hooks compile, or null for all folders. */
let folders = null;

/** Makes this thread compile the TypeScript files in the given folders, or in all folders. */
export function registerTypeScript(/** @type {readonly string[] | null} */ folderUrls = null) {
  folders = folderUrls;
  nodeModule.registerHooks({ resolve, load });
}

function isCompiled(/** @type {string} */ url) {
  return url.endsWith('.ts') && (folders?.some((folder) => url.startsWith(folder)) ?? true);
}

/**
 * The engine has over ten thousand relative imports, each of which names its file exactly. Node's own resolution would
 * inspect the file system for each of them.
 * @type {import('node:module').ResolveHookSync}
 */
function resolve(specifier, context, nextResolve) {
  if (!specifier.startsWith('.') || !context.parentURL?.endsWith('.ts')) return nextResolve(specifier, context);
  const url = new URL(specifier, context.parentURL).href;
  return isCompiled(url) ? { url, format: 'module', shortCircuit: true } : nextResolve(specifier, context);
}

/** @type {import('node:module').LoadHookSync} */
function load(url, context, nextLoad) {
  const [file = url] = url.split('?', 1);
  if (!isCompiled(file)) return nextLoad(url, context);
  const path = fileURLToPath(file);
  const text = readFileSync(path, 'utf8');
  const cacheFile = join(cache, `${createHash('sha1').update(path).update(text).digest('hex')}.mjs`);
  if (!existsSync(cacheFile)) writeAtomically(cacheFile, compile(path, text));
  return { format: 'module', source: readFileSync(cacheFile, 'utf8'), shortCircuit: true };
}

/** Uses the compiler of Vite's bundler, which runs in this process. esbuild needs a round trip for each file. */
function compile(/** @type {string} */ path, /** @type {string} */ text) {
  /** @type {typeof import('rolldown/utils')} */
  const { transformSync } = require('rolldown/utils');
  const { code, map, errors } = transformSync(path, text, { target: 'node26', sourcemap: true, tsconfig: false });
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
  const encodedMap = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined })).toString('base64');
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${encodedMap}\n`;
}

/** Writes and then renames, so that another process never reads a partial file. */
function writeAtomically(/** @type {string} */ file, /** @type {string} */ text) {
  const written = `${file}.${process.pid}`;
  writeFileSync(written, text);
  try {
    renameSync(written, file);
  } catch (error) {
    // Windows cannot replace a file that is open. Another process has then compiled the same source.
    rmSync(written, { force: true });
    if (!existsSync(file)) throw error;
  }
}
