// Diagnoses why a user's program did not start processing records.

import { errorMessage } from '../../core/error-message.ts';
import { findErrorLine } from './error-line.ts';
import { formatProgramExit } from './program-instances.ts';
import { countsIds } from './program-plan.ts';
import type { ProgramUnderTestContext } from './program-context.ts';

const linesQuoted = 12;

export const addressAdvice =
  'give it the address: let it read KAFKA_BOOTSTRAP_SERVERS, or put {bootstrap} in its command';

/** The program cannot be tested, for example because it does not start or its output cannot be found. */
export class ProgramNotReadyError extends Error {
  override readonly name = 'ClusterError';
  readonly code = 'PROGRAM_NOT_READY';
  readonly advice: string | null;
  constructor(message: string, advice: string | null) {
    super(message);
    this.advice = advice;
  }
}

/**
 * Returns an error that gives the most likely reason why the program under test did not start processing records.
 * `commandFailure` describes a failed `send` or `check` command, if any.
 */
export function explainWhyProgramNotReady(
  { instances, plan, requestLog, outputCollector }: ProgramUnderTestContext,
  waitedMs: number,
  commandFailure: string | null,
): ProgramNotReadyError {
  const { lastExit } = instances;
  // In a crash loop, the newest process may not have printed its error yet.
  const lastLines = quoteLines(instances.isCrashLooping ? instances.lastExitLines : instances.lastLines);
  const [from, to] = [plan.inputs.join(', '), plan.outputs.join(', ')];
  const output = lastLines.length === 0 ? '' : `\nits last output:\n${lastLines.map((line) => `  ${line}`).join('\n')}`;
  if (lastExit?.problem) return new ProgramNotReadyError(`the program could not be started: ${lastExit.problem}`, null);
  if (instances.isCrashLooping && lastExit !== null) {
    return new ProgramNotReadyError(`the program keeps exiting (${formatProgramExit(lastExit)})${output}`, null);
  }
  if (instances.hasEnded && lastExit !== null) {
    const exit = formatProgramExit(lastExit);
    return new ProgramNotReadyError(`the program exited (${exit}) before it was disturbed${output}`, null);
  }
  if (commandFailure !== null) return new ProgramNotReadyError(`${commandFailure}${output}`, null);
  const requests = [...requestLog.requests.values()];
  if (requests.length === 0) {
    return new ProgramNotReadyError(
      `the program did not connect to the cluster within ${Math.round(waitedMs / 1000)} s${output}`,
      addressAdvice,
    );
  }
  const written = [...outputCollector.copies.values()].flat();
  const hasResults = written.some(({ topic }) => topic === null || plan.outputs.includes(topic));
  if (outputCollector.foreign > 0 && !hasResults) {
    return new ProgramNotReadyError(
      `${to || 'the check command'} has ${outputCollector.foreign} results, but none contains the id of an input record`,
      outputCollector.hasMisplacedIds
        ? 'the id is in another part of the results; specify where with --match, like --match value.orderId'
        : 'this looks like an aggregation: judge it with --verify COMMAND (in a drill: `verify`, or omit `to` to only run it). ' +
            'If the results do carry the id, specify where with --match',
    );
  }
  const unread = plan.inputs.find((topic) => !requestLog.fetchedTopics.has(topic));
  if (unread !== undefined) {
    return new ProgramNotReadyError(
      `the program connected but read nothing from ${unread}${output}`,
      'check the value of --in',
    );
  }
  if (hasResults) {
    return new ProgramNotReadyError(
      `the program wrote results, but not for every input partition${output}`,
      'it may be stuck, or read only some partitions; if it reads one, use --partitions 1',
    );
  }
  if (!countsIds(plan)) {
    return new ProgramNotReadyError(`the program did not read new records from every input partition${output}`, null);
  }
  const missingOutputText = to === '' ? 'the check command found no result' : `nothing was written to ${to}`;
  const action = from === '' ? 'accepts records' : `reads ${from}`;
  return new ProgramNotReadyError(
    `the program ${action}, but ${missingOutputText}${output}`,
    'check the value of --out',
  );
}

/** Returns the last lines, preceded by the error if a stack trace has pushed it out of them. */
function quoteLines(lines: readonly string[]): readonly string[] {
  const [last, error] = [lines.slice(-linesQuoted), findErrorLine(lines)];
  return error === null || last.some((line) => line.includes(error)) ? last : [error, '…', ...last];
}

export function messageWithAdvice(error: unknown): string {
  const { advice = null } = error as { advice?: string | null };
  const message = errorMessage(error);
  return advice === null ? message : `${message}\n${advice}`;
}
