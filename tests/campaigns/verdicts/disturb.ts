// The command of `--smoke`, which runs under `highwater run --services`. It takes the services through a deploy, three
// kills and three failures of brokers. The arguments are the project's directory and the services' names.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runCommand } from '../compatibility/clients.ts';

const [directory = '.', ...names] = process.argv.slice(2);
const brokerFailures = [
  { broker: '1', failure: 'kill', repair: 'start' },
  { broker: '2', failure: 'freeze', repair: 'resume' },
  { broker: '3', failure: 'cut-off', repair: 'heal' },
];

function kill(name: string): void {
  const log = readFileSync(join(directory, `${name}.log`), 'utf8');
  const pid = [...log.matchAll(/ start (\d+)$/gm)].at(-1)?.[1];
  if (pid === undefined) throw new Error(`${name} has not started.`);
  process.kill(Number(pid), 'SIGKILL');
}

await runCommand('highwater', ['service', 'start', 'traffic', '--yes']);
await sleep(20_000);
await runCommand('highwater', ['service', 'restart', ...names, '--yes']);
// The intervals are uneven, so that the kills meet a service at different points of its batches.
for (const intervalMs of [14_300, 17_600, 20_900]) {
  await sleep(intervalMs);
  for (const name of names) kill(name);
}
for (const { broker, failure, repair } of brokerFailures) {
  await sleep(15_000);
  await runCommand('highwater', ['broker', failure, broker]);
  await sleep(12_000);
  await runCommand('highwater', ['broker', repair, broker]);
}
await sleep(40_000);
await runCommand('highwater', ['service', 'stop', 'traffic']);
