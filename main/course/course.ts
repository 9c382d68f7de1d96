// The built-in course: a sequence of lessons that lead a Kafka newcomer through the drills, labs and screens.

/** A location in the app's user interface: a screen, with an optional path and query parameters. */
export type ScreenRoute = {
  readonly screen: 'cluster' | 'topics' | 'messages' | 'groups' | 'drills' | 'labs' | 'learn' | 'quorum' | 'producers';
  readonly path?: readonly string[];
  readonly query?: Readonly<Record<string, string>>;
};

/** One step of a lesson: a drill or an exercise. Its id is stored in the user's progress, so it must not change. */
export type CourseStep =
  /** `id` is the file name of a built-in drill in drills/catalog, without `.yaml`. */
  | { readonly kind: 'drill'; readonly id: string }
  | {
      readonly kind: 'exercise';
      readonly id: string;
      readonly title: string;
      readonly task: string;
      readonly route: ScreenRoute;
    };

export type Lesson = {
  readonly id: string;
  readonly title: string;
  /**
   * Text shown at the start of the lesson. It must not give away the answers to the questions that the lesson's drills
   * ask.
   */
  readonly introduction: string;
  readonly steps: readonly CourseStep[];
  /**
   * The names of optional drills that explore this lesson's subject further. A user can complete the lesson without
   * running them.
   */
  readonly furtherDrills: readonly string[];
};

const drill = (id: string): CourseStep => ({ kind: 'drill', id });
const exercise = (id: string, title: string, route: ScreenRoute, task: string): CourseStep => {
  return { kind: 'exercise', id, title, task, route };
};

export const lessons: readonly Lesson[] = [
  {
    id: 'log',
    title: 'The log and its offsets',
    introduction:
      'A topic is split into partitions, and each partition is an append-only log. A record’s offset is its position in that log. Reading does not remove a record, so any number of consumers can read the same partition, each from its own offset.',
    steps: [
      exercise(
        'write-log',
        'Write a log',
        { screen: 'labs', path: ['log'], query: { way: 'retention' } },
        'Click “Write 1,000 updates” twice. The lab creates the topic lab-retention, with one partition.',
      ),
      exercise(
        'read-offsets',
        'Read it by offset',
        { screen: 'messages', path: ['lab-retention'] },
        'Select a record of lab-retention and compare its offset with its neighbors’. Reload the page: the records are still there.',
      ),
    ],
    furtherDrills: [],
  },
  {
    id: 'segments',
    title: 'Segments',
    introduction:
      'On disk, a partition is a directory of segments. Each is named after its base offset and has a sparse index from offsets to file positions. Only the newest segment, the active one, is appended to. Records are stored in batches.',
    steps: [
      exercise(
        'inspect-segments',
        'Open a segment',
        { screen: 'topics', path: ['lab-retention', '0'], query: { tab: 'segments' } },
        'Find the active segment of the log from lesson 1. Then open a batch and find its base offset and its leader epoch.',
      ),
      drill('power-loss'),
    ],
    furtherDrills: ['slow-disk', 'full-disk', 'outage-size-limits'],
  },
  {
    id: 'keys',
    title: 'Keys and partitions',
    introduction:
      'Kafka keeps records in order within a partition, not across a topic. The producer chooses the partition. By default, the Java producer takes the murmur2 hash of the key modulo the partition count, so records with the same key stay in order.',
    steps: [
      exercise(
        'look-up-key',
        'Follow a key to its partition',
        { screen: 'labs', path: ['keys'], query: { stream: 'uniform', keying: 'plain', key: 'customer-7' } },
        'The bottom row shows how a key is hashed. Look up a few other keys.',
      ),
      exercise(
        'add-partitions',
        'Add partitions',
        { screen: 'labs', path: ['keys'], query: { stream: 'uniform', keying: 'plain', toPartitions: '16' } },
        'The right side has 16 partitions instead of 12. Read how many keys move, then try 24.',
      ),
    ],
    furtherDrills: [],
  },
  {
    id: 'replication',
    title: 'Replication and the ISR',
    introduction:
      'A partition has replicas on several brokers. The leader accepts writes, and the followers fetch from it. The replicas that keep up form the ISR. The high watermark is the offset up to which all of them have replicated the log, and consumers read only that far.',
    steps: [drill('leader-crash'), drill('slow-follower'), drill('frozen-leader')],
    furtherDrills: [
      'rolling-restart',
      'clean-election-waits',
      'unclean-election-loses',
      'outage-reassignment',
      'schemas-leader-crash',
    ],
  },
  {
    id: 'acks',
    title: 'Acknowledgements',
    introduction:
      'The producer’s acks setting decides when a write counts as successful: once it is sent (0), once the leader has it (1), or once every in-sync replica has it (all). The topic’s min.insync.replicas sets how small the ISR may become.',
    steps: [drill('acks-one-loses'), drill('min-isr-refuses')],
    furtherDrills: [
      'acks-one-by-chance',
      'power-loss-replicated',
      'rack-power-loss',
      'two-zones-or-three',
      'outage-destroyed-brokers',
    ],
  },
  {
    id: 'kraft',
    title: 'KRaft and the controller',
    introduction:
      'Topics, leaders and ISRs are records in the metadata log, which a quorum of controllers replicates with Raft. The quorum’s leader is the active controller. It fences brokers whose heartbeats stop, and elects partition leaders.',
    steps: [
      exercise(
        'read-metadata-log',
        'Read the metadata log',
        { screen: 'quorum' },
        'Find the active controller and its epoch. Then find the record that created a topic.',
      ),
      drill('controller-crash'),
      drill('minority-partition'),
    ],
    furtherDrills: ['leader-and-controller', 'quorum-lost', 'controllers-down', 'one-way-cut', 'clock-skew'],
  },
  {
    id: 'groups',
    title: 'Consumer groups and lag',
    introduction:
      'The members of a consumer group divide the partitions among themselves, and commit the offset at which to continue. Lag is the distance from that offset to the end of the log. When a member joins or leaves, a rebalance reassigns partitions.',
    steps: [
      drill('offset-reset'),
      drill('consumer-crash-eager'),
      exercise(
        'compare-rebalances',
        'Compare the rebalance protocols',
        { screen: 'labs', path: ['rebalances'] },
        'Run “A member joins”, and compare how long the partitions of each group are not read.',
      ),
    ],
    furtherDrills: [
      'consumer-crash-cooperative',
      'consumer-crash-kip848',
      'poll-interval',
      'outage-stale-offsets',
      'outage-recreated-topic',
      'poison-record',
    ],
  },
  {
    id: 'delivery',
    title: 'Delivery semantics',
    introduction:
      'A client that gets no response can’t know whether its request was processed, and a program can crash between any two of its steps. At most once, at least once and exactly once describe what a failure may then do to a record.',
    steps: [
      drill('lost-answers'),
      drill('delivery-semantics'),
      exercise(
        'compare-delivery',
        'Try other faults',
        { screen: 'labs', path: ['delivery'] },
        'Run two different faults, and compare which clients lose records and which write them twice.',
      ),
    ],
    furtherDrills: ['late-request', 'auto-commit', 'zombie-fenced', 'exactly-once-edge'],
  },
  {
    id: 'presets',
    title: 'Producer presets',
    introduction:
      'A producer trades latency, throughput and durability against each other with a few settings: acks, linger.ms, batch.size, compression.type and enable.idempotence. A preset is a consistent combination of these settings.',
    steps: [
      exercise(
        'measure-presets',
        'Measure the presets',
        { screen: 'producers' },
        'Open “All presets and measurement options”, and measure all presets. Find the settings in which the fastest and the safest differ.',
      ),
    ],
    furtherDrills: [],
  },
  {
    id: 'retention',
    title: 'Retention and compaction',
    introduction:
      'Kafka removes records whether or not they were read. Retention deletes whole segments by age or by the size of the log. Compaction keeps at least the last record of each key. Neither changes the offset of a remaining record.',
    steps: [
      exercise(
        'watch-retention',
        'Watch retention delete a segment',
        { screen: 'labs', path: ['log'], query: { way: 'retention' } },
        'Write updates until the oldest segment is deleted, and watch the log start offset.',
      ),
      exercise(
        'watch-compaction',
        'Watch the cleaner compact a log',
        { screen: 'labs', path: ['log'], query: { way: 'compaction' } },
        'Write updates three times and wait for the cleaner. Then delete a key and write again.',
      ),
    ],
    furtherDrills: [],
  },
  {
    id: 'skew',
    title: 'Key skew',
    introduction:
      'Hashing spreads keys evenly, but not traffic. All records of a popular key go to one partition, and so to one leader and one consumer per group. On Black Friday, three products get 60 % of the orders.',
    steps: [
      drill('hot-partition'),
      drill('hot-broker'),
      exercise(
        'fix-skew',
        'Fix the skew while it runs',
        { screen: 'labs', path: ['keys'], query: { case: 'broker' } },
        'Run the lab on this cluster, wait until one broker saturates and the lag grows, and apply the fix.',
      ),
    ],
    furtherDrills: ['outage-no-headroom', 'composite-key'],
  },
];

export type SuggestedDrill = {
  /** The file name of a built-in drill in drills/catalog, without `.yaml`. */
  readonly name: string;
  readonly lesson: Lesson;
};

/**
 * Returns the drill to suggest after the given one. Within a lesson, a required drill leads to the next required drill,
 * and an optional drill to the next optional one. If there is none, returns the first required drill of a later lesson.
 * Returns null at the end of the course, or if the given drill is not part of the course.
 */
export function nextDrillAfter(name: string): SuggestedDrill | null {
  for (const [index, lesson] of lessons.entries()) {
    const names = [requiredDrills(lesson), lesson.furtherDrills].find((each) => each.includes(name));
    if (names === undefined) continue;
    const following = [
      ...names.slice(names.indexOf(name) + 1).map((each) => ({ name: each, lesson })),
      ...lessons
        .slice(index + 1)
        .flatMap((later) => requiredDrills(later).map((each) => ({ name: each, lesson: later }))),
    ];
    return following[0] ?? null;
  }
  return null;
}

function requiredDrills({ steps }: Lesson): readonly string[] {
  return steps.filter(({ kind }) => kind === 'drill').map(({ id }) => id);
}
