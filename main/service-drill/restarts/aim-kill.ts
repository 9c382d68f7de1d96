// Holds the requests of one instance until the moment at which a kill shows the most. A kill at a random time finds little.

import type { KillAim } from '../../contract/service-drill.ts';
import { holdMsMax } from '../broker-trial.ts';
import type { HistoryRecorder } from '../history-recorder.ts';
import { listLogRanges, nameRange } from '../inputs/read-logs.ts';
import { viewLagMs } from '../promises/comes-back.ts';
import type { Offsets } from '../promises/history.ts';
import { idleMs } from '../promises/other-promises.ts';
import { measureCommitIntervalMs } from '../promises/progress.ts';
import type { ServiceDrillEnvironment } from '../service-drill-environment.ts';
import type { WatchedService } from '../watched-service.ts';
import { RequestHolds } from './request-holds.ts';

type Shot = {
  readonly environment: ServiceDrillEnvironment;
  readonly recorder: HistoryRecorder;
  readonly service: WatchedService;
  readonly instance: number;
  /** Whether the results of the service repeat the ids of its inputs. */
  readonly hasIds: boolean;
  readonly signal: AbortSignal;
};

/** Kafka's default, which applies to a service that has not been seen to commit. */
const defaultCommitIntervalMs = 5000;
/** Rare traffic makes the commits look rarer than they are. */
const commitIntervalMsMax = 40_000;
/** A service without a request for this long, beyond its commit interval, has too little traffic. */
const requestWaitMs = 20_000;

function listCommitApis({ groups, transactionPartitions }: WatchedService): string[] {
  const ofGroups = [...groups.values()].flatMap(({ protocolType, partitions }) => {
    if (protocolType === 'share') return 'ShareAcknowledge';
    return partitions.some(({ committedOffset }) => committedOffset !== null) ? 'OffsetCommit' : [];
  });
  return [...new Set(ofGroups), ...(ofGroups.length > 0 && transactionPartitions.length > 0 ? ['EndTxn'] : [])];
}

export class KillAimer {
  readonly #shot: Shot;
  readonly #holds: RequestHolds;
  readonly #commitIntervalMs: number;
  #hold: { readonly startMs: number; writeMs: number | null; readonly from: Offsets | null } | null = null;
  /** Whether a request was held. */
  hasCaught = false;

  constructor(shot: Shot) {
    const { environment, recorder, service, instance } = shot;
    this.#shot = shot;
    this.#holds = new RequestHolds(environment, service.name, [instance]);
    const measuredMs = measureCommitIntervalMs(recorder.describe(service)) ?? defaultCommitIntervalMs;
    this.#commitIntervalMs = service.readTopics.size === 0 ? 0 : Math.min(commitIntervalMsMax, measuredMs);
  }

  /** Resolves at the moment for the kill. Returns false if that moment never came. The caller must end the holds. */
  async aim(aim: KillAim | undefined): Promise<boolean> {
    if (aim === 'writes') {
      await this.#holdWrites();
      return !this.#shot.signal.aborted;
    }
    const apis = listCommitApis(this.#shot.service);
    await Promise.all(apis.map((api) => this.#holds.hold(api, aim === 'commit' ? 'answer' : 'request')));
    return apis.length === 0 || ((await this.#awaitCatch()) && !this.#shot.signal.aborted);
  }

  end(messages: 'deliver' | 'drop'): Promise<void> {
    return this.#holds.end(messages);
  }

  /** Call this after the kill, once the last commits of the instance have been recorded. */
  async recordHold(partitions: readonly string[]): Promise<void> {
    if (this.#hold === null) return;
    const { recorder, service } = this.#shot;
    const { from, ...times } = this.#hold;
    const endMs = recorder.nowMs;
    const written = from && { from, until: await this.#readWrittenEnds() };
    recorder.addHold(service, { ...times, partitions, endMs, ...(written && { written }) });
  }

  get #isOver(): boolean {
    const { environment, service, instance, signal } = this.#shot;
    return signal.aborted || !environment.services.instances.hasConnected(service.name, instance);
  }

  async #awaitCatch(): Promise<boolean> {
    const { environment, recorder } = this.#shot;
    const deadlineMs = recorder.nowMs + this.#commitIntervalMs + requestWaitMs;
    await this.#holds.untilCaught(environment.clock, () => this.#isOver || recorder.nowMs >= deadlineMs);
    return (this.hasCaught = this.#holds.caught !== null);
  }

  /**
   * A reader first gets no input for a moment, so that it is idle when the hold begins. Otherwise the write of an earlier
   * input could block it before it shows the order of its commits.
   *
   * A writer without a check has its responses held instead. Its records are then stored but not acknowledged, so the log shows
   * whether it sends them again.
   */
  async #holdWrites(): Promise<void> {
    const { environment, recorder, service, instance, hasIds } = this.#shot;
    const isReader = service.readTopics.size > 0;
    const holdsResponses = !isReader && !recorder.describe(service).hasCheck;
    const fetches = new RequestHolds(environment, service.name, [instance]);
    try {
      const idleSinceMs = recorder.nowMs + 2 * idleMs;
      if (isReader) await fetches.hold('Fetch', 'request');
      await fetches.keep(() => !isReader || this.#isOver || recorder.nowMs >= idleSinceMs);
      const from = holdsResponses ? await this.#readWrittenEnds() : null;
      await this.#holds.hold('Produce', holdsResponses ? 'answer' : 'request');
      this.#hold = { startMs: recorder.nowMs, writeMs: null, from };
    } finally {
      await fetches.end('deliver');
    }
    if (!(await this.#awaitCatch())) return;
    this.#hold.writeMs = recorder.nowMs;
    // The views show an interval only roughly, and a timer can be late.
    const beyondCommitMs = 1.2 * this.#commitIntervalMs + viewLagMs;
    // Without ids, only this hold can show sends that expire in a failure of brokers, so it lasts as long.
    const endMs = recorder.nowMs + Math.max(beyondCommitMs, isReader && !hasIds ? holdMsMax + viewLagMs : 0);
    await this.#holds.keep(() => this.#isOver || recorder.nowMs >= endMs);
  }

  async #readWrittenEnds(): Promise<Offsets> {
    const { client } = this.#shot.environment;
    const topics = [...this.#shot.service.writtenTopics];
    await client.refresh(topics);
    return Object.fromEntries((await listLogRanges(client, topics)).map((log) => [nameRange(log), log.until]));
  }
}
