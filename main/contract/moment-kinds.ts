// Describes each kind of moment at which a probe can disturb a program. The effects are in
// main/drills/program-under-test/faults/inject-fault.ts.

/** The faults that consist of an unusual stretch of the program's input log. */
const logMomentKinds = ['marker', 'aborted', 'gap', 'null-key', 'null-value'] as const;
export type LogMomentKind = (typeof logMomentKinds)[number];

/** The faults that `highwater probe` can inject while it tests a user's Kafka program. */
export const probeFaultKinds = [
  'kill',
  'drop',
  'late',
  'refuse',
  'broker',
  'freeze',
  'join',
  'term',
  'poison',
  'unreplicated',
  'error',
  'fatal',
  'rolling',
  'move',
  'leaderless',
  ...logMomentKinds,
] as const;
export type Disturbance = (typeof probeFaultKinds)[number];

type MomentTrait =
  /** It acts without waiting for one of the program's requests. */
  | 'needsNoRequest'
  /** It starts at a held message and leaves the program running, so that a second fault can follow. */
  | 'allowsSecondFault'
  /** A client library handles it by itself. After the others, a program may give up or be replaced. */
  | 'isTransient'
  /** It gives a program no reason to reorder its results. */
  | 'keepsOrder'
  /** It rarely coincides with a program's start, so a stall is then only a warning. */
  | 'isRareAtStart'
  /** Any pause in the results is the program's own, because the fault includes no wait of the probe. */
  | 'measuresPause'
  /** At a Produce request, it makes the producer send a batch again. */
  | 'causesResend'
  | 'endsProcess'
  | 'startsProcess'
  | 'addsInstance'
  | 'needsSignals'
  | 'returnsError'
  | 'stopsBroker'
  /** The program's next request goes to another broker. */
  | 'movesRole';

/** The parts of a moment's texts, such as `before it commits its offsets`, `commit` and `coordinator`. */
export type MomentWords = Readonly<Record<'when' | 'clause' | 'request' | 'role', string>> & {
  readonly code: string | undefined;
};

type MomentKind = {
  /** The short text beside the affected request. */
  readonly label: (words: MomentWords) => string;
  /** The text that `--only` matches. */
  readonly describe: (words: MomentWords) => string;
  readonly traits: readonly MomentTrait[];
  /** The requests at which a pass needs this kind. */
  readonly decisiveAt?: 'any' | 'commits and writes' | 'writes';
  /** The time that the fault takes by itself, apart from the program's restart and recovery. */
  readonly faultMs?: number;
};

export const leaderlessMs = 5000;
const transient = ['isTransient', 'keepsOrder', 'causesResend'] as const;
const logMoment = (label: string, description: string): MomentKind => ({
  label: () => label,
  describe: () => `it reads ${description}`,
  traits: ['needsNoRequest'],
});

export const momentKinds: Readonly<Record<Disturbance, MomentKind>> = {
  kill: {
    label: ({ when }) => `killed ${when} the request`,
    describe: ({ clause }) => `killed ${clause}`,
    traits: ['endsProcess', 'startsProcess'],
    decisiveAt: 'commits and writes',
  },
  drop: {
    label: ({ when }) => (when === 'before' ? 'request lost' : 'response lost'),
    describe: ({ when, request }) =>
      when === 'before' ? `its ${request} request is lost` : `the response to its ${request} request is lost`,
    traits: [...transient, 'allowsSecondFault'],
  },
  late: {
    label: () => 'late',
    describe: ({ request }) => `its ${request} request arrives late`,
    traits: [...transient, 'isRareAtStart'],
    faultMs: 3000,
  },
  refuse: {
    label: () => 'all writes fail',
    describe: () => 'all its writes fail for 12 s',
    traits: ['keepsOrder', 'causesResend'],
    decisiveAt: 'writes',
    faultMs: 12_000,
  },
  broker: {
    label: ({ when }) => `broker dies ${when} the request`,
    describe: ({ clause }) => `the broker dies ${clause}`,
    traits: [...transient, 'allowsSecondFault', 'measuresPause', 'stopsBroker', 'movesRole'],
    faultMs: 5000,
  },
  freeze: {
    label: ({ when }) => `frozen ${when} the request`,
    describe: ({ clause }) => `frozen past its session ${clause}; a second instance takes over`,
    traits: ['startsProcess', 'addsInstance', 'needsSignals'],
  },
  join: {
    label: () => 'second instance joins',
    describe: ({ clause }) => `a second instance joins ${clause}`,
    traits: ['startsProcess', 'addsInstance'],
  },
  term: {
    label: () => 'SIGTERM',
    describe: ({ clause }) => `stopped with SIGTERM ${clause}`,
    traits: ['endsProcess', 'startsProcess', 'needsSignals'],
    decisiveAt: 'commits and writes',
  },
  unreplicated: {
    label: () => 'leader dies before replication',
    describe: () => 'the leader dies before it has replicated a result',
    traits: ['stopsBroker'],
    decisiveAt: 'commits and writes',
    faultMs: 15_000,
  },
  error: {
    label: ({ code }) => code ?? 'retriable error',
    describe: ({ request, code }) => `its ${request} request gets ${code ?? 'a retriable error'}`,
    traits: [...transient, 'allowsSecondFault', 'isRareAtStart', 'returnsError'],
  },
  fatal: {
    label: () => 'fatal error',
    describe: ({ request }) => `its ${request} request gets a fatal error`,
    traits: ['startsProcess', 'returnsError'],
    decisiveAt: 'writes',
  },
  rolling: {
    label: () => 'rolling restart',
    describe: () => 'the cluster goes through a rolling restart',
    traits: [...transient, 'needsNoRequest', 'measuresPause', 'stopsBroker'],
    decisiveAt: 'any',
    faultMs: 12_000,
  },
  move: {
    label: ({ role }) => `${role} moves`,
    describe: ({ role, clause }) => `the ${role} moves ${clause}`,
    traits: [...transient, 'allowsSecondFault', 'isRareAtStart', 'measuresPause', 'movesRole'],
  },
  leaderless: {
    label: () => 'no leader',
    describe: () => 'it uses a partition without a leader',
    traits: ['needsNoRequest', 'isTransient', 'keepsOrder'],
    faultMs: leaderlessMs + 4000,
  },
  poison: logMoment('malformed record', 'a malformed (poison) record'),
  marker: logMoment('commit marker', 'a commit marker at the log’s end'),
  aborted: logMoment('aborted batch', 'an aborted batch'),
  gap: {
    ...logMoment('compaction gap', 'across a compaction gap'),
    traits: ['needsNoRequest', 'startsProcess'],
    faultMs: 3000,
  },
  'null-key': logMoment('null key', 'a null key'),
  'null-value': logMoment('null value', 'a null value (tombstone)'),
};

export const hasTrait = (kind: Disturbance, trait: MomentTrait): boolean => momentKinds[kind].traits.includes(trait);

export const isLogMomentKind = (kind: Disturbance): kind is LogMomentKind =>
  logMomentKinds.some((each) => each === kind);

/** Whether a fault acts at one of the program's requests. */
export const waitsForRequest = (kind: Disturbance): boolean => !hasTrait(kind, 'needsNoRequest');

export const firstFaultKinds = probeFaultKinds.filter((kind) => hasTrait(kind, 'allowsSecondFault'));
