// Every field of a project file, an export and a drill is either declared harmless here, or has an example that must
// appear in the list of risks. A new field does not compile until it is one or the other. A field that only groups or
// selects other fields is harmless itself.

import { expect, test } from 'vitest';
import type { WorkspaceSettings } from '../../contract/workspace-views.ts';
import { describeDrillRisks } from '../../drills/planning/drill-engine.ts';
import { planDrill } from '../../drills/planning/plan-drill.ts';
import { loadProject } from '../../project/load-project.ts';
import { findProjectOrigin } from '../../project/project-origin.ts';
import { riskSourcesOf } from '../../project/risk-review.ts';
import { listRisks } from './list-risks.ts';
import type { DrillFile } from '../../drills/file-format/drill-file.ts';
import type { WorkspaceFile } from '../../host/workspaces/workspace-file.ts';
import type { ProjectFile } from '../../project/project-file.ts';

/** Names each field at any depth as `parent.field`. Lists, and maps with keys of the user's choice, add no name. */
type Fields<Value, Parent extends string = 'top'> = Value extends readonly (infer Item)[]
  ? Fields<Item, Parent>
  : Value extends object
    ? string extends keyof Value
      ? Fields<Value[keyof Value], Parent>
      : { [Key in keyof Value & string]: `${Parent}.${Key}` | Fields<Value[Key], SectionOf<Key>> }[keyof Value & string]
    : never;
/** These keys of a drill repeat the schema of another key. */
type SectionOf<Key> = Key extends 'cure' ? 'steps' : Key extends 'between' | 'well' | 'when' ? 'wait' : Key;
type Words<Text extends string> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text;
type In<Parents extends string, Names extends string> = `${Words<Parents>}.${Words<Names>}`;

const engine = 'apache-kafka@marker';
const configs = { 'metadata.log.dir': '/marker' };
const loginFrom = { from: 'file', path: 'login', profile: '' };
const withProgram = (settings: object) => ({ programs: { shop: { command: ['shop'], from: 't', ...settings } } });

type PresetField =
  | In<'presets', 'acks batch.size buffer.memory compression.type delivery.timeout.ms enable.idempotence linger.ms'>
  | In<'presets', 'max.in.flight.requests.per.connection request.timeout.ms retries retry.backoff.max.ms'>
  | In<'presets', 'retry.backoff.ms'>;

type HarmlessProjectField =
  | PresetField
  | In<'acls', 'cluster group host operations patternType permission principal topic transactionalId'>
  | In<'cluster', 'brokerIds brokers controllers host logDirs port ports profile quickRejoin racks schemaRegistry'>
  | In<'cluster', 'schemaRegistryPort tls'>
  | In<'generate', 'count keyField keys rate skew'>
  | In<'keySchema schema', 'message'>
  | In<'seed', 'avroJson consoleHeaders dates encoding format header key keySeparator wholeRow'>
  | In<'services', 'expect instances match restarts stopTimeout traffic'>
  | In<'top', 'acls cluster name presets services topics users'>
  | In<'topics', 'configs generate partitions replicaAssignment replicationFactor'>;

/** These have a question of their own, which main/host/services/service-manager.test.ts checks. */
type ServiceField = In<'services', 'check command compose directory env verify'> | In<'top', 'compose'>;

const riskyProjectFields: Record<Exclude<Fields<ProjectFile>, HarmlessProjectField | ServiceField>, object> = {
  'cluster.engine': { cluster: { engine } },
  'cluster.configs': { cluster: { configs } },
  'topics.schema': { topics: { t: { schema: 'marker' } } },
  'schema.file': { topics: { t: { schema: { file: 'marker' } } } },
  'topics.keySchema': { topics: { t: { keySchema: 'marker' } } },
  'keySchema.file': { topics: { t: { keySchema: { file: 'marker' } } } },
  'topics.seed': { topics: { t: { seed: 'marker' } } },
  'seed.file': { topics: { t: { seed: { file: 'marker' } } } },
};

test.each(Object.entries(riskyProjectFields))('%s of a project file is listed', (_, file) => {
  const source = { path: '/shop/highwater.yaml', text: JSON.stringify(file) };
  const read = () => Buffer.from('{ "type": "record", "name": "Order", "fields": [] }');
  const project = loadProject({ where: source.path, text: source.text, read });
  const { risks } = findProjectOrigin(project, source, (path) => `/outside/${path}`);
  expect(risks).toMatchObject([{ text: expect.stringContaining('marker') }]);
});

// A registry and Kafka Connect receive only the secrets that the file holds, or that the user enters for them.
type HarmlessExportField =
  | PresetField
  | In<'betweenNodes', 'password'>
  | In<'cloud', 'identityPool logicalCluster'>
  | In<'cluster', 'brokerIds host logDirs secured'>
  | In<'connect', 'secrets settings'>
  | In<'loginFrom', 'from'>
  | In<'registry', 'cloud login name readOnly tls token url user'>
  | In<'route', 'kind'>
  | In<'secrets', 'password privateKey registryKey registryPassword sessionToken'>
  | In<'secured', 'betweenNodes isOnlyWay tls users'>
  | In<'settings', 'authority awsRegion brokers certificate controllers environment kind login loginFrom mechanism'>
  | In<'settings', 'port profile protocol quickRejoin racks readOnly registry route schemaRegistry tls token url'>
  | In<'settings', 'user'>
  | In<'tls', 'authority certificate clientAuth'>
  | In<'token', 'extensions scope'>
  | In<'presetVerdicts', 'isSafe library summary'>
  | In<'top', 'cluster connect name omitted presets presetVerdicts secrets settings'>;

const riskyExportFields: Record<Exclude<Fields<WorkspaceFile>, HarmlessExportField>, object> = {
  'settings.engine': { kind: 'local', engine },
  'settings.configs': { kind: 'local', configs },
  'settings.advertise': { kind: 'local', advertise: 'marker' },
  'settings.bootstrap': { loginFrom, bootstrap: 'marker:9092' },
  'token.url': { loginFrom, token: { url: 'marker' } },
  'loginFrom.variable': { loginFrom: { from: 'environment', variable: 'marker' } },
  'loginFrom.path': { loginFrom: { ...loginFrom, path: 'marker' } },
  'loginFrom.profile': { loginFrom: { ...loginFrom, profile: 'marker' } },
  'route.value': { route: { kind: 'ssh', value: 'marker' } },
};

test.each(Object.entries(riskyExportFields))('%s of an export is listed', (_, given) => {
  const settings = { kind: 'external', protocol: 'SASL_SSL', ...given } as WorkspaceSettings;
  expect(listRisks(riskSourcesOf(settings))).toMatchObject([{ text: expect.stringContaining('marker') }]);
});

// A fix's `change` yields another drill, which is checked when it runs. A signal's `command` is only displayed.
type HarmlessDrillField =
  | PresetField
  | In<'acknowledged consumed copied failed registered', 'by more'>
  | In<'addMember', 'assignor instanceId of topic'>
  | In<'addPartitions', 'of to'>
  | In<'answered', 'by within'>
  | In<'answers', 'say upTo'>
  | In<'bandwidth clockSkew cutClientsOff cutOff delay diskError', 'amounts brokers direction from kind'>
  | In<'diskFull failRequests flap hold loss', 'amounts brokers direction from kind'>
  | In<'refuse slowDisk slowDown', 'amounts brokers direction from kind'>
  | In<'cause', 'at kind'>
  | In<'change', 'cluster copiers groups presets producers steps topics'>
  | In<'cluster', 'activeController brokers controllerRacks controllers deadHosts eligibleLeaderReplicas linkDelay'>
  | In<'cluster', 'logDirs offsetsReplicas port profile racks schemaRegistry voters'>
  | In<'config', 'set topic'>
  | In<'copiers', 'atStart batch from metadataMaxAge mode to transactionTimeout'>
  | In<'disturb', 'atStart by code followedBy program request tries until when'>
  | In<'expect', 'atLeast atMost'>
  | In<'followedBy', 'code request'>
  | In<'groupStable', 'members of'>
  | In<'groups', 'assignor background deadLetters isolation maxPollInterval members offsetReset protocol'>
  | In<'groups', 'sessionTimeout settings topic workPerRecord'>
  | In<'harms', 'clients least liveName measure most'>
  | In<'hot', 'key share'>
  | In<'inSync', 'of size'>
  | In<'incident', 'cause cure signals well why'>
  | In<'keys', 'count hot keys of suffixes'>
  | In<'lag', 'atLeast atMost of'>
  | In<'leader', 'is of'>
  | In<'original', 'harms leftOut producers summary'>
  | In<'outage', 'leavesOut source'>
  | In<'predict', 'answers ask measure'>
  | In<'producers', 'atStart keys lost pauseAtLeastMs pauseMs preset rate settings timeouts topic valueBytes'>
  | In<'programs', 'from headers ids key match message ready record registryPort restarts service to'>
  | In<'quota', 'bytesPerSecond of'>
  | In<'rate', 'of perSecond'>
  | In<'reassign', 'bytesPerSecond of to'>
  | In<'refused', 'by error more'>
  | In<'registrars', 'rate subject'>
  | In<'remedy', 'change expect say'>
  | In<'resetOffsets', 'of shiftBy to'>
  | In<'restartMembers', 'downtime of'>
  | In<'rollingRestart', 'between downtime'>
  | In<'signals', 'command metric screen sees when'>
  | In<'steps', 'addMember addPartitions after as bandwidth clockSkew config crashCopier crashMember'>
  | In<'steps', 'cutClientsOff cutOff delay diskError diskFull disturb dropMessages electPreferred electUnclean ends'>
  | In<'steps', 'failRequests flap freeze freezeCopier hangMember heal hold keys kill'>
  | In<'steps', 'killProgram loss note optional poison powerOff programWorks quota rate reassign'>
  | In<'steps', 'recreateTopic refuse resetOffsets restart restartClient resume rollBackClient rollingRestart'>
  | In<'steps', 'sendDeadLetters skip slowDisk slowDown start startCopier startProducer stop stopMember'>
  | In<'steps', 'stopProducer thawCopier upgrade upgradeFeatures wait wipe work addBroker crashProducer restartMembers'>
  | In<'top', 'chart cluster copiers expect groups incident level name original outage predict presets producers'>
  | In<'top', 'programs question registrars remedy situation steps story tags teaches title topics'>
  | In<'topics', 'configs leadBy partitions replicas replicationFactor rotateLeaders without'>
  | In<'upgrade', 'broker'>
  | In<'wait', 'acknowledged answered clientsWork consumed copied copierFenced ended event failed fenced groupStable'>
  | In<'wait', 'inSync lag leader newController newLeader offline orAfter reassigned refused registered unfenced'>
  | In<'wait', 'within writesResume writesStall'>
  | In<'work', 'of perRecord'>
  | In<'writesStall', 'by for'>;

const riskyDrillFields: Record<Exclude<Fields<DrillFile>, HarmlessDrillField>, object> = {
  'cluster.engine': { cluster: { engine } },
  'cluster.configs': { cluster: { configs } },
  'upgrade.to': { steps: [{ upgrade: { broker: 'broker 1', to: engine } }] },
  'rollingRestart.to': { steps: [{ rollingRestart: { to: engine } }] },
  'programs.command': withProgram({ command: ['marker'] }),
  'programs.check': withProgram({ check: ['marker'] }),
  'programs.verify': withProgram({ verify: ['marker'] }),
  'programs.reset': withProgram({ reset: ['marker'] }),
  'programs.send': withProgram({ send: ['marker'], from: undefined }),
  'programs.variables': withProgram({ variables: ['marker'] }),
  'programs.env': withProgram({ env: { NODE_OPTIONS: 'marker' } }),
  'programs.directory': withProgram({ directory: 'marker' }),
  'programs.schema': withProgram({ schema: 'marker' }),
  'programs.file': withProgram({ file: 'marker' }),
};

test.each(Object.entries(riskyDrillFields))('%s of a drill is listed', (_, given) => {
  const file = { name: 'shared', title: 'Shared', topics: { t: {} }, steps: [{ wait: '1s' }], ...given };
  expect(describeDrillRisks(planDrill(JSON.stringify(file), 'shared.yaml')).join()).toContain('marker');
});

test('a risk names its program, unless the name is only "program"', () => {
  const programs = { shop: { command: ['shop'], from: 't' }, program: { command: ['relay'], from: 't' } };
  const file = { name: 'shared', title: 'Shared', topics: { t: {} }, steps: [{ wait: '1s' }], programs };
  expect(describeDrillRisks(planDrill(JSON.stringify(file), 'shared.yaml'))).toEqual([
    expect.stringMatching(/^program shop runs.*: shop$/),
    expect.stringMatching(/^the program runs.*: relay$/),
  ]);
});
