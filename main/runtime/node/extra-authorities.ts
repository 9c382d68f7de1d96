// Lets a broker load the certificate authorities in `NODE_EXTRA_CA_CERTS` only when it needs them. If that variable is
// set, Node parses the file and all bundled authorities at startup, which can double a broker's start time. A broker
// process therefore receives the file's path in a different variable.

import { readFileSync } from 'node:fs';

const deferredVariable = 'HIGHWATER_EXTRA_CA_CERTS';

/**
 * Returns the environment for a child process, with `NODE_EXTRA_CA_CERTS` moved to another variable so that Node does
 * not load the file at startup.
 */
export function buildLazyCaEnvironment(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { NODE_EXTRA_CA_CERTS: file, ...others } = environment;
  return file === undefined ? others : { ...others, [deferredVariable]: file };
}

/** Returns the extra authorities as PEM. As in Node, a file that cannot be read is skipped. */
export function readExtraCaCertificates(): string[] {
  const file = process.env['NODE_EXTRA_CA_CERTS'] ?? process.env[deferredVariable] ?? '';
  try {
    return file === '' ? [] : [readFileSync(file, 'utf8')];
  } catch {
    return [];
  }
}

/**
 * Whether this process was started with `buildLazyCaEnvironment`, so that Node's default trust store lacks the extra
 * authorities.
 */
export function loadsExtraCaCertificatesLazily(): boolean {
  return process.env[deferredVariable] !== undefined;
}
