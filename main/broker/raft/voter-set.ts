// An immutable set of voters, defined by the configuration at kraft.version 0 and by the latest voters record from
// version 1 on (KIP-853). No I/O.
//
// From version 1 on, a voter is identified by its node id and its directory id. A node that returns with a new disk has
// lost its votes and its acknowledged records. That node must count as a different replica. Otherwise it could vote
// twice in an epoch, or help elect a leader that lacks committed records.

import { assert } from '../../core/assert.ts';
import { toBrokerId } from '../../core/ids.ts';
import type { VotersRecord } from '../../wire/protocol/messages/control-records.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { Voter } from './contract.ts';

/**
 * Identifies a replica by its node id and directory id. The directory id is null if unknown, as in old request
 * versions.
 */
export type ReplicaKey = { readonly id: number; readonly directoryId: string | null };

export class VoterSet {
  readonly voters: readonly Voter[];
  readonly #byId: ReadonlyMap<number, Voter>;

  constructor(voters: readonly Voter[]) {
    this.voters = [...voters].sort((a, b) => a.id - b.id);
    this.#byId = new Map(this.voters.map((voter) => [voter.id, voter]));
    assert(this.#byId.size === voters.length, 'a voter id appears twice in the voter set');
  }

  get ids(): readonly number[] {
    return this.voters.map((voter) => voter.id);
  }

  has(id: number): boolean {
    return this.#byId.has(id);
  }

  get(id: number): Voter | null {
    return this.#byId.get(id) ?? null;
  }

  /** Matches by id and directory id, or by id alone if the set has no directory id for that voter. */
  isVoter({ id, directoryId }: ReplicaKey): boolean {
    const voter = this.#byId.get(id);
    if (voter === undefined) return false;
    return isUnknown(voter.directoryId) || voter.directoryId === directoryId;
  }

  /** Returns the set with the voter added, or null if its id is already in use. */
  withVoter(voter: Voter): VoterSet | null {
    return this.has(voter.id) ? null : new VoterSet([...this.voters, voter]);
  }

  /** Returns the set without the voter. Returns null if the voter is not in the set or is its only member. */
  withoutVoter({ id, directoryId }: ReplicaKey): VoterSet | null {
    const voter = this.#byId.get(id);
    if (voter === undefined || (voter.directoryId ?? null) !== directoryId || this.voters.length === 1) return null;
    return new VoterSet(this.voters.filter((other) => other.id !== id));
  }

  /** Returns the set with the voter's entry replaced, or null if the replica is not a voter in this set. */
  withUpdatedVoter(voter: Voter): VoterSet | null {
    const { id, directoryId = null } = voter;
    if (!this.isVoter({ id, directoryId })) return null;
    return new VoterSet(this.voters.map((other) => (other.id === id ? voter : other)));
  }

  /**
   * Like `withUpdatedVoter`, but matches by node id alone. Used at kraft.version 0, where the configured voters have no
   * directory ids.
   */
  withUpdatedVoterOfId(voter: Voter): VoterSet | null {
    if (!this.has(voter.id)) return null;
    return new VoterSet(this.voters.map((other) => (other.id === voter.id ? voter : other)));
  }

  /** Formats the voter keys as Kafka does in error messages. */
  keysText(): string {
    return `[${this.voters.map(({ id, directoryId }) => replicaKeyText({ id, directoryId: directoryId ?? null })).join(', ')}]`;
  }
}

function isUnknown(directoryId: string | null | undefined): boolean {
  return directoryId === undefined || directoryId === null || directoryId === zeroUuid;
}

/** Builds a key from wire fields, where the zero UUID means that the directory id is unknown. */
export function toReplicaKey(id: number, directoryId: string): ReplicaKey {
  return { id, directoryId: isUnknown(directoryId) ? null : directoryId };
}

export function replicaKeyText({ id, directoryId }: ReplicaKey): string {
  return `ReplicaKey(id=${id}, directoryId=${directoryId ?? '<undefined>'})`;
}

/** Whether two entries have the same id, directory id, endpoints and kraft.version range. */
export function isSameVoter(a: Voter, b: Voter): boolean {
  const endpointsText = ({ endpoints = [] }: Voter): string =>
    endpoints
      .map(({ name, host, port }) => `${name}://${host}:${port}`)
      .sort()
      .join();
  return (
    a.id === b.id &&
    a.directoryId === b.directoryId &&
    endpointsText(a) === endpointsText(b) &&
    a.kraftVersions?.min === b.kraftVersions?.min &&
    a.kraftVersions?.max === b.kraftVersions?.max
  );
}

export function toVotersRecord(voters: VoterSet): VotersRecord {
  return {
    version: 0,
    voters: voters.voters.map(({ id, directoryId = zeroUuid, endpoints = [], kraftVersions }) => ({
      voterId: id,
      voterDirectoryId: directoryId,
      endpoints: endpoints.map(({ name, host, port }) => ({ name, host, port })),
      kRaftVersionFeature: {
        minSupportedVersion: kraftVersions?.min ?? 0,
        maxSupportedVersion: kraftVersions?.max ?? 0,
      },
    })),
  };
}

/**
 * Builds a voter set from a record. Each voter's address is its `listenerName` endpoint, or else its first endpoint.
 */
export function voterSetFromRecord(record: VotersRecord, listenerName: string): VoterSet {
  return new VoterSet(
    record.voters.map(({ voterId, voterDirectoryId, endpoints, kRaftVersionFeature }) => {
      const endpoint = endpoints.find(({ name }) => name === listenerName) ?? endpoints[0];
      const { minSupportedVersion: min, maxSupportedVersion: max } = kRaftVersionFeature;
      return {
        id: toBrokerId(voterId),
        host: endpoint?.host ?? '',
        port: endpoint?.port ?? 0,
        directoryId: voterDirectoryId,
        endpoints,
        kraftVersions: { min, max },
      };
    }),
  );
}

/**
 * Parses `controller.quorum.voters`, such as `1@localhost:9093,2@localhost:9094`. Throws an Error that quotes the
 * invalid entry.
 */
export function parseQuorumVoters(text: string, toVoter: (id: number, host: string, port: number) => Voter): Voter[] {
  const parts = text.split(',').map((part) => part.trim());
  return parts
    .filter((part) => part !== '')
    .map((part) => {
      const match = /^(\d+)@(\[[^\]]+\]|[^:]+):(\d+)$/.exec(part);
      if (match === null) throw new Error(`controller.quorum.voters: "${part}" is not of the form id@host:port`);
      const [, id = '', host = '', port = ''] = match;
      return toVoter(Number(id), host.replace(/^\[|\]$/g, ''), Number(port));
    });
}
