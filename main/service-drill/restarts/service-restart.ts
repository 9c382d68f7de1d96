// Takes one service through a deploy or a crash, and notes what it did. Whatever happens, it leaves no hold behind, and
// starts every instance again that it has stopped.

import type { LeftoverSession, Restart, ServiceEffect } from '../../contract/service-drill.ts';
import type { Wait } from '../../contract/waits.ts';
import { partitionName } from '../../core/ids.ts';
import { atLeast, between, none, sumIntervals, type Interval } from '../../core/interval.ts';
import { BrokerFaultSet } from '../../drills/program-under-test/faults/broker-fault-set.ts';
import { pause } from '../../runtime/pause.ts';
import { findLongestWait } from '../common/figures.ts';
import type { InstanceEnding, ServiceDrillEnvironment, ServiceHandle } from '../service-drill-environment.ts';
import type { ServiceExit } from '../inputs/judge-inputs.ts';
import { listLogRanges, readCommits } from '../inputs/read-logs.ts';
import type { WatchedService } from '../watched-service.ts';
import { aimKill } from './aim-kill.ts';
import { InstanceReturn, type Downtime } from './instance-return.ts';
import { endLeftoverSessions } from './leftover-sessions.ts';

const pollMs = 200;
/** The last requests of a process, such as its commit or its LeaveGroup, can arrive after its exit. */
const lastRequestsMs = 300;
/** The drill then waits for the service as after any failure. */
const returnMsMax = 90_000;
/** A restart comes without traffic if the service has been idle for this long. */
const idleMsMax = 15_000;
/** A connected instance that leaves records waiting for this long is held up by something. */
const longDelayMs = 15_000;
const countedRecordsMax = 100_000;

export class ServiceRestart {
  readonly service: WatchedService;
  readonly exits: ServiceExit[] = [];
  readonly #environment: ServiceDrillEnvironment;
  readonly #handle: ServiceHandle;
  readonly #signal: AbortSignal;
  readonly #sessions: LeftoverSession[] = [];
  readonly #pauses: Wait[] = [];
  readonly #repeats: Interval[] = [];
  #crashesBefore: number | null = null;
  #exitCount = 0;
  #wasMet = false;
  #wasKilled = false;
  #isPauseLong = false;
  #hasNotStarted = false;

  constructor(
    environment: ServiceDrillEnvironment,
    service: WatchedService,
    handle: ServiceHandle,
    signal: AbortSignal,
  ) {
    this.#environment = environment;
    this.service = service;
    this.#handle = handle;
    this.#signal = signal;
  }

  /** No broker fails, so nothing that was acknowledged is lost. Only a comparison can count repeated results. */
  get figures() {
    const { writtenTopics, groups } = this.service;
    return {
      lost: writtenTopics.size === 0 ? null : none,
      duplicated: writtenTopics.size === 0 ? null : atLeast(0),
      fetchedAgain: groups.size === 0 ? null : sumIntervals(this.#repeats),
      waitedMs: findLongestWait(this.#pauses.length > 0 ? this.#pauses : [atLeast(0)]),
      exitCount: this.#exitCount,
      hasLostCoordinator: false,
    };
  }

  get observations(): Pick<ServiceEffect, 'wasMet' | 'absence' | 'isPauseLong' | 'session' | 'killedAfterMs'> {
    const [session] = this.#sessions.toSorted((one, other) => other.timeoutMs - one.timeoutMs);
    return {
      wasMet: this.#wasMet,
      absence: this.#hasNotStarted ? 'ended' : null,
      ...(this.#isPauseLong && { isPauseLong: true }),
      ...(session && { session }),
      ...(this.#wasKilled && { killedAfterMs: this.#handle.definition.stopTimeoutMs }),
    };
  }

  async run({ kind, aim }: Restart): Promise<void> {
    const instances = kind === 'deploy' ? this.#handle.runningInstances : this.#chooseVictim();
    let isMet = instances.length > 0;
    for (const instance of instances) {
      isMet = !this.#signal.aborted && (await this.#replace(instance, kind === 'deploy' ? 'stop' : 'kill', aim));
      if (!isMet) break;
    }
    this.#wasMet = isMet;
  }

  /** Call this at the end of the trial. */
  conclude(): void {
    const { crashes } = this.#handle.view;
    this.#exitCount = Math.max(0, crashes - (this.#crashesBefore ?? crashes));
  }

  get #nowMs(): number {
    return this.#environment.clock.monotonicMs();
  }

  /** A crash hits the instance that has read most recently, because another may have no partition with traffic. */
  #chooseVictim(): number[] {
    const { name, groups } = this.service;
    const { instances } = this.#environment.services;
    const findLastReadMs = (instance: number): number => {
      const times = [...groups.values()].flatMap(({ view, reads }) =>
        view.partitions
          .filter(({ memberId }) => memberId !== null && instances.findMember(name, instance, memberId) !== null)
          .map(({ topic, partition }) => reads.lastMsIn(partitionName(topic, partition))),
      );
      return Math.max(0, ...times);
    };
    return this.#handle.runningInstances
      .toSorted((one, other) => findLastReadMs(other) - findLastReadMs(one))
      .slice(0, 1);
  }

  /** Returns true if the instance was stopped while the service had traffic, and works again. */
  async #replace(instance: number, how: 'stop' | 'kill', aim: Restart['aim']): Promise<boolean> {
    const [environment, service, handle, signal] = [this.#environment, this.service, this.#handle, this.#signal];
    const { services, view, clock } = environment;
    if (service.lastActiveMs < this.#nowMs - idleMsMax) return false;
    const progress = new InstanceReturn(services.instances, service, instance, handle.runningInstances.length > 1);
    const holds = new BrokerFaultSet({ world: { view, control: services.faults } });
    let downtime: Downtime | undefined;
    try {
      if (how === 'kill' && !(await aimKill({ environment, service, instance, holds, signal }, aim))) return false;
      const askedMs = this.#nowMs;
      const whileDown = async (ending: InstanceEnding): Promise<void> => {
        const [exitedMs, wallMs] = [this.#nowMs, clock.wallMs()];
        this.#wasKilled ||= how === 'stop' && ending === 'killed';
        await holds.end('drop');
        await pause(clock, lastRequestsMs);
        this.#sessions.push(...(await endLeftoverSessions(environment, service, instance)));
        await this.#noteCommits(progress, wallMs);
        downtime = { askedMs, exitedMs, startedMs: this.#nowMs };
      };
      await handle.replace(instance, how, whileDown);
      if (downtime === undefined && holds.caught !== null) await whileDown('stopped');
    } finally {
      await holds.end('deliver');
    }
    this.#crashesBefore ??= handle.view.crashes;
    return downtime !== undefined && this.#awaitReturn(instance, progress, downtime);
  }

  async #noteCommits({ partitions }: InstanceReturn, wallMs: number): Promise<void> {
    if (partitions.length === 0) return;
    const { client, countReadable } = this.#environment;
    const topics = [...new Set(partitions.map(({ topic }) => topic))];
    await client.refresh(topics);
    const commits = await readCommits(client, [...this.service.groups.keys()]);
    this.exits.push({ wallMs, commits });
    for (const log of await listLogRanges(client, topics)) {
      const own = partitions.find(({ topic, partition }) => topic === log.topic && partition === log.partition);
      if (own === undefined) continue;
      const committed = commits.get(partitionName(log.topic, log.partition));
      const from = Math.min(log.until, Math.max(log.from, committed ?? 0));
      const until = committed === undefined ? from : Math.min(log.until, own.fetchedOffset ?? from);
      this.#repeats.push(between(await countReadable({ ...log, from, until }, countedRecordsMax), log.until - from));
    }
  }

  async #awaitReturn(instance: number, progress: InstanceReturn, downtime: Downtime): Promise<boolean> {
    const handle = this.#handle;
    let isBack = false;
    while (!isBack && !this.#signal.aborted && this.#nowMs < downtime.startedMs + returnMsMax) {
      this.#hasNotStarted = !handle.runningInstances.includes(instance) && handle.view.restartWallMs === null;
      if (this.#hasNotStarted) break;
      isBack = progress.observe(downtime, this.#nowMs);
      if (!isBack) await pause(this.#environment.clock, pollMs);
    }
    this.#pauses.push(progress.measurePause(downtime));
    this.#isPauseLong ||= isBack && progress.delayMs >= longDelayMs;
    return isBack;
  }
}
