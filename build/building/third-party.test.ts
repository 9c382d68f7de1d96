import { posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { findPackageDirectory } from './third-party.mjs';

test.each([
  ['C:/code/highwater/node_modules/svelte/src/index.js', 'C:\\code\\highwater\\node_modules\\svelte'],
  [
    'c:/code/highwater/node_modules/@lucide/svelte/x.svelte?lang.css',
    'C:\\code\\highwater\\node_modules\\@lucide\\svelte',
  ],
  ['\0C:/code/highwater/node_modules/uplot/dist/uPlot.js', 'C:\\code\\highwater\\node_modules\\uplot'],
  ['node_modules/a/node_modules/b/index.js', 'C:\\code\\highwater\\node_modules\\a\\node_modules\\b'],
  ['D:/linked/node_modules/ws/index.js', 'D:\\linked\\node_modules\\ws'],
  ['C:/code/highwater/renderer/main.ts', null],
])('finds the package of %j on Windows', (module, folder) => {
  expect(findPackageDirectory('C:\\code\\highwater', module, win32)).toBe(folder);
});

test.each([
  ['/node_modules/highwater/node_modules/svelte/src/index.js', '/node_modules/highwater/node_modules/svelte'],
  ['../../linked/node_modules/@scope/name/index.js', '/linked/node_modules/@scope/name'],
  ['/node_modules/highwater/renderer/main.ts', null],
  ['\0vite/preload-helper.js', null],
])('finds the package of %j when the checkout itself is inside node_modules', (module, folder) => {
  expect(findPackageDirectory('/node_modules/highwater', module, posix)).toBe(folder);
});
