// The list of all screens. Routes, the command palette and the keyboard shortcuts
// are derived from it. Sidebar positions are in sidebar.ts, icons in features/navigation/screens.ts, and loaders in
// views/screens.ts.

/** A section of a screen that has its own entry in the command palette. */
export type ScreenSubview = {
  readonly label: string;
  readonly hint: string;
  /** Additional search keywords for the palette. */
  readonly words?: string;
  readonly path?: readonly string[];
  readonly query?: Readonly<Record<string, string>>;
};

export type ScreenDefinition = {
  readonly name: string;
  readonly label: string;
  /** A short description of the screen, shown in the command palette and in the sidebar's tooltip. */
  readonly hint: string;
  /** Additional search keywords for the palette. */
  readonly words?: string;
  /** The key that opens the screen when pressed after `g`. */
  readonly key: string;
  /** If set, the screen is unavailable for external clusters and this text explains why. */
  readonly needsLocal?: string;
  readonly parts?: readonly ScreenSubview[];
};

const screenList = [
  {
    name: 'workspaces',
    label: 'Clusters',
    hint: 'Create, start, duplicate and connect clusters',
    words: 'workspaces connections switch cluster add external cluster',
    key: 'w',
  },
  {
    name: 'cluster',
    label: 'Cluster',
    hint: 'Partitions by broker, live',
    words: 'overview dashboard matrix under-replicated offline isr in-sync replicas leader high watermark',
    key: 'c',
    parts: [{ label: 'Partitions and replicas', hint: 'A table of every replica', query: { view: 'table' } }],
  },
  {
    name: 'services',
    label: 'Services',
    hint: 'Your programs and their topics on a live map',
    words: 'flow who writes reads processes clients graph topology lineage',
    key: 'x',
  },
  {
    name: 'topics',
    label: 'Topics',
    hint: 'Records, partitions, configs and segments',
    words: 'retention compaction config replication factor offsets log end segment index',
    key: 't',
  },
  {
    name: 'messages',
    label: 'Records',
    hint: 'Browse, follow, search, produce and export',
    words: 'messages events find message consume tail read write send',
    key: 'm',
    parts: [
      {
        label: 'Search across topics',
        hint: 'finds a record in any topic',
        words: 'all messages trace where',
        query: { topics: '*' },
      },
    ],
  },
  {
    name: 'schemas',
    label: 'Schemas',
    hint: 'Subjects and versions of the schema registry',
    words: 'avro protobuf json schema registry compatibility',
    key: 'h',
  },
  {
    name: 'groups',
    label: 'Groups',
    hint: 'Members, lag and offsets',
    words: 'consumer groups reset offsets rebalance lag',
    key: 'g',
    parts: [{ label: 'Lag', hint: 'How far each group is behind' }],
  },
  {
    name: 'connectors',
    label: 'Connectors',
    hint: 'Kafka Connect: state, configs and offsets',
    words: 'debezium source sink tasks workers dead letter',
    key: 'o',
  },
  {
    name: 'brokers',
    label: 'Brokers',
    hint: 'Configs, log directories, metrics and log files',
    words: 'nodes servers disk',
    key: 'b',
  },
  {
    name: 'check',
    label: 'Check',
    hint: 'Risks in this cluster, and how to fix them',
    words: 'health findings audit risks report',
    key: 'f',
    parts: [
      {
        label: 'Outage impact',
        hint: 'Impact of losing a broker or a rack',
        words: 'what if safe to restart rolling zone',
        query: { tab: 'what-if' },
      },
    ],
  },
  {
    name: 'watch',
    label: 'Watch',
    hint: 'Measure what a restart or an upgrade costs',
    words: 'maintenance rolling restart upgrade canary',
    key: 'v',
  },
  {
    name: 'access',
    label: 'Access',
    hint: 'Quotas, users and access control lists',
    words: 'acl permissions security passwords limits',
    key: 'a',
    parts: [
      { label: 'Users', hint: 'SCRAM users and passwords', query: { tab: 'users' } },
      { label: 'Access control lists', hint: 'Permissions of principals on resources', query: { tab: 'acls' } },
    ],
  },
  {
    name: 'learn',
    label: 'Learn',
    hint: 'A Kafka course in pictures',
    words: 'help tutorial lessons beginner getting started introduction',
    key: 'n',
    parts: [
      {
        label: 'Glossary',
        hint: 'Kafka’s terms, and where to see each',
        words: 'help dictionary definitions explain',
        path: ['glossary'],
      },
    ],
  },
  {
    name: 'drills',
    label: 'Drills',
    hint: 'Break something on purpose and read the verdict',
    words: 'chaos failure test game day',
    key: 'd',
    needsLocal: 'Drills run only on local clusters: they kill, freeze and cut off brokers.',
    parts: [
      {
        label: 'Drill my services',
        hint: 'Take your running services through broker failures',
        words: 'your setup system survive resilience ci',
        path: ['services'],
      },
      { label: 'On call', hint: 'Diagnose and fix an unknown failure', path: ['on-call'] },
      {
        label: 'What-if of a drill',
        hint: 'Change a step in a simulation, or try a fix',
        words: 'rewind',
        path: ['what-if'],
      },
      { label: 'Probe your program', hint: 'Find the faults that break it', path: ['probe'] },
    ],
  },
  {
    name: 'labs',
    label: 'Labs',
    hint: 'Key skew, delivery semantics, rebalances, compaction',
    words: 'learn experiment hot partition murmur2 hash partitioner',
    key: 'l',
    parts: [
      {
        label: 'Lab: key skew',
        hint: 'How keys map to partitions, and the effect of hot keys',
        words: 'hot partition murmur2 hash partitioner lag',
        path: ['keys'],
      },
      {
        label: 'Lab: delivery semantics',
        hint: 'Lost and duplicated records',
        words: 'exactly once at least once at most once acks idempotence duplicates transactions',
        path: ['delivery'],
      },
      {
        label: 'Lab: rebalances',
        hint: 'Eager, cooperative and KIP-848',
        words: 'consumer group members assignor sticky range',
        path: ['rebalances'],
      },
      {
        label: 'Lab: retention and compaction',
        hint: 'How old records are removed from a log',
        words: 'segments tombstone cleaner delete old records',
        path: ['log'],
      },
    ],
  },
  {
    name: 'requests',
    label: 'Requests',
    hint: 'Connected clients and every request, live',
    words: 'activity clients connections traffic protocol latency',
    key: 'r',
    needsLocal: 'Kafka does not report requests to clients. Only local clusters show them.',
  },
  {
    name: 'quorum',
    label: 'KRaft quorum',
    hint: 'Controller roles, epochs, votes and the metadata log',
    words: 'controller kraft raft election voters metadata log',
    key: 'q',
  },
  {
    name: 'producers',
    label: 'Producers',
    hint: 'Verdicts on your producers, and presets with their code',
    words: 'clients acks idempotence configuration safe prove fix',
    key: 'p',
    parts: [
      {
        label: 'Presets',
        hint: 'Producer settings with their code, side by side',
        words: 'producers compare measure acks linger batch idempotence benchmark',
        query: { tab: 'presets' },
      },
      { label: 'Producer configuration', hint: 'Paste settings, and see whether they are safe', path: ['check'] },
      { label: 'Producer traffic', hint: 'The rates and errors of the clients that write', path: ['active'] },
      {
        label: 'Transactions',
        hint: 'Open transactions and the records that they block',
        query: { tab: 'transactions' },
      },
    ],
  },
  {
    name: 'events',
    label: 'Events',
    hint: 'What happened, with causes',
    words: 'activity journal history log audit',
    key: 'e',
  },
  {
    name: 'settings',
    label: 'Settings',
    hint: 'Appearance and cluster details',
    words: 'preferences theme dark mode time zone',
    key: 's',
    parts: [
      {
        label: 'Connect a client',
        hint: 'Code for Java, Node.js, Python, Go and kcat',
        query: { section: 'snippets' },
      },
    ],
  },
] as const satisfies readonly ScreenDefinition[];

export type ScreenName = (typeof screenList)[number]['name'];
export const screenDefinitions: readonly (ScreenDefinition & { readonly name: ScreenName })[] = screenList;

const formerScreenNames: ReadonlyMap<string, ScreenName> = new Map([
  ['health', 'check'],
  ['flow', 'services'],
]);

/** Returns the screen that an address names. Saved links may still use a screen's former name. */
export function findScreenName(written: string): ScreenName | undefined {
  return formerScreenNames.get(written) ?? screenList.find(({ name }) => name === written)?.name;
}
