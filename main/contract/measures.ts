// Defines every measure that a drill or a watch reports. Validation, totals, labels and the manual's table are derived
// from these rows.

export const clientKinds = ['producer', 'group', 'copier', 'program', 'registrar'] as const;
export type ClientKind = (typeof clientKinds)[number];

/**
 * A client's measure states how the values of several clients are combined. The other measures describe a whole run:
 * any drill, a drill with a `bandwidth` step, an incident or a watch.
 */
type MeasureRow =
  | readonly [scope: ClientKind, aggregation: 'sum' | 'max', label: string, meaning: string]
  | readonly [scope: 'run' | 'bandwidth' | 'incident' | 'watch', aggregation: null, label: string, meaning: string];

// prettier-ignore
const rows = {
  sent: ['producer', 'sum', 'Sent', 'records that it sent'],
  acknowledged: ['producer', 'sum', 'Acknowledged', 'records that were acknowledged'],
  failed: ['producer', 'sum', 'Reported as failed', 'records that it gave up on'],
  failedButWritten: ['producer', 'sum', 'Reported as failed but written', 'failed records that are in the log'],
  unsent: ['producer', 'sum', 'Not sent', 'records that were due while its buffer was full'],
  abandoned: ['producer', 'sum', 'Unacknowledged at its crash', 'records that were in its buffer or in flight at `crashProducer`, which count neither as `failed` nor as `lost`; unknown without that step'],
  lost: ['producer', 'sum', 'Acknowledged and lost', 'acknowledged records missing from the log, except those with a known offset that retention, compaction or `recreateTopic` removed; unknown instead of 0 if records without a known offset were deleted'],
  deleted: ['producer', 'sum', 'Deleted with their topic', 'acknowledged records that `recreateTopic` removed; unknown without that step'],
  duplicated: ['producer', 'sum', 'Duplicated', 'extra copies in the log'],
  reordered: ['producer', 'sum', 'Stored out of send order', 'records stored after one that was sent later; it also counts a program’s results, but beside a producer only as `reordered.NAME`'],
  writesUnavailableMs: ['producer', 'max', 'Longest time with a partition’s writes paused or slow', 'after the first fault or throttle, the longest period in which a partition’s records failed or waited over 250 ms for a response, which includes the backlog after a pause'],
  latencyP99Ms: ['producer', 'max', 'Latency, p99', 'the 99th percentile of the time to an acknowledgement'],
  refusedAttempts: ['producer', 'sum', 'Rejected attempts', 'failed attempts to write, including retried ones'],
  hottestPartitionShare: ['producer', 'max', 'Share of the hottest partition', 'the fraction of records sent to one partition'],
  consumed: ['group', 'sum', 'Read', 'records that it read'],
  deliveredAgain: ['group', 'sum', 'Read again', 'records that it read more than once'],
  skipped: ['group', 'sum', 'Never processed by the group', 'records that it skipped without processing, or that were deleted before it read them'],
  abortedRead: ['group', 'sum', 'Aborted records read', 'records of aborted transactions that it read, among those that are still in the log'],
  overtaken: ['group', 'sum', 'Read out of key order', 'records read after a newer record with the same key'],
  crashes: ['group', 'sum', 'Crashes caused by a record', 'members that crashed on a record'],
  maxLag: ['group', 'max', 'Highest lag', 'the highest lag after the first fault, sampled ten times per second'],
  drainMs: ['group', 'max', 'Lag drained in', 'the time from the highest lag until the lag was near zero again'],
  readsUnavailableMs: ['group', 'max', 'Longest time with a partition’s reads paused', 'after the first fault, the longest period (over 500 ms) in which the group read nothing from a partition and was not busy, while its fetches failed or were overdue or records waited, including acknowledged records that the broker held back'],
  commitsUnavailableMs: ['group', 'max', 'Longest time without a working coordinator', 'the longest period (over 500 ms) in which a member’s heartbeats or commits failed or waited'],
  readDelayMs: ['group', 'max', 'Longest time from acknowledgement to read', 'for records acknowledged after the first fault'],
  rebalances: ['group', 'sum', 'Rebalances', 'as seen by the members, from the first disturbance'],
  partitionsMoved: ['group', 'sum', 'Partitions reassigned', 'partitions that changed their owner in those rebalances'],
  unownedMs: ['group', 'max', 'Longest time unassigned', 'the longest time that a partition had no owner'],
  unownedTotalMs: ['group', 'sum', 'Time unassigned, sum of all partitions', 'the sum of those times'],
  partitionsUnowned: ['group', 'sum', 'Partitions that were unassigned', 'partitions that were without an owner'],
  copies: ['copier', 'sum', 'Copies written', 'its output, read with read_committed'],
  copiesLost: ['copier', 'sum', 'Records without a copy', 'input records without a copy; unknown instead of 0 if the input has records that no producer or copier of the drill wrote'],
  copiesDuplicated: ['copier', 'sum', 'Extra copies', 'repeated copies; unknown in the same case'],
  copiesUnavailableMs: ['copier', 'max', 'Longest pause of a copier', 'after the first fault, the longest period (over 500 ms) in which it copied nothing from a partition, while its requests failed or were overdue or records waited'],
  workedAgain: ['copier', 'sum', 'Records processed again (charged, mailed, stored twice)', 'records whose side effect outside Kafka it repeated'],
  fenced: ['copier', 'sum', 'Times it was fenced', 'the times that a newer instance fenced it'],
  handled: ['program', 'sum', 'Records handled', 'records with all the results of its undisturbed run'],
  recordsLost: ['program', 'sum', 'Records without a result', 'records with too few results'],
  recordsTwice: ['program', 'sum', 'Records handled twice', 'records with too many results'],
  resultsUnavailableMs: ['program', 'max', 'Longest time with input and no result', 'after the first fault, the longest period (over 500 ms) in which it had input on one partition and produced no new result for it; input that the cluster could not accept yet counts'],
  standstills: ['program', 'sum', 'Times it stopped processing', 'the times it stalled and had to be restarted, or waited 30 s or more for an open transaction that held its offsets'],
  verifyFailures: ['program', 'sum', 'Failed verify commands', '1 if its `verify` command still failed when its time ran out; expected to be 0 unless `expect` names it'],
  earlyCommits: ['program', 'sum', 'Records committed before their results', 'counted in its undisturbed run'],
  recordsReplayed: ['program', 'sum', 'Committed records handled again', 'committed records that got another result'],
  abortedHandled: ['program', 'sum', 'Aborted records processed', 'records of a `disturb` step’s aborted transaction that got a result'],
  exits: ['program', 'sum', 'Times it exited', 'the times it exited on its own'],
  registered: ['registrar', 'sum', 'Schemas registered', 'acknowledged registrations'],
  schemasLost: ['registrar', 'sum', 'Schemas registered and lost', 'those missing from `_schemas` at the end'],
  registryUnavailableMs: ['registrar', 'max', 'Slowest schema registration', 'counted after the first fault'],
  elections: ['run', null, 'Partition elections', 'counted in the journal'],
  uncleanElections: ['run', null, 'Unclean elections', 'counted in the journal'],
  controllerElections: ['run', null, 'Controller elections', 'counted in the journal'],
  pauseWithoutControllerMs: ['run', null, 'Writes paused without a controller', 'the longest part of a pause of writes between the failure of the active controller and the election of the next; slow writes do not count, and it is unknown without such an election'],
  electionMs: ['run', null, 'Fault to first acknowledgement', 'the total of the next four; each includes any wait for a repair'],
  detectionMs: ['run', null, 'Fault to detection', 'the time from the failure to its detection'],
  voteMs: ['run', null, 'Detection to new controller', 'the time for the quorum’s vote'],
  metadataMs: ['run', null, 'Controller’s decision to new leader active', 'the time from the decision to the new leader'],
  discoveryMs: ['run', null, 'New leader to client connected', 'the time until the first client found the new leader'],
  isrShrinks: ['run', null, 'ISR shrinks', 'counted in the journal'],
  isrRecoveryMs: ['run', null, 'ISR recovery time', 'counted from the failure of the replica; unknown if an ISR was still incomplete at the end'],
  truncatedRecords: ['run', null, 'Records truncated by replicas', 'counted in the journal'],
  offlineMs: ['run', null, 'Longest time without a working leader', 'the longest time that a partition had no leader, or a leader that was dead, frozen or cut off from clients, except while writes with acks=all kept succeeding'],
  repairWaitMs: ['run', null, 'Longest time offline waiting for a repair', 'the longest part of such a time'],
  addedBrokerReplicas: ['run', null, 'Replicas on added brokers', 'replicas of the drill’s topics that the brokers of `addBroker` have at the end, including those still being copied; unknown without that step'],
  addedBrokerLeaders: ['run', null, 'Partitions led by added brokers', 'the partitions of those replicas that they lead'],
  violations: ['run', null, 'Violated guarantees', 'violations of [Kafka’s guarantees](../tests/simulation/README.md#what-must-hold); expected to be 0 unless the file says otherwise'],
  busiestLinkShare: ['bandwidth', null, 'Bandwidth used by the hot broker', 'the fraction of its `bandwidth` limit towards clients that the busiest broker sent to the groups, in the two seconds in which it differed most from the idlest'],
  idlestLinkShare: ['bandwidth', null, 'Bandwidth used by the idlest broker meanwhile', 'the same for the idlest broker'],
  feltMs: ['incident', null, 'Time to the first symptom', 'from the fault until clients were affected'],
  noticeMs: ['incident', null, 'Time to the first report', 'from the fault until you reported a problem'],
  diagnosisMs: ['incident', null, 'Time to the correct diagnosis', 'from the fault until you named its cause'],
  repairMs: ['incident', null, 'Time to the fix', 'from the fault until the clients recovered'],
  rewoundOffsets: ['watch', null, 'Committed offsets discarded', 'committed offsets that a new leader lacks'],
  commandExitCode: ['watch', null, 'Exit code of the command', 'the exit code of the watched command'],
} as const satisfies Record<string, MeasureRow>;

export type MeasureName = keyof typeof rows;

export type MeasureUnit = 'count' | 'milliseconds' | 'share';

/** A name ends with its unit, as all names in this project do. */
function findUnit(name: string): MeasureUnit {
  if (name.endsWith('Ms')) return 'milliseconds';
  return name.endsWith('Share') ? 'share' : 'count';
}

export const measureTable = new Map(
  Object.entries<MeasureRow>(rows).map(([name, [scope, aggregation, label, meaning]]) => {
    const clientKind = clientKinds.find((kind) => kind === scope);
    return [name, { name, scope, clientKind, aggregation, unit: findUnit(name), label, meaning }];
  }),
);

/** The measures of the longest pause, one for each thing that a client does. */
export const pauseMeasures = [
  'writesUnavailableMs',
  'readsUnavailableMs',
  'commitsUnavailableMs',
  'copiesUnavailableMs',
  'resultsUnavailableMs',
  'registryUnavailableMs',
] as const satisfies readonly MeasureName[];

/** The parts of a key such as `lost` or `lost.checkout`, under which drill files and verdicts store a measure. */
export type MeasureKey = {
  /** The measure's name as written, which can be misspelled in a drill file. */
  readonly name: string;
  readonly unit: MeasureUnit;
  /** Null for the total of all clients, and for a measure of the whole run. */
  readonly client: string | null;
};

export function parseMeasureKey(key: string): MeasureKey {
  const [name = '', ...rest] = key.split('.');
  return { name, unit: findUnit(name), client: rest.length === 0 ? null : rest.join('.') };
}

export function formatMeasureKey(measure: MeasureName, client: string | null): string {
  return client === null ? measure : `${measure}.${client}`;
}

/** Whether a key belongs to one of these measures, as its total or for any client. */
export function isKeyOf(key: string, ...measures: readonly MeasureName[]): boolean {
  const { name } = parseMeasureKey(key);
  return measures.some((measure) => measure === name);
}

export const isDurationKey = (key: string): boolean => parseMeasureKey(key).unit === 'milliseconds';

/** Returns each client's value of a measure. A null value was not measured. */
export function listClientValues(
  values: Readonly<Record<string, number | null>>,
  measure: MeasureName,
): { readonly client: string; readonly value: number | null }[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const { name, client } = parseMeasureKey(key);
    return name === measure && client !== null ? { client, value } : [];
  });
}

/** The measures that a drill file can use in its `expect` and `predict` sections. */
export const drillMeasures = [...measureTable.values()].filter(({ scope }) => scope !== 'watch');

/** Whether `name` is a drill's measure (`lost`), or a client's measure followed by one of `clients` (`lost.checkout`). */
export function isDrillMeasure(name: string, clients: readonly string[]): boolean {
  const { name: base, client } = parseMeasureKey(name);
  const measure = drillMeasures.find((each) => each.name === base);
  if (measure === undefined) return false;
  return client === null || (measure.clientKind !== undefined && clients.includes(client));
}
