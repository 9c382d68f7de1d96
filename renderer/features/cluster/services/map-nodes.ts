// The cards, pills and links of the Services screen.

import type { DeclaredService } from '../../../../main/contract/declared-services.ts';
import type { ServiceView } from '../../../../main/contract/service-views.ts';
import type { ClientState } from '../../stage/model/stage-state.ts';

export type MapProblem = { readonly tone: 'lost' | 'degraded'; readonly text: string };

/** The traffic between a client and one topic. */
export type MapLink = {
  /** Unique on the map. */
  readonly id: string;
  readonly isWrite: boolean;
  readonly topic: string;
  /** The group of a read, if it has one. */
  readonly groupId?: string | undefined;
  /** The `acks` of a write, if it is known. */
  readonly acks?: number | undefined;
  readonly perSecond: number | null;
  /** The time since a producer's last write, or Infinity for an idle group. Absent for other readers. */
  readonly silentMs?: number;
  readonly figures: string;
  readonly problem: MapProblem | null;
};

type MapNode = {
  /** Unique across clients and topics. */
  readonly id: string;
  readonly name: string;
  readonly detail: string;
  /** For a client, a problem that its state does not mention. */
  readonly problem: MapProblem | null;
};

/** A topic that does not exist has no rate. The topics of finished drills count as internal. */
export type MapTopic = MapNode & { readonly rate: string | null; readonly isInternal: boolean };

export type MapClient = MapNode & {
  /** A service is a known program, or a producer and a group whose client ids match. */
  readonly kind: 'producer' | 'group' | 'service';
  readonly state: ClientState;
  /** Whether it waited or lost records in the latest failure, so that a short failover is visible after it has ended. */
  readonly wasAffected: boolean;
  readonly clientIds: readonly string[];
  readonly groupIds: readonly string[];
  /** The names under which results list its writes. */
  readonly writers: readonly string[];
  /** Absent if its process is unknown. */
  readonly service?: ServiceView;
  /** Set if Highwater runs the service. */
  readonly declared?: DeclaredService;
  /** Set for Highwater's own tools and for finished commands, which appear only if they were harmed or are searched for. */
  readonly isIncidental?: boolean;
  readonly links: readonly MapLink[];
};

export type ServiceGraph = { readonly topics: readonly MapTopic[]; readonly clients: readonly MapClient[] };

export const topicNodeId = (topic: string): string => `topic ${topic}`;

export const toPlainState = (text: string): ClientState => ({ tone: 'plain', word: text.toLowerCase(), text });

/** Returns the first of the most serious items, or null if none has a problem. */
export function findMostSerious<Item extends Pick<ClientState, 'tone'>>(items: readonly (Item | null)[]): Item | null {
  return items.find((each) => each?.tone === 'lost') ?? items.find((each) => each?.tone === 'degraded') ?? null;
}

export const findClientTone = ({ state, problem }: MapClient): ClientState['tone'] | null =>
  findMostSerious([state, problem])?.tone ?? null;

export const isAffected = (client: MapClient): boolean => client.wasAffected || findClientTone(client) !== null;

export function buildUnmeasuredRead(clientKey: string, topic: string, figures: string, groupId?: string): MapLink {
  return { id: `${topic} ${clientKey}`, isWrite: false, topic, groupId, perSecond: null, figures, problem: null };
}
