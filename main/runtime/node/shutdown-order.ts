// Decides which processes of a command get SIGTERM first. This module does no I/O.
//
// A command often starts its program through a launcher, such as a shell, npm or Maven. Some launchers pass SIGTERM on
// and others do not, so a signal to the whole group reaches the program twice, and one to the first process may never
// reach it. A second signal aborts the shutdown of many programs, as does the loss of their children.

export type TreeProcess = { readonly pid: number; readonly parent: number; readonly commandLine: string };

const launcherPrograms =
  /^((ba|da|a|k|z|fi)?sh|env|time|timeout|nice|nohup|make|just|npm|npx|yarn|pnpm|go|cargo|uv|poetry|pipenv|pdm|hatch)$/;
const nodeLaunchers = /^(npm|npx|npm-cli|npx-cli|yarn(-[\d.]+)?|pnpm|corepack|cross-env|dotenv|tsx)(\.[cm]?js)?$/;
const javaLaunchers = /org\.codehaus\.plexus\.classworlds|MavenWrapperMain|org\.gradle\.(wrapper|launcher|appname)/;
/** These read the program's output in a pipeline. If they ended first, its next line would kill it with SIGPIPE. */
const filters = /^(tee|cat|grep|sed|g?awk|jq|ts|pino-pretty)$/;

const nameOf = (word = ''): string => word.slice(word.lastIndexOf('/') + 1);

function isLauncher({ commandLine }: TreeProcess): boolean {
  const [program, argument] = commandLine.split(' ', 2).map((word) => nameOf(word));
  if (program === 'node') return nodeLaunchers.test(argument ?? '');
  if (program === 'dotnet') return argument === 'run';
  return launcherPrograms.test(program ?? '') || javaLaunchers.test(commandLine);
}

const isFilter = ({ commandLine }: TreeProcess): boolean => filters.test(nameOf(commandLine.split(' ', 1)[0]));

/**
 * Returns the programs, which are the topmost processes that do not merely wait for a child, and the launchers above
 * them, innermost first. The children of a program are in neither list.
 */
export function planShutdown(processes: readonly TreeProcess[]): { programs: number[]; launchers: number[] } {
  const programs: TreeProcess[] = [];
  const launchers: number[] = [];
  const visit = (each: TreeProcess): void => {
    const children = isLauncher(each) ? processes.filter(({ parent }) => parent === each.pid) : [];
    for (const child of children) visit(child);
    if (children.length === 0) programs.push(each);
    else launchers.push(each.pid);
  };
  for (const each of processes) if (!processes.some(({ pid }) => pid === each.parent)) visit(each);
  const first = programs.every(isFilter) ? programs : programs.filter((each) => !isFilter(each));
  return { programs: first.map(({ pid }) => pid), launchers };
}
