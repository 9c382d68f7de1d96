// `highwater drill explore`: searches for the failures that harm a drill's clients, and prints the table. It exits with
// 1 if a schedule breaks an upper limit of the drill, and with 3 if the search is incomplete or a limit was not measured.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { plural } from '../../main/core/format.ts';
import { stripTerminalCodes } from '../../main/core/terminal-codes.ts';
import type { DrillPlan } from '../../main/drills/drill-plan.ts';
import { writeCaseDrill } from '../../main/explore/case-drill.ts';
import { columns, failureCounts } from '../../main/explore/schedules.ts';
import type { Search } from '../../main/explore/search.ts';
import { harmKinds, searchSeed } from '../../main/explore/subject.ts';
import {
  checkLimits,
  columnLabels,
  describeProgress,
  findOfferedFix,
  harmLabels,
  listCells,
  listSearchNotes,
  needsFewerSentence,
} from '../../main/explore/table.ts';
import type { ArgumentsOf } from './command-table.ts';
import { listenForShutdownSignals } from './end-signal.ts';
import { drillDirectory, integerOption } from './options.ts';
import { quotePath } from './output/quote-path.ts';
import { formatTable } from './output/table.ts';
import { requireWritablePath, writeFile } from './output/write-file.ts';
import { searchInThreads } from './search-threads.ts';
import { UsageError } from './usage.ts';

const fixedFile = 'fixed.yaml';

export async function exploreDrill(plan: DrillPlan, parsed: ArgumentsOf<'drill'>): Promise<number> {
  const { save: directory, json: asJson, failures: _, ...others } = parsed.values;
  const [foreign] = Object.keys(others);
  if (foreign !== undefined) throw new UsageError(`drill explore does not take --${foreign}`);
  const failuresMax = integerOption(parsed, 'failures') ?? failureCounts.three;
  if (failuresMax > failureCounts.three) throw new UsageError(`--failures must be from 0 to 3, not ${failuresMax}`);
  if (directory !== undefined) {
    requireWritablePath('save', join(directory, fixedFile));
    // Cases of an earlier search would pass for this one's, and the user may have edited them.
    if (existsSync(directory) && readdirSync(directory).length > 0)
      throw new UsageError(`--save ${directory} is not empty; name a new directory`);
  }
  const [end, abort] = [listenForShutdownSignals(), new AbortController()];
  void end.whenRequested.then(() => abort.abort());
  const showProgress = (text: string): void => void (process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`));
  const search = await searchInThreads(plan.source, drillDirectory, {
    failuresMax,
    signal: abort.signal,
    onProgress: (soFar) => showProgress(`${describeProgress(soFar)}. Ctrl+C prints the table so far.`),
  }).finally(() => {
    showProgress('');
    end.release();
  });
  const limits = checkLimits(search);
  const isComplete = search.omitted.length === 0 && search.trials.every(({ outcome }) => outcome?.problem === null);
  const [cells, notes, fix] = [listCells(search), listSearchNotes(search), findOfferedFix(search)];
  const result = { drill: plan.name, seed: searchSeed, isComplete, cells, limits, fix: fix?.changes ?? [], notes };
  console.log(asJson === true ? JSON.stringify(result) : stripTerminalCodes(formatSearch(search, directory)));
  if (directory !== undefined) for (const [name, text] of listFiles(search)) writeFile(join(directory, name), text);
  if (limits.some(({ state }) => state === 'broken')) return 1;
  return isComplete && limits.every(({ state }) => state === 'kept') ? 0 : 3;
}

function listFiles(search: Search): (readonly [name: string, text: string])[] {
  const fix = findOfferedFix(search);
  const cases = [
    ...listCells(search).map(
      ({ harm, column, cases: [first] }) => [`${harm}-${column}`, first?.schedule, first?.measure] as const,
    ),
    ...checkLimits(search).map(({ measure, schedule }) => [`limit-${measure}`, schedule, undefined] as const),
  ];
  return [
    ...cases.flatMap(([name, schedule, measure]) =>
      schedule ? [[`${name}.yaml`, writeCaseDrill(search.subject, schedule, measure)] as const] : [],
    ),
    ...(fix ? [[fixedFile, fix.source] as const] : []),
  ];
}

function formatSearch(search: Search, directory: string | undefined): string {
  const [cells, files, fix] = [listCells(search), listFiles(search), findOfferedFix(search)];
  const found = cells.filter(({ cases }) => cases.length > 0);
  const shown = columns.filter((column) => failureCounts[column] <= search.failuresMax);
  const rows = harmKinds.map((harm) => [
    harmLabels[harm],
    ...cells
      .filter((cell) => cell.harm === harm && shown.includes(cell.column))
      .map(
        (cell) =>
          cell.summary + (found.includes(cell) ? ` [${found.indexOf(cell) + 1}]` : cell.needsFewer ? ' [*]' : ''),
      ),
  ]);
  const pathOf = (name = '') => quotePath(join(directory ?? '', name));
  const paragraphs = [
    [`${search.subject.name}: ${describeProgress(search)}`],
    [formatTable(['', ...shown.map((column) => columnLabels[column])], rows)],
    [
      ...found.map(({ cases }, index) => `[${index + 1}] ${cases[0]?.sentence}`),
      cells.some(({ needsFewer }) => needsFewer) && `[*] ${needsFewerSentence}`,
    ],
    [fix !== null && `The checks recommend: ${fix.changes.join(' ')}`],
    listSearchNotes(search).map((note) => `- ${note}`),
    directory === undefined
      ? [files.length > 0 && `--save DIR writes each case${fix ? ' and the fixed design' : ''} as a drill.`]
      : [
          files.length === 0 ? 'There is no case to save.' : `Saving ${plural(files.length, 'drill')} in ${directory}.`,
          files.length > 0 && `  highwater drill run ${pathOf(files[0]?.[0])} --engine simulation --seed ${searchSeed}`,
          fix !== null && `  highwater drill explore ${pathOf(fixedFile)}`,
        ],
    checkLimits(search).map(
      ({ state, sentence }) => `${{ broken: '✗', kept: '✓', undecided: '?' }[state]} ${sentence}`,
    ),
  ];
  return paragraphs
    .map((lines) => lines.filter((line) => line !== false).join('\n'))
    .filter((text) => text !== '')
    .join('\n\n');
}
