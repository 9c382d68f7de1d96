// Records the offsets that consumers fetch and commit on the simulated network. It shares no code with their recording.

import { readResponseHeader } from '../../../../main/wire/protocol/headers.ts';
import { endTxnApi } from '../../../../main/wire/protocol/messages/end-txn.ts';
import { fetchApi } from '../../../../main/wire/protocol/messages/fetch.ts';
import { offsetCommitApi } from '../../../../main/wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../../../main/wire/protocol/messages/offset-fetch.ts';
import { txnOffsetCommitApi } from '../../../../main/wire/protocol/messages/txn-offset-commit.ts';
import type { WireReader } from '../../../../main/wire/protocol/wire-reader.ts';

export type SeenOffset = {
  readonly kind: 'requested' | 'received' | 'committed';
  readonly client: string;
  readonly group: string;
  readonly partition: number;
  readonly offset: number;
  /** The offset from which the received records were requested. */
  readonly from?: number;
  readonly atMs: number;
};

type Commit = { readonly partitionIndex: number; readonly committedOffset: number };

export class OffsetWitness {
  readonly seen: SeenOffset[] = [];
  readonly #clock: { readonly nowMs: number };
  readonly #transactions = new Map<string, readonly Commit[]>();

  constructor(clock: { readonly nowMs: number }) {
    this.#clock = clock;
  }

  /** Returns the handler of the response, if the response matters. */
  onRequest(
    apiKey: number,
    version: number,
    client: string,
    request: WireReader,
  ): ((response: WireReader) => void) | null {
    const ownGroup = client.replace(/-\d+$/, '');
    const add = (seen: Omit<SeenOffset, 'client' | 'group' | 'atMs'>, group = ownGroup): void =>
      void this.seen.push({ ...seen, client, group, atMs: this.#clock.nowMs });
    const commit = (commits: readonly Commit[] = [], group = ownGroup): void => {
      for (const each of commits)
        add({ kind: 'committed', partition: each.partitionIndex, offset: each.committedOffset }, group);
    };
    if (apiKey === offsetCommitApi.key) {
      const { groupId, topics } = offsetCommitApi.request.decode(request, version);
      return (response) => {
        readResponseHeader(response, offsetCommitApi, version);
        const results = offsetCommitApi.response.decode(response, version).topics[0]?.partitions ?? [];
        if (results.every(({ errorCode }) => errorCode === 0)) commit(topics[0]?.partitions, groupId);
      };
    }
    if (ownGroup === client) return null;
    if (apiKey === txnOffsetCommitApi.key)
      this.#transactions.set(client, txnOffsetCommitApi.request.decode(request, version).topics[0]?.partitions ?? []);
    if (apiKey === endTxnApi.key) {
      return (response) => {
        readResponseHeader(response, endTxnApi, version);
        if (endTxnApi.response.decode(response, version).errorCode === 0) commit(this.#transactions.get(client));
      };
    }
    if (apiKey === offsetFetchApi.key) {
      return (response) => {
        readResponseHeader(response, offsetFetchApi, version);
        const [group] = offsetFetchApi.response.decode(response, version).groups;
        commit(group?.topics[0]?.partitions.filter(({ errorCode }) => errorCode === 0));
      };
    }
    if (apiKey !== fetchApi.key) return null;
    const requested = fetchApi.request.decode(request, version).topics[0]?.partitions ?? [];
    for (const { partition, fetchOffset } of requested) add({ kind: 'requested', partition, offset: fetchOffset });
    return (response) => {
      readResponseHeader(response, fetchApi, version);
      for (const { partitionIndex: partition, records } of fetchApi.response.decode(response, version).responses[0]
        ?.partitions ?? []) {
        const from = requested.find((each) => each.partition === partition)?.fetchOffset ?? 0;
        add({ kind: 'received', partition, from, offset: findEndOffset(Buffer.from(records ?? [])) ?? from });
      }
    };
  }
}

/** Reads the base offset and the last offset delta of the last complete batch. */
function findEndOffset(bytes: Buffer): number | null {
  let endOffset: number | null = null;
  for (let start = 0; start + 61 <= bytes.length;) {
    const end = start + 12 + bytes.readInt32BE(start + 8);
    if (end <= bytes.length) endOffset = Number(bytes.readBigInt64BE(start)) + bytes.readInt32BE(start + 23) + 1;
    start = end;
  }
  return endOffset;
}
