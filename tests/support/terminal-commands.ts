// Runs the CLI's client commands, such as `produce` and `consume`, inside the test's process. This is much cheaper than
// starting `highwater` for each.

import { run as acl } from '../../app/cli/commands/acl.ts';
import { run as consume } from '../../app/cli/commands/consume.ts';
import { run as generate } from '../../app/cli/commands/generate.ts';
import { run as group } from '../../app/cli/commands/group.ts';
import { run as produce } from '../../app/cli/commands/produce.ts';
import { run as schema } from '../../app/cli/commands/schema.ts';
import { run as search } from '../../app/cli/commands/search.ts';
import { run as topic } from '../../app/cli/commands/topic.ts';
import { runAndCaptureOutput, type CapturedRun } from '../../app/cli/console.test-kit.ts';

const runners = { acl, consume, generate, group, produce, schema, search, topic };

export type CommandRunner = (
  line: string | readonly string[],
  io?: Parameters<typeof runAndCaptureOutput>[2],
) => Promise<CapturedRun>;

/**
 * Returns a function that runs a command line with the `target` options appended, such as `--data DIR`. A command line
 * given as a string is split at spaces.
 */
export function createCommandRunner(...target: string[]): CommandRunner {
  return (line, io) => {
    const [name, ...args] = typeof line === 'string' ? line.split(' ') : line;
    const run = Object.entries(runners).find(([each]) => each === name)?.[1];
    if (run === undefined) throw new Error(`there is no command ${name}`);
    return runAndCaptureOutput(run, [...args, ...target], io);
  };
}
