// The import rules between folders. subjects.cjs lists the imports between subjects, and docs/ARCHITECTURE.md describes
// them. Every rule states its reason, and every violation is an error.
const { engineSubjects, pageSubjects, whollyCommonSubjects } = require('./subjects.cjs');
const { neutralModules, witnessedModules } = require('./witness-imports.cjs');

const rule = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });
const tests = '\\.test\\.ts$';
const mainPathPattern = (...folders) => `^main/(${folders.join('|')})/`;

/** Matches the code without I/O, which also runs in the page. */
const commonCode = mainPathPattern(...whollyCommonSubjects, '[^/]+/common');

/** Matches main/broker/contract.ts, which defines the messages that a broker and its supervisor exchange. */
const brokerContract = '^main/broker/contract\\.ts$';

/** The files beside simulated code that serve only real clusters: temporary directories, the control port and kafkajs. */
const realMachineFiles =
  '^main/(cluster/supervisor/(abandoned-clusters|control-server|ephemeral-marker|temporary-file)|drills/clients/(broker-sockets|checked-socket|kafkajs))\\.ts$';

/** The files that need not follow the order of subjects and layers. The test kit starts a registry for its client. */
const exemptFromOrder = [tests, '^main/cluster/registry/client/registry\\.test-kit\\.ts$'];

function listSubjectRules(parent, subjects) {
  const inside = (...names) => `^${parent}/(${names.join('|')})/`;
  const importRules = Object.entries(subjects).map(([subject, imports]) =>
    rule(
      `${parent}/${subject}-imports-its-listed-subjects`,
      'A subject imports only what subjects.cjs lists for it. Pass the dependency in, or move the shared code.',
      { path: inside(subject), pathNot: exemptFromOrder },
      { path: `^${parent}/`, pathNot: inside(subject, ...imports) },
    ),
  );
  const listingRule = rule(
    `${parent}-lists-its-subjects`,
    'A new subject needs an entry in subjects.cjs.',
    { path: `^${parent}/[^/]+/`, pathNot: inside(...Object.keys(subjects)) },
    {},
  );
  return [...importRules, listingRule];
}

/**
 * For each parent folder, its subfolders from the lowest layer to the highest. A subfolder must not import from a
 * sibling that is listed after it, which rules out cycles between them. `*` represents everything in the parent that is
 * not listed.
 */
const layers = {
  'main/runtime': 'node faulty simulated',
  'main/wire': 'protocol records net',
  'main/broker': `log metadata raft access replication controller coordinators share-delivery listeners quotas registration
    metrics reporting requests error-faults topic-creation client-metrics handlers simulated`,
  'main/broker/coordinators': 'runtime share transaction group',
  'main/serde': 'json yaml client-config records schemas decoders generator masking import',
  'main/cluster': `common risks operations client inspection security services losses live-state admin groups lag quorum requests faults
    topics external inventory moves supervisor registry connect`,
  'main/cluster/registry': 'formats client server',
  'main/cluster/registry/server': 'state log operations http',
  'main/results': 'claims episodes timeline words history runs recording',
  'main/records': 'common io copy jobs',
  'main/drills': 'common guarantees clients *',
  'main/drills/common': 'what-if explore templates on-call',
  'main/producers': 'common * losses trials',
  'main/service-drill': 'common promises inputs * repeat',
  'main/project': 'common * clone',
  app: 'browser cli electron simulator',
  renderer: 'theme engine text ui state features views testing dev',
  'renderer/features/stage': 'result * demo',
  'renderer/features/records': 'schemas * generate',
  'renderer/features/topics': 'active-producers * partition',
  'renderer/features/drills': 'on-call probe *',
  'renderer/features/activity': 'requests transactions events',
  'renderer/features/check': 'rehearsal watch *',
  'renderer/features/cluster': 'access connect-client faults quorum connectors brokers services overview',
  'renderer/features/learn': 'labs *',
  'renderer/features/shell': 'project cluster-list * jobs palette',
};

const layerRules = Object.entries(layers).flatMap(([parent, list]) => {
  const folders = list.split(/\s+/);
  const named = folders.filter((folder) => folder !== '*');
  const toPattern = (folder) => (folder === '*' ? `(?!(${named.join('|')})/)` : `${folder}/`);
  const below = (...names) => `^${parent}/(${names.map(toPattern).join('|')})`;
  const orderRules = folders
    .slice(0, -1)
    .map((folder, level) =>
      rule(
        `${parent}/${folder}-imports-lower-layers`,
        'A folder must not import from a later sibling. Pass the dependency in, or move the shared code down.',
        { path: below(folder), pathNot: exemptFromOrder },
        { path: below(...folders.slice(level + 1)) },
      ),
    );
  const listingRule = rule(
    `${parent}-lists-its-folders`,
    'A new folder needs a position in `layers`.',
    { path: `^${parent}/[^/]+/`, pathNot: below(...folders) },
    {},
  );
  return folders.includes('*') ? orderRules : [...orderRules, listingRule];
});

const toFilePattern = (path) => `^${path}\\.ts$`;
const toWitnessPattern = (name) => toFilePattern(`tests/simulation/${name}`);

const createWitnessRule = (name, from, witnessed) =>
  rule(
    name,
    'A witness that computes a figure with the product’s own code accepts every error in that code. Derive it from the events.',
    from,
    {
      path: '^(main|renderer|app)/',
      pathNot: [...neutralModules, ...witnessed].map(toFilePattern),
      dependencyTypesNot: ['type-only'],
    },
  );

const witnessRules = [
  createWitnessRule(
    'witnesses-do-not-import-what-they-check',
    { path: '^tests/.*/witnesses/', pathNot: Object.keys(witnessedModules).map(toWitnessPattern) },
    [],
  ),
  ...Object.entries(witnessedModules).map(([name, modules]) =>
    createWitnessRule(`${name}-imports-its-listed-modules`, { path: toWitnessPattern(name) }, modules),
  ),
];

module.exports = {
  forbidden: [
    rule(
      'no-cycles',
      'Modules in a cycle cannot be understood or tested separately.',
      { pathNot: tests },
      { circular: true },
    ),
    ...listSubjectRules('main', engineSubjects),
    ...listSubjectRules('renderer/features', pageSubjects),
    ...layerRules,
    rule(
      'registry-server-is-not-a-client',
      'The registry server and the client for remote registries share only the schema formats.',
      { path: mainPathPattern('cluster/registry/server'), pathNot: tests },
      { path: mainPathPattern('cluster/registry/client') },
    ),
    rule(
      'codecs-are-pure',
      'Codecs do no I/O, so that they can be fuzzed and simulated.',
      { path: mainPathPattern('wire/protocol', 'wire/records'), pathNot: tests },
      { path: mainPathPattern('runtime', 'wire/net') },
    ),
    rule(
      'storage-does-not-import-roles',
      'Log, raft, metadata and access must not import the code that uses them. Their report types are in contract.ts.',
      { path: mainPathPattern('broker/(log|raft|metadata|access)'), pathNot: tests },
      { path: '^main/broker/', pathNot: [brokerContract, mainPathPattern('broker/(log|raft|metadata|access)')] },
    ),
    rule(
      'roles-are-composed-by-the-broker',
      'Controller, replication, coordinators and share groups are composed in broker/ itself, for both real and simulated processes.',
      { path: mainPathPattern('broker/(controller|replication|coordinators|share-delivery)'), pathNot: tests },
      {
        path: '^main/broker/',
        pathNot: [
          brokerContract,
          mainPathPattern('broker/(log|raft|metadata|access|controller|replication|coordinators|share-delivery)'),
        ],
      },
    ),
    rule(
      'broker-internals-are-private',
      'Cluster management uses only broker/contract.ts, the config definitions and the Kafka protocol.',
      { path: mainPathPattern('cluster'), pathNot: tests },
      { path: '^main/broker/', pathNot: [brokerContract, '^main/broker/config-definitions\\.ts$'] },
    ),
    rule(
      'inspection-reads-bytes',
      "Inspection parses a broker's files independently, so that it shows the bytes on disk rather than the log's state.",
      { path: mainPathPattern('cluster/inspection'), pathNot: tests },
      {
        path: '^main/',
        pathNot: mainPathPattern('core', 'runtime', 'wire/records', 'wire/protocol', 'contract', 'cluster/inspection'),
      },
    ),
    rule(
      'common-code-is-pure',
      'The page runs this code, too, so it may import only other code without I/O.',
      { path: commonCode, pathNot: tests },
      { path: '^main/', pathNot: commonCode },
    ),
    rule(
      'renderer-talks-over-the-contract',
      'The page reaches the engine only through the contract. renderer/dev is exempt: its fixtures need the real codecs.',
      { path: '^renderer/', pathNot: '^renderer/dev/' },
      { path: '^(main|app)/', pathNot: commonCode },
    ),
    ...witnessRules,
    rule(
      'electron-in-its-shell',
      'The engine runs on plain Node.',
      { pathNot: '^(app/electron|tests)/' },
      { path: '^node_modules/electron/' },
    ),
    rule(
      'child-processes-through-spawn-command',
      'spawn-command.ts knows how Windows starts programs.',
      { path: '^(main|app)/', pathNot: [tests, '^main/runtime/node/spawn-command\\.ts$'] },
      { path: '^(node:)?child_process$', dependencyTypesNot: ['type-only'] },
    ),
    rule(
      'simulated-code-avoids-the-real-runtime',
      'The supervisor, the account, results and drills also run in the simulation, so they must use the Runtime that they are given.',
      {
        path: mainPathPattern(
          'cluster',
          'results',
          'drills',
          'producers',
          'learn',
          'probe',
          'service-drill',
          'host/(simulation|checkpoints)',
        ),
        pathNot: [tests, '\\.test-kit\\.ts$', mainPathPattern('cluster/(connect|external|registry)'), realMachineFiles],
      },
      { path: mainPathPattern('runtime/node') },
    ),
    rule(
      'node-only-through-the-runtime',
      'Everything non-deterministic enters through the Runtime.',
      {
        path: '^main/',
        pathNot: [
          tests,
          '^main/runtime/node/',
          // These test helpers are exempt because they build and read the sample files with which the record importer
          // is tested.
          '^main/serde/.*\\.test-(kit|data)\\.ts$',
          '^main/broker/process\\.ts$',
          '^main/(cluster/(external|registry)|records/(copy|io|jobs/files)|producers/trials)/',
          realMachineFiles,
          // These files use only the pure functions of node:path.
          '^main/cluster/supervisor/(cluster-directory|locked-directory|checkpoint-store)\\.ts$',
          '^main/host/apache-kafka/',
          '^main/host/(embed|local-cluster/(engine|temporary-cluster))\\.ts$',
          // These files are exempt because they only resolve the paths in a project's files, and parse their variables.
          '^main/project/(read-project|convert/compose-(paths|reader))\\.ts$',
          '^main/host/services/compose/compose-files\\.ts$',
          // These files work with the user's real project folder, which no simulation opens.
          '^main/host/workspaces/open-project\\.ts$',
          '^main/project/(find-project-file|project-disk)\\.ts$',
          // project-origin.ts follows symbolic links, which the simulated disk does not have.
          '^main/project/project-origin\\.ts$',
          // These files hash the programs that a file names, which only a real cluster can run.
          '^main/project/(program-digest|risk-review)\\.ts$',
          '^main/wire/records/compression/',
          // native-library.ts is exempt because it only uses `require` to lazily load pure functions (checksums, LZ4).
          '^main/wire/records/native-library\\.ts$',
          // topic-regex.ts may import node:module, because it needs `require` to load the regular expression engine on
          // first use.
          '^main/wire/protocol/topic-regex\\.ts$',
          // legacy.ts is exempt because it only uses node:zlib to compute a checksum.
          '^main/wire/records/legacy\\.ts$',
          // The files below may import node:crypto, because they use only deterministic functions such as hashes, never
          // random numbers.
          '^main/wire/net/sasl/(scram-keys|web-token)\\.ts$',
          '^main/wire/net/tls/key-stores/',
        ],
      },
      { dependencyTypes: ['core'] },
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    skipAnalysisNotInRules: true,
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { extensions: ['.ts', '.svelte', '.js', '.mjs'] },
  },
};
