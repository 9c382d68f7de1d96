// The checks and measurements that are too slow for `npm test`, or need more than Node.js. `npm run campaign` lists and
// runs them. Each script begins with a comment that describes its options; that comment is its help.

/** @type {Readonly<Record<string, { file: string, summary: string, args?: readonly string[] }>>} */
export const campaigns = {
  authorization: {
    file: 'tests/campaigns/compatibility/answers/run.ts',
    args: ['--authorization'],
    summary: 'every API under each set of ACLs, compared with Apache Kafka',
  },
  bench: {
    file: 'tests/campaigns/benchmarks/run.ts',
    summary: 'start, memory, throughput and failover, beside Apache Kafka',
  },
  'bench-aged': {
    file: 'tests/campaigns/benchmarks/aged/run.ts',
    summary: 'a cluster with leftover topics, groups and producers, beside Apache Kafka',
  },
  'bench-first-screen': { file: 'tests/campaigns/benchmarks/first-screen.ts', summary: 'the time to the first screen' },
  'bench-idle': {
    file: 'tests/campaigns/benchmarks/idle-app.ts',
    summary: 'the CPU that the open app uses while idle',
  },
  'bench-recording': {
    file: 'tests/campaigns/benchmarks/recording.ts',
    summary: 'the CPU, memory and file size of a recorded failure',
  },
  'bench-single': {
    file: 'tests/campaigns/benchmarks/single-broker/run.ts',
    summary: 'one broker beside in-memory test brokers',
  },
  'bench-socket-owners': {
    file: 'tests/campaigns/benchmarks/socket-owners.ts',
    summary: 'the cost of finding the processes behind client connections',
  },
  'bench-terminal': { file: 'tests/campaigns/terminal/benchmark.ts', summary: 'the terminal commands beside kcat' },
  'bench-peer': {
    file: 'tests/campaigns/terminal/peer-benchmark.ts',
    summary: 'Avro and CSV in the terminal beside a script with KafkaJS',
  },
  'bench-schemas': {
    file: 'tests/campaigns/terminal/schema-benchmark.ts',
    summary: 'reading and writing records with any schemas, in the terminal and the app',
  },
  'default-steps': {
    file: 'tests/campaigns/simulated-drills/default-steps.ts',
    summary: 'every pair of the builder’s default steps in the simulation',
  },
  branches: {
    file: 'tests/campaigns/simulated-drills/what-ifs.ts',
    summary: 'simulated branches of drills against real brokers',
  },
  browsers: { file: 'tests/campaigns/browsers/run.ts', summary: 'the app in WebKit and Firefox' },
  check: { file: 'tests/campaigns/check/run.ts', summary: 'outage predictions and rehearsals against Apache Kafka' },
  'client-bugs': {
    file: 'tests/campaigns/probe/run-client-bugs.ts',
    summary: 'the probe on published bugs of client libraries',
  },
  clients: { file: 'tests/campaigns/compatibility/run.ts', summary: "third-party clients and Kafka's own tools" },
  clone: { file: 'tests/campaigns/clone/run.ts', summary: 'masked clones of Apache Kafka' },
  conformance: {
    file: 'tests/campaigns/in-process/conformance.ts',
    summary: 'codecs and logs against bytes that Kafka wrote',
  },
  compose: { file: 'tests/campaigns/compose/run.ts', summary: 'services in containers, on a real engine' },
  connect: { file: 'tests/campaigns/connect/run.ts', summary: 'the Connectors screen against Kafka Connect workers' },
  differ: {
    file: 'tests/campaigns/compatibility/answers/run.ts',
    summary: "responses compared with Kafka's, field by field",
  },
  engines: {
    file: 'tests/campaigns/engines/run.ts',
    summary: 'the drill library on Highwater and on Apache Kafka, side by side',
  },
  opponent: {
    file: 'tests/campaigns/simulated-drills/opponent.ts',
    summary: 'random sequences of failures against Find what breaks it',
  },
  'opponent-families': {
    file: 'tests/campaigns/simulated-drills/opponent-families.ts',
    summary: 'whether the opponent notices each missing family of sequences',
  },
  explore: {
    file: 'tests/campaigns/simulated-drills/search.ts',
    summary: 'the search for harmful failures against the check and real brokers',
  },
  faults: { file: 'tests/campaigns/faults/run.ts', summary: 'random faults on real brokers under load' },
  fuzz: { file: 'tests/campaigns/in-process/fuzz.ts', summary: 'malformed input for every parser and decoder' },
  'kafka-opens': {
    file: 'tests/campaigns/compatibility/kafka-opens/run.ts',
    summary: 'data directories shared with Kafka',
  },
  'kafka-tests': {
    file: 'tests/campaigns/compatibility/kafka-tests/run.ts',
    summary: "Apache Kafka's integration tests",
  },
  lag: { file: 'tests/campaigns/lag/run.ts', summary: 'lag figures compared with kafka-consumer-groups' },
  'consumer-mistakes': {
    file: 'tests/campaigns/lag/mistakes.ts',
    summary: 'statuses of faulty librdkafka and Java consumers',
  },
  'group-status': {
    file: 'tests/campaigns/lag/statuses.ts',
    summary: 'group statuses compared with generated consumers',
  },
  layout: { file: 'tests/campaigns/screenshots/layout.ts', summary: 'clipped text on every screen' },
  interruptions: {
    file: 'tests/campaigns/in-process/interruptions.ts',
    summary: 'ends every operation on a cluster at each of its disk writes, and runs every pair from two processes',
  },
  'hard-seeds': {
    file: 'tests/campaigns/simulation/hard-seeds.ts',
    summary: 'new seeds for rare situations that no longer occur',
  },
  inputs: {
    file: 'tests/campaigns/simulation/inputs.ts',
    summary: 'how often harmless services are accused of inputs without a result, and how often harmful ones are found',
  },
  'long-use': {
    file: 'tests/campaigns/long-use/run.ts',
    summary: 'one app through half an hour of failures, beside kafkajs',
  },
  mutations: {
    file: 'tests/campaigns/simulation/mutations.ts',
    summary: 'deliberate bugs that the simulation must find',
  },
  'on-call': {
    file: 'tests/campaigns/simulated-drills/on-call.ts',
    summary: 'every on-call exercise with its fix, with no action and with shortcuts',
  },
  package: {
    file: 'tests/campaigns/package/run.ts',
    summary: 'the tarball, the git install and the single executable',
  },
  pictures: {
    file: 'tests/campaigns/screenshots/run.ts',
    args: ['--retake', '--to', 'docs/images', '--theme', 'dark'],
    summary: 'retakes every picture in docs/images',
  },
  'producer-config': {
    file: 'tests/campaigns/producer-config/run.ts',
    summary: 'preset check against six client libraries',
  },
  'producer-fixes': {
    file: 'tests/campaigns/producer-fixes/run.ts',
    summary:
      'the copied fix of every client library, through three failovers and a long outage, and the advice for a pause',
  },
  'open-screens': {
    file: 'tests/campaigns/open-screens/run.ts',
    summary: 'open screens while other clients change the cluster',
  },
  probes: { file: 'tests/campaigns/probe/run.ts', summary: 'the probe on weak and sound services in four languages' },
  'protocol-table': {
    file: 'tests/campaigns/compatibility/write-protocol-table.ts',
    summary: 'writes the table of APIs',
  },
  'restart-fixes': {
    file: 'tests/campaigns/probe/run-restart-fixes.ts',
    summary: 'the fixes for deploys and crashes against their defects, in five libraries',
  },
  verdicts: {
    file: 'tests/campaigns/verdicts/run.ts',
    summary: 'verdicts of 30 healthy and harmful services in six libraries against their truths',
  },
  'random-drills': {
    file: 'tests/campaigns/random-drills/run.ts',
    summary: 'verdicts of random drills against a witness',
  },
  settings: {
    file: 'tests/campaigns/settings/run.ts',
    summary: 'generated changes to long-lived clusters, compared with a model',
  },
  'user-data': {
    file: 'tests/campaigns/user-data/run.ts',
    summary: 'every bundled drill beside a topic with one replica and a live producer',
  },
  'simulated-drills': {
    file: 'tests/campaigns/simulated-drills/generated.ts',
    summary: 'verdicts, captions and blamed settings of simulated drills against a witness',
  },
  'simulated-library': {
    file: 'tests/campaigns/simulated-drills/library.ts',
    summary: 'the drill library in the simulation, on many seeds',
  },
  results: {
    file: 'tests/campaigns/results/run.ts',
    summary: "the results of failures against three clients' own counts",
  },
  relaunches: {
    file: 'tests/campaigns/transitions/relaunches.ts',
    summary: 'Java, librdkafka and kafkajs clients through restarts of both engines',
  },
  screenshots: { file: 'tests/campaigns/screenshots/run.ts', summary: 'a screenshot of every screen' },
  snippets: {
    file: 'tests/campaigns/snippets/run.ts',
    summary: 'every client snippet, and the safe ones through a failover',
  },
  statements: {
    file: 'tests/campaigns/simulation/statements.ts',
    summary: "the results of failures against the simulation's truth",
  },
  simulate: {
    file: 'tests/campaigns/simulation/simulate.ts',
    summary: 'whole clusters in one process under seeded faults',
  },
  'slow-stop': { file: 'tests/campaigns/benchmarks/slow-stop/run.ts', summary: 'a shutdown on a slow disk' },
  suites: {
    file: 'tests/campaigns/suites/run.ts',
    summary: 'the examples for pytest, Go, JUnit, Spring, Vitest and Jest',
  },
  'true-screens': {
    file: 'tests/campaigns/simulated-drills/true-screens.ts',
    summary: 'cards, lanes, figures and headlines of simulated failures, compared with the clients at every frame',
  },
  sweeps: {
    file: 'tests/campaigns/simulated-drills/sweeps.ts',
    summary: 'all what-ifs, full searches, long scenarios and recorded probes, which every release runs',
  },
  systems: { file: 'tests/campaigns/systems/run.ts', summary: 'behavior that differs between operating systems' },
  terminal: { file: 'tests/campaigns/terminal/run.ts', summary: 'the terminal commands on Apache Kafka' },
  transitions: {
    file: 'tests/campaigns/transitions/run.ts',
    summary: "responses during starts, failovers and moves, compared with Kafka's",
  },
  'ui-scale': { file: 'tests/campaigns/ui-scale/run.ts', summary: 'the app on 10,000 partitions' },
  untidy: {
    file: 'tests/campaigns/untidy/run.ts',
    summary: 'the app with the untidy names and clients that users have',
  },
  watch: { file: 'tests/campaigns/watch/run.ts', summary: 'a watch of Apache Kafka beside third-party clients' },
  windows: {
    file: 'tests/campaigns/systems/run.ts',
    args: ['--wine'],
    summary: "systems, with Windows' Node.js under Wine",
  },
  witness: {
    file: 'tests/campaigns/witness/run.ts',
    summary: 'simulated drills against Java and librdkafka clients on Apache Kafka',
  },
};
