// The simulator's part of a search: it turns a drill into the search's subject, and runs one schedule.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { measureTable } from '../../contract/measures.ts';
import type { ClusterView } from '../../contract/views.ts';
import { assertDefined } from '../../core/assert.ts';
import { formatList, formatPeriod } from '../../core/format.ts';
import { offsetsTopic } from '../../core/internal-topics.ts';
import { describeNodeCounts, listNodes } from '../../core/nodes.ts';
import type { DrillPlan } from '../../drills/drill-plan.ts';
import { planDrill } from '../../drills/plan-drill.ts';
import { writeCaseDrill } from '../../explore/case-drill.ts';
import { choosePartitions } from '../../explore/choose-partitions.ts';
import { judgeRun, type Outcome } from '../../explore/outcome.ts';
import { harmKinds, searchSeed, type Subject, type SubjectNode } from '../../explore/subject.ts';
import { asYamlMap, readYamlMap, type YamlMap } from '../../serde/yaml/edit-yaml.ts';
import { omit } from '../../what-if/drill-variants.ts';
import { printDrill } from '../../what-if/print-drill.ts';
import * as clients from './search-clients.ts';
import { planSearchFix } from './search-fix.ts';
import { simulateDrill } from './simulate-drill.ts';

const keptSections = ['cluster', 'topics', 'presets', 'producers', 'groups', 'copiers'];

const planFile = (file: YamlMap, wait: unknown = 1): DrillPlan =>
  planDrill(printDrill({ name: 'search', title: 'Search', ...file, steps: [{ wait }] }), 'the drill');
const withCluster = (file: YamlMap, keys: YamlMap): YamlMap => ({
  ...file,
  cluster: { ...asYamlMap(file['cluster']), ...keys },
});

export async function trySchedule(source: string): Promise<Outcome> {
  return judgeRun(await simulateDrill({ plan: planDrill(source, 'the schedule'), seed: searchSeed }));
}

/** Throws if the drill is invalid, cannot be simulated, or has clients that are harmed without any failure. */
export async function prepareSearch(source: string): Promise<Subject> {
  const given = planDrill(source, 'the drill');
  const refuse = (reason: string) => new ClusterError('BAD_DRILL', `${given.name} cannot be searched: ${reason}`);
  if (given.programs.length > 0) throw refuse('its program is a real process; use the probe for that');
  if (given.producers.length === 0) throw refuse('it has no producer, so no failure could show a harm');
  if (given.registrars.length > 0) throw refuse('it needs the schema registry, which cannot be simulated');
  const notes: Notes = [];
  const limits = listUpperLimits(given, notes);
  const original = asYamlMap(readYamlMap(source));
  const design = extractDesign(original, given, notes);
  const view = await startCluster(design, given, refuse);
  const nodes = describeNodes(view, planFile(design));
  const placed = placeReplicas(design, given, view);
  const file = reduce(placed, nodes, limits, notes);
  const plan = planFile(file);
  const patience = clients.findPatience(plan);
  const isLight = clients.listDemandingLimits(limits).load.length === 0;
  const written = new Set([...plan.producers.map(({ topic }) => topic), ...plan.copiers.map(({ to }) => to)]);
  const hasReaders = plan.groups.some(({ topic }) => written.has(topic));
  const hasEvenLoad = isLight && plan.producers.every(({ keys }) => keys !== 'none');
  const subject: Subject = {
    name: given.name,
    file,
    nodes,
    partitions: [
      ...plan.topics.flatMap(({ name, replicas: lists = [] }) =>
        written.has(name)
          ? lists.map((replicas, index) => ({ family: hasEvenLoad ? name : `${name} ${index}`, replicas }))
          : [],
      ),
      ...(plan.offsetsReplicas ? [{ family: offsetsTopic, replicas: plan.offsetsReplicas }] : []),
    ],
    burstRates: Object.fromEntries(
      plan.producers.flatMap(({ name, rate, settings }) =>
        isLight && !settings.enableIdempotence ? [[name, rate]] : [],
      ),
    ),
    patience,
    testedHarms: harmKinds.filter((harm) => harm !== 'reads' || hasReaders),
    limits,
    notes: [
      `The cluster has ${describeNodeCounts(plan.brokers, plan.controllers)}, and node ${view.quorum.leaderId} is the active controller.`,
      `Every schedule is simulated once, with clients that behave like Java’s. “Stop” means that a client had not recovered by itself after ${formatPeriod(patience.recoveryMs)}, which allows for the timeouts of a failover.`,
      ...notes,
      plan.offsetsReplicas !== undefined &&
        `The offsets topic has one partition, with the replicas ${plan.offsetsReplicas.join(', ')}.`,
      plan.copiers.length > 0 && 'A copier’s losses and duplicates are counted, but not whether it stops.',
    ].filter((note) => typeof note === 'string'),
    fix: planSearchFix(
      { ...omit(original, ['teaches', 'predict', 'remedy', 'outage']), ...placed },
      planFile(placed),
      view,
    ),
  };
  const { harms, problem } = await trySchedule(writeCaseDrill(subject, []));
  if (harms[0] || problem !== null) throw refuse(`even without a failure, ${harms[0]?.clause ?? problem}`);
  return subject;
}

type Notes = (string | false | null)[];

/** An expectation that demands some harm describes the drill's steps, which the search ignores. */
function listUpperLimits({ expectations }: DrillPlan, notes: Notes): Subject['limits'] {
  const limits = Object.fromEntries(
    expectations.flatMap(({ measure, bound }) => {
      const { atLeast = 0, atMost } = typeof bound === 'number' ? { atLeast: bound, atMost: bound } : bound;
      const isOfIncident = measureTable.get(measure)?.scope === 'incident';
      return atMost === undefined || atLeast > 0 || isOfIncident ? [] : [[measure, atMost]];
    }),
  );
  const ignored = expectations.map(({ measure }) => measure).filter((measure) => !(measure in limits));
  notes.push(ignored.length > 0 && `Only upper limits are checked, which leaves out ${formatList(ignored)}.`);
  return limits;
}

/** Keeps the cluster and the clients, and makes the failures as harsh as real ones unless the file decides otherwise. */
function extractDesign(original: YamlMap, plan: DrillPlan, notes: Notes): YamlMap {
  const cluster = omit(asYamlMap(original['cluster']), ['engine', 'port', 'schemaRegistry']);
  const needsRacks = plan.racks !== undefined && (plan.controllers ?? 0) > 0;
  const assumptions = [
    ['linkDelay', '2ms', 'links have a delay of 2 ms'],
    ['deadHosts', 'silent', 'a host without power closes no connection'],
    ...(needsRacks
      ? [['controllerRacks', 'spread', 'the controllers stand in the brokers’ racks in turn'] as const]
      : []),
  ] as const;
  const assumed = assumptions.filter(([key]) => !(key in cluster));
  notes.push(
    assumed.length > 0 && `The search assumes that ${formatList(assumed.map(([, , clause]) => clause))}.`,
    plan.producers.some(({ settings }) => settings.compressionType === 'zstd') && 'Producers use lz4 in place of zstd.',
  );
  const sections = Object.fromEntries(Object.entries(original).filter(([key]) => keptSections.includes(key)));
  return {
    cluster: { ...cluster, ...Object.fromEntries(assumed.map(([key, value]) => [key, value])) },
    ...omit(sections, ['cluster']),
  };
}

/** Starts the cluster once, to learn where it puts the replicas and which node wins the first election. */
async function startCluster(
  design: YamlMap,
  given: DrillPlan,
  refuse: (reason: string) => Error,
): Promise<ClusterView> {
  let readView: (() => ClusterView) | undefined;
  const idle = { cluster: design['cluster'], topics: design['topics'] };
  // Only a group makes the cluster create its offsets topic.
  const plan =
    given.groups.length + given.copiers.length === 0
      ? planFile(idle)
      : planFile(
          { ...idle, groups: { first: { topic: given.topics[0]?.name } } },
          { groupStable: { of: 'first', members: 1 } },
        );
  const { verdict } = await simulateDrill({
    plan: { ...plan, name: given.name, configs: { ...plan.configs, 'offsets.topic.num.partitions': '1' } },
    seed: searchSeed,
    onStart: (_, cluster) => (readView = () => cluster.view()),
  });
  if (verdict?.failure) throw refuse(verdict.failure);
  return assertDefined(readView, 'the view of a started cluster')();
}

function describeNodes(view: ClusterView, { controllers = 0, controllerRacks }: DrillPlan): SubjectNode[] {
  return listNodes(view)
    .toSorted((one, other) => one.id - other.id)
    .map(({ id, rack, isDedicatedController = false }, index) => ({
      id,
      rack: isDedicatedController ? (controllerRacks?.[index - view.brokers.length] ?? null) : rack,
      isBroker: !isDedicatedController,
      quorumRole:
        id === view.quorum.leaderId ? 'active' : isDedicatedController || controllers === 0 ? 'standby' : 'none',
    }));
}

/** A case names brokers by their numbers, which must have the same roles when it runs on real brokers. */
function placeReplicas(file: YamlMap, plan: DrillPlan, { partitions, quorum }: ClusterView): YamlMap {
  const replicasOf = (name: string) =>
    partitions
      .filter(({ topic }) => topic === name)
      .sort((one, other) => one.partition - other.partition)
      .map(({ replicas }) => replicas.map(({ brokerId }) => brokerId));
  const [offsetsReplicas] = replicasOf(offsetsTopic);
  return withCluster(
    clients.mapSection(file, 'topics', plan.topics, ({ configs = {} }, { name }) => ({
      replicas: replicasOf(name),
      configs,
    })),
    { activeController: quorum.leaderId, ...(offsetsReplicas && { offsetsReplicas }) },
  );
}

function reduce(placed: YamlMap, nodes: readonly SubjectNode[], limits: Subject['limits'], notes: Notes): YamlMap {
  const demanding = clients.listDemandingLimits(limits);
  const plan = planFile(placed);
  let file = clients.mapSection(placed, 'copiers', plan.copiers, (copier) => omit(copier, ['atStart']));
  file = clients.mapSection(file, 'producers', plan.producers, (producer, { settings }) =>
    clients.withSettings(
      omit(producer, ['atStart']),
      settings.compressionType === 'zstd' ? { 'compression.type': 'lz4' } : {},
    ),
  );
  if (demanding.load.length === 0) {
    file = clients.mapSection(file, 'topics', plan.topics, (topic, { name, replicas: all = [] }) => {
      const { replicas, note } = choosePartitions(
        name,
        all,
        (id) => nodes.find((node) => node.id === id)?.rack ?? null,
      );
      notes.push(note);
      return { ...topic, replicas };
    });
    file = clients.reduceLoad(file, planFile(file));
  }
  if (demanding.timeouts.length === 0) file = clients.shortenTimeouts(file, plan);
  notes.push(
    demanding.load.length === 0
      ? 'The load is reduced to a few records per partition and second, so production would lose or duplicate other numbers.'
      : `The drill keeps its load for the limit on ${formatList(demanding.load)}, which slows the search.`,
    demanding.timeouts.length === 0
      ? 'The timeouts are shortened, so production would pause for longer.'
      : `The drill keeps its timeouts for the limit on ${formatList(demanding.timeouts)}.`,
    'Clients refresh their metadata often. With the default, one can stay with an isolated leader for five minutes or more.',
  );
  return clients.shortenMetadataAge(file, planFile(file), limits);
}
