// `highwater drill list | new | run | explore | incident | replay`: lists, creates, runs and replays drills. A drill is a scripted failure on a
// temporary cluster. A run exits with 0 if it completed without an error and met every expectation, and with 1
// otherwise.

import { describeNodeCounts } from '../../../main/core/nodes.ts';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import {
  findDrillEngineProblem,
  findSimulationProblem,
  listDrillRisks,
  requireSupportedDrill,
} from '../../../main/drills/planning/drill-engine.ts';
import { brokerEngineNameOf, simulationEngine } from '../../../main/core/settings/broker-engine.ts';
import { formatRunEngine } from '../../../main/results/words/run-engine.ts';
import { isDrillFile } from '../../../main/contract/drill-source.ts';
import { buildDrillTemplate } from '../../../main/drills/common/templates/drill-template.ts';
import type { DrillProgress, DrillRunRecord, DrillStepRecord } from '../../../main/contract/drill-views.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { stripTerminalCodes } from '../../../main/core/text/terminal-codes.ts';
import { decodeTextFile } from '../../../main/serde/file-text.ts';
import { DrillLibrary, difficultyLevels } from '../../../main/drills/drill-library.ts';
import type { DrillPlan } from '../../../main/drills/planning/drill-plan.ts';
import { chooseIncident } from '../../../main/drills/on-call/choose-incident.ts';
import { parseSavedRun } from '../../../main/drills/saved-runs/run-file.ts';
import { briefVerdictText, formatDrillRunLog, verdictText } from '../../../main/drills/report/verdict-text.ts';
import { runDrillOnFreshCluster } from '../../../main/host/run-drill.ts';
import type { SimulatedDrillOptions } from '../../../main/host/simulation/simulate-drill.ts';
import { readBuiltFile, simulateWithScript } from '../../../main/host/simulator-script.ts';
import { writePlayablePage } from '../../../main/drills/common/what-if/playable-page.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { exploreDrill } from '../explore-drill.ts';
import { InteractiveIncidentPrompt } from '../interactive-incident-prompt.ts';
import { confirmOnTerminal } from '../confirm-risks.ts';
import { createStdioConsole } from '../console.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { brokerScript, drillDirectory, engineOption, printEngineProgress, integerOption } from '../options.ts';
import { parseArguments } from '../parse-options.ts';
import { quotePath } from '../output/quote-path.ts';
import { failUnexpectedLoss } from '../../../main/drills/verdict/unexpected-loss.ts';
import { summarizeRun, writeRunFiles } from '../output/run-files.ts';
import { formatTable } from '../output/table.ts';
import { writeFile } from '../output/write-file.ts';
import { unknownSubcommandError, UsageError } from '../usage.ts';
import { confirmReview } from '../review-risks.ts';
import { reviewOnce } from '../../../main/project/risk-review.ts';

export async function run(args: string[]): Promise<number> {
  if (args[0] === 'services') return (await import('../drill-services.ts')).drillServices(args.slice(1));
  const parsed = parseArguments(args, commands.drill);
  const [verb, subject, ...rest] = parsed.positionals;
  if (verb === 'services') throw new UsageError('put the options after "drill services"');
  for (const name of ['file', 'service', 'max-wait', 'strict', 'cluster', 'data'] as const)
    if (parsed.values[name] !== undefined) throw new UsageError(`--${name} belongs to drill services`);
  if (rest.length > 0)
    throw new UsageError(`drill ${verb ?? ''} takes one name or file; unexpected: "${rest.join(' ')}"`);
  if (parsed.values.playable !== undefined && verb !== 'run') throw new UsageError('--playable belongs to drill run');
  for (const name of ['failures', 'save'] as const)
    if (parsed.values[name] !== undefined && verb !== 'explore')
      throw new UsageError(`--${name} belongs to drill explore`);
  switch (verb) {
    case 'list':
      return list(parsed);
    case 'new':
      return createDrillFile(subject ?? 'drill.yaml', parsed);
    case 'run':
      if (subject === undefined) throw new UsageError('drill run needs the name of a drill or a file');
      return runSingleDrill(subject, parsed);
    case 'explore':
      if (subject === undefined) throw new UsageError('drill explore needs the name of a drill or a file');
      return exploreDrill(openLibrary().find(subject), parsed);
    case 'incident':
      return runIncident(subject, parsed);
    case 'replay':
      if (subject === undefined) throw new UsageError('drill replay needs the journal file of a run');
      return replay(subject, parsed);
    default:
      throw unknownSubcommandError('drill', verb, ['services', 'list', 'new', 'run', 'explore', 'incident', 'replay']);
  }
}

function openLibrary(): DrillLibrary {
  return new DrillLibrary(nodeRuntime().disk, drillDirectory);
}

/** Overrides the drill file with --engine and --controllers. Throws ClusterError if that engine cannot run the drill. */
function onChosenEngine(plan: DrillPlan, parsed: ArgumentsOf<'drill'>): DrillPlan {
  const controllers = integerOption(parsed, 'controllers') ?? plan.controllers;
  const isSimulated = parsed.values.engine === simulationEngine;
  const chosen = {
    ...plan,
    controllers,
    engine: isSimulated ? simulationEngine : (engineOption(parsed) ?? plan.engine),
  };
  requireSupportedDrill(chosen);
  return chosen;
}

function list(parsed: ArgumentsOf<'drill'>): number {
  const plans = parsed.values.incidents === true ? openLibrary().incidents() : openLibrary().drills();
  if (parsed.values.json === true) {
    console.log(
      JSON.stringify(
        plans.map(({ name, title, teaches, level, tags, engine }) => ({ name, title, teaches, level, tags, engine })),
      ),
    );
    return 0;
  }
  console.log(
    formatTable(
      ['drill', 'teaches'],
      plans.map(({ name, teaches }) => [name, teaches]),
    ),
  );
  return 0;
}

/** The documents of the npm package, as seen from a project that has installed it. */
const installedDocs = 'node_modules/highwater/docs';

function createDrillFile(given: string, parsed: ArgumentsOf<'drill'>): number {
  const path = isDrillFile(given) ? given : `${given}.yaml`;
  if (existsSync(path))
    throw new ClusterError('FILE_EXISTS', `${path} already exists`, 'give the new drill another name');
  const words = basename(path)
    .replace(/\.ya?ml$/i, '')
    .toLowerCase()
    .match(/[a-z0-9]+/g) ?? ['drill'];
  const header = existsSync(join(dirname(path), installedDocs, 'drill.schema.json'))
    ? [
        `yaml-language-server: $schema=./${installedDocs}/drill.schema.json`,
        `${installedDocs}/DRILLS.md lists every step and measure.`,
      ]
    : [];
  writeFile(path, buildDrillTemplate(words.join('-').slice(0, 49), header), { replaces: false });
  console.log(
    parsed.values.json === true
      ? JSON.stringify({ file: path })
      : `Wrote ${path}. Edit it, then run it with:\n  highwater drill run ${quotePath(path)} --report report.html`,
  );
  return 0;
}

/** Asks before a drill file does anything outside its cluster. A simulation cannot, and --engine is the user's choice. */
async function confirmDrill(plan: DrillPlan, { values }: ArgumentsOf<'drill'>): Promise<void> {
  if (plan.engine === simulationEngine) return;
  const programs = plan.programs.map((each) => ({ ...each, directory: resolve(each.directory ?? '.') }));
  const risks = listDrillRisks({
    ...plan,
    programs,
    engine: values.engine === undefined ? plan.engine : undefined,
  });
  const confirm = confirmOnTerminal(createStdioConsole(), 'drill', values);
  await confirmReview(() => reviewOnce(risks, plan.engine), confirm, values.yes === true);
}

async function runSingleDrill(subject: string, parsed: ArgumentsOf<'drill'>): Promise<number> {
  const plan = onChosenEngine(openLibrary().find(subject), parsed);
  const asJson = parsed.values.json === true;
  const seed = integerOption(parsed, 'seed') ?? nodeRuntime().random.below(1_000_000);
  const { playable } = parsed.values;
  if (playable !== undefined) requirePlayable(plan, parsed);
  await confirmDrill(plan, parsed);
  const end = listenForShutdownSignals();
  const printer = asJson ? null : new StepPrinter(plan, seed);
  const options = {
    plan,
    seed,
    onProgress: (progress) => printer?.show(progress),
    onStart: (started) => void end.whenRequested.then(() => started.abort()),
  } satisfies SimulatedDrillOptions;
  const record = await (plan.engine === simulationEngine
    ? simulateWithScript(options, drillDirectory)
    : runDrillOnFreshCluster({
        ...options,
        dataDir: makeTemporaryDirectory('highwater-drill-'),
        brokerScript,
        onEngineProgress: printEngineProgress,
      }));
  end.release();
  const exitCode = reportResult(failUnexpectedLoss(record, plan), parsed);
  if (playable !== undefined) {
    const drill = { title: plan.title, source: plan.source, seed, changes: [] };
    writeFile(playable, await writePlayablePage([drill], (name) => readBuiltFile(drillDirectory, name)));
  }
  return exitCode;
}

function requirePlayable(plan: DrillPlan, { values }: ArgumentsOf<'drill'>): void {
  if (values.controllers !== undefined)
    throw new UsageError(
      '--playable saves the drill file as it is: set cluster.controllers there instead of --controllers',
    );
  const problem = plan.incident === null ? findSimulationProblem(plan) : 'it is an incident';
  if (problem !== null)
    throw new ClusterError('ENGINE_UNSUPPORTED', `${plan.name} cannot be made playable: ${problem}`);
}

/**
 * Prints the verdict, writes the report files and returns the exit code. The verdict comes first, so that the user sees
 * it even if a file cannot be written.
 */
function reportResult(record: DrillRunRecord, parsed: ArgumentsOf<'drill'>): number {
  const format = parsed.values.details === true ? verdictText : briefVerdictText;
  if (parsed.values.json === true) console.log(JSON.stringify(summarizeRun(record)));
  else if (record.verdict !== null) console.log(`\n${format(record.verdict)}\n\nEngine: ${formatRunEngine(record)}`);
  writeRunFiles(record, parsed);
  if (record.verdict?.isLossUnexpected === true) return 3;
  return record.verdict?.passed === true ? 0 : 1;
}

/** Runs an incident: a drill that injects a hidden fault, which the user must diagnose and repair. */
async function runIncident(subject: string | undefined, parsed: ArgumentsOf<'drill'>): Promise<number> {
  const seed = integerOption(parsed, 'seed') ?? nodeRuntime().random.below(1_000_000);
  const level = parsed.values.level ?? null;
  if (level !== null && !difficultyLevels.includes(level))
    throw new UsageError(`--level must be one of ${difficultyLevels.join(', ')}`);
  const engine = brokerEngineNameOf(engineOption(parsed));
  const supported = () =>
    openLibrary()
      .plans()
      .filter((each) => findDrillEngineProblem(each, engine) === null);
  const found = subject === undefined ? chooseIncident(supported(), level, seed) : openLibrary().find(subject);
  const plan = onChosenEngine(found, parsed);
  if (plan.incident === null) {
    throw new ClusterError(
      'NO_INCIDENT',
      `${plan.name} is a drill, not an incident`,
      `highwater drill run ${plan.name} runs it`,
    );
  }
  await confirmDrill(plan, parsed);
  const dataDir = makeTemporaryDirectory('highwater-incident-');
  const end = listenForShutdownSignals();
  const prompt = new InteractiveIncidentPrompt((line) => console.log(line));
  console.log('Starting a cluster and its clients …');
  const record = await runDrillOnFreshCluster({
    plan,
    seed,
    dataDir,
    brokerScript,
    isOnCall: true,
    onEngineProgress: printEngineProgress,
    onProgress: (progress) => prompt.onProgress(progress),
    onStart: (started, bootstrap) => {
      void end.whenRequested.then(() => started.abort());
      if (started.onCall !== null) prompt.open(started.onCall, { bootstrap, dataDir, seed });
    },
  });
  end.release();
  prompt.close();
  return reportResult(record, parsed);
}

function replay(path: string, parsed: ArgumentsOf<'drill'>): number {
  let content: string;
  try {
    content = decodeTextFile(readFileSync(path));
  } catch (error) {
    throw new ClusterError('UNREADABLE', `${path} can't be read`, 'drill run --journal FILE writes one', error);
  }
  const record = parseSavedRun(content, path);
  console.log(parsed.values.json === true ? JSON.stringify(summarizeRun(record)) : formatDrillRunLog(record));
  writeRunFiles(record, parsed);
  return 0;
}

/** Prints each drill step and its result as soon as the step ends. */
class StepPrinter {
  readonly #printed = new Set<number>();
  #state: string | null = null;

  constructor(plan: DrillPlan, seed: number) {
    const heading = `${plan.title}  (${plan.name}, seed ${seed}, ${describeNodeCounts(plan.brokers, plan.controllers)}, profile ${plan.profile}${plan.engine === simulationEngine ? ', simulated' : ''})`;
    console.log(stripTerminalCodes(plan.teaches === '' ? `${heading}\n` : `${heading}\n${plan.teaches}\n`));
  }

  show({ steps, state, narration }: DrillProgress): void {
    for (const step of steps) {
      if (step.outcome === 'running' || this.#printed.has(step.index)) continue;
      this.#printed.add(step.index);
      console.log(stepLine(step));
    }
    if (state !== this.#state && (state === 'preparing' || state === 'settling'))
      console.log(`           ${narration}`);
    this.#state = state;
  }
}

function stepLine({ startMs, endMs, text: description, outcome, miss, effect, detail }: DrillStepRecord): string {
  const at = `${(startMs / 1000).toFixed(2)} s`.padStart(9);
  const took = endMs === null ? '' : `  ${Math.round(endMs - startMs)} ms`;
  const isMissed = miss !== undefined || effect?.kind === 'none' || effect?.kind === 'alreadyTrue';
  return `${at}  ${outcome === 'failed' ? '✗' : isMissed ? '!' : '✓'} ${description}${detail === '' ? '' : ` → ${detail}`}${took}`;
}
