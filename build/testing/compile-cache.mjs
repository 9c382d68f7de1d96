// Makes this process cache its stripped TypeScript and its bytecode in the checkout, which halves the time that later
// processes need to load the engine. Setting NODE_COMPILE_CACHE instead would also affect the brokers, commands and
// programs that the tests start.
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { root } from '../root.mjs';

enableCompileCache(join(root, 'node_modules/.cache/node'));
