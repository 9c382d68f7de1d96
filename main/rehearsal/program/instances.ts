// The processes of a person's program: started, killed, frozen, started again when they end by themselves, as whatever
// runs services does.

import type { Program, ProgramExit, Programs } from '../../runtime/programs.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { filledIn, type ProgramPlan } from './program-plan.ts';

export type InstancesOptions = {
  readonly clock: Clock;
  readonly programs: Programs;
  readonly plan: ProgramPlan;
  readonly bootstrap: string;
  /** Lines that it prints, and what happens to it. */
  readonly tell: (instance: string, text: string, kind: 'output' | 'life') => void;
  /** Before one that ended by itself is started again. */
  readonly beforeRestart: () => Promise<void>;
};

type Instance = {
  readonly name: string;
  readonly program: Program;
  readonly startedMs: number;
  readonly gone: Promise<void>;
  isGone: boolean;
  /** Its end is not its own doing. */
  isUnwanted: boolean;
};

const restartMs = 300;
const linesKept = 12;
/** One that ends sooner than this again and again does not get up any more. */
const shortLifeMs = 10_000;
const shortLivesMax = 6;

export class Instances {
  readonly #options: InstancesOptions;
  readonly #all: Instance[] = [];
  #shortLives = 0;
  #isOver = false;
  /** Times that an instance ended by itself. */
  ended = 0;
  lastExit: ProgramExit | null = null;
  /** Wall clock: when the last ones that were killed were gone. */
  killedMs = 0;
  /** It printed what it prints when it is ready. */
  saidReady = false;
  /** The last ones that it printed. */
  readonly lastLines: string[] = [];

  constructor(options: InstancesOptions) {
    this.#options = options;
  }

  get running(): number {
    return this.#all.filter(({ isGone }) => !isGone).length;
  }

  /** It ends as soon as it is started. */
  get isHopeless(): boolean {
    return this.#shortLives >= shortLivesMax;
  }

  start(): void {
    // A restart may have been under way when the run was given up: nobody would end what it starts.
    if (this.#isOver) return;
    const { clock, programs, plan, bootstrap, tell } = this.#options;
    const name = `${plan.name}-${this.#all.length + 1}`;
    const program = programs.start({
      command: plan.command.map((part) => filledIn(part, { bootstrap })),
      env: { ...plan.env, HIGHWATER_BOOTSTRAP: bootstrap },
      directory: plan.directory,
    });
    let goneNow: () => void = () => undefined;
    const gone = new Promise<void>((resolve) => (goneNow = resolve));
    const instance: Instance = {
      name,
      program,
      startedMs: clock.monotonicMs(),
      gone,
      isGone: false,
      isUnwanted: false,
    };
    this.#all.push(instance);
    tell(name, 'started', 'life');
    program.onLine((line) => {
      if (plan.ready !== null && line.includes(plan.ready)) this.saidReady = true;
      this.lastLines.push(line);
      if (this.lastLines.length > linesKept) this.lastLines.shift();
      tell(name, line, 'output');
    });
    program.onExit((exit) => {
      instance.isGone = true;
      goneNow();
      this.#onExit(instance, exit);
    });
  }

  /** SIGKILL to all of them; resolves when they are gone. */
  async kill(): Promise<void> {
    const there = this.#all.filter(({ isGone }) => !isGone);
    for (const instance of there) {
      instance.isUnwanted = true;
      instance.program.signal('SIGKILL');
    }
    await Promise.all(there.map(({ gone }) => gone));
    this.killedMs = this.#options.clock.wallMs();
  }

  /** False: this platform can't. */
  freeze(): boolean {
    return this.#signalAll('SIGSTOP');
  }

  thaw(): void {
    this.#signalAll('SIGCONT');
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await this.kill();
  }

  async #restart(): Promise<void> {
    // Without it the new one waits for the session of the old one, and works then.
    await this.#options.beforeRestart().catch(() => undefined);
    // Somebody else may have started one meanwhile.
    if (!this.#isOver && this.running === 0) this.start();
  }

  #signalAll(name: 'SIGSTOP' | 'SIGCONT'): boolean {
    const there = this.#all.filter(({ isGone }) => !isGone);
    return there.map(({ program }) => program.signal(name)).every((isDone) => isDone);
  }

  #onExit({ name, isUnwanted, startedMs }: Instance, exit: ProgramExit): void {
    const { clock, tell, plan } = this.#options;
    if (isUnwanted) return tell(name, 'killed', 'life');
    this.ended += 1;
    this.lastExit = exit;
    tell(name, `ended by itself: ${exitText(exit)}`, 'life');
    const nowMs = clock.monotonicMs();
    this.#shortLives = nowMs - startedMs < shortLifeMs ? this.#shortLives + 1 : 0;
    if (this.#isOver || !plan.restarts || this.isHopeless || exit.problem !== null) return;
    clock.at(nowMs + restartMs, () => void this.#restart());
  }
}

export function exitText({ code, signal, problem }: ProgramExit): string {
  if (problem !== null) return problem;
  return signal === null ? `exit code ${code ?? 0}` : signal;
}
