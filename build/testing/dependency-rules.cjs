// Who may import whom. The rooms of main/ lie on top of each other: a room knows those below it, never one above.
// docs/ARCHITECTURE.md shows them. Each rule carries its reason; there are no warnings.
const rule = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });
const tests = '\\.test\\.ts$';
const main = (...places) => `^main/(${places.join('|')})/`;

/** Plain data that a broker and its supervisor send each other. */
const brokerContract = '^main/broker/contract\\.ts$';

/** From the ground up. */
const rooms = ['core', 'runtime', 'wire', 'broker', 'contract', 'cluster', 'rehearsal', 'host'];
const lookDown = rooms
  .slice(0, -1)
  .map((room, level) =>
    rule(
      `${room}-looks-down`,
      `${room}/ must not know the rooms above it: what it needs from there is given to it.`,
      { path: main(room), pathNot: tests },
      { path: main(...rooms.slice(level + 1)) },
    ),
  );

module.exports = {
  forbidden: [
    rule('no-cycles', 'A cycle means two modules are one.', { pathNot: tests }, { circular: true }),
    ...lookDown,
    rule(
      'codecs-are-pure',
      'Codecs do no I/O, so that they can be fuzzed and simulated.',
      { path: main('wire/protocol', 'wire/records'), pathNot: tests },
      { path: main('runtime', 'wire/net') },
    ),
    rule(
      'storage-serves-the-roles',
      'Log, raft, metadata and access serve whoever composes them and must not know them. What they report is in contract.ts.',
      { path: main('broker/(log|raft|metadata|access)'), pathNot: tests },
      { path: '^main/broker/', pathNot: [brokerContract, main('broker/(log|raft|metadata|access)')] },
    ),
    rule(
      'roles-are-composed-by-the-broker',
      'Controller, replication, coordinators and share groups are put together in broker/ itself, for real processes and simulated ones alike.',
      { path: main('broker/(controller|replication|coordinators|share-groups)'), pathNot: tests },
      {
        path: '^main/broker/',
        pathNot: [
          brokerContract,
          main('broker/(log|raft|metadata|access|controller|replication|coordinators|share-groups)'),
        ],
      },
    ),
    rule(
      'outside-is-outside',
      'What clusters and rehearsals know of a broker they learn from broker/contract.ts and the wire, like any client.',
      { path: main('contract', 'cluster', 'rehearsal'), pathNot: tests },
      { path: '^main/broker/', pathNot: brokerContract },
    ),
    rule(
      'inspection-reads-bytes',
      "It parses a broker's files by itself, so that it shows what is on the disk and not what our log thinks of it.",
      { path: main('cluster/inspection'), pathNot: tests },
      {
        path: '^main/',
        pathNot: main('core', 'runtime', 'wire/records', 'wire/protocol', 'contract', 'cluster/inspection'),
      },
    ),
    rule(
      'page-code-is-pure',
      'The page runs this code, too: it may reach only the words of the domain and the hash of keys.',
      { path: main('contract', 'rehearsal/timeline', 'rehearsal/labs/models'), pathNot: tests },
      {
        path: '^main/',
        pathNot: [
          main('core', 'contract', 'rehearsal/timeline', 'rehearsal/labs/models'),
          '^main/wire/protocol/partitioning\\.ts$',
        ],
      },
    ),
    rule(
      'renderer-talks-over-the-contract',
      'The page has no engine in it. (renderer/dev is no part of the page: its fixtures show real bytes.)',
      { path: '^renderer/', pathNot: '^renderer/dev/' },
      { path: '^(main|app)/', pathNot: main('core', 'contract', 'rehearsal/timeline', 'rehearsal/labs/models') },
    ),
    rule(
      'electron-in-its-shell',
      'The engine runs on plain Node.',
      { pathNot: '^(app/electron|tests)/' },
      { path: '^node_modules/electron/' },
    ),
    rule(
      'node-stays-below-the-seam',
      'Everything non-deterministic enters through the Runtime.',
      {
        path: '^main/',
        pathNot: [
          tests,
          '^main/runtime/node/',
          '^main/broker/process\\.ts$',
          '^main/(cluster|rehearsal/clients|rehearsal/presets)/',
          '^main/host/(engine|embed)\\.ts$',
          '^main/wire/records/compression/',
          // Loads pure functions (checksums, LZ4), later than an import would.
          '^main/wire/records/native-library\\.ts$',
          // The same, when the first expression comes.
          '^main/wire/protocol/topic-regex\\.ts$',
          // A checksum by node:zlib.
          '^main/wire/records/legacy\\.ts$',
          // Pure functions of their arguments, as compression is: salts and nonces come from the Runtime.
          '^main/wire/net/sasl/(scram-keys|web-token)\\.ts$',
          '^main/wire/net/tls/key-stores/',
        ],
      },
      { dependencyTypes: ['core'] },
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { extensions: ['.ts', '.svelte', '.js', '.mjs'] },
  },
};
