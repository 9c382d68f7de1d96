// Derives the properties of a probed program that select its advice.

import type { ProgramUnderTest } from '../drills/program-under-test/program-under-test.ts';
import type { RequestLog } from '../drills/program-under-test/requests/request-log.ts';
import type { TestedProgramTraits } from './common/program-library.ts';

export function describeTraits(
  { plan, requestLog, ignoresIds, keepsOwnPositions }: ProgramUnderTest,
  firstLines: readonly string[],
  reorders: boolean,
): TestedProgramTraits {
  return {
    hints: [...clientsOf(requestLog, plan.command), ...requestLog.clientIds, ...plan.command, ...firstLines],
    hasExternalSink: ignoresIds ? requestLog.writes.size === 0 : plan.outputs.length === 0,
    keepsOwnPositions,
    usesShareGroup: [...requestLog.groups.values()].includes('share'),
    onlyProduces: plan.send !== null,
    reorders,
  };
}

/**
 * Returns the client libraries that identified themselves to the brokers. If none did, guesses one from a default
 * client id such as `aiokafka-0.12.0`, or else from the program's command line.
 */
export function clientsOf({ clients, clientIds }: RequestLog, command: readonly string[]): readonly string[] {
  if (clients.length > 0) return clients;
  const named = [...clientIds].flatMap((id) => /^(\S*kafka\S*)-(\d+\.\d+\.\d+)$/.exec(id)?.slice(1).join(' ') ?? []);
  if (named.length > 0) return named;
  const words = command.join(' ');
  if (/\b(node|npm|npx|tsx|bun)\b/.test(words)) return ['kafkajs'];
  return /\bpython/.test(words) ? ['kafka-python'] : [];
}
