// Lets Node run TypeScript: `node --import ./build/typescript/register.mjs FILE.ts`, or `npm run ts -- FILE.ts`.
import { register } from 'node:module';

register('./hooks.mjs', import.meta.url);
// Stack traces of a TypeScript program point at its source. Vitest maps the stack traces of tests itself.
if (process.argv[1]?.endsWith('.ts')) process.setSourceMapsEnabled(true);
