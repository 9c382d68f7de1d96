// Runs a command that belongs to a service, such as its check. It runs on this machine, even if the service is a container.

import { errorMessage } from '../../core/error-message.ts';
import {
  buildUnstartedOutcome,
  HelperCommandRunner,
  type CommandOutcome,
} from '../../drills/program-under-test/helper-command-runner.ts';
import type { PlaceholderValues } from '../../drills/program-under-test/placeholders.ts';
import type { CommandService, ProjectService } from '../../project/project.ts';
import type { ServiceSite } from './service-site.ts';

export type HelperCommand = {
  /** The noun for messages, such as "check". */
  readonly name: string;
  readonly command: CommandService['command'];
  /** The values of further placeholders, such as `{inputs}`. Each is also a variable, such as HIGHWATER_INPUTS. */
  readonly values?: PlaceholderValues;
};

/** Never rejects. */
export async function runHelperCommand(
  site: ServiceSite,
  service: ProjectService,
  helper: HelperCommand,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<CommandOutcome> {
  const values = (): PlaceholderValues => site.valuesOf(service.name, 1, service.compose !== undefined);
  const commands = new HelperCommandRunner({ clock: site.clock, programs: site.programs, plan: service, values });
  const stop = (): void => void commands.stop();
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop);
  try {
    const words = await site.prepare({ ...service, compose: undefined, command: helper.command });
    return await commands.run(words, timeoutMs, helper.values);
  } catch (error) {
    return buildUnstartedOutcome(`an error: ${errorMessage(error)}`);
  } finally {
    signal.removeEventListener('abort', stop);
  }
}
