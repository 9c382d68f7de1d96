// Writes the drill file of a branch. With the same seed, it repeats the simulated run from which it parts up to the fork.

import type { DrillStepRecord } from '../contract/drill-views.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { formatFaultDuration } from '../core/fault-kinds.ts';
import { asYamlList, asYamlMap, readYamlMap, updateYaml, type YamlMap } from '../serde/yaml/edit-yaml.ts';
import { explainNoAction, findStepsEndMs, quoteStep, type BranchChange } from '../what-if/branches.ts';
import { applyRemedy, changeDrillSetting, describeSettingChange, limitWaits, omit } from '../what-if/drill-variants.ts';
import { DrillFileError } from './drill-file.ts';
import { parseDurationMs } from './drill-values.ts';
import { planDrill } from './plan-drill.ts';
import { parseBrokerRole, resolveRoleToBrokerId, type BrokerRoleResolutionContext } from './roles.ts';

export type Branch = {
  readonly source: string;
  readonly atMs: number;
  /** The place of the added step in the file, or null if the change adds none. */
  readonly position: number | null;
  /** Null for an added step, whose text is known only once its brokers have been named. */
  readonly opening: string | null;
};

/** These keys describe the original story, and may be false for a branch. */
const narrativeKeys = ['teaches', 'situation', 'story', 'outage', 'remedy', 'predict', 'expect', 'original'];
/** The steps last at least this long after the fork, so that the change can take effect before the faults are healed. */
const futureMsMin = 3000;

const writeFile = (file: YamlMap): string => updateYaml('name: branch\n', { name: file['name'], ...file });
const readSteps = (source: string): YamlMap[] => asYamlList(readYamlMap(source)?.['steps']).map(asYamlMap);
const withSteps = (source: string, steps: readonly YamlMap[]): string =>
  writeFile({ ...omit(asYamlMap(readYamlMap(source)), narrativeKeys), steps });
const positionOf = ({ index, position = index }: DrillStepRecord): number => position;

/** `records` are the steps of the run that `source` gave. Throws ClusterError if the change does not fit that run. */
export function branchDrill(source: string, records: readonly DrillStepRecord[], change: BranchChange): Branch {
  if (change.kind === 'setting') {
    const { setting, value, definition } = change;
    // A remedy was written for the drill's own waits, and is one of the keys that a branch leaves out.
    const remedied = setting.kind === 'remedy' ? applyRemedy(source) : null;
    const changed =
      remedied === null
        ? changeDrillSetting(withSteps(source, loosen(source, records, 0)), setting, value, definition)
        : withSteps(remedied, readSteps(remedied));
    const opening = describeSettingChange({ setting: { ...setting, value }, before: setting.value });
    return { source: changed, atMs: 0, position: null, opening };
  }
  const original = readSteps(source);
  const record =
    change.kind === 'act'
      ? records.findLast((each) => each.startMs <= change.atMs && original[positionOf(each)]?.['after'] === undefined)
      : records[change.index];
  const obstacle = change.kind === 'act' ? explainNoAction(records, change.atMs) : null;
  if (record === undefined || obstacle !== null)
    throw new ClusterError('BAD_BRANCH', `no branch can begin here: ${obstacle ?? 'the run has no such step'}`);
  const [position, atMs] = [positionOf(record), change.kind === 'act' ? change.atMs : record.startMs];
  const steps = loosen(source, records, atMs);
  const missingMs = Math.round(atMs + futureMsMin - findStepsEndMs(records));
  if (missingMs > 0 || steps.length === 1) steps.push({ wait: `${Math.max(0, missingMs)}ms` });
  if (change.kind === 'act') {
    const after = `${Math.ceil(atMs - record.startMs)}ms`;
    const added = { ...asYamlMap(readYamlMap(change.step)), after, optional: true };
    return { source: withSteps(source, steps.toSpliced(position, 0, added)), atMs, position, opening: null };
  }
  if (change.kind === 'skip') {
    const skipped = withoutOrphans(source, steps.toSpliced(position, 1));
    return { source: skipped, atMs, position: null, opening: `without the ${quoteStep(record.text)}` };
  }
  const step = steps[position] ?? {};
  const { after } = step;
  const delayed =
    typeof after === 'string' || typeof after === 'number'
      ? [{ ...step, after: `${parseDurationMs(after) + change.byMs}ms` }]
      : [{ wait: `${change.byMs}ms` }, step];
  const opening = `with the ${quoteStep(record.text)} ${formatFaultDuration(change.byMs)} later`;
  return { source: withSteps(source, steps.toSpliced(position, 1, ...delayed)), atMs, position: null, opening };
}

/** Returns the steps, of which those that were unfinished at a time no longer end the run if they cannot be carried out. */
function loosen(source: string, records: readonly DrillStepRecord[], atMs: number): YamlMap[] {
  const isFinished = ({ startMs, endMs }: DrillStepRecord): boolean => startMs < atMs && (endMs ?? Infinity) <= atMs;
  const finished = new Set(records.filter(isFinished).map(positionOf));
  // The file is written again first, because a step that is a YAML alias cannot be edited in place.
  const limited = limitWaits(
    withSteps(source, readSteps(source)),
    records.filter((each) => !isFinished(each)),
  );
  const plans = planDrill(source, 'the drill').steps;
  return readSteps(limited).map((step, position) => {
    const kind = plans[position]?.action.kind;
    return finished.has(position) || kind === 'wait' || kind === 'pause' ? step : { ...step, optional: true };
  });
}

/** Writes the file without the steps that refer to a name which only a skipped step had given. */
function withoutOrphans(source: string, steps: readonly YamlMap[]): string {
  const text = withSteps(source, steps.length > 0 ? steps : [{ wait: `${futureMsMin}ms` }]);
  const orphans = listProblems(text).flatMap((problem) => /: steps\.(\d+)\b/.exec(problem)?.[1] ?? []);
  return orphans.length === 0
    ? text
    : withoutOrphans(
        source,
        steps.filter((_, position) => !orphans.includes(String(position))),
      );
}

function listProblems(source: string): readonly string[] {
  try {
    planDrill(source, 'the branch');
    return [];
  } catch (error) {
    if (error instanceof DrillFileError) return error.problems;
    throw error;
  }
}

/**
 * Replaces the broker numbers of one step with the roles that these brokers have now. On real brokers, the controller and
 * the leaders have other numbers in every run.
 */
export function nameBrokersByRole(source: string, position: number, roles: BrokerRoleResolutionContext): string {
  const steps = readSteps(source);
  const partitions = Object.keys(asYamlMap(readYamlMap(source)?.['topics'])).flatMap((topic) =>
    roles.view.partitions.flatMap((each) =>
      each.topic === roles.topicName(topic) ? `${topic}-${each.partition}` : [],
    ),
  );
  const given = new Set(steps.slice(0, position).map((step) => step['as']));
  const aliases = [...roles.remembered.keys()].filter((name) => given.has(name));
  const candidates = [
    ...aliases,
    ...partitions.flatMap((partition) => [
      `leader of ${partition}`,
      'active controller',
      ...['follower', 'plain follower', 'other follower'].map((role) => `${role} of ${partition}`),
    ]),
    'other voter',
  ];
  const rename = (value: unknown): unknown => {
    if (typeof value === 'object' && value !== null && !Array.isArray(value))
      return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, rename(each)]));
    const id = typeof value === 'string' ? /^(?:broker|controller) (\d+)$/.exec(value)?.[1] : undefined;
    return id === undefined ? value : (candidates.find((role) => isOnlyHolder(role, Number(id), roles)) ?? value);
  };
  const step = asYamlMap(rename(steps[position]));
  // A broker that is down has no role, so a later branch needs a name to start it.
  const victim = ['kill', 'stop', 'freeze', 'powerOff']
    .map((key) => step[key])
    .find((each) => typeof each === 'string');
  const taken = new Set(steps.map((each) => each['as']));
  let as = 'victim';
  for (let number = 2; taken.has(as); number++) as = `victim-${number}`;
  const needsName = victim !== undefined && !aliases.includes(victim);
  return withSteps(source, steps.with(position, needsName ? { ...step, as } : step));
}

/** Whether a role names this broker however the seed chooses. */
function isOnlyHolder(text: string, brokerId: number, roles: BrokerRoleResolutionContext): boolean {
  const role = parseBrokerRole(text);
  return [() => 0, (count: number) => count - 1].every(
    (below) =>
      typeof role !== 'string' &&
      resolveRoleToBrokerId(role, { ...roles, random: { ...roles.random, below } }) === brokerId,
  );
}
