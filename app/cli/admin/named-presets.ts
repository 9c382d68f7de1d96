// `highwater preset list|show|measure`: the built-in, saved and project presets. None of them needs a running cluster.

import { existsSync } from 'node:fs';
import { findProjectFile } from '../../../main/project/find-project-file.ts';
import { basename } from 'node:path';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { producerLibraries } from '../../../main/contract/producer-config-views.ts';
import type { ProducerPresetBenchmarkResult } from '../../../main/contract/producer-views.ts';
import { formatCount, formatDuration } from '../../../main/core/text/format.ts';
import { parseProjectFile } from '../../../main/project/project-file.ts';
import { readTextFile } from '../../../main/project/read-project.ts';
import { PresetCatalog, requireRunnable, toPresetView } from '../../../main/producers/preset-catalog.ts';
import { measurePresets } from '../../../main/producers/trials/producer-benchmark-service.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { printResult, type CommandConsole } from '../console.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { brokerScript, choiceOption, positiveIntegerOption } from '../options.ts';
import { formatTable } from '../output/table.ts';
import { selectTarget } from '../target/select-target.ts';
import { UsageError } from '../usage.ts';

type Arguments = ArgumentsOf<'preset'>;
const secondsMax = 60;

/** Returns the selected cluster's presets, and those of the project file if there is one. */
function openCatalog(parsed: Arguments) {
  const { disk } = nodeRuntime();
  const { dataDir } = selectTarget({ positionals: [], values: pickCluster(parsed) });
  const catalog = new PresetCatalog(dataDir === undefined ? null : new ClusterDirectory(dataDir, disk));
  const path = parsed.values.file ?? findProjectFile(process.cwd()) ?? undefined;
  const project =
    path === undefined ? undefined : (parseProjectFile(readTextFile(disk, path), path).file.presets ?? {});
  return { list: () => catalog.list(project), find: (name: string) => catalog.find(name, project) };
}

/** Leaves out `--profile`, which selects a producer here, but a connection in other commands. */
function pickCluster({ values: { cluster, data } }: Arguments) {
  return { ...(cluster === undefined ? {} : { cluster }), ...(data === undefined ? {} : { data }) };
}

export function listPresets(parsed: Arguments, io: CommandConsole): number {
  const presets = openCatalog(parsed).list();
  const rows = presets.map(({ name, origin, isSafe, summary }) => [name, origin, isSafe ? 'yes' : 'no', summary]);
  printResult(
    io,
    parsed,
    { presets: presets.map(toPresetView) },
    formatTable(['name', 'origin', 'safe', 'summary'], rows),
  );
  return 0;
}

export function showPreset(parsed: Arguments, io: CommandConsole): number {
  const preset = toPresetView(openCatalog(parsed).find(parsed.positionals[0] ?? ''));
  const lines = preset.settings.map(({ name, value }) => `${name}=${value}`);
  printResult(io, parsed, preset, [`# ${preset.title}: ${preset.summary}`, ...lines].join('\n'));
  return 0;
}

export async function measureNamedPresets(parsed: Arguments, io: CommandConsole): Promise<number> {
  const runtime = nodeRuntime();
  const seconds = positiveIntegerOption(parsed, 'seconds') ?? 3;
  if (seconds > secondsMax) throw new UsageError(`--seconds must be at most ${secondsMax}`);
  const library = choiceOption(parsed, 'library', producerLibraries);
  const catalog = openCatalog(parsed);
  const subjects = [...new Set(parsed.positionals)];
  // Each preset gets a topic that is named after it, and a file's path is no valid topic name.
  const presets = subjects.map((subject, index) => {
    const isFile =
      !catalog.list().some(({ name }) => name === subject) && (/[./\\]/.test(subject) || existsSync(subject));
    if (!isFile) return { name: String(index), settings: catalog.find(subject).settings };
    const text = readTextFile(runtime.disk, subject);
    const check = requireRunnable({ text, fileName: basename(subject), library, profile: parsed.values.profile });
    for (const sentence of check.notImitated) console.error(`highwater: ${subject}: ${sentence}`);
    return { name: String(index), settings: check.given };
  });
  const { Engine } = await import('../../../main/host/local-cluster/engine.ts');
  const end = listenForShutdownSignals();
  const controller = new AbortController();
  void end.whenRequested.then(() => controller.abort());
  const { world, close } = await Engine.openFresh(
    { brokers: 3, profile: 'laptop', configs: {}, schemaRegistry: false },
    { dataDir: makeTemporaryDirectory('highwater-drill-'), brokerScript },
  );
  const { bootstrap, control } = world;
  const options = { runtime, bootstrap, control, presets, seconds, recordBytes: 200, signal: controller.signal };
  const measured = await measurePresets({ ...options, withKill: parsed.values.kill === true }).finally(close);
  end.release();
  if (controller.signal.aborted) return 130;
  const results = measured.map((result) => ({ ...result, preset: subjects[Number(result.preset)] ?? '' }));
  printResult(io, parsed, { results }, formatResults(results));
  return 0;
}

function formatResults(results: readonly ProducerPresetBenchmarkResult[]): string {
  const hasKill = results.some(({ kill }) => kill !== null);
  const head = [
    'preset',
    'records/s',
    'p50',
    'p99',
    ...(hasKill ? ['lost', 'duplicated', 'failed', 'longest wait'] : []),
  ];
  const rows = results.map(({ preset, recordsPerSecond, latencyP50Ms, latencyP99Ms, kill }) => [
    preset,
    formatCount(Math.round(recordsPerSecond)),
    ...[latencyP50Ms, latencyP99Ms].map((ms) => (ms === null ? 'unknown' : formatDuration(ms))),
    ...(kill === null
      ? []
      : [
          ...[kill.lost, kill.duplicated, kill.failed].map((count) => formatCount(count)),
          formatDuration(kill.longestSilenceMs),
        ]),
  ]);
  const caveat = hasKill
    ? ' A kill without a loss does not make a configuration safe; see highwater preset check.'
    : '';
  return `${formatTable(head, rows)}\n\nHighwater’s own producer ran these settings, with records of 200 bytes.${caveat}`;
}
