// Types for the services that a project file declares, and that Highwater runs. They are no part of the cluster's view,
// because views are recorded in runs and reports, which must not hold a service's command or output.

import { formatList } from '../core/text/format.ts';

/**
 * - `starting`: its start has begun, but it has no process yet.
 * - `restarting`: no instance runs, and one waits for `restartWallMs`.
 * - `finished`: every instance has exited with 0.
 * - `crash-loop`: it kept exiting soon after its start, and is no longer restarted.
 * - `failed`: its program or folder is missing, or a port that it needs is taken. It is not restarted.
 */
export type DeclaredServiceState =
  | 'stopped'
  | 'starting'
  | 'running'
  | 'stopping'
  | 'restarting'
  | 'finished'
  | 'crash-loop'
  | 'failed';

export type DeclaredServiceExit = {
  readonly code: number | null;
  readonly signal: string | null;
  readonly wallMs: number;
};

export type DeclaredService = {
  readonly name: string;
  /** The command as the file has it, with its placeholders. */
  readonly command: string;
  /** The absolute path of the working directory. */
  readonly directory: string;
  /** A traffic service runs only during a drill or on request, and is never judged. */
  readonly isTraffic: boolean;
  readonly state: DeclaredServiceState;
  /** A complete sentence that explains why an instance stays down. It never quotes the service's output. */
  readonly problem: string | null;
  /** The number of instances that the file asks for. */
  readonly instances: number;
  /** The process that Highwater started for each running instance. It is a shell if the command needs one. */
  readonly processIds: readonly number[];
  /** The bootstrap servers that the service is given. Null until it has been started. */
  readonly address: string | null;
  /** The time at which the newest running instance was started, or null if none runs. */
  readonly startedWallMs: number | null;
  /** The number of exits with an error since the service was last started on request. */
  readonly crashes: number;
  /** Null if the service has not exited on its own since it was last started on request. */
  readonly lastExit: DeclaredServiceExit | null;
  /** The exit at the last stop, until the next start. An instance that ended with an error takes precedence. */
  readonly lastStop?: DeclaredServiceExit;
  /** The time at which an instance that has exited is started again, or null if none waits. */
  readonly restartWallMs: number | null;
  /** Set if the service runs in containers. Its `processIds` are then those of the `docker` commands that attend them. */
  readonly container?: {
    /** The present step of its start, such as "Pulling an image", or null. */
    readonly progress: string | null;
    /** Whether the Compose files do not give it the broker's address, so that Highwater could not replace that. */
    readonly lacksAddress: boolean;
  };
};

export type ServiceOutputLine = {
  /** It increases with every line of any service of the cluster. */
  readonly sequence: number;
  readonly service: string;
  /** It counts from 1. */
  readonly instance: number;
  readonly wallMs: number;
  /** A `note` or a `problem` is a sentence of Highwater's, such as "Exited with code 1. It is started again in 4 s." */
  readonly kind: 'output' | 'note' | 'problem';
  /** Plain text without terminal codes. A very long line is cut. */
  readonly text: string;
};

/** The number of lines that are kept of each service, and the most that one request returns. */
export const serviceOutputLinesMax = 2000;

export const isServiceActive = ({ state }: Pick<DeclaredService, 'state'>): boolean =>
  state === 'starting' || state === 'running' || state === 'restarting';

/** Whether a service has ended by itself, and is not started again. */
export const hasGivenUp = ({ state }: Pick<DeclaredService, 'state'>): boolean =>
  state === 'failed' || state === 'crash-loop' || state === 'finished';

/** Whether a program has ended without an error after SIGTERM. A shell, a JVM and Docker report SIGTERM as 143. */
export const isCleanStop = ({ code, signal }: Pick<DeclaredServiceExit, 'code' | 'signal'>): boolean =>
  code === 0 || code === 143 || signal === 'SIGTERM';

/** A variable from which a service inherits the address of a database or a queue on another machine. */
export type ExternalVariable = { readonly service: string; readonly variable: string };

export function describeExternalVariables(
  external: readonly ExternalVariable[],
  test: 'drill' | 'probe' = 'drill',
): string {
  const variables = formatList([...new Set(external.map(({ variable }) => variable))]);
  const services = formatList([...new Set(external.map(({ service }) => service))]);
  return `The ${test} could change a database, a queue or a schema registry on another machine, whose address reaches ${services} through ${variables}.`;
}

export const missingAddressNote =
  'The Compose files do not give it the broker’s address, so Highwater may be unable to tell its connections apart. ' +
  'If it does not connect, set the variable that it reads in the project file, as in: env: { KAFKA_BOOTSTRAP_SERVERS: "{bootstrap}" }';

/** Every question about the commands of services ends with this sentence. */
export const serviceConsentNote =
  'These commands run as you. Accepting them also covers the code that they run later, even after that code changes.';
