// Checks declared services on the system under test: their states, their output, a stop, and the cleanup after a kill.

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import type { DeclaredService } from '../../../main/contract/declared-services.ts';
import { eventually } from '../../support/cluster.ts';
import { runHighwaterCommand, startHighwaterCommand, type SystemUnderTest } from './system.ts';

/** A process id under Wine means nothing to this script, so the service shows that it runs by writing a file. */
const program = `
console.log('servers ' + process.env.KAFKA_BOOTSTRAP_SERVERS);
const beat = () => require('node:fs').writeFileSync(process.argv[2] + '.beat', String(Date.now()));
if (process.argv[2]) setInterval(beat, 50);`;

export async function checkServices(system: SystemUnderTest): Promise<void> {
  const { here, there } = system.folder;
  const node = system.nodePath;
  // Wine has neither `taskkill /T` nor PowerShell, so nothing there can end the program behind a shell.
  const beating = system.canEndTrees ? ['words', 'shell'] : ['words'];
  const services = {
    words: { command: [node, 'service.cjs', 'words'] },
    shell: { command: `"${node}" service.cjs ${system.canEndTrees ? 'shell' : ''}` },
    crash: { command: [node, '-e', 'process.exit(3)'] },
    missing: { command: ['no-such-program'] },
  };
  writeFileSync(join(here, 'service.cjs'), program);
  writeFileSync(join(here, 'services.yaml'), JSON.stringify({ cluster: { brokers: 1, port: 0 }, services }));
  const data = ['--data', `${there}/services-data`];
  const command = (...args: string[]) => runHighwaterCommand(system, 'service', ...args, ...data);
  const beatFile = (name: string): string => join(here, `${name}.beat`);
  const untilRunning = () => eventually('the services run', () => beating.every((name) => existsSync(beatFile(name))));
  const untilEnded = async (after: string): Promise<void> => {
    for (const name of beating) {
      const isSilent = () => Date.now() - Number(readFileSync(beatFile(name), 'utf8') || Date.now()) > 2000;
      await eventually(`${name} has ended after ${after}`, isSilent);
      rmSync(beatFile(name));
    }
  };
  const up = startHighwaterCommand(system, ['up', '--file', `${there}/services.yaml`, '--yes', ...data]);
  try {
    await eventually('the cluster is ready', () => up.output().includes('is ready'), 120_000);
    await untilRunning();
    await eventually('the crash is retried', () => up.output().includes('code 3. It is started again in 2 s'));
    expect((JSON.parse(await command('list', '--json')) as { services: DeclaredService[] }).services).toMatchObject([
      { state: 'running' },
      { state: system.canEndTrees ? 'running' : 'finished' },
      { lastExit: { code: 3 } },
      { state: 'failed', problem: 'The program no-such-program was not found.' },
    ]);
    expect(await command('logs', 'shell')).toContain('shell | servers 127.0.0.1:');
    await command('stop');
    await untilEnded('a stop');
    await command('start', ...beating);
    await untilRunning();
  } finally {
    up.child.kill('SIGKILL');
  }
  await untilEnded('a kill');
}
