// Converts a drill file into an executable plan: durations in milliseconds, one action per step, and validated names.

import { replicationDefaults } from '../../cluster/supervisor/topology.ts';
import { rackOfBroker } from '../../contract/drill-defaults.ts';
import { incidentCauses, type IncidentTargetKind } from '../../contract/incident-views.ts';
import type { FileProblem } from '../../core/text/file-problems.ts';
import { DrillFileError, parseDrillFile } from '../file-format/parse-drill-file.ts';
import type { DrillPlan, IncidentPlan } from './drill-plan.ts';
import { listVoterIds } from './drill-quorum.ts';
import { DrillReferenceValidator, type DrillProblemReporter } from './drill-names.ts';
import { planExpectations } from './expectations.ts';
import { buildCopierPlans, planProducers, buildProgramPlans, planTopics } from './load.ts';
import { stringifyConfigValues, type DrillPlanningContext } from './planning.ts';
import { planDrillSteps } from './steps.ts';
import { planWaitCondition } from './waits.ts';
import type { BrokerRole } from './roles.ts';
import { parseDurationMs } from '../file-format/drill-values.ts';
import { planConsumerGroups } from './groups.ts';
import type { DrillFileValuePath, DrillFileWaitCondition } from '../file-format/drill-file.ts';

const linkDelayMsMax = 200;

/** Parses a drill file and converts it to a plan. Throws DrillFileError if the file is invalid. */
export function planDrill(text: string, sourceName: string): DrillPlan {
  const located = parseDrillFile(text, sourceName);
  const { file } = located;
  const problems: FileProblem[] = [];
  const problem: DrillProblemReporter = (path, message, facts) =>
    void problems.push({ line: located.lineOf(path), path, message, ...facts });
  const names = new DrillReferenceValidator(file, problem);
  const planning = { file, names, problem };
  const { cluster, predict, name, title, teaches, story, level, tags, registrars } = file;
  const plan: DrillPlan = {
    name,
    title,
    teaches,
    question: file.question,
    situation: file.situation ?? null,
    story: story.trim(),
    outage: file.outage,
    chart: file.chart,
    level,
    tags,
    brokers: cluster.brokers,
    controllers: cluster.controllers,
    racks: planRacks(planning),
    controllerRacks: planControllerRacks(planning),
    voters: planBrokerList(planning, 'voters'),
    activeController: planActiveController(planning),
    offsetsReplicas: planBrokerList(planning, 'offsetsReplicas'),
    logDirs: planLogDirs(planning),
    linkDelayMs: planLinkDelay(planning),
    deadHosts: cluster.deadHosts,
    profile: cluster.profile ?? 'laptop',
    engine: cluster.engine,
    statedEngine: cluster.engine,
    eligibleLeaderReplicas: cluster.eligibleLeaderReplicas,
    schemaRegistry: names.hasRegistry,
    port: cluster.port,
    configs: stringifyConfigValues({
      // A cluster derives these defaults from its voting brokers, but the choice of voters must not change replication.
      ...(cluster.voters && replicationDefaults(cluster.brokers)),
      ...cluster.configs,
      // Any broker setting makes the drill use a temporary cluster, which has no offsets topic yet.
      ...(cluster.offsetsReplicas && { 'offsets.topic.num.partitions': 1 }),
    }),
    topics: planTopics(planning),
    producers: planProducers(planning),
    groups: planConsumerGroups(planning),
    copiers: buildCopierPlans(planning),
    programs: buildProgramPlans(planning),
    registrars: Object.entries(registrars).map(([key, each]) => ({ ...each, name: key })),
    questions: predict,
    // Convert `steps` before `incident`: a step can define an alias for a broker, and `incident` may use that alias.
    steps: planDrillSteps(file.steps, ['steps'], planning),
    incident: planIncident(planning),
    expectations: planExpectations(planning),
    original: file.original,
    source: text,
  };
  predict.forEach(({ measure }, index) => names.checkMeasure(measure, ['predict', index, 'measure']));
  if (problems.length > 0) throw new DrillFileError(sourceName, problems);
  return plan;
}

function planRacks({ file, problem }: DrillPlanningContext): string[] | undefined {
  const { racks, brokers } = file.cluster;
  if (racks === undefined) return undefined;
  if (racks.length > brokers) {
    problem(['cluster', 'racks'], `${racks.length} racks need at least ${racks.length} brokers: set cluster.brokers`);
  }
  return Array.from({ length: brokers }, (_, index) => rackOfBroker(racks, index + 1));
}

function planControllerRacks({ file, problem }: DrillPlanningContext): string[] | undefined {
  const { racks, controllers = 0, controllerRacks: given } = file.cluster;
  // The builder's form writes a list.
  const controllerRacks = String(given) === 'spread' ? 'spread' : given;
  if (Array.isArray(controllerRacks) && controllerRacks.length > controllers)
    problem(
      ['cluster', 'controllerRacks'],
      `it lists more racks than the ${controllers} dedicated controllers: set cluster.controllers`,
    );
  const names = controllerRacks === 'spread' ? racks && [...new Set(racks)] : controllerRacks;
  return names && Array.from({ length: controllers }, (_, index) => String(names[index % names.length]));
}

function planActiveController({ file, problem }: DrillPlanningContext): number | undefined {
  const { activeController } = file.cluster;
  const voterIds = listVoterIds(file.cluster);
  if (activeController !== undefined && !voterIds.includes(activeController))
    problem(['cluster', 'activeController'], `must be a voter: ${voterIds.join(', ')}`);
  return activeController;
}

function planBrokerList(
  { file, problem }: DrillPlanningContext,
  key: 'voters' | 'offsetsReplicas',
): readonly number[] | undefined {
  const { [key]: ids, brokers } = file.cluster;
  if (ids?.some((id, index) => id > brokers || ids.indexOf(id) < index))
    problem(['cluster', key], `must list different brokers from 1 to ${brokers}`);
  return ids;
}

function planLogDirs({ file, problem }: DrillPlanningContext): number | undefined {
  for (const name of ['log.dirs', 'log.dir'].filter((each) => each in file.cluster.configs))
    problem(['cluster', 'configs', name], 'a drill chooses the paths itself: set cluster.logDirs to their number');
  return file.cluster.logDirs;
}

function planLinkDelay({ file, problem }: DrillPlanningContext): number {
  const delayMs = parseDurationMs(file.cluster.linkDelay);
  if (delayMs > linkDelayMsMax)
    problem(['cluster', 'linkDelay'], `must be at most ${linkDelayMsMax}ms; use a delay step for a slower link`);
  return delayMs;
}

function planIncident(planning: DrillPlanningContext): IncidentPlan | null {
  const { incident } = planning.file;
  if (incident === undefined) return null;
  const { cause, why, signals } = incident;
  const conditions = (waits: readonly DrillFileWaitCondition[], path: DrillFileValuePath) =>
    waits.flatMap((wait, index) => planWaitCondition(wait, [...path, index], planning)?.wait ?? []);
  return {
    cause: cause.kind,
    at: [cause.at].flat().flatMap((at) => planCauseTarget(incidentCauses[cause.kind].at, at, planning.names) ?? []),
    why: why.trim(),
    well: conditions(incident.well, ['incident', 'well']),
    signals: signals.flatMap(({ when, sees, screen, metric = null, command = null }, index) =>
      conditions([when], ['incident', 'signals', index]).map((wait) => ({
        when: wait,
        sees,
        screen,
        metric,
        command,
      })),
    ),
    cure: planDrillSteps(incident.cure, ['incident', 'cure'], planning),
  };
}

function planCauseTarget(
  kind: IncidentTargetKind,
  at: string,
  names: DrillReferenceValidator,
): BrokerRole | string | null {
  const path = ['incident', 'cause', 'at'];
  if (kind === 'broker') return names.parseRole(at, path);
  if (kind === 'topic') names.checkTopic(at, path);
  else names.checkAnyClient(at, path);
  return at;
}
