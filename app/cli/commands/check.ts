// `highwater check`: finds the risks of any Kafka cluster, or predicts what stops without some brokers or racks.

import { observeMsMax } from '../../../main/contract/endpoints/health.ts';
import { checkNames, findingLevels } from '../../../main/contract/findings.ts';
import { parseOutageTarget, type OutageTarget } from '../../../main/contract/outage/outage-targets.ts';
import { notCheckedIds } from '../../../main/host/risks/check-report.ts';
import {
  judgeCheck,
  judgeOutage,
  summarizeCheck,
  summarizeOutage,
  type GuardVerdict,
} from '../../../main/host/risks/check-summary.ts';
import { renderCheckReportHtml, renderOutageReportHtml } from '../../../main/host/risks/html-report.ts';
import { durationMs } from '../../../main/rehearsal/drills/drill-values.ts';
import { commands } from '../command-table.ts';
import { printResult, processConsole } from '../console.ts';
import { withCluster } from '../open-cluster.ts';
import { choiceOption, rejectCombination, repeatedOptionValues, stringOption } from '../options.ts';
import { formatCheck, formatOutage } from '../output/check.ts';
import { writeFile } from '../output/write-file.ts';
import { parseArguments, type ParsedArguments } from '../parse-options.ts';
import { selectTarget } from '../target/select-target.ts';
import { didYouMean, UsageError } from '../usage.ts';

/** Exit code 2 is taken by usage errors. */
const exitCodes: Readonly<Record<GuardVerdict, number>> = { passed: 0, failed: 1, incomplete: 3 };

export function run(args: string[], io = processConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.check);
  rejectCombination(parsed, 'without', 'observe');
  rejectCombination(parsed, 'without', 'ignore');
  const without = repeatedOptionValues(parsed, 'without').map(parseTarget);
  const failOn = choiceOption(parsed, 'fail-on', findingLevels);
  const ignored = ignoredIds(parsed);
  const observeMs = observeOption(parsed);
  const reportPath = stringOption(parsed, 'report');
  const finish = (summary: object, text: string, html: () => string, verdict: GuardVerdict | null): number => {
    printResult(io, parsed, { ...summary, verdict }, text);
    if (reportPath !== undefined) writeFile(reportPath, html());
    if (verdict === 'incomplete') io.note('highwater: --fail-on cannot pass, because some data could not be read');
    return exitCodes[verdict ?? 'passed'];
  };
  return withCluster(selectTarget(parsed), { readOnly: true, needsView: false }, async ({ client, target }) => {
    const { name } = target;
    if (without.length > 0) {
      const outage = summarizeOutage(await client.request('health.shape', {}), without);
      const verdict = failOn === undefined ? null : judgeOutage(outage);
      return finish(outage, formatOutage(name, outage), () => renderOutageReportHtml(name, outage), verdict);
    }
    const summary = summarizeCheck(await client.request('health.check', { observeMs }));
    const verdict = failOn === undefined ? null : judgeCheck(summary, failOn, ignored);
    return finish(summary, formatCheck(name, summary), () => renderCheckReportHtml(name, summary), verdict);
  });
}

function parseTarget(text: string): OutageTarget {
  const target = parseOutageTarget(text);
  if (target === null) throw new UsageError(`--without must be broker:ID or rack:NAME, not "${text}"`);
  return target;
}

function ignoredIds(parsed: ParsedArguments): readonly string[] {
  const ids = repeatedOptionValues(parsed, 'ignore');
  if (ids.length > 0 && !('fail-on' in parsed.values)) throw new UsageError('--ignore needs --fail-on');
  const known = [...Object.keys(checkNames), ...notCheckedIds];
  const unknown = ids.find((id) => !known.includes(id.split(':')[0] ?? ''));
  if (unknown === undefined) return ids;
  throw new UsageError(
    `--ignore takes an id that the check prints in brackets, not "${unknown}"${didYouMean(unknown, known)}`,
  );
}

function observeOption(parsed: ParsedArguments): number | undefined {
  const written = stringOption(parsed, 'observe');
  if (written === undefined) return undefined;
  const ms = /^(0|\d+(ms|s|m))$/.test(written) ? durationMs(written) : NaN;
  if (ms <= observeMsMax) return ms;
  throw new UsageError(`--observe must be a duration like 60s, up to ${observeMsMax / 60_000}m, not "${written}"`);
}
