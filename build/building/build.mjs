// `npm run build`: everything into dist/ — the Node bundles and the renderer. With --package, what goes into the npm package:
// types in place of source maps and of bytecode, which fits one version of Node.
import { join } from 'node:path';
import { build as viteBuild } from 'vite';
import { bundle } from './bundle.mjs';
import { writeBytecode } from './bytecode.mjs';
import { collectModules, writeLicenses } from './third-party.mjs';
import { root } from '../root.mjs';

const isPackage = process.argv.includes('--package');
/** @type {Set<string>} */
const inPage = new Set();
const [inBundles] = await Promise.all([
  bundle({ isPackage }),
  viteBuild({
    configFile: join(root, 'renderer/vite.config.ts'),
    logLevel: 'warn',
    plugins: [collectModules(inPage)],
  }),
]);
if (isPackage) (await import('./declarations.mjs')).writeDeclarations(root);
else await writeBytecode(root);
writeLicenses(root, [...inBundles, ...inPage], join(root, 'dist/THIRD-PARTY-LICENSES.txt'));
