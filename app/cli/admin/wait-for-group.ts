// `highwater group wait`: polls a group until it has its partitions or has caught up.

import type { GroupGoal } from '../../../main/cluster/lag/group-readiness.ts';
import { findUnpositioned } from '../../../main/cluster/lag/group-signals.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { nodeClock } from '../../../main/runtime/node/node-clock.ts';
import { isSshRejection } from '../../../main/runtime/node/ssh-process.ts';
import { pause, waitAtMost } from '../../../main/runtime/pause.ts';
import { NetworkError } from '../../../main/runtime/runtime.ts';
import type { CommandConsole } from '../console.ts';
import { connectToCluster, type CliClusterConnection } from '../open-cluster.ts';
import { sendRequestToRunningCluster } from '../running.ts';
import type { ClusterTarget } from '../target/select-target.ts';
import { didYouMean, isClusterError } from '../usage.ts';

const pollIntervalMs = 100;
/** A check may outlast the timeout by this much, so that even `--timeout 0` gets a result. */
const checkMsMin = 3000;
/** A consumer that seeks to its own offset never looks up a position, so the wait for that lookup is limited. */
const positionWaitMsMax = 5000;
const permanentErrorCodes = /AUTHORIZATION|LOGIN_REFUSED|NOT_RUNNING/;
const noGroup = 'there is no such group';

/** Returns null, or the part of the goal that was still missing at the timeout. */
export async function waitForGroup(io: CommandConsole, target: ClusterTarget, goal: GroupGoal, timeoutMs: number) {
  const clock = nodeClock();
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  let opened: CliClusterConnection | undefined;
  let assignedMs = Infinity;
  const check = async ({ cluster }: CliClusterConnection): Promise<string | null> => {
    const { group, missing, uncommitted } = await cluster.checkGroup(goal);
    assignedMs = missing === null ? Math.min(assignedMs, clock.monotonicMs()) : Infinity;
    if (uncommitted.length === 0) return group.state === 'Dead' ? noGroup : missing;
    // A consumer with `auto.offset.reset=latest` skips new records until it has a position.
    const seen = target.kind === 'local' && (await sendRequestToRunningCluster(target.dataDir, 'groups.signals', {}));
    const partition = group.type === 'share' ? uncommitted[0] : seen && findUnpositioned(seen, group, uncommitted);
    if (typeof partition !== 'string') return null;
    const unseen = `no member was seen looking up its position in ${partition}`;
    if (clock.monotonicMs() - assignedMs < positionWaitMsMax) return unseen;
    io.note(`highwater: warning: ${unseen}`);
    return null;
  };
  try {
    let missing = 'the cluster did not respond' as string | null;
    do {
      try {
        opened ??= await connectToCluster(target, { readOnly: true, needsView: false });
        const work = check(opened).then((result) => (missing = result));
        await waitAtMost(clock, Math.max(checkMsMin, deadlineMs - clock.monotonicMs()), work);
      } catch (error) {
        const canRetry = isClusterError(error) ? !permanentErrorCodes.test(error.code) : error instanceof NetworkError;
        if (!canRetry || isSshRejection(errorMessage(error))) throw error;
        missing = isClusterError(error) && error.code === 'GROUP_ID_NOT_FOUND' ? noGroup : errorMessage(error);
      }
      if (missing !== null) await pause(clock, pollIntervalMs);
    } while (missing !== null && clock.monotonicMs() < deadlineMs);
    if (missing !== noGroup || opened === undefined) return missing;
    await waitAtMost(clock, checkMsMin, opened.cluster.refresh());
    const names = (await opened.client.request('cluster.snapshot', {})).view.groups.map(({ groupId }) => groupId);
    return `${noGroup}${didYouMean(goal.groupId, names)}`;
  } finally {
    await opened?.cluster.stop();
  }
}
