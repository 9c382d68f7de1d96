// `npm run campaign -- NAME [OPTIONS]`: runs one of the campaigns in campaigns.mjs. Without a name it lists them, and
// with `NAME --help` it prints the comment at the top of that campaign's script.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { root } from '../root.mjs';
import { campaigns } from './campaigns.mjs';

const given = process.argv.slice(2);
const isHelp = (argument) => argument === '--help' || argument === '-h';
// Options without a name, as in `npm run campaign -- --seed 1`, belong to the campaign of random faults.
const [name, ...args] = given[0]?.startsWith('--') && !isHelp(given[0]) ? ['faults', ...given] : given;

if (name === undefined || isHelp(name)) {
  console.log('Usage: npm run campaign -- NAME [OPTIONS]    (NAME --help describes one campaign)\n');
  for (const [each, { summary }] of Object.entries(campaigns)) console.log(`  ${each.padEnd(20)}${summary}`);
} else if (!Object.hasOwn(campaigns, name)) {
  console.error(`There is no campaign "${name}". The campaigns are: ${Object.keys(campaigns).join(', ')}.`);
  process.exitCode = 2;
} else if (args.some(isHelp)) {
  const [comment] = /^(?:\/\/.*\r?\n)*/.exec(readFileSync(join(root, campaigns[name].file), 'utf8'));
  console.log(comment.replaceAll(/^\/\/ ?/gm, '').trimEnd());
} else {
  const { file, args: fixedArgs = [] } = campaigns[name];
  const compileCache = new URL('compile-cache.mjs', import.meta.url).href;
  const child = spawn(process.execPath, ['--import', compileCache, join(root, file), ...fixedArgs, ...args], {
    stdio: 'inherit',
  });
  // The terminal sends Ctrl-C to the campaign too. Wait for it, because it has clusters to stop.
  process.on('SIGINT', () => undefined);
  process.on('SIGTERM', () => child.kill());
  child.on('exit', (code, signal) => (process.exitCode = code ?? 128 + constants.signals[signal]));
}
