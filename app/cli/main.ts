// The `highwater` command: finds the subcommand, prints refusals for people, sets exit codes. Commands are loaded
// when called, so that `highwater up` does not pay for the others.

import { silenceLibraryWarnings } from '../library-warnings.ts';
import { keepTerminalSafe } from './output/terminal.ts';
import { commands, isCommandName, type CommandName } from './command-table.ts';
import { completion, helpFor, usageErrorText } from './help.ts';
import { didYouMean, isRefusal, UsageError } from './usage.ts';

type Load = () => Promise<{ run(args: string[]): Promise<number> }>;

const modules: Readonly<Record<Exclude<CommandName, 'completion' | 'help' | 'version'>, Load>> = {
  up: () => import('./commands/up.ts'),
  app: () => import('./commands/app.ts'),
  broker: () => import('./commands/broker.ts'),
  fault: () => import('./commands/fault.ts'),
  status: () => import('./commands/status.ts'),
  quorum: () => import('./commands/quorum.ts'),
  certs: () => import('./commands/certs.ts'),
  generate: () => import('./commands/generate.ts'),
  doctor: () => import('./commands/doctor.ts'),
  drill: () => import('./commands/drill.ts'),
  mcp: () => import('./commands/mcp.ts'),
  probe: () => import('./commands/probe.ts'),
};

// Read by the native codecs when a command loads them: 2 MB less for each of them (see runtime/node/node-processes.ts).
process.env['MIMALLOC_ALLOW_THP'] ??= '0';

silenceLibraryWarnings();
keepTerminalSafe(console);

/** Sets the exit code. */
async function main(argv: string[]): Promise<void> {
  process.exitCode = await runCommand(argv);
}

async function runCommand(argv: string[]): Promise<number> {
  const [first, ...args] = argv;
  const name = first === '--version' ? 'version' : first;
  // What comes after `--` is another program's.
  const own = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  if (name === undefined || own.includes('--help') || own.includes('-h')) {
    console.log(helpFor(name === 'help' ? args[0] : name));
    return name === undefined ? 2 : 0;
  }
  if (!isCommandName(name)) {
    throw new UsageError(`there is no command "${name}"${didYouMean(name.replace(/^-+/, ''), Object.keys(commands))}`);
  }
  if (name === 'help') console.log(helpFor(args[0]));
  else if (name === 'completion') console.log(completion(args[0]));
  else if (name === 'version') console.log(__HIGHWATER_VERSION__);
  else return (await modules[name]()).run(args);
  return 0;
}

declare const __HIGHWATER_VERSION__: string;

function refuse(error: unknown): void {
  if (error instanceof UsageError) {
    console.error(usageErrorText(error, process.argv[2]));
    process.exitCode = 2;
  } else if (isRefusal(error)) {
    console.error(`highwater: ${error.message}${error.advice === null ? '' : `\n  ${error.advice}`}`);
    process.exitCode = 1;
  } else {
    // Of a disk its words are enough: they name the file.
    console.error(error instanceof Error && error.name === 'DiskError' ? `highwater: ${error.message}` : error);
    process.exitCode = 1;
  }
}

/** A pipe takes 64 KB at once, and ending the process drops the rest. */
function written(): Promise<unknown> {
  return Promise.all([process.stdout, process.stderr].map((each) => new Promise((done) => each.write('', done))));
}

// Whoever reads may have enough, like `head`.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);

// Without waiting for more: a client library may still hold sockets and timers of a cluster that is gone.
void main(process.argv.slice(2))
  .catch(refuse)
  .then(written)
  .then(() => process.exit());
