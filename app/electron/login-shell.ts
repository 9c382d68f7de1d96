// Reads the environment of the user's login shell. An app that is started from the Finder or a desktop launcher does
// not inherit it, so the user's programs are not on its PATH and exported credentials are missing. Like VS Code, this
// runs an interactive login shell that prints its environment as JSON. Random delimiters separate the JSON from the
// shell's other output.

import { randomUUID } from 'node:crypto';
import { userInfo } from 'node:os';
import { basename, delimiter } from 'node:path';
import * as v from 'valibot';
import { errorMessage } from '../../main/core/error-message.ts';
import { spawnCommand } from '../../main/runtime/node/spawn-command.ts';

const defaultTimeoutMs = 10_000;
const outputCharactersMax = 4_000_000;

/** The packaged app removes these variables from its own environment, so the shell passes them under other names. */
const removedVariables = ['NODE_OPTIONS', 'NODE_EXTRA_CA_CERTS'];
const savedVariables = removedVariables.map((name) => `HIGHWATER_ENV_${name}="$${name}" ${name}=`).join(' ');

/**
 * The command that prints the environment by running this executable as plain Node. It uses /bin/sh and takes its
 * arguments from variables, so that the quoting is valid in any login shell.
 *
 * ELECTRON_RUN_AS_NODE is set only for this command. Setting it for the whole shell would affect any program launched
 * from .zshrc.
 */
const printCommand = `/bin/sh -c '${savedVariables} ELECTRON_RUN_AS_NODE=1 exec "$HIGHWATER_ENV_EXECUTABLE" -p "$HIGHWATER_ENV_SCRIPT"'`;

/** Variables that describe the temporary shell or the desktop session, not the user's configuration. */
const ignoredVariables = /^(HIGHWATER_ENV_\w+|ELECTRON_RUN_AS_NODE|XDG_RUNTIME_DIR|PWD|OLDPWD|SHLVL|_)$/;

const environmentSchema = v.record(v.string(), v.string());

/**
 * Whether the app must read the login shell's environment. This is unnecessary on Windows, where every program inherits
 * the user's variables. It is also skipped when the app was started from a terminal or by `npm start`, whose variables must not be
 * overwritten.
 */
export function needsLoginShell(platform: NodeJS.Platform, env: NodeJS.ProcessEnv): boolean {
  return platform !== 'win32' && ['', 'dumb'].includes(env['TERM'] ?? '') && env['npm_lifecycle_event'] !== 'start';
}

/**
 * A login shell resets the PATH. The folders that lead the inherited one, such as a virtual environment or a version of
 * nvm, were chosen for this start by an editor or a terminal without TERM, so they stay in front.
 */
function keepLeadingFolders(inheritedPath: string, loginPath: string): string {
  const [inherited, login] = [inheritedPath.split(delimiter), loginPath.split(delimiter)];
  const firstKnown = inherited.findIndex((folder) => login.includes(folder));
  return [...inherited.slice(0, Math.max(0, firstKnown)), ...login].join(delimiter);
}

/**
 * Resolves with the shell's variables. Rejects if the shell cannot start, exits early, prints too much or times out.
 */
export async function readLoginShellEnvironment(
  env: NodeJS.ProcessEnv,
  timeoutMs = defaultTimeoutMs,
): Promise<Record<string, string>> {
  const shell = env['SHELL'] || userInfo().shell || '/bin/sh';
  const json = await printEnvironment(shell, env, timeoutMs);
  const variables = v.parse(environmentSchema, JSON.parse(json));
  variables['PATH'] &&= keepLeadingFolders(env['PATH'] ?? '', variables['PATH']);
  const kept = Object.entries(variables).filter(
    ([name]) => !ignoredVariables.test(name) && !removedVariables.includes(name),
  );
  const restored = removedVariables.map((name) => [name, variables[`HIGHWATER_ENV_${name}`] ?? ''] as const);
  return Object.fromEntries([...kept, ...restored.filter(([, value]) => value !== '')]);
}

function shellFlags(shell: string): string[] {
  const name = basename(shell);
  if (name.startsWith('pwsh')) return ['-Login', '-Command'];
  // Omit -l for csh and tcsh, which do not accept it together with other flags.
  return name === 'csh' || name === 'tcsh' ? ['-i', '-c'] : ['-i', '-l', '-c'];
}

function printEnvironment(shell: string, env: NodeJS.ProcessEnv, timeoutMs: number): Promise<string> {
  const marker = randomUUID();
  const child = spawnCommand([shell, ...shellFlags(shell), printCommand], {
    env: {
      ...env,
      HIGHWATER_ENV_EXECUTABLE: process.execPath,
      // The script in this variable prints `process.env` between two markers. It deletes the variable first, because
      // otherwise the printed JSON would contain the marker too.
      HIGHWATER_ENV_SCRIPT: `delete process.env.HIGHWATER_ENV_SCRIPT; '${marker}' + JSON.stringify(process.env) + '${marker}'`,
    },
    // Give the shell no input and no controlling terminal, so that a prompt in a file such as .zshrc fails instead of
    // hanging.
    stdio: ['ignore', 'pipe', 'ignore'],
    detached: true,
  });
  // Use SIGKILL, because interactive shells ignore SIGTERM. Kill the whole process group, so that a hanging startup
  // command ends too.
  const kill = (): void => {
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    try {
      process.kill(-child.pid, 'SIGKILL');
    } catch (error) {
      console.error(`could not stop ${shell}:`, errorMessage(error));
    }
  };
  process.once('exit', kill);
  let timer: NodeJS.Timeout | undefined;
  return new Promise<string>((resolve, reject) => {
    const abort = (reason: string): void => {
      kill();
      reject(new Error(`${shell} ${reason}`));
    };
    timer = setTimeout(() => abort(`did not finish starting within ${timeoutMs / 1000} s`), timeoutMs);
    let output = '';
    // Do not wait for the end of the output: a background process, such as an SSH agent, may keep the pipe open.
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      const [, json, rest] = output.split(marker);
      if (json !== undefined && rest !== undefined) resolve(json);
      else if (output.length > outputCharactersMax) abort(`printed more than ${outputCharactersMax} characters`);
    });
    child.on('error', (error) =>
      reject(new Error(`${shell} could not be started: ${error.message}`, { cause: error })),
    );
    child.on('close', (code, signal) =>
      reject(new Error(`${shell} exited with ${signal ?? `code ${code}`} before it printed its environment`)),
    );
  }).finally(() => {
    clearTimeout(timer);
    process.off('exit', kill);
    child.stdout.destroy();
  });
}
