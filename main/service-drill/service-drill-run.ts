// Runs one drill of the user's services: a calm period, one failure after another, and the experiments that decide a doubt.

import { isRestart, toPlannedFailure, type PlannedFailure, type ServiceDrill } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { aftermathMs, resumeMsMax } from '../core/clients/pauses.ts';
import { errorMessage } from '../core/error-message.ts';
import { BrokerTrial } from './broker-trial.ts';
import { isClusterHealthy, isCountingFailure, listWeaknesses, listWeakTopics } from './cluster-fitness.ts';
import { describeService, listUsedTopics } from './describe-services.ts';
import { DrillObserver } from './drill-observer.ts';
import { passMark, waitForCalmWork, waitForServices } from './drill-waits.ts';
import type { FailureTrial } from './failure-trial.ts';
import { GapDetector } from './gap-detector.ts';
import { activeMs, planBrokerFailures, type Situation } from './plan-failures.ts';
import { viewLagMs } from './promises/comes-back.ts';
import type { History } from './promises/history.ts';
import { listUnpassed } from './promises/progress.ts';
import { planRestarts } from './restarts/plan-restarts.ts';
import { RestartTrial } from './restarts/restart-trial.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import type { WatchedService } from './watched-service.ts';

/** The services work undisturbed for this long between two failures, which shows what they normally do with an input. */
const calmMs = 5000;
/** This outlasts the time for which a result follows a service. */
const recoveryMsMax = resumeMsMax + 2 * aftermathMs;

const busyProblem =
  'The computer was busy or asleep, so Highwater could not observe the services. Drill again when it has less to do.';

export class ServiceDrillRun {
  readonly #environment: ServiceDrillEnvironment;
  readonly #observer: DrillObserver;
  /** The repetitions that the latest judgements have requested. */
  #repeats: PlannedFailure[] = [];

  constructor(environment: ServiceDrillEnvironment, drill: ServiceDrill, onChange: (drill: ServiceDrill) => void) {
    this.#environment = environment;
    this.#observer = new DrillObserver(environment, drill, onChange);
  }

  /** Ends the drill early, after the repair of its failure. The first reason counts. */
  interrupt(problem: string): void {
    this.#observer.interrupt(problem);
  }

  /** Never rejects. `keep` receives the history of a drill that has caused a failure. */
  async run(keep: (history: History) => void = () => undefined): Promise<void> {
    const observer = this.#observer;
    const { results, trials } = observer;
    let stopListening = (): void => undefined;
    try {
      await results.begin();
      stopListening = observer.recorder.listen();
      await waitForServices(observer);
      for (let next = await this.#chooseNext(); next !== null; next = await this.#chooseNext()) await this.#fail(next);
      if (!observer.isInterrupted && trials.length > 0) await this.#ask();
    } catch (error) {
      this.interrupt(`The drill failed: ${errorMessage(error)}.`);
    }
    stopListening();
    for (const trial of trials) if (trial.isRunning) trial.end('interrupted');
    await results.close();
    observer.update({ phase: 'over', upcoming: [] });
    if (trials.length > 0) keep(observer.history);
  }

  /** Ends the drill if the cluster does not reach a state in time. An outdated view cannot show that the cluster is at fault. */
  async #waitForCluster(isReady: (view: ClusterView) => boolean): Promise<void> {
    const [observer, { isViewBehind }] = [this.#observer, this.#environment];
    if (await observer.watchUnlessInterrupted(recoveryMsMax, (view) => !isViewBehind() && isReady(view))) return;
    const hadGap = isViewBehind() || observer.trials.at(-1)?.hasGap === true;
    this.interrupt(hadGap ? busyProblem : 'The cluster did not recover.');
  }

  #waitForQuiet(): Promise<void> {
    return this.#waitForCluster((view) => isClusterHealthy(view) && !isCountingFailure(view));
  }

  /** Returns null if no failure is left. */
  async #chooseNext(): Promise<PlannedFailure | null> {
    const observer = this.#observer;
    let planned = await this.#plan();
    const [isFirst, lastKind] = [observer.trials.length === 0, observer.trials.at(-1)?.planned.kind];
    if (isFirst && planned.length > 0) await this.#observeCalm();
    if (!isFirst && planned[0]?.kind !== lastKind) await this.#fillColumn(planned.length > 0);
    if (!isFirst && planned.length === 0) await this.#conclude();
    if (isFirst || planned.length === 0) planned = await this.#plan();
    const [next = null, ...upcoming] = planned;
    if (next === this.#repeats[0]) this.#repeats.shift();
    observer.drill = { ...observer.drill, upcoming };
    return observer.isInterrupted ? null : next;
  }

  async #plan(): Promise<readonly PlannedFailure[]> {
    const observer = this.#observer;
    if (observer.isInterrupted) return [];
    await this.#waitForQuiet();
    const running = observer.services.filter((each) => !each.hasEnded(observer.nowMs));
    await this.#raiseWeakTopics();
    const weaknesses = listWeaknesses(this.#environment.view(), listUsedTopics(running));
    if (weaknesses.length > 0) this.interrupt(weaknesses.join(' '));
    const situation = await observer.takeStock();
    return observer.isInterrupted ? [] : [...this.#planFailures(running, situation), ...this.#repeats];
  }

  /** The services of a project with one broker often create their own topics, with one replica. */
  async #raiseWeakTopics(): Promise<void> {
    const [observer, { view: readView, raiseTopics }] = [this.#observer, this.#environment];
    if (observer.drill.grownFrom === undefined || observer.isInterrupted || listWeakTopics(readView()).length === 0)
      return;
    await raiseTopics();
    await observer.watchUnlessInterrupted(calmMs, (view) => listWeakTopics(view).length === 0);
    await this.#waitForCluster(isClusterHealthy);
  }

  #planFailures(services: readonly WatchedService[], situation: Situation): readonly PlannedFailure[] {
    const { drill, watcher, trials } = this.#observer;
    const { repetition, kinds, criteria } = drill;
    if (repetition === undefined) {
      const active = services.filter(({ lastActiveMs }) => lastActiveMs > situation.nowMs - activeMs);
      const rows = drill.services.filter(({ id }) => active.some((each) => each.id === id));
      return [
        ...planBrokerFailures(services, situation).filter(({ kind }) => kinds.includes(kind)),
        ...planRestarts(
          drill,
          rows,
          watcher.services.map((each) => describeService(each, {})),
        ),
      ];
    }
    if (services.every(({ hadTraffic }) => !hadTraffic)) return [];
    const finishedCount = trials.filter(({ isFinished }) => isFinished).length;
    return repetition.failures.slice(finishedCount).map((each) => toPlannedFailure(each, criteria.restarted ?? []));
  }

  /** Adds a mark that follows no failure. A gap in the observations would make a working service look silent. */
  async #passCalmMark(): Promise<void> {
    const [observer, { view, isViewBehind }] = [this.#observer, this.#environment];
    const gaps = new GapDetector(observer.nowMs);
    const isOver = (): boolean => (gaps.observe(view(), isViewBehind(), observer.nowMs), gaps.hasGap);
    const hasStopped = ({ id }: WatchedService): boolean =>
      observer.drill.failures.some(({ effects }) =>
        effects.some((each) => each.serviceId === id && each.absence !== null),
      );
    const services = observer.services.filter((each) => !hasStopped(each));
    const mark = await passMark(observer, { failure: null, services, isOver });
    if (gaps.hasGap) this.interrupt(busyProblem);
    if (!observer.isInterrupted) observer.recorder.marks.push(mark);
  }

  async #observeCalm(): Promise<void> {
    await waitForCalmWork(this.#observer);
    await this.#passCalmMark();
    await this.#read();
    await this.#verify();
  }

  /** Adds the results after the last failure of one kind. The conclusion reads them anyway if no failure follows. */
  async #fillColumn(hasNext: boolean): Promise<void> {
    if (hasNext && this.#observer.results.areCheap) await this.#read();
    await this.#verify();
  }

  async #read(services = this.#observer.services): Promise<void> {
    const observer = this.#observer;
    if (!observer.isInterrupted) await observer.watchDuring(observer.results.read(services));
  }

  async #verify(): Promise<void> {
    const observer = this.#observer;
    if (!observer.isInterrupted) await observer.watchDuring(observer.results.verify(observer.services));
  }

  /** A failure that Highwater could not observe throughout is tried once more. */
  async #fail(planned: PlannedFailure): Promise<void> {
    const observer = this.#observer;
    if (!(await this.#try(planned)).hasGap || observer.isInterrupted) return;
    await this.#waitForQuiet();
    if (!observer.isInterrupted && (await this.#try(planned)).hasGap) this.interrupt(busyProblem);
  }

  #begin(planned: PlannedFailure): FailureTrial {
    const { services, watcher, recorder, results, signal } = this.#observer;
    recorder.beginFailure();
    const isJudged = (service: WatchedService): boolean => this.#observer.services.includes(service);
    const hasIds = (service: WatchedService): boolean => results.hasIds(service);
    return isRestart(planned)
      ? new RestartTrial(this.#environment, planned, services, { recorder, hasIds }, signal)
      : new BrokerTrial(this.#environment, planned, { services: watcher.services, isJudged }, signal);
  }

  async #try(planned: PlannedFailure): Promise<FailureTrial> {
    const observer = this.#observer;
    const trial = this.#begin(planned);
    observer.trials.push(trial);
    await observer.watch(Infinity, () => {
      observer.drill = { ...observer.drill, phase: trial.repairMs === Infinity ? 'failing' : 'recovering' };
      if (trial.wasRepairedByHand) this.interrupt('A failure was repaired by hand during the drill.');
      return trial.attempt.endMs < Infinity;
    });
    await trial.repaired;
    if (trial.attempt.problem !== null)
      this.interrupt(trial.hasGap ? busyProblem : `The drill failed: ${trial.attempt.problem}.`);
    await this.#waitForCluster(isClusterHealthy);
    if (!observer.isInterrupted) await observer.watchDuring(this.#environment.restoreLeaders());
    trial.recoveredMs = observer.nowMs + viewLagMs;
    const backMs = await this.#waitForRecovery(trial);
    if (trial.hasOtherFailure) this.interrupt('Another failure overlapped with one of the drill.');
    trial.end(observer.isInterrupted ? 'interrupted' : trial.hasGap ? 'unobserved' : 'finished');
    if (observer.isInterrupted) return trial;
    await observer.watchUnlessInterrupted(backMs + calmMs - observer.nowMs, () => false);
    for (const service of observer.services) observer.results.judge(service);
    trial.noteDuration();
    return trial;
  }

  /** Waits for the services to pass the failure's mark, and for its counts. Returns the time at which they had passed. */
  async #waitForRecovery(trial: FailureTrial): Promise<number> {
    const observer = this.#observer;
    if (observer.isInterrupted) return observer.nowMs;
    const isLeftBehind = (service: WatchedService): boolean =>
      trial.hasLost(service) || observer.results.findJudgement(service)?.isLeftBehind === true;
    const services = trial.judged.filter((each) => !isLeftBehind(each));
    const mark = await passMark(observer, {
      failure: observer.trials.length - 1,
      services,
      isOver: () => trial.hasGap,
    });
    const backMs = observer.nowMs;
    observer.recorder.marks.push(mark);
    // A result stays open for two minutes while a service is missing, even if that has been known since an earlier failure.
    const expectsOpenResult = services.length < trial.judged.length;
    const leftMs = trial.recoveredMs + recoveryMsMax - observer.nowMs;
    await observer.watchUnlessInterrupted(leftMs, () => trial.isFinal || (expectsOpenResult && trial.isCounted));
    return backMs;
  }

  /** Sets a last mark, reads the inputs before it with their results, and plans the repetitions that would decide a doubt. */
  async #conclude(): Promise<void> {
    const observer = this.#observer;
    const { results, trials } = observer;
    if (observer.isInterrupted) return;
    observer.update({ phase: 'concluding' });
    // A rare writer has yet to show that it continued after the last failure.
    const hasContinued = ({ readTopics, hadTraffic, endedMs, lastActiveMs }: WatchedService): boolean =>
      readTopics.size > 0 ||
      !hadTraffic ||
      endedMs !== null ||
      lastActiveMs > (trials.at(-1)?.recoveredMs ?? 0) - viewLagMs;
    await observer.watchUnlessInterrupted(
      activeMs,
      () => trials.every((each) => each.isCounted) && observer.services.every(hasContinued),
    );
    await this.#passCalmMark();
    for (let services = observer.services; services.length > 0 && !observer.isInterrupted;) {
      await this.#read(services);
      services = services.filter((each) => results.findJudgement(each)?.awaitsResults === true);
      await observer.watchUnlessInterrupted(services.length > 0 ? aftermathMs : 0, () => false);
    }
    const requests = Map.groupBy(observer.services, (each) => trials[results.findJudgement(each)?.repeat ?? -1]);
    this.#repeats = [...requests].flatMap(([trial, own]) =>
      trial === undefined
        ? []
        : toPlannedFailure(
            trial.planned,
            own.map(({ name }) => name),
          ),
    );
  }

  /** Writes the copies of inputs. They come after all other counts, because every reader handles them again. */
  async #ask(services = this.#observer.services): Promise<void> {
    const observer = this.#observer;
    const { results, recorder, watcher, drill } = observer;
    const { copiesFor = [] } = drill.criteria;
    const isAllowed = (topic: string): boolean =>
      copiesFor === 'all' ||
      watcher.services.every(
        ({ name, readTopics, endedMs }) => !readTopics.has(topic) || endedMs !== null || copiesFor.includes(name),
      );
    const asked = services.filter((service) => {
      const topics = new Set(results.findJudgement(service)?.copies.map(({ topic }) => topic));
      return topics.size > 0 && service.endedMs === null && topics.values().every(isAllowed);
    });
    if (asked.length === 0) return;
    observer.update({ phase: 'asking' });
    const writtenCount = await observer.watchDuring(results.writeCopies(asked));
    observer.update({ copyCount: (drill.copyCount ?? 0) + writtenCount });
    const mark = await passMark(observer, { failure: null, services: asked });
    const patienceMs = Math.max(...asked.map((each) => results.findJudgement(each)?.patienceMs ?? 0));
    await observer.watchUnlessInterrupted(patienceMs, () => false);
    const unasked = asked.filter((each) => recorder.recordOf(each).copies === null);
    for (const service of asked)
      if (listUnpassed(recorder.timeline, recorder.describe(service), mark, mark.untilMs).length === 0)
        await observer.watchDuring(results.readCopies(service));
    // A first copy without a result leads to the others.
    if (!observer.isInterrupted) await this.#ask(unasked.filter((each) => recorder.recordOf(each).copies !== null));
  }
}
