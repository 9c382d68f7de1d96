// Lets a service's program take the place of the shell, so that the process id that we show is the program's own.

/** The first word must be a plain name or path. That rules out an assignment, an expansion, an option and a comment. */
const simpleCommand = /^(?:"[\w./@+ -]+"|[\w./][\w./@+-]*)(?:[ \t][^;&|()<>`\n]*)?$/;
/** The shell runs these words itself, and `exec` would look for a program with that name. */
const shellWords = new Set(
  `. alias builtin cd command echo eval exec exit export false hash kill printf pwd read readonly set shift source test
  time trap true type ulimit umask unset wait`.split(/\s+/),
);

/** Puts `exec` in front of a line that runs a single program. Any other line stays as it is. */
export function replaceShell(line: string, platform = process.platform): string {
  const trimmed = line.trim();
  const isProgram = simpleCommand.test(trimmed) && !shellWords.has(trimmed.split(/\s/, 1)[0] ?? '');
  return isProgram && platform !== 'win32' ? `exec ${line.trimStart()}` : line;
}
