// Lets Node run TypeScript: `node --import ./build/typescript/register.mjs FILE.ts`, or `npm run ts -- FILE.ts`.
import { registerTypeScript } from './hooks.mjs';

registerTypeScript();
// Enable source maps when Node runs a TypeScript program directly, so that its stack traces point at the source. Tests
// do not need this, because Vitest maps their stack traces itself.
if (process.argv[1]?.endsWith('.ts')) process.setSourceMapsEnabled(true);
