// Returns the path of the Electron binary, or null if it is not installed. `require('electron')` cannot be used for
// this, because it would try to download the binary. This file imports no packages: `npm start` loads it before
// node_modules exists.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../root.mjs';

const electronDir = join(root, 'node_modules/electron');
const binaryNames = { darwin: 'Electron.app/Contents/MacOS/Electron', win32: 'electron.exe' };

export function findElectronBinary() {
  const overrideFolder = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  const pathFile = join(electronDir, 'path.txt');
  // Electron's installer writes path.txt last. If that file is missing, the installation is incomplete even if the
  // binary exists.
  if (overrideFolder === undefined && !existsSync(pathFile)) return null;
  const folder = overrideFolder ?? join(electronDir, 'dist');
  const name = existsSync(pathFile)
    ? readFileSync(pathFile, 'utf8').trim()
    : (binaryNames[process.platform] ?? 'electron');
  const path = join(folder, name);
  return existsSync(path) ? path : null;
}
