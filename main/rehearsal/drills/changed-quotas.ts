// The quotas that a run has changed, with what they were. Faults end with the processes, but a quota is part of the cluster's
// metadata: it is noted in a file first, so that the start after a killed app can set it back.

import * as v from 'valibot';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { quotaOf, setQuota } from './drill-admin.ts';
import { NoteFile, type NotePlace } from './note-file.ts';

/** Bytes a second; null: no limit of its own. */
const quotaSchema = v.nullable(v.number());
const changeSchema = v.object({ clientId: v.string(), before: quotaSchema, given: v.array(quotaSchema) });

type Change = v.InferOutput<typeof changeSchema>;

export class ChangedQuotas {
  readonly #changes: NoteFile<Change>;

  /** `place` null: the cluster ends with the run. */
  constructor(place: NotePlace | null = null) {
    this.#changes = new NoteFile(place, 'changed-quotas.json', changeSchema);
  }

  get isEmpty(): boolean {
    return this.#changes.all.length === 0;
  }

  /** Before the quota is set. */
  async note(client: ClusterClient, clientId: string, bytesPerSecond: number | null): Promise<void> {
    const now = await quotaOf(client, clientId);
    const { before, given } = this.#changes.all.find((each) => each.clientId === clientId) ?? {
      before: now,
      given: [],
    };
    this.#changes.write([...this.#without(clientId), { clientId, before, given: [...given, bytesPerSecond] }]);
  }

  /** At the end of the run. */
  takeBack(client: ClusterClient): Promise<void> {
    return this.#takeBack(client, () => Promise.resolve(true));
  }

  /** Of a run that never ended. A quota that somebody has changed since stays as it is. */
  takeBackLeft(client: ClusterClient): Promise<void> {
    return this.#takeBack(client, async ({ clientId, given }) => given.includes(await quotaOf(client, clientId)));
  }

  async #takeBack(client: ClusterClient, isDue: (change: Change) => Promise<boolean>): Promise<void> {
    for (const change of this.#changes.all) {
      if (await isDue(change)) await setQuota(client, change.clientId, change.before);
      this.#changes.write(this.#without(change.clientId));
    }
  }

  #without(clientId: string): Change[] {
    return this.#changes.all.filter((each) => each.clientId !== clientId);
  }
}
