// A broker that hands over its replicas gets no new ones: all its log directories are cordoned (KIP-1066). When it stays,
// the setting is again what its user had made of it. That is noted on disk, for a crash on the way.

import { describeConfigsApi } from '../../../wire/protocol/messages/describe-configs.ts';
import { incrementalAlterConfigsApi } from '../../../wire/protocol/messages/incremental-alter-configs.ts';
import { alterBrokerConfig, findBroker } from '../../admin/alter-broker-config.ts';
import { configView, resourceType } from '../../admin/config-views.ts';
import type { ClusterClient } from '../../client/cluster-client.ts';
import { pollUntil } from '../../client/until-seen.ts';
import { requireOk } from '../../cluster-error.ts';
import type { Clock } from '../../../runtime/runtime.ts';

/** By broker: the setting as it was; null: not set. */
export type CordonRecord = Readonly<Record<string, string | null>>;

export type CordonStore = {
  read(): CordonRecord;
  write(record: CordonRecord): void;
};

const setting = 'cordoned.log.dirs';
const all = '*';
const deleteOperation = 1;

export class LeavingCordon {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #memory: CordonStore;

  constructor(client: ClusterClient, clock: Clock, memory: CordonStore) {
    this.#client = client;
    this.#clock = clock;
    this.#memory = memory;
  }

  /** Those that were not lifted: brokers that did not run, or an app that was killed. */
  get brokerIds(): readonly number[] {
    return Object.keys(this.#memory.read()).map(Number);
  }

  /** Throws ClusterError. */
  async set(brokerId: number): Promise<void> {
    const record = this.#memory.read();
    if (record[brokerId] === undefined) {
      const before = (await this.#ownSettings(brokerId)).get(setting) ?? null;
      this.#memory.write({ ...record, [brokerId]: before });
    }
    await alterBrokerConfig(this.#client, brokerId, { name: setting, value: all });
    await pollUntil(this.#clock, async () => (await this.#ownSettings(brokerId)).get(setting) === all);
  }

  /** Of a broker that stays. Whoever has changed the setting meanwhile keeps their value. Throws ClusterError. */
  async lift(brokerId: number): Promise<void> {
    const before = this.#memory.read()[brokerId];
    if (before === undefined) return;
    const isOurs = (await this.#ownSettings(brokerId)).get(setting) === all;
    if (isOurs && before !== all) await alterBrokerConfig(this.#client, brokerId, { name: setting, value: before });
    this.forget(brokerId);
  }

  /** The broker is gone. */
  forget(brokerId: number): void {
    const { [brokerId]: _, ...others } = this.#memory.read();
    this.#memory.write(others);
  }

  /** Settings outlive their broker in the metadata: a new one of the same id begins without them. Throws ClusterError. */
  async clearInherited(brokerId: number): Promise<void> {
    const names = [...(await this.#ownSettings(brokerId)).keys()];
    if (names.length === 0) return;
    const configs = names.map((name) => ({ name, value: null, configOperation: deleteOperation }));
    const resources = [{ resourceType: resourceType.broker, resourceName: String(brokerId), configs }];
    const answer = await this.#client.send(brokerId, incrementalAlterConfigsApi, { resources, validateOnly: false });
    for (const { errorCode, errorMessage } of answer.responses) requireOk(errorCode, errorMessage);
  }

  /** What was set on this very broker while it ran. */
  async #ownSettings(brokerId: number): Promise<ReadonlyMap<string, string | null>> {
    await findBroker(this.#client, brokerId);
    const resources = [{ resourceType: resourceType.broker, resourceName: String(brokerId), configurationKeys: null }];
    const answer = await this.#client.send(brokerId, describeConfigsApi, { resources, includeSynonyms: true });
    const result = answer.results[0];
    requireOk(result?.errorCode, result?.errorMessage ?? null);
    const own = (result?.configs ?? []).map(configView).filter(({ source }) => source === 'broker');
    return new Map(own.map(({ name, value }) => [name, value]));
  }
}
