// Recognizes the daemons that a build tool shares between builds. This module does no I/O.
//
// Such a daemon keeps the marker variable of the command that started it, but later runs the user's own builds too. So
// it gets no signal, and its children belong to a command only if they have that command's marker themselves.

/** An extended regular expression for a command line, which also works in `grep -E` and `awk`. */
export const buildDaemonPattern =
  'org[.]gradle[.]launcher[.]daemon[.]bootstrap[.]GradleDaemon|Gradle Worker Daemon [0-9]|org[.]jetbrains[.]kotlin[.]daemon[.]KotlinCompileDaemon';

const buildDaemon = new RegExp(buildDaemonPattern);

export const isBuildDaemon = (commandLine: string): boolean => buildDaemon.test(commandLine);
