// `npm run build`: builds the Node bundles and the renderer into dist/. With --package it builds the npm package, which
// has type declarations but no source maps and no bytecode (bytecode works with only one version of Node).
import './explain-blocked-build.mjs';
import { join } from 'node:path';
import { build as viteBuild } from 'vite';
import { identifyInputs, recordBuild } from './build-record.mjs';
import { bundleNodeEntryPoints } from './bundle.mjs';
import { writeBytecode } from './bytecode.mjs';
import { createModuleCollectorPlugin, writeLicenses } from './third-party.mjs';
import { root } from '../root.mjs';

const isPackage = process.argv.includes('--package');
const inputsId = identifyInputs();
/** @type {Set<string>} */
const rendererModules = new Set();
const [inBundles] = await Promise.all([
  bundleNodeEntryPoints({ isPackage }),
  viteBuild({
    configFile: join(root, 'renderer/vite.config.ts'),
    logLevel: 'warn',
    plugins: [createModuleCollectorPlugin(rendererModules)],
  }),
]);
if (isPackage) (await import('./declarations.mjs')).writeDeclarations(root);
else await writeBytecode(root);
writeLicenses(root, [...inBundles, ...rendererModules], join(root, 'dist/THIRD-PARTY-LICENSES.txt'));
await (await import('./playable-drills.ts')).writeLeadingDrillsPage(join(root, 'dist'));
if (!isPackage) recordBuild(inputsId);
