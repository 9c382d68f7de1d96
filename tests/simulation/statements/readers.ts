// A simulated consumer, alone in its group, that records when it received records.

import { resolveConsumerSettings } from '../../../main/clients/consumer-settings.ts';
import { GroupMember } from '../../../main/clients/group-member.ts';
import type { Runtime } from '../../../main/runtime/runtime.ts';
import type { NodeEndpoint } from '../../../main/wire/net/node-connections.ts';
import type { ReaderPlan } from './scenario.ts';
import type { Progress } from './writers.ts';

const ignore = (): void => undefined;

export class Reader {
  readonly plan: ReaderPlan;
  readonly reads: Progress[] = [];
  /** When the application began to close the consumer. */
  closingMs = Infinity;
  readonly #runtime: Runtime;
  readonly #member: GroupMember;

  constructor(plan: ReaderPlan, runtime: Runtime, bootstrap: readonly NodeEndpoint[]) {
    const { groupId, protocol } = plan;
    this.plan = plan;
    this.#runtime = runtime;
    this.#member = new GroupMember({
      runtime,
      random: runtime.random,
      bootstrap,
      groupId,
      topic: 'orders',
      name: `${groupId}-1`,
      plan: {
        name: groupId,
        topic: 'orders',
        members: 1,
        protocol,
        assignor: 'range',
        settings: resolveConsumerSettings('laptop', {}),
        workPerRecordMs: 0,
        isolation: 'read_uncommitted',
        offsetReset: 'earliest',
        worksInBackground: false,
        deadLetters: null,
      },
      history: [],
      read: (partition, offsets) => {
        if (offsets.length > 0) this.reads.push({ partition, atMs: runtime.clock.monotonicMs() });
      },
      workPerRecordMs: () => 0,
      firstUnhandled: () => null,
      deadLetterTopic: () => null,
      addMark: ignore,
      owns: ignore,
      sought: ignore,
      fetched: ignore,
      sawBounds: ignore,
      observed: ignore,
      awaitsFetch: ignore,
      wasServed: ignore,
      waitedForCoordinator: ignore,
      working: ignore,
      died: ignore,
    });
    this.#member.start();
  }

  async end(): Promise<void> {
    this.closingMs = this.#runtime.clock.monotonicMs();
    await this.#member.stop();
  }
}
