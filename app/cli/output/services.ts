// Formats the state and the output of declared services.

import { isCleanStop, type DeclaredService, type ServiceOutputLine } from '../../../main/contract/declared-services.ts';
import { plural } from '../../../main/core/text/format.ts';
import { unreadBytesMax } from './forward-output.ts';
import { formatTable } from './table.ts';
import { escapeControlCharacters, escapeToOneLine } from './terminal.ts';

export function describeServiceState({ state, lastStop }: DeclaredService): string {
  if (state !== 'stopped' || lastStop === undefined || isCleanStop(lastStop)) return state.replace('-', ' ');
  return lastStop.signal === null ? `stopped with code ${lastStop.code}` : `stopped by ${lastStop.signal}`;
}

export function formatServiceTable(services: readonly DeclaredService[]): string {
  if (services.length === 0) return 'The cluster’s project file declares no services.';
  const rows = services.map((each) => [
    each.name,
    `${describeServiceState(each)}${each.isTraffic ? ' (traffic)' : ''}`,
    `${each.processIds.length}/${each.instances}`,
    each.processIds.join(',') || '–',
    String(each.crashes),
    each.command,
  ]);
  const problems = listServiceProblems(services);
  const table = formatTable(['service', 'state', 'running', 'pid', 'crashes', 'command'], rows);
  return [table, ...(problems.length === 0 ? [] : ['', ...problems])].join('\n');
}

export const listServiceProblems = (services: readonly DeclaredService[]): string[] =>
  services.flatMap(({ name, problem }) => (problem === null ? [] : escapeToOneLine(`${name}: ${problem}`)));

/** Highwater's own sentences have another separator, so that no service can forge one. */
export function formatServiceLine({ service, instance, kind, text }: ServiceOutputLine, instances: number): string {
  return `${service}${instances > 1 ? `#${instance}` : ''} ${kind === 'output' ? '|' : '*'} ${text}`;
}

/** Returns a function that prints the lines of services on standard error. */
export function createServicePrinter(): (line: ServiceOutputLine, instances: number) => void {
  let pending = '';
  let skipped = 0;
  const flush = (): void => {
    process.stderr.write(escapeControlCharacters(pending));
    pending = '';
  };
  return (line, instances) => {
    if (line.kind === 'output' && process.stderr.writableLength > unreadBytesMax) return void skipped++;
    if (pending === '') queueMicrotask(flush);
    if (skipped > 0) pending += `highwater: left out ${plural(skipped, 'line')} that came faster than they were read\n`;
    skipped = 0;
    pending += `${formatServiceLine(line, instances)}\n`;
  };
}
