// The registry over its log: decisions are made one after another, each on what the one before it wrote, and answered once
// that is written.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { SchemaLog, type LoggedRecord } from './log/schema-log.ts';
import { RegistryError } from '../registry-error.ts';
import { Registry } from './operations/registry.ts';
import type { Decision } from './operations/settings.ts';
import { readRecord, writeRecord } from './state/records.ts';
import { RegistryState } from './state/registry-state.ts';

/** A request is answered by then; what it asked for may still be written. */
const answerWithinMs = 15_000;

export class LoggedRegistry {
  readonly registry: Registry;
  readonly #clock: Clock;
  readonly #log: SchemaLog;
  #last: Promise<unknown> = Promise.resolve();

  constructor(client: ClusterClient, clock: Clock) {
    const state = new RegistryState();
    this.registry = new Registry(state);
    this.#clock = clock;
    this.#log = new SchemaLog(client, clock, {
      reset: () => state.clear(),
      apply: (records) => applyAll(state, records),
    });
  }

  /** Resolves when everything that the topic holds is known. Throws ClusterError when the cluster can't hold the topic. */
  open(): Promise<void> {
    return this.#log.open();
  }

  /** Throws RegistryError: what was decided against, or a cluster that did not confirm it in time. */
  write<Answer>(decide: () => Decision<Answer>): Promise<Answer> {
    let isLate = false;
    const written = this.#last.then(async () => {
      // Whoever asked was told that it failed: it must not happen much later.
      if (isLate) return null;
      const { records, answer } = decide();
      if (records.length > 0) await this.#log.append(records.map(writeRecord));
      return { answer };
    });
    this.#last = written.catch(() => undefined);
    return new Promise((resolve, reject) => {
      const timer = this.#clock.at(this.#clock.monotonicMs() + answerWithinMs, () => {
        isLate = true;
        const message = 'the cluster did not confirm the change in time. It may still be written: ask again';
        reject(new RegistryError('storeTimedOut', message));
      });
      written.then((done) => done !== null && resolve(done.answer), reject).finally(() => timer.cancel());
    });
  }

  /** Resolves when nothing is being written any more. */
  async close(): Promise<void> {
    this.#log.close();
    await this.#last;
  }
}

function applyAll(state: RegistryState, records: readonly LoggedRecord[]): void {
  for (const { timestamp, ...text } of records) {
    const record = readRecord(text);
    if (record !== null) state.apply(record, timestamp);
  }
}
