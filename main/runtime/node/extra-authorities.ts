// Keeps `NODE_EXTRA_CA_CERTS` from slowing down a broker's startup. If it is set, Node parses that file and all bundled
// CA certificates at startup, which can double the start time. So a broker process gets the path in
// `HIGHWATER_EXTRA_CA_CERTS` instead, which Node ignores, and reads the file itself when it needs the certificates.

import { readFileSync } from 'node:fs';

const deferredVariable = 'HIGHWATER_EXTRA_CA_CERTS';

/**
 * Returns the environment for a child process, with `NODE_EXTRA_CA_CERTS` moved to another variable so that Node does
 * not load the file at startup.
 */
export function withDeferredExtraCaCertificates(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { NODE_EXTRA_CA_CERTS: file, ...others } = environment;
  return file === undefined ? others : { ...others, [deferredVariable]: file };
}

/**
 * Returns the PEM contents of the file that the user set in `NODE_EXTRA_CA_CERTS`. Returns an empty list if there is no
 * such file or it cannot be read.
 */
export function readExtraCaCertificates(): string[] {
  const file = process.env['NODE_EXTRA_CA_CERTS'] ?? process.env[deferredVariable] ?? '';
  try {
    return file === '' ? [] : [readFileSync(file, 'utf8')];
  } catch {
    return [];
  }
}

/**
 * Whether the parent process withheld `NODE_EXTRA_CA_CERTS` to speed up startup. If so, Node's default trust store
 * lacks those certificates, and the caller must add them.
 */
export function loadsExtraCaCertificatesLazily(): boolean {
  return process.env[deferredVariable] !== undefined;
}
