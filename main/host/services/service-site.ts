// The interface through which services reach their machine. It is implemented in local-site.ts.

import type { PlaceholderValues } from '../../drills/program-under-test/placeholders.ts';
import type { TemporaryFile } from '../../drills/running/drill-environment.ts';
import type { CommandService } from '../../project/project.ts';
import type { ProgramLauncher } from '../../runtime/programs.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ContainerSite } from './compose/container-site.ts';
import type { InheritedAddress } from './inherited-addresses.ts';

/** Connects services to the machine and the cluster on which they run. */
export type ServiceSite = {
  readonly clock: Clock;
  readonly programs: ProgramLauncher;
  /** Resolves with the words of the command. Rejects with a complete sentence if the service cannot be started. */
  prepare(service: CommandService): Promise<readonly string[]>;
  /** Absent on a site whose programs inherit no variables. */
  findInherited?(service: CommandService): Promise<readonly InheritedAddress[]>;
  /** Lists the variables of the service's `.env` that name other brokers, even if they are overridden. */
  listDotEnvBrokers?(service: CommandService): readonly string[];
  /** Absent on a site that cannot run containers. */
  readonly containers?: Pick<ContainerSite, 'prepare' | 'findInherited' | 'listReplaced' | 'allowReplacing'>;
  /** With `isOutside`, the values are for a command that runs on this machine, beside the instance's container. */
  valuesOf(name: string, instance: number, isOutside?: boolean): PlaceholderValues;
  /** Absent on a site whose programs read no files. */
  createTemporaryFile?(name: string): TemporaryFile;
  markStarted(name: string, instance: number, pid: number): void;
  markExited(name: string, instance: number): void;
};
