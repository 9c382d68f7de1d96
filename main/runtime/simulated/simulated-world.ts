// A deterministic simulation of many nodes in one process, driven by a seed and a virtual clock. Only the scheduler
// starts work: it runs one event, lets all microtasks finish, and then takes the next.

import { NodeIncarnation, NodeStoppedError } from './node-life.ts';
import { EventQueue } from './event-queue.ts';
import type { LinkDelay } from './simulated-network.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { SimulatedDisk } from './simulated-disk.ts';
import { SimulatedNodeDiskAccess } from './simulated-node-disk-access.ts';
import { seededRandom } from './seeded-random.ts';
import { repeatInMacrotasks } from '../node/macrotasks.ts';
import type { Random, Runtime, Timer } from '../runtime.ts';

export type NodeFailure = { readonly nodeId: number; readonly atMs: number; readonly error: unknown };

export type SimulatedWorldOptions = {
  readonly seed: number | string;
  /** The nodes' wall-clock time at virtual time 0. Defaults to 2026-01-01. */
  readonly wallStartMs?: number;
  readonly delay?: LinkDelay;
  /** If true, all nodes use one disk, like the processes of one machine. By default, each node has its own. */
  readonly sharesDisk?: boolean;
  /** More pending events than this indicate runaway scheduling and fail the run. Defaults to 1,000,000. */
  readonly eventCountMax?: number;
  /**
   * Called after a node has been killed by an uncaught error or by its own call to `Runtime.fatal`. If omitted, the
   * simulation throws the error.
   */
  readonly onFailure?: (failure: NodeFailure) => void;
  /** Called after each event and its microtasks. Use it to check invariants. */
  readonly afterEvent?: () => void;
};

type NodeState = { incarnation: NodeIncarnation; runtime: Runtime; incarnationCount: number; diedSilently: boolean };

const defaultWallStartMs = Date.UTC(2026, 0, 1);

export class SimulatedWorld {
  readonly seed: number | string;
  readonly network: SimulatedNetwork;
  /** The random generator for the test script. Each node has its own generator. */
  readonly random: Random;
  readonly #options: SimulatedWorldOptions;
  readonly #queue: EventQueue;
  readonly #nodes = new Map<number, NodeState>();
  readonly #disks = new Map<number, SimulatedDisk>();
  readonly #failures: NodeFailure[] = [];
  readonly #wallSkews = new Map<number, number>();
  readonly #clockRates = new Map<number, number>();
  readonly #time: { nowMs: number; readonly wallStartMs: number };
  #isRunning = false;
  #eventCount = 0;

  constructor(options: SimulatedWorldOptions) {
    this.seed = options.seed;
    this.#options = options;
    this.#time = { nowMs: 0, wallStartMs: options.wallStartMs ?? defaultWallStartMs };
    this.#queue = new EventQueue(options.eventCountMax ?? 1_000_000);
    this.random = seededRandom(options.seed, 'world');
    const delay = options.delay ?? { minMs: 0.1, maxMs: 0.5 };
    this.network = new SimulatedNetwork(seededRandom(options.seed, 'network'), () => this.#time.nowMs, delay);
  }

  /** Virtual milliseconds since the start of the simulation. */
  get nowMs(): number {
    return this.#time.nowMs;
  }

  get eventCount(): number {
    return this.#eventCount;
  }

  get failures(): readonly NodeFailure[] {
    return this.#failures;
  }

  /**
   * Returns the runtime of the node's current incarnation. For a new or dead node, this starts a new incarnation with
   * the same disk.
   */
  runtimeFor(nodeId: number): Runtime {
    const known = this.#nodes.get(nodeId);
    if (known?.incarnation.isAlive === true) return known.runtime;
    const incarnationCount = (known?.incarnationCount ?? 0) + 1;
    const incarnation = new NodeIncarnation(nodeId, this.#queue, this.#time, this.#clockRates.get(nodeId) ?? 1);
    incarnation.wallSkewMs = this.#wallSkews.get(nodeId) ?? 0;
    const disk = this.disk(nodeId);
    const runtime: Runtime = {
      clock: incarnation.clock,
      random: seededRandom(this.seed, 'node', nodeId, incarnationCount),
      disk: new SimulatedNodeDiskAccess(disk, incarnation),
      network: this.network.networkFor(incarnation),
      fatal: (error) => {
        this.#fail(incarnation, error);
        throw new NodeStoppedError(`node ${nodeId} terminated after a fatal error`);
      },
      usage: () => ({ residentBytes: 0, cpuMs: 0, longestTurnMs: 0 }),
      heapBytesMax: Infinity,
    };
    this.#nodes.set(nodeId, { incarnation, runtime, incarnationCount, diedSilently: false });
    if (known?.diedSilently === true) this.network.resetOldConnections(nodeId);
    return runtime;
  }

  /** Returns a node's disk, for injecting faults or inspecting it. The disk outlives the node. */
  disk(nodeId: number): SimulatedDisk {
    const diskId = this.#options.sharesDisk === true ? 0 : nodeId;
    const known = this.#disks.get(diskId);
    if (known !== undefined) return known;
    const disk = new SimulatedDisk(() => this.nowMs);
    this.#disks.set(diskId, disk);
    return disk;
  }

  isAlive(nodeId: number): boolean {
    return this.#nodes.get(nodeId)?.incarnation.isAlive === true;
  }

  /** Simulates SIGKILL. Timers and connections end, but written data survives in the operating system's cache. */
  kill(nodeId: number): void {
    const state = this.#nodes.get(nodeId);
    if (state?.incarnation.isAlive !== true) return;
    state.incarnation.end();
    this.network.closeNode(state.incarnation, false);
  }

  /**
   * Simulates a power loss. It is like `kill`, except that unsynced data is lost and peers notice only when the node
   * restarts. With `torn`, a random part of the unsynced changes survives.
   */
  crash(nodeId: number, options: { readonly torn?: boolean } = {}): void {
    const state = this.#nodes.get(nodeId);
    if (state?.incarnation.isAlive === true) {
      state.incarnation.end();
      state.diedSilently = true;
      this.network.closeNode(state.incarnation, true);
    }
    this.disk(nodeId).losePower(options.torn === true ? this.random : null);
  }

  /** Simulates SIGSTOP. The node's connections stay open, and its timers are delayed until `resume`. */
  pause(nodeId: number): void {
    this.#nodes.get(nodeId)?.incarnation.pause();
  }

  resume(nodeId: number): void {
    this.#nodes.get(nodeId)?.incarnation.resume();
  }

  /** Simulates a blocking call of the node's running code, such as a write to a slow disk. */
  block(nodeId: number, durationMs: number): void {
    this.#nodes.get(nodeId)?.incarnation.block(durationMs);
  }

  setWallSkew(nodeId: number, skewMs: number): void {
    this.#wallSkews.set(nodeId, skewMs);
    const state = this.#nodes.get(nodeId);
    if (state !== undefined) state.incarnation.wallSkewMs = skewMs;
  }

  /**
   * Makes the node's clocks run `rate` times as fast as the simulation's clock. It takes effect at the node's next
   * start.
   */
  setClockRate(nodeId: number, rate: number): void {
    this.#clockRates.set(nodeId, rate);
  }

  /** Cuts the link in one direction. Connections stay open, and their data waits for `heal`. */
  cut(from: number, to: number): void {
    this.network.cut(from, to);
  }

  cutBoth(a: number, b: number): void {
    this.network.cut(a, b);
    this.network.cut(b, a);
  }

  heal(from: number, to: number): void {
    this.network.heal(from, to);
  }

  healAll(): void {
    this.network.healAll();
  }

  /** Cuts the links in both directions between a node and every other node created so far. */
  isolate(nodeId: number): void {
    for (const other of this.#nodes.keys()) if (other !== nodeId) this.cutBoth(nodeId, other);
  }

  dropConnections(a: number, b: number): void {
    this.network.dropConnections(a, b);
  }

  setDelay(from: number, to: number, delay: LinkDelay | null): void {
    this.network.setDelay(from, to, delay);
  }

  /** Schedules an action of the test script. The action belongs to no node, so it runs even if all nodes die. */
  at(timeMs: number, action: () => void): Timer {
    const event = this.#queue.push(Math.max(timeMs, this.nowMs), null, action);
    return { cancel: () => this.#queue.cancel(event) };
  }

  /** Runs all events due by `untilMs`, and advances the virtual time to it. */
  async run(untilMs: number): Promise<void> {
    await this.#repeat(untilMs, () => false);
    this.#time.nowMs = Math.max(this.nowMs, untilMs);
  }

  async runFor(durationMs: number): Promise<void> {
    await this.run(this.nowMs + durationMs);
  }

  /** Runs until `condition` holds, checking it between events. Throws after `timeoutMs` of virtual time. */
  async runUntil(condition: () => boolean, timeoutMs = 60_000): Promise<void> {
    const deadlineMs = this.nowMs + timeoutMs;
    await this.#repeat(deadlineMs, condition);
    if (condition()) return;
    this.#time.nowMs = Math.max(this.nowMs, deadlineMs);
    throw new Error(`seed ${this.seed}: the condition was not met within ${timeoutMs} ms of virtual time`);
  }

  /** Runs until `promise` settles, and returns its value or throws its error. */
  async settle<T>(promise: Promise<T>, timeoutMs = 60_000): Promise<T> {
    let isSettled = false;
    const note = (): void => {
      isSettled = true;
    };
    promise.then(note, note);
    await this.runUntil(() => isSettled, timeoutMs);
    return promise;
  }

  async #repeat(untilMs: number, isDone: () => boolean): Promise<void> {
    if (this.#isRunning) throw new Error('the simulated world is already running');
    this.#isRunning = true;
    let isFirst = true;
    try {
      await repeatInMacrotasks(() => {
        if (!isFirst) this.#options.afterEvent?.();
        isFirst = false;
        this.#throwFailure();
        if (isDone()) return false;
        return this.#runNext(untilMs);
      });
    } finally {
      this.#isRunning = false;
    }
  }

  #runNext(untilMs: number): boolean {
    for (;;) {
      const event = this.#queue.peek();
      if (event === null || event.timeMs > untilMs) return false;
      this.#queue.pop();
      if (event.action === null || event.owner?.isAlive === false) continue;
      this.#time.nowMs = Math.max(this.nowMs, event.timeMs);
      if (event.owner?.isPaused === true) {
        event.owner.hold(event);
        continue;
      }
      const { action } = event;
      event.action = null;
      this.#eventCount++;
      this.#runAction(action, event.owner);
      return true;
    }
  }

  #runAction(action: () => void, owner: object | null): void {
    try {
      action();
    } catch (error) {
      if (error instanceof NodeStoppedError) return;
      if (!(owner instanceof NodeIncarnation)) throw error;
      this.#fail(owner, error);
    }
  }

  #throwFailure(): void {
    const failure = this.#failures.at(-1);
    if (failure !== undefined && this.#options.onFailure === undefined) throw failure.error;
  }

  #fail(incarnation: NodeIncarnation, error: unknown): void {
    if (!incarnation.isAlive) return;
    const failure: NodeFailure = { nodeId: incarnation.nodeId, atMs: this.nowMs, error };
    this.#failures.push(failure);
    this.kill(incarnation.nodeId);
    this.#options.onFailure?.(failure);
  }
}
