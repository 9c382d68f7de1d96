// Builds the command line for running a program on Windows, where npm, npx, mvn and gradlew are batch scripts that only
// cmd.exe can run. cmd.exe parses the command line first, so its special characters must be escaped in the arguments.

type SearchEnvironment = {
  /** The value of the `PATH` environment variable. */
  readonly path: string;
  readonly extensions: string;
  /** The working directory in which the program will run. */
  readonly directory: string;
  exists(path: string): boolean;
};

type WindowsCommand = {
  readonly file: string;
  readonly args: readonly string[];
  /** Whether the arguments must reach cmd.exe without any further quoting. */
  readonly isVerbatim: boolean;
};

const absolutePath = /^([a-z]:|[\\/])/i;
const shell = 'cmd.exe';
const shellOptions = ['/d', '/s', '/c'];

export function buildWindowsCommand(
  [name = '', ...args]: readonly string[],
  searchEnvironment: SearchEnvironment,
): WindowsCommand {
  // If the command is already `cmd.exe /d /s /c LINE`, pass LINE through unescaped. It only needs the outer quotes,
  // which cmd.exe strips.
  const [line, options] = [args.at(-1), args.slice(0, -1)];
  const isCommandLine = options.filter((option) => option !== '/v:on').join() === shellOptions.join();
  if (name === shell && line !== undefined && isCommandLine) return inShell(line, options);
  // Highwater runs docker before the user has accepted anything, so a file in a project's folder must not take its place.
  // Node.js searches the working directory too, unless it gets a complete path.
  const file = name === 'docker' ? findInstalledProgram(name, searchEnvironment) : name;
  const found = findProgram(file, searchEnvironment);
  if (!/\.(cmd|bat)$/i.test(found ?? file)) return { file, args, isVerbatim: false };
  return inShell([formatScriptPath(found ?? file), ...args.map(formatScriptArgument)].join(' '));
}

/** Quotes a path such as `C:\Program Files\…`. Quotes do not protect a percent sign, so that must be escaped instead. */
function formatScriptPath(path: string): string {
  const escaped = escapeForShell(path);
  return escaped === path || /[%"]/.test(path) ? escaped : `"${path}"`;
}

/**
 * Formats an argument as a user would type it, because scripts such as Maven's inspect their arguments and fail on
 * escape characters. Quotes protect an argument when the script forwards it and cmd.exe parses it again. A quote inside
 * the argument would end that protection, so only such an argument is escaped twice.
 */
function formatScriptArgument(argument: string): string {
  if (/^[\w+=@.:/\\-]+$/.test(argument)) return argument;
  const escaped = escapeForShell(quoted(argument));
  return argument.includes('"') ? escapeForShell(escaped) : escaped;
}

function inShell(line: string, options: readonly string[] = shellOptions): WindowsCommand {
  return { file: shell, args: [...options, `"${line}"`], isVerbatim: true };
}

/**
 * Searches like cmd.exe: in the working directory, then along the path, trying each executable extension. Returns null
 * if the program is not found.
 */
function findProgram(file: string, { path, extensions, directory, exists }: SearchEnvironment): string | null {
  const endings = /\.[^\\/.]+$/.test(file) ? ['', ...extensions.split(';')] : extensions.split(';');
  const folders = /[\\/]/.test(file) ? [''] : [directory, ...path.split(';').filter((each) => each !== '')];
  const isAbsolute = absolutePath.test(file);
  for (const folder of folders) {
    for (const ending of endings) {
      const name = `${file}${ending.toLowerCase()}`;
      const candidate = folder !== '' ? `${folder}\\${name}` : isAbsolute ? name : `${directory}\\${name}`;
      if (exists(candidate)) return candidate;
    }
  }
  return null;
}

/** Searches only the absolute folders of the path. A program that is not found gets a path at which there is none. */
function findInstalledProgram(name: string, searchEnvironment: SearchEnvironment): string {
  const [directory = 'C:\\Windows', ...others] = searchEnvironment.path
    .split(';')
    .filter((each) => absolutePath.test(each));
  return findProgram(name, { ...searchEnvironment, directory, path: others.join(';') }) ?? `${directory}\\${name}.exe`;
}

/** Quotes an argument for Windows' argument parsing, where a backslash is special only before a quote. */
function quoted(argument: string): string {
  return `"${argument.replace(/(\\*)"/g, '$1$1\\"').replace(/(\\+)$/, '$1$1')}"`;
}

function escapeForShell(text: string): string {
  return text.replace(/[()[\]%!^"`<>&|;, *?]/g, '^$&');
}
