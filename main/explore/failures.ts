// The failures from which schedules are made, with their words and their drill steps.

import { formatList } from '../core/format.ts';
import type { YamlMap } from '../serde/yaml/edit-yaml.ts';
import type { Subject, SubjectNode } from './subject.ts';

const predicates = {
  restart: 'is shut down for a restart',
  slowRestart: 'is shut down for a restart while its links are slow',
  kill: 'is killed',
  powerOff: 'loses power',
  freeze: 'freezes',
  isolate: 'is cut off from the other nodes',
  cutIn: 'stops receiving from the other nodes',
  cutOut: 'stops sending to the other nodes',
  loseFollowers: 'stops replicating to its followers',
  loseResponses: 'loses its responses to clients for 1.5 s',
  slowLinks: 'gets slow links',
  wipe: 'returns with an empty disk',
} as const;

export type FailureKind = keyof typeof predicates;
/** The target is a node's id or a rack's name. */
export type Failure = { readonly kind: FailureKind; readonly target: number | string };

const burstRate = 1000;
/** Replication lags, but an acknowledgement still arrives before a write counts as slow. */
const slowLinkDelay = '40ms';

export const listTargetNodes = ({ nodes }: Subject, { target }: Failure): SubjectNode[] =>
  nodes.filter(({ id, rack }) => target === id || target === rack);

export const listFollowers = ({ partitions }: Subject, leader: Failure['target']): number[] => [
  ...new Set(partitions.flatMap(({ replicas }) => (replicas[0] === leader ? replicas.slice(1) : []))),
];

function nameTarget(subject: Subject, failure: Failure): string {
  const isBroker = listTargetNodes(subject, failure).some((node) => node.isBroker);
  return `${typeof failure.target === 'string' ? 'rack' : isBroker ? 'broker' : 'controller'} ${failure.target}`;
}

/** Returns a clause such as "broker 2 is killed and then broker 1 loses power". */
export function describeFailures(subject: Subject, failures: readonly Failure[]): string {
  const clauses = failures.map((failure, index) =>
    [
      ...(index === 0 ? [] : ['then']),
      ...(failure.target === failures[index - 1]?.target ? [] : [nameTarget(subject, failure)]),
      predicates[failure.kind],
    ].join(' '),
  );
  return formatList(clauses);
}

export const waitFor = (condition: YamlMap, withinMs: number): YamlMap => ({
  wait: { ...condition, orAfter: `${withinMs / 1000}s` },
});

/** Returns the steps that cause a failure, and wait until the cluster has noticed it or never will. */
export function writeFailureSteps(subject: Subject, failure: Failure): YamlMap[] {
  const { fenceMs, shrinkMs } = subject.patience;
  const of = nameTarget(subject, failure);
  const nodes = listTargetNodes(subject, failure);
  const noticed = nodes.some(({ isBroker }) => isBroker) ? waitFor({ fenced: of }, fenceMs) : { wait: `${fenceMs}ms` };
  switch (failure.kind) {
    case 'restart':
      return duringBurst(subject, { stop: of });
    case 'slowRestart':
      // On fast links, a handover loses records only if a batch arrives within a few milliseconds of it.
      return [{ delay: { of, by: slowLinkDelay } }, ...duringBurst(subject, { stop: of })];
    case 'kill':
    case 'freeze':
      return [{ [failure.kind]: of }, noticed];
    case 'powerOff':
      return [...duringBurst(subject, { powerOff: of }), noticed];
    case 'isolate':
      return [{ cutOff: of }, noticed];
    case 'cutIn':
    case 'cutOut':
      return [{ cutOff: { of, direction: failure.kind === 'cutIn' ? 'in' : 'out' } }, noticed];
    case 'loseFollowers':
      return [...blockFollowers(subject, failure), { wait: `${shrinkMs}ms` }];
    case 'loseResponses':
      // Clients that stayed cut off would stop with any design, so a reset of their connections ends the fault.
      return [
        { cutClientsOff: { of, direction: 'out' } },
        { wait: '1.5s' },
        { refuse: { of, from: 'clients' } },
        { heal: of },
      ];
    case 'slowLinks':
      return [{ delay: { of, by: slowLinkDelay } }];
    case 'wipe':
      return [{ wipe: of }];
  }
}

function duringBurst({ burstRates }: Subject, step: YamlMap): YamlMap[] {
  const setRates = (to?: number) =>
    Object.entries(burstRates).map(([of, rate]) => ({ rate: { of, perSecond: to ?? rate } }));
  return setRates().length === 0 ? [step] : [...setRates(burstRate), { wait: '40ms' }, step, ...setRates()];
}

/** The leader must keep its controller. If brokers are the voters, a cut would take that too, so only fetches hang. */
function blockFollowers(subject: Subject, failure: Failure): YamlMap[] {
  const leader = nameTarget(subject, failure);
  const followers = listFollowers(subject, failure.target);
  if (subject.nodes.every(({ isBroker, quorumRole }) => !isBroker || quorumRole === 'none'))
    return [{ cutOff: { of: leader, from: followers.map((id) => `broker ${id}`) } }];
  return followers.map((id) => ({
    hold: { api: 'Fetch', from: `broker ${id}`, to: leader, client: `broker-${id}-fetcher`, for: '10m' },
    note: `Stall the replication from ${leader} to broker ${id}`,
  }));
}
