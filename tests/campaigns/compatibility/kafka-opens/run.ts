// `npm run campaign -- kafka-opens --kafka-libs DIR` runs Apache Kafka 4.3.1 on Highwater's data directories, Highwater
// on Kafka's, and clusters that mix both. It checks that topics, records, configs and offsets are preserved. The
// results are in tests/campaigns/figures.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { writeFiguresToReport } from '../../../support/reports.ts';
import { compareRecordCounts, formatRecordCountTable, type RecordCountComparison } from './counts.ts';
import type { InteroperabilityTestContext } from './stage.ts';
import { interoperabilityTests } from './stages.ts';
import { formatStageOutcomes, type InteroperabilityStageOutcome } from './page.ts';
import { resolveCliPath } from './nodes.ts';

const usage = `usage: npm run campaign -- kafka-opens --kafka-libs DIR [options]
  --kafka-libs DIR   jars of Apache Kafka 4.3.1 (requires Java 17 or later)
  --only NAME,…      run only these stages: ${interoperabilityTests.map(({ name }) => name).join(', ')}
  --keep DIR         create the data directories in DIR and keep them
  --json FILE        save the outcomes as JSON
  --with FILE,…      include the outcomes of earlier runs in the report
  --write-docs       write the outcomes to tests/campaigns/figures`;

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      'kafka-libs': { type: 'string' },
      only: { type: 'string' },
      keep: { type: 'string' },
      json: { type: 'string' },
      with: { type: 'string' },
      'write-docs': { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help === true) return printAndReturn(usage, 0);
  const jars = values['kafka-libs'] === undefined ? null : resolve(values['kafka-libs']);
  if (jars === null || !existsSync(jars)) return printAndReturn(`skipped: no directory of Kafka's jars\n${usage}`, 0);
  if (spawnSync('java', ['-version']).status !== 0) return printAndReturn('skipped: no Java here', 0);
  if (!existsSync(resolveCliPath())) return printAndReturn('dist/cli/main.js is missing: run `npm run build` first', 1);
  const only = values.only?.split(',');
  const chosen = interoperabilityTests.filter(({ name }) => only?.includes(name) ?? true);
  const directory = values.keep ?? mkdtempSync(join(tmpdir(), 'kafka-opens-'));
  mkdirSync(directory, { recursive: true });
  const outcomes: InteroperabilityStageOutcome[] = [];
  for (const stage of chosen) {
    const startedMs = performance.now();
    const stageDirectory = join(directory, stage.name);
    mkdirSync(stageDirectory);
    const handovers: RecordCountComparison[] = [];
    const setting: InteroperabilityTestContext = {
      jars,
      directory: stageDirectory,
      log: (text) => console.log(`  ${text}`),
      recordHandover: (label, before, after) => void handovers.push(compareRecordCounts(label, before, after)),
    };
    const problems = await stage.run(setting).catch(errorMessages);
    outcomes.push({ name: stage.name, problems });
    if (handovers.length > 0) for (const line of formatRecordCountTable(handovers)) setting.log(line);
    const seconds = ((performance.now() - startedMs) / 1000).toFixed(0);
    console.log(`${problems.length === 0 ? 'ok    ' : 'FAILED'} ${stage.name}: ${stage.title} (${seconds} s)`);
    for (const problem of problems) console.log(`         ${problem}`);
  }
  const failed = outcomes.filter(({ problems }) => problems.length > 0).length;
  if (values.keep === undefined && failed === 0) rmSync(directory, { recursive: true, force: true });
  else console.log(`directories and logs are in ${directory}`);
  if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(outcomes, null, 2)}\n`);
  const earlier = (values.with?.split(',') ?? []).flatMap(
    (file) => JSON.parse(readFileSync(file, 'utf8')) as InteroperabilityStageOutcome[],
  );
  if (values['write-docs'] === true) {
    const command = 'npm run campaign -- kafka-opens --kafka-libs DIR --write-docs';
    writeFiguresToReport(command, formatStageOutcomes([...earlier, ...outcomes]), 'shared directories');
  }
  return printAndReturn(`${outcomes.length - failed} passed, ${failed} failed`, failed === 0 ? 0 : 1);
}

function printAndReturn(text: string, code: number): number {
  console.log(text);
  return code;
}

/** Returns the messages of an error and its chain of causes. */
function errorMessages(error: unknown): string[] {
  const lines: string[] = [];
  for (let each = error; each !== undefined; each = each instanceof Error ? each.cause : undefined) {
    lines.push(each instanceof Error ? each.message : JSON.stringify(each));
  }
  return lines;
}

process.exit(await main());
