// Takes one service through a deploy or a crash, and notes what it did. Whatever happens, it leaves no hold behind, and
// starts every instance again that it has stopped.

import { isCleanStop } from '../../contract/declared-services.ts';
import type { LeftoverSession, Restart, ServiceEffect } from '../../contract/service-drill.ts';
import type { Wait } from '../../contract/waits.ts';
import { partitionName } from '../../core/ids.ts';
import { atLeast, none } from '../../core/interval.ts';
import { pause } from '../../runtime/pause.ts';
import type { ProgramExit } from '../../runtime/programs.ts';
import { findLongestWait } from '../common/figures.ts';
import type { InstanceEnding, ServiceDrillEnvironment, ServiceHandle } from '../service-drill-environment.ts';
import type { HistoryRecorder } from '../history-recorder.ts';
import { readCommits } from '../inputs/read-logs.ts';
import type { WatchedService } from '../watched-service.ts';
import { KillAimer } from './aim-kill.ts';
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

export type RestartWitness = {
  readonly recorder: HistoryRecorder;
  /** Whether the results of a service repeat the ids of its inputs. */
  readonly hasIds: (service: WatchedService) => boolean;
};

export class ServiceRestart {
  readonly service: WatchedService;
  readonly #environment: ServiceDrillEnvironment;
  readonly #handle: ServiceHandle;
  readonly #witness: RestartWitness;
  readonly #signal: AbortSignal;
  readonly #sessions: LeftoverSession[] = [];
  readonly #pauses: Wait[] = [];
  #crashesBefore: number | null = null;
  #exitCount = 0;
  #wasMet = false;
  #wasKilled = false;
  #exitCode: number | null = null;
  #isPauseLong = false;
  #hasNotStarted = false;

  constructor(
    environment: ServiceDrillEnvironment,
    service: WatchedService,
    handle: ServiceHandle,
    witness: RestartWitness,
    signal: AbortSignal,
  ) {
    this.#environment = environment;
    this.service = service;
    this.#handle = handle;
    this.#witness = witness;
    this.#signal = signal;
  }

  /** No broker fails, so nothing that was acknowledged is lost. Only the history can count what was repeated. */
  get figures() {
    const { writtenTopics, readTopics } = this.service;
    return {
      lost: writtenTopics.size === 0 ? null : none,
      duplicated: writtenTopics.size === 0 ? null : atLeast(0),
      fetchedAgain: readTopics.size === 0 ? null : atLeast(0),
      waitedMs: findLongestWait(this.#pauses.length > 0 ? this.#pauses : [atLeast(0)]),
      exitCount: this.#exitCount,
      hasLostCoordinator: false,
    };
  }

  get observations(): Pick<
    ServiceEffect,
    'wasMet' | 'absence' | 'isPauseLong' | 'session' | 'killedAfterMs' | 'exitCode'
  > {
    const [session] = this.#sessions.toSorted((one, other) => other.timeoutMs - one.timeoutMs);
    return {
      wasMet: this.#wasMet,
      absence: this.#hasNotStarted ? 'ended' : null,
      ...(this.#isPauseLong && { isPauseLong: true }),
      ...(session && { session }),
      ...(this.#wasKilled && { killedAfterMs: this.#handle.definition.stopTimeoutMs }),
      ...(this.#exitCode !== null && { exitCode: this.#exitCode }),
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
    const { name, groups, reads } = this.service;
    const { instances } = this.#environment.services;
    const findLastReadMs = (instance: number): number => {
      const times = [...groups.values()].flatMap(({ partitions }) =>
        partitions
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
    const { services, clock } = environment;
    if (service.lastActiveMs < this.#nowMs - idleMsMax) return false;
    const progress = new InstanceReturn(services.instances, service, instance, handle.runningInstances.length > 1);
    const { recorder, hasIds } = this.#witness;
    const aimer = new KillAimer({ environment, service, instance, recorder, hasIds: hasIds(service), signal });
    let downtime: Downtime | undefined;
    try {
      if (how === 'kill' && !(await aimer.aim(aim))) return false;
      const askedMs = this.#nowMs;
      const whileDown = async (ending: InstanceEnding, exit?: ProgramExit): Promise<void> => {
        const [exitedMs, isKilled] = [this.#nowMs, ending === 'killed'];
        this.#wasKilled ||= how === 'stop' && isKilled;
        if (how === 'stop' && !isKilled && exit && !isCleanStop(exit)) this.#exitCode = exit.code;
        await aimer.end('drop');
        await pause(clock, lastRequestsMs);
        // Once its sessions have ended, other instances commit in its partitions.
        await this.#noteCommits();
        recorder.addExit(service, isKilled ? 'kill' : how);
        await aimer.recordHold(progress.partitionNames);
        this.#sessions.push(...(await endLeftoverSessions(environment, service, instance)));
        downtime = { askedMs, exitedMs, startedMs: this.#nowMs };
      };
      await handle.replace(instance, how, whileDown);
      // The service may give up on its writes and exit, which is a crash too.
      if (downtime === undefined && aimer.hasCaught) await whileDown('killed');
    } finally {
      await aimer.end('deliver');
    }
    this.#crashesBefore ??= handle.view.crashes;
    return downtime !== undefined && this.#awaitReturn(instance, progress, downtime);
  }

  async #noteCommits(): Promise<void> {
    const { service } = this;
    if (service.groups.size === 0) return;
    const { client } = this.#environment;
    const { recorder } = this.#witness;
    await client.refresh([...service.readTopics]);
    const joined = [...service.groups.values()].filter(({ members }) => members.length > 0);
    const commits = await readCommits(
      client,
      joined.length > 0 ? joined.map(({ groupId }) => groupId) : [...service.groups.keys()],
    );
    recorder.addCommits(service, commits);
  }

  async #awaitReturn(instance: number, progress: InstanceReturn, downtime: Downtime): Promise<boolean> {
    const handle = this.#handle;
    let isBack = false;
    while (!isBack && !this.#signal.aborted && this.#nowMs < downtime.startedMs + returnMsMax) {
      this.#hasNotStarted = !handle.runningInstances.includes(instance) && handle.view.restartWallMs === null;
      if (this.#hasNotStarted) break;
      isBack = progress.observe(downtime, this.#environment.view(), this.#nowMs);
      if (!isBack) await pause(this.#environment.clock, pollMs);
    }
    this.#pauses.push(progress.measurePause(downtime));
    this.#isPauseLong ||= isBack && progress.delayMs >= longDelayMs;
    return isBack;
  }
}
