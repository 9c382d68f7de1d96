// Command line of the fixture server, which `npm run dev -- --fixture NAME` starts.

import { startFixtureServer } from './fixture-server.ts';
import type { FixtureScenario } from './fixture-world.ts';

const [scenario = 'healthy', port = '5180'] = process.argv.slice(2);
const server = await startFixtureServer(scenario as FixtureScenario, {
  staticDir: 'dist/renderer',
  port: Number(port),
});
console.log(server.url);
