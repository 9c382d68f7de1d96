// The rules for captions about processes, the quorum, the network and the drill's steps.

import { nodeList, nodes, parseIds, type CaptionRule, type Claim, type Evidence } from './caption-rule.ts';
import { clientsId, listLinks, roundingMs, type ClusterFacts, type Link } from './cluster-facts.ts';

const endKinds: Readonly<Record<string, string>> = {
  'was killed': 'process.killed',
  'were killed': 'process.killed',
  'lost power': 'process.powerLost',
  crashed: 'process.exited',
};

const others = 'the other brokers|the other nodes|its clients|all other brokers and clients';
const peers = `(?<peers>${nodeList}|${others})`;

function parsePeers({ words: { peers: text = '' } }: Claim, { nodeIds }: ClusterFacts): readonly number[] {
  return [
    ...parseIds(text),
    ...(text.includes('other') ? nodeIds : []),
    ...(text.includes('clients') ? [clientsId] : []),
  ];
}

/** A sentence without peers names the two ends of one link as its nodes. */
function listLinksBetween(claim: Claim, cluster: ClusterFacts): readonly Link[] {
  const peerIds = claim.words['peers'] === undefined ? claim.ids : parsePeers(claim, cluster);
  return [...listLinks(claim.ids, peerIds), ...listLinks(peerIds, claim.ids)];
}

function areCut(links: readonly Link[], { atMs }: Claim, cluster: ClusterFacts): boolean {
  const cut = cluster.cutLinks(atMs);
  return links.length > 0 && links.every((link) => cut.includes(link));
}

function wereHealed(links: readonly Link[], { atMs }: Claim, cluster: ClusterFacts): boolean {
  const healed = cluster
    .news(atMs, 'fault.cleared')
    .flatMap(({ fault }) => (fault.kind === 'cut' ? cluster.linksOf(fault) : []));
  return links.length > 0 && links.every((link) => healed.includes(link));
}

const hasJust =
  (kind: 'process.stopping' | 'process.resumed' | 'broker.unfenced') =>
  ({ ids, atMs }: Claim, { cluster }: Evidence): boolean =>
    ids.every(
      (id) => cluster.isSeen(id, atMs, true) && cluster.news(atMs, kind).some(({ brokerId }) => brokerId === id),
    );

export const nodeRules = {
  down: {
    pattern: `${nodes}(?<role>, the active controller,)? (?:(?<verb>${Object.keys(endKinds).join('|')})|is down|are down)`,
    isTrue: ({ ids, atMs, words: { role, verb } }, { cluster, drill }) =>
      ids.every((id) => {
        const end = cluster.processHistory(id, atMs).findLast(({ kind }) => kind === endKinds[verb ?? '']);
        const lastStart = cluster.processHistory(id, atMs).findLast(({ kind }) => kind === 'process.started');
        const terms = cluster.history(end?.atMs ?? atMs, 'quorum.leaderElected');
        // The election at the cluster's start can precede the journal of the run.
        const controllerId = terms.at(-1)?.leader ?? drill.run.snapshot.quorum.leaderId;
        return (
          cluster.isSeen(id, atMs, false) &&
          (verb === undefined || (end !== undefined && end.atMs >= (lastStart?.atMs ?? 0))) &&
          (role === undefined || controllerId === id)
        );
      }),
  },
  starting: {
    pattern: `${nodes} (?:is|are) starting again(?<detail> after a power loss)?`,
    isTrue: ({ ids, atMs, words: { detail } }, { cluster }) =>
      ids.every((id) => {
        const kinds = cluster.processHistory(id, atMs).map(({ kind }) => kind);
        const lastLife = kinds.slice(0, kinds.lastIndexOf('process.started'));
        const lostPower = lastLife.lastIndexOf('process.powerLost') > lastLife.lastIndexOf('process.started');
        const hasStarted = cluster.news(atMs, 'process.started').some(({ brokerId }) => brokerId === id);
        return hasStarted && cluster.isSeen(id, atMs, true) && (detail === undefined || lostPower);
      }),
  },
  'shutting down': { pattern: `${nodes} is shutting down`, isTrue: hasJust('process.stopping') },
  frozen: {
    pattern: `${nodes} (?:is|are) frozen`,
    isTrue: ({ ids, atMs }, { cluster }) => ids.every((id) => cluster.isFrozen(id, atMs)),
  },
  resumed: { pattern: `${nodes} is no longer frozen`, isTrue: hasJust('process.resumed') },
  unfenced: {
    pattern: `${nodes} is sending heartbeats again, so the controller unfenced it`,
    isTrue: hasJust('broker.unfenced'),
  },
  fenced: {
    pattern: `The controller fenced ${nodes}: (?:(?<session>its session ended|their sessions ended)|(?:it is|it was|they are) shutting down|BrokerHeartbeat of broker (?<sender>\\d+) that wants to shut down)`,
    isTrue: ({ ids, atMs, words: { session, sender } }, { cluster }) => {
      const fencings = cluster.news(atMs, 'broker.fenced');
      const hasReason = (id: number): boolean =>
        session === undefined
          ? cluster.processHistory(id, atMs).some(({ kind }) => kind === 'process.stopping')
          : fencings.some(({ brokerId, trigger }) => brokerId === id && trigger === 'sessionTimeout');
      const areFenced = ids.every((id) => fencings.some(({ brokerId }) => brokerId === id) && hasReason(id));
      return areFenced && parseIds(sender).every((id) => ids.includes(id));
    },
  },
  candidate: {
    pattern: `No controller is (?:responding|active), so ${nodes} is requesting votes`,
    isTrue: ({ ids, atMs }, { cluster }) => ids.includes(cluster.news(atMs, 'quorum.candidate').at(-1)?.sourceId ?? -1),
  },
  elected: {
    pattern: `${nodes} won a majority of the votes and is the active controller`,
    isTrue: ({ ids, atMs }, { cluster }) => {
      const id = cluster.news(atMs, 'quorum.leaderElected').at(-1)?.leader ?? -1;
      return ids.includes(id) && cluster.isSeen(id, atMs, true);
    },
  },
  'quorum lost': {
    pattern: 'The quorum is lost: too few voters remain to elect a controller, so no leader can be replaced',
    isTrue: ({ atMs }, { cluster }) =>
      [atMs - 2 * roundingMs, atMs].some((timeMs) => {
        const working = cluster.voterIds.filter((id) => !cluster.isOutOfService(id, timeMs, 'voter'));
        const cut = cluster.cutLinks(timeMs);
        // Any two of the three voters are a majority if they reach each other in both directions.
        return working.every((one) =>
          working.every((other) => one === other || cut.includes(`${one}>${other}`) || cut.includes(`${other}>${one}`)),
        );
      }),
  },
  cut: {
    pattern: `The network (?:is cut between|cut) ${nodes}(?: (?:and|off from) ${peers})?`,
    isTrue: (claim, { cluster }) => areCut(listLinksBetween(claim, cluster), claim, cluster),
  },
  healed: {
    pattern: `The cut (?:between|that separated) ${nodes}(?: (?:and|from) ${peers})? is healed`,
    isTrue: (claim, { cluster }) => wereHealed(listLinksBetween(claim, cluster), claim, cluster),
  },
  'one-way cut': {
    pattern: `Traffic (?<direction>from|to) ${nodes} (?:to|from) ${peers} is (?<ended>no longer )?being dropped`,
    isTrue: (claim, { cluster }) => {
      const peerIds = parsePeers(claim, cluster);
      const links = claim.words['direction'] === 'from' ? listLinks(claim.ids, peerIds) : listLinks(peerIds, claim.ids);
      return (claim.words['ended'] === undefined ? areCut : wereHealed)(links, claim, cluster);
    },
  },
  step: {
    pattern: '(?<text>(?:Add|Shut down|Start|Kill|Freeze|Resume|Cut|Heal|Remove|Wait) .*)',
    isTrue: ({ atMs, words }, { drill: { run } }) =>
      run.steps.some(
        ({ text, startMs }) => text === words['text'] && Math.abs(run.originMs + startMs - atMs) <= roundingMs,
      ),
  },
} satisfies Record<string, CaptionRule>;
