// Kills a program that keeps its own positions, after holding its writes for longer than its checkpoint interval. A
// program that saves its positions without waiting for its writes then loses records.

import { formatDuration } from '../../../core/text/format.ts';
import {
  chooseHoldMs,
  findOldestAgeMs,
  firstHoldPlan,
  planNextHold,
  wasCheckpointDue,
  type HoldPlan,
  type HoldRound,
} from './checkpoint-evidence.ts';
import { isBelow, type OffsetsByPartition } from '../requests/fetch-positions.ts';
import { BrokerFaultSet } from './broker-fault-set.ts';
import { holdNextMessage, keepHolding } from './held-requests.ts';
import { inputPartitionName, type InputRecord } from '../input/input-record-feed.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';

type Kill = {
  readonly atMs: number;
  readonly inconclusiveReason?: string;
  readonly note?: string;
  readonly exposed?: readonly InputRecord[];
};

/** Long enough to see two commits of a program that takes a checkpoint every minute. */
const twoCommitsMsMax = 125_000;
/** Commits that are closer together than this belong to one checkpoint, for example of parallel tasks. */
const sameCheckpointMs = 300;
const reportDelayMsMax = 2000;

/** Returns null if the program wrote nothing that could be held. */
export async function killAfterCheckpoint(program: ProgramUnderTest): Promise<Kill | null> {
  const rounds: HoldRound[] = [];
  let kill: Kill | null = null;
  // Input normally slows down while results are missing. A program that takes a checkpoint every N records would then
  // have a longer interval during the hold than before it.
  program.hasSteadyInput = true;
  try {
    for (let plan: HoldPlan | null = firstHoldPlan; plan !== null; plan = planNextHold(rounds)) {
      const held = await holdAndKill(program, plan);
      if (held === null) break;
      kill = { atMs: held.atMs, exposed: held.exposed };
      if (held.round === null) break;
      rounds.push(held.round);
      if (wasCheckpointDue(rounds)) return { ...kill, note: `writes held for ${formatDuration(held.round.heldMs)}` };
    }
  } finally {
    program.hasSteadyInput = false;
  }
  return kill && { ...kill, inconclusiveReason: explainShortHold(rounds) };
}

/**
 * Restarts a killed program. One that keeps its own positions first gets a record in each partition, which reveals
 * whether it starts at the end of the log.
 */
export async function restartAfterKill(program: ProgramUnderTest): Promise<void> {
  const { feed } = program;
  if (program.keepsOwnPositions) for (const each of feed.partitions) await feed.writeOne(each, null);
  await program.endSessions();
  program.instances.start();
}

function explainShortHold(rounds: readonly HoldRound[]): string {
  if (rounds.length === 0) return 'its requests after the restart did not show the position that it had saved';
  const [heldMs, ageMs] = [Math.max(...rounds.map((round) => round.heldMs)), findOldestAgeMs(rounds)];
  return (
    `its writes were held for up to ${formatDuration(heldMs)}, which may be shorter than its checkpoint interval: ` +
    `it ran for ${formatDuration(ageMs)} without saving a position (let it take a checkpoint every few seconds)`
  );
}

/** `round` is null if the program did not resume, or if its Fetch requests were not captured. */
async function holdAndKill(
  program: ProgramUnderTest,
  plan: HoldPlan,
): Promise<(Required<Pick<Kill, 'atMs' | 'exposed'>> & { readonly round: HoldRound | null }) | null> {
  const { instances, requestLog, feed, ledger, committedOffsets } = program;
  const { clock } = program.world.runtime;
  const runStartMs = clock.wallMs();
  await program.pollUntil(() => false, plan.runMs);
  const commitApi = ['EndTxn', 'OffsetCommit'].find((api) => requestLog.hasSent(api));
  const findIntervalMs = (): number | null => findLongestGapMs(program, commitApi, runStartMs);
  if (commitApi !== undefined) await program.pollUntil(() => findIntervalMs() !== null, twoCommitsMsMax);
  const intervalMs = findIntervalMs();

  const holds = new BrokerFaultSet(program);
  const caught = await holdNextMessage(program, holds, { disturbance: 'kill', api: 'Produce', when: 'before' }, false);
  if (caught?.held === undefined) {
    await holds.end('deliver');
    return null;
  }
  const atMs = caught.held.sinceWallMs;
  await keepHolding(program, holds, chooseHoldMs(plan, intervalMs));
  const heldMs = clock.wallMs() - atMs;
  await instances.kill();
  await holds.end('drop');
  await committedOffsets.refresh();
  const exposed = ledger.findExposed();
  await restartAfterKill(program);

  const restartedMs = instances.startedMs;
  const hasResumed = await program.awaitNewResults();
  const hasFetchedAll = (): boolean => {
    const fetched = requestLog.fetchPositions.lowestSince(restartedMs);
    return feed.partitions.every((each) => fetched.has(inputPartitionName(each)));
  };
  // The brokers can report a Fetch request after its results have been seen.
  if (!hasResumed || !(await program.pollUntil(hasFetchedAll, reportDelayMsMax))) return { atMs, exposed, round: null };
  const resumed = requestLog.fetchPositions.lowestSince(restartedMs);
  const saved = [...feed.records.values()].findLast((record) => isBelow(record, resumed));
  const checkpointAgeMs = atMs - (saved?.sentMs ?? 0);
  // Commits reveal the checkpoint interval only if the saved positions follow them. Automatic commits do not.
  const followsCommits =
    commitApi === 'EndTxn' ? checkpointAgeMs <= 1.3 * (intervalMs ?? 0) + 2000 : wereCommitted(program, resumed, atMs);
  const round = { runMs: atMs - runStartMs, heldMs, checkpointAgeMs, intervalMs: followsCommits ? intervalMs : null };
  return { atMs, exposed, round };
}

function findLongestGapMs({ requestLog }: ProgramUnderTest, api: string | undefined, sinceMs: number): number | null {
  const times = [...requestLog.requests.values()]
    .flatMap((each) => (each.api === api && each.wallMs > sinceMs ? [each.wallMs] : []))
    .sort((one, other) => one - other);
  const gapMs = Math.max(0, ...times.slice(1).map((atMs, index) => atMs - (times[index] ?? atMs)));
  return gapMs > sameCheckpointMs ? gapMs : null;
}

/** Whether each of these offsets is at least as high as every offset that was committed before `untilMs`. */
function wereCommitted({ requestLog }: ProgramUnderTest, offsets: OffsetsByPartition, untilMs: number): boolean {
  return requestLog.commits.every(
    (commit) => commit.atMs > untilMs || commit.offset <= (offsets.get(inputPartitionName(commit)) ?? Infinity),
  );
}
