// `highwater quorum status|add-controller ID|remove-controller ID|upgrade`: shows and changes the voters of the
// metadata quorum (KIP-853).

import type { QuorumDescription } from '../../../main/contract/quorum-views.ts';
import { isDynamicQuorum } from '../../../main/cluster/quorum/quorum-admin.ts';
import { commands } from '../command-table.ts';
import { parseArguments } from '../parse-options.ts';
import { formatTable } from '../output/table.ts';
import { sendRequestToRunningCluster } from '../running.ts';
import { selectDataDirOfFolder } from '../target/project-cluster.ts';
import { unknownSubcommandError, UsageError } from '../usage.ts';

const verbs = ['status', 'add-controller', 'remove-controller', 'upgrade'];

export async function run(args: string[]): Promise<number> {
  const parsed = parseArguments(args, commands.quorum);
  const [verb = 'status', idText, ...rest] = parsed.positionals;
  const takesId = verb === 'add-controller' || verb === 'remove-controller';
  if (!verbs.includes(verb)) throw unknownSubcommandError('quorum', verb, verbs);
  if (!takesId && idText !== undefined) throw new UsageError(`quorum ${verb} takes options only, not "${idText}"`);
  if (takesId && (rest.length > 0 || !/^\d+$/.test(idText ?? ''))) {
    throw new UsageError(`quorum ${verb} needs the id of one node`);
  }
  const isJson = parsed.values.json === true;
  if (verb === 'status') {
    const quorum = await sendRequestToRunningCluster(selectDataDirOfFolder(parsed), 'quorum.describe', {});
    console.log(isJson ? JSON.stringify(statusOf(quorum)) : statusText(quorum, Date.now()));
    return 0;
  }
  const id = Number(idText);
  if (takesId)
    await sendRequestToRunningCluster(selectDataDirOfFolder(parsed), 'quorum.setVoter', {
      nodeId: id,
      isVoter: verb === 'add-controller',
    });
  else await sendRequestToRunningCluster(selectDataDirOfFolder(parsed), 'quorum.upgrade', {});
  if (isJson) console.log(JSON.stringify({ done: verb, ...(takesId ? { controller: id } : {}) }));
  else if (verb === 'upgrade') console.log('kraft.version is 1: voters can be added and removed');
  else console.log(verb === 'add-controller' ? `node ${id} is a voter` : `node ${id} is no longer a voter`);
  return 0;
}

/** The output of `quorum status --json`. Times are on the leader's wall clock. */
function statusOf(quorum: QuorumDescription) {
  const { leaderId, epoch, highWatermark, replicas } = quorum;
  const leaderEnd = replicas.find(({ id }) => id === leaderId)?.logEndOffset ?? highWatermark;
  const nodes = replicas.map(({ isVoter, ...each }) => ({
    ...each,
    role: each.id === leaderId ? 'leader' : isVoter ? 'follower' : 'observer',
    // The lag is unknown until the replica has fetched.
    lag: each.logEndOffset < 0 ? null : Math.max(0, leaderEnd - each.logEndOffset),
  }));
  return {
    leader: leaderId,
    epoch,
    highWatermark,
    kraftVersion: isDynamicQuorum(quorum) ? 1 : 0,
    voters: nodes.filter((_, index) => replicas[index]?.isVoter === true),
    observers: nodes.filter((_, index) => replicas[index]?.isVoter === false),
  };
}

function statusText(quorum: QuorumDescription, nowMs: number): string {
  const status = statusOf(quorum);
  const voters =
    status.kraftVersion === 0
      ? 'voters from the configuration (kraft.version 0)'
      : 'voters from the metadata log (kraft.version 1)';
  const ago = (ms: number | null): string => (ms === null ? '–' : `${Math.max(0, nowMs - ms)} ms ago`);
  return [
    `leader ${status.leader}, epoch ${status.epoch}, high watermark ${status.highWatermark}; ${voters}`,
    '',
    formatTable(
      ['node', 'role', 'log end', 'lag', 'fetched', 'caught up', 'directory id', 'endpoints'],
      [...status.voters, ...status.observers].map((each) => [
        String(each.id),
        each.role,
        each.logEndOffset < 0 ? '–' : String(each.logEndOffset),
        each.lag === null ? '–' : String(each.lag),
        each.role === 'leader' ? '–' : ago(each.lastFetchMs),
        each.role === 'leader' ? '–' : ago(each.lastCaughtUpMs),
        each.directoryId ?? '–',
        each.endpoints.join(' ') || '–',
      ]),
    ),
  ].join('\n');
}
