// The entry point of the `highwater` command: dispatches the subcommand, prints errors and sets the exit code. Commands
// are loaded lazily, so that `highwater up` starts quickly.

import { highwaterVersion } from '../../main/core/version.ts';
import { silenceLibraryWarnings } from '../library-warnings.ts';
import { printError } from './output/print-error.ts';
import { escapeConsoleOutput, isClosedPipe } from './output/terminal.ts';
import { commands, isCommandName, type CommandName } from './command-table.ts';
import { completionCommandName, generateCompletionScript, formatHelp, formatUsageError } from './help.ts';
import { splitOffCommand } from './parse-options.ts';
import { didYouMean, UsageError } from './usage.ts';

type CommandLoader = () => Promise<{ run(args: string[]): Promise<number> }>;

const modules: Readonly<Record<Exclude<CommandName, 'completion' | 'help' | 'version'>, CommandLoader>> = {
  up: () => import('./commands/up.ts'),
  run: () => import('./commands/run.ts'),
  app: () => import('./commands/app.ts'),
  init: () => import('./commands/init.ts'),
  clone: () => import('./commands/clone.ts'),
  topic: () => import('./commands/topic.ts'),
  produce: () => import('./commands/produce.ts'),
  consume: () => import('./commands/consume.ts'),
  search: () => import('./commands/search.ts'),
  group: () => import('./commands/group.ts'),
  schema: () => import('./commands/schema.ts'),
  acl: () => import('./commands/acl.ts'),
  cluster: () => import('./commands/cluster.ts'),
  broker: () => import('./commands/broker.ts'),
  fault: () => import('./commands/fault.ts'),
  status: () => import('./commands/status.ts'),
  quorum: () => import('./commands/quorum.ts'),
  service: () => import('./commands/service.ts'),
  checkpoint: () => import('./commands/checkpoint.ts'),
  reset: () => import('./commands/reset.ts'),
  certs: () => import('./commands/certs.ts'),
  generate: () => import('./commands/generate.ts'),
  connector: () => import('./commands/connector.ts'),
  check: () => import('./commands/check.ts'),
  watch: () => import('./commands/watch.ts'),
  doctor: () => import('./commands/doctor.ts'),
  drill: () => import('./commands/drill.ts'),
  mcp: () => import('./commands/mcp.ts'),
  probe: () => import('./commands/probe.ts'),
  preset: () => import('./commands/preset.ts'),
};

// The native LZ4 and CRC libraries bundle mimalloc, which would use a 2 MB huge page for a small amount of data.
// Disable huge pages before a command loads these libraries (see main/runtime/node/node-processes.ts).
process.env['MIMALLOC_ALLOW_THP'] ??= '0';

// The desktop app's command sets this variable. A user's program that inherited it could not start an Electron app.
if (process.versions['electron'] !== undefined) delete process.env['ELECTRON_RUN_AS_NODE'];

silenceLibraryWarnings();
escapeConsoleOutput(console);

async function main(argv: string[]): Promise<void> {
  process.exitCode = await runCommand(argv);
}

function unknownCommand(name: string): UsageError {
  return new UsageError(`there is no command "${name}"${didYouMean(name.replace(/^-+/, ''), Object.keys(commands))}`);
}

async function runCommand(argv: string[]): Promise<number> {
  const [first, ...args] = argv;
  const name = first === '--version' ? 'version' : first;
  if (name === completionCommandName) return (await import('./complete-names.ts')).run(args);
  if (name === undefined || asksForHelp(argv)) {
    console.log(formatHelp(name === 'help' ? args[0] : name));
    return name === undefined ? 2 : 0;
  }
  if (!isCommandName(name)) throw unknownCommand(name);
  if (name === 'help' && args[0] !== undefined && !isCommandName(args[0])) throw unknownCommand(args[0]);
  if (name === 'help') console.log(formatHelp(args[0]));
  else if (name === 'completion') console.log(generateCompletionScript(args[0]));
  else if (name === 'version') console.log(highwaterVersion);
  else return (await modules[name]()).run(args);
  return 0;
}

/** Ignores the arguments of another program, such as the one that `highwater probe` runs. */
function asksForHelp(argv: string[]): boolean {
  const [name, ...args] = argv;
  const beforeSeparator = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  const runsProgram = name === 'run' || name === 'probe' || name === 'watch';
  const own = runsProgram ? splitOffCommand(args, commands[name]).own : beforeSeparator;
  return own.includes('--help') || own.includes('-h');
}

function reportError(error: unknown): void {
  if (error instanceof UsageError) {
    console.error(formatUsageError(error, process.argv[2]));
    process.exitCode = 2;
  } else {
    printError(error);
    process.exitCode = 1;
  }
}

/** Waits for the output to be flushed. A pipe buffers only 64 KB, and exiting would drop the rest. */
function flushOutput(): Promise<unknown> {
  return Promise.all([process.stdout, process.stderr].map((each) => new Promise((done) => each.write('', done))));
}

// True once a write to stdout has failed, for example on a full disk. The command then exits with a non-zero code. A
// reader that closes the pipe early, as `head` does, does not count as a failure.
let isOutputLost = false;
process.stderr.on('error', () => undefined);
process.stdout.on('error', (error: Error) => {
  if (isOutputLost || isClosedPipe(error)) return;
  isOutputLost = true;
  console.error(`highwater: the output could not be written: ${error.message}`);
});

// Exit explicitly, because a client library may still hold sockets and timers for a cluster that has stopped.
void main(process.argv.slice(2))
  .catch(reportError)
  .then(flushOutput)
  .then(() => process.exit(isOutputLost && !process.exitCode ? 1 : process.exitCode));
