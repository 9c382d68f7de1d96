// `highwater quorum status|add-controller ID|remove-controller ID|upgrade`: the voters of the metadata quorum, shown
// and changed over the wire (KIP-853), as kafka-metadata-quorum does it.

import type { QuorumDescription } from '../../../main/contract/quorum-views.ts';
import type { ClusterView } from '../../../main/contract/views.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import {
  addController,
  describeQuorum,
  isDynamic,
  makeDynamic,
  removeController,
} from '../../../main/cluster/quorum/quorum-admin.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { commands } from '../command-table.ts';
import { dataDir } from '../options.ts';
import { parse } from '../parse-options.ts';
import { table } from '../output/table.ts';
import { askRunning, runningIn } from '../running.ts';
import { unknownSubcommand, UsageError } from '../usage.ts';

const verbs = ['status', 'add-controller', 'remove-controller', 'upgrade'];

export async function run(args: string[]): Promise<number> {
  const parsed = parse(args, commands.quorum);
  const [verb = 'status', idText, ...rest] = parsed.positionals;
  const takesId = verb === 'add-controller' || verb === 'remove-controller';
  if (!verbs.includes(verb)) throw unknownSubcommand('quorum', verb, verbs);
  if (!takesId && idText !== undefined) throw new UsageError(`quorum ${verb} takes options only, not "${idText}"`);
  if (takesId && (rest.length > 0 || !/^\d+$/.test(idText ?? ''))) {
    throw new UsageError(`quorum ${verb} needs the id of one node`);
  }
  const view = (await askRunning(dataDir(parsed), { verb: 'view' })) as ClusterView;
  const client = clientOf(view, runningIn(dataDir(parsed))?.socketDirectory);
  try {
    const isJson = parsed.values['json'] === true;
    if (verb === 'status') {
      const quorum = await describeQuorum(client);
      console.log(isJson ? JSON.stringify(statusOf(quorum)) : statusText(quorum, nodeRuntime().clock.wallMs()));
      return 0;
    }
    const id = Number(idText);
    if (verb === 'add-controller') await addController(client, id, addressOf(view, id));
    else if (verb === 'remove-controller') await removeController(client, id);
    else await makeDynamic(client);
    if (isJson) console.log(JSON.stringify({ done: verb, ...(takesId ? { controller: id } : {}) }));
    else if (verb === 'upgrade') console.log('kraft.version is 1: voters can be added and removed');
    else console.log(verb === 'add-controller' ? `node ${id} is a voter` : `node ${id} is no longer a voter`);
    return 0;
  } finally {
    // A refusal lets the process end by itself: no connection may hold it.
    client.close();
  }
}

function clientOf(view: ClusterView, directory: string | undefined): ClusterClient {
  const bootstrap = view.brokers
    .filter(({ process }) => process === 'running')
    .map(({ host, port }) => ({ host, port }));
  const runtime = nodeRuntime({ privateSockets: directory === undefined ? undefined : { directory, ports: [] } });
  return new ClusterClient({ runtime, bootstrap, clientId: 'highwater-quorum' });
}

/** Of the node's controller listener. */
function addressOf(view: ClusterView, id: number): { host: string; port: number } {
  const node = view.brokers.find((each) => each.id === id);
  if (node !== undefined && node.controllerPort !== null) return { host: node.host, port: node.controllerPort };
  const ids = view.brokers.map((each) => each.id).join(', ');
  throw new ClusterError('UNKNOWN_BROKER', `there is no broker ${id}`, `this cluster has ${ids}`);
}

/** The form of `quorum status --json`. Times are by the leader's wall clock. */
function statusOf(quorum: QuorumDescription) {
  const { leaderId, epoch, highWatermark, replicas } = quorum;
  const leaderEnd = replicas.find(({ id }) => id === leaderId)?.logEndOffset ?? highWatermark;
  const nodes = replicas.map(({ isVoter, ...each }) => ({
    ...each,
    role: each.id === leaderId ? 'leader' : isVoter ? 'follower' : 'observer',
    // Of one that has not fetched yet nothing is known.
    lag: each.logEndOffset < 0 ? null : Math.max(0, leaderEnd - each.logEndOffset),
  }));
  return {
    leader: leaderId,
    epoch,
    highWatermark,
    kraftVersion: isDynamic(quorum) ? 1 : 0,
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
    table(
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
