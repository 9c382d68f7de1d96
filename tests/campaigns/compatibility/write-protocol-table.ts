// `npm run campaign -- protocol-table` starts a temporary broker and writes docs/reference/protocol.md from the API
// versions that it advertises. Run it from the project root after a build.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { renderProtocolTable } from './protocol-table.ts';

const args = ['dist/cli/main.js', 'up', '--json', '--ephemeral', '--brokers', '1', '--port', '0'];
const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
const line = await new Promise<string>((resolve, reject) => {
  child.stdout.once('data', (chunk: Buffer) => resolve(chunk.toString()));
  child.once('exit', () => reject(new Error('highwater up ended; was it built?')));
});
const { brokers } = JSON.parse(line) as { brokers: { port: number; controllerPort: number }[] };
const [broker] = brokers;
writeFileSync(
  'docs/reference/protocol.md',
  await renderProtocolTable(`127.0.0.1:${broker?.port}`, `127.0.0.1:${broker?.controllerPort}`),
);
child.kill('SIGTERM');
