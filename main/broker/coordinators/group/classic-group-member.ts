// A member of a classic group: the data from its JoinGroup request, its assignment, and its pending responses.

import type { JoinGroupResponse } from '../../../wire/protocol/messages/join-group.ts';
import type { SyncGroupResponse } from '../../../wire/protocol/messages/sync-group.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';

export type JoinGroupResponseCallback = (response: Encodable<JoinGroupResponse>) => void;
export type SyncGroupResponseCallback = (response: Encodable<SyncGroupResponse>) => void;

/** An assignment strategy that the member supports, with its subscription encoded for that strategy. */
export type MemberProtocol = { readonly name: string; readonly metadata: Buffer };

export type ClassicMemberInfo = {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  /** The client's address in Kafka's format, such as `/127.0.0.1`. */
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  readonly protocolType: string;
  readonly protocols: readonly MemberProtocol[];
};

export const noAssignment = Buffer.alloc(0);

export class ClassicGroupMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly protocolType: string;
  rebalanceTimeoutMs: number;
  sessionTimeoutMs: number;
  /** The protocols that the member supports, in order of preference. */
  protocols: readonly MemberProtocol[];
  assignment: Buffer = noAssignment;
  /** True while a newly added member waits for its first JoinGroup response. */
  isNew = false;
  /**
   * The callback of the member's pending JoinGroup, or null. Only ClassicGroup may set this field, because ClassicGroup
   * counts the members that are waiting for a JoinGroup response.
   */
  joinReply: JoinGroupResponseCallback | null = null;
  syncReply: SyncGroupResponseCallback | null = null;

  constructor(info: ClassicMemberInfo) {
    this.memberId = info.memberId;
    this.groupInstanceId = info.groupInstanceId;
    this.clientId = info.clientId;
    this.clientHost = info.clientHost;
    this.protocolType = info.protocolType;
    this.rebalanceTimeoutMs = info.rebalanceTimeoutMs;
    this.sessionTimeoutMs = info.sessionTimeoutMs;
    this.protocols = info.protocols;
  }

  get isStatic(): boolean {
    return this.groupInstanceId !== null;
  }

  get isAwaitingJoin(): boolean {
    return this.joinReply !== null;
  }

  get isAwaitingSync(): boolean {
    return this.syncReply !== null;
  }

  /**
   * Whether the member's session is exempt from expiry. An existing member is exempt while it waits for a JoinGroup or
   * SyncGroup response, because it cannot send heartbeats during that time. A member's first JoinGroup is not exempt,
   * so that it can time out.
   */
  get isExemptFromExpiry(): boolean {
    return !this.isNew && (this.isAwaitingJoin || this.isAwaitingSync);
  }

  /** Returns the member's subscription for a protocol, or null if it does not support that protocol. */
  metadata(protocolName: string): Buffer | null {
    return this.protocols.find(({ name }) => name === protocolName)?.metadata ?? null;
  }

  /** Returns the member's most preferred protocol among the candidates. */
  vote(candidates: ReadonlySet<string>): string | null {
    return this.protocols.find(({ name }) => candidates.has(name))?.name ?? null;
  }

  matches(protocols: readonly MemberProtocol[]): boolean {
    return (
      protocols.length === this.protocols.length &&
      protocols.every(({ name, metadata }, index) => {
        const mine = this.protocols[index];
        return mine !== undefined && mine.name === name && mine.metadata.equals(metadata);
      })
    );
  }
}

/**
 * Copies the protocols out of a JoinGroup request. Their metadata buffers are views into the request frame, so keeping
 * them would keep the whole frame in memory.
 */
export function copyProtocols(protocols: readonly { name: string; metadata: Buffer }[]): MemberProtocol[] {
  // If a protocol name appears twice, only its first entry counts.
  const byName = new Map<string, MemberProtocol>();
  for (const { name, metadata } of protocols) {
    if (!byName.has(name)) byName.set(name, { name, metadata: Buffer.from(metadata) });
  }
  return [...byName.values()];
}
