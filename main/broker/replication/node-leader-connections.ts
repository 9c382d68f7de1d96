// Implements LeaderConnections over the network. ListOffsets uses separate connections, so that it never waits behind a
// long poll.

import type { BrokerId } from '../../core/ids.ts';
import type { NodeConnections } from '../../wire/net/node-connections.ts';
import { fetchApi, type FetchRequest, type FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import {
  listOffsetsApi,
  type ListOffsetsRequest,
  type ListOffsetsResponse,
} from '../../wire/protocol/messages/list-offsets.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { LeaderConnections } from './contract.ts';

export class NetworkLeaderConnections implements LeaderConnections {
  private readonly fetchConnections: NodeConnections;
  private readonly offsetLookups: NodeConnections;
  private readonly timeoutMs: number;

  /** `timeoutMs` is `replica.socket.timeout.ms`, which must be at least `replica.fetch.wait.max.ms`. */
  constructor(polls: NodeConnections, offsetLookups: NodeConnections, timeoutMs: number) {
    this.fetchConnections = polls;
    this.offsetLookups = offsetLookups;
    this.timeoutMs = timeoutMs;
  }

  fetch(leader: BrokerId, request: Encodable<FetchRequest>): Promise<FetchResponse> {
    return this.fetchConnections.send(leader, fetchApi, request, { timeoutMs: this.timeoutMs });
  }

  listOffsets(leader: BrokerId, request: Encodable<ListOffsetsRequest>): Promise<ListOffsetsResponse> {
    return this.offsetLookups.send(leader, listOffsetsApi, request, { timeoutMs: this.timeoutMs });
  }
}
