// Where Electron's own binary is, or null: `require('electron')` itself would try to download it. Uses nothing but
// Node, since `npm start` asks before node_modules exists.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../root.mjs';

const modules = join(root, 'node_modules/electron');
const names = { darwin: 'Electron.app/Contents/MacOS/Electron', win32: 'electron.exe' };

export function electronBinary() {
  const given = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  const named = join(modules, 'path.txt');
  // Written when all is unpacked: without it the binary may be there and the half of its files not.
  if (given === undefined && !existsSync(named)) return null;
  const folder = given ?? join(modules, 'dist');
  const name = existsSync(named) ? readFileSync(named, 'utf8').trim() : (names[process.platform] ?? 'electron');
  const path = join(folder, name);
  return existsSync(path) ? path : null;
}
