// Feeds a local cluster's reports to `ClientProblems`. It does nothing until the problems are first requested.

import { ClientProblems } from '../../cluster/lag/client-problems.ts';
import { GroupDiagnoser } from '../../cluster/lag/group-diagnoser.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { errorRetryMs } from '../../cluster/live-state/rejected-records.ts';
import type { EndpointOutputs } from '../../contract/contract.ts';
import type { BrokerView } from '../../contract/views.ts';
import { formatList } from '../../core/text/format.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';

/** Limits the wait for a broker that does not report. */
const waitMsMax = 8000;
const pollIntervalMs = 50;

export class ClientProblemRecorder {
  readonly #clock: Clock;
  readonly #supervisor: Supervisor;
  readonly #diagnoser: GroupDiagnoser;
  /** The brokers that have died without a last report. */
  readonly #killed = new Set<number>();
  #problems: ClientProblems | null = null;

  constructor(clock: Clock, supervisor: Supervisor) {
    this.#clock = clock;
    this.#supervisor = supervisor;
    this.#diagnoser = new GroupDiagnoser(supervisor.view);
  }

  observe(): void {
    if (this.#problems === null) return;
    const { view, consumerSignals } = this.#supervisor;
    const signals = [...consumerSignals.values()].flat();
    const topics = view.topicViews();
    const partitions = this.#problems
      .listTopicsToInspect(topics, signals)
      .flatMap((topic) => view.partitionViews(topic));
    const current = { ...view.samplingView(), topics, partitions, services: view.facts.services ?? [] };
    for (const { id, process } of current.brokers)
      if (process === 'killed' || process === 'crashed') this.#killed.add(id);
    view.producers.update(current.monotonicMs);
    this.#problems.observe(current, signals, view.producers.history.view().producers);
    this.#problems.addStuckClients(this.#diagnoser.judgeClients(signals, current.monotonicMs));
  }

  async list(isFinal: boolean): Promise<EndpointOutputs['clients.problems']> {
    // A checkpoint replaces the engine, and with it the recorder that got the first request.
    const gaps = isFinal && this.#problems === null ? ['A checkpoint has cleared the earlier problems.'] : [];
    const isComplete = this.#problems !== null;
    const problems = (this.#problems ??= new ClientProblems(this.#supervisor.view.deliveries));
    const startMs = this.#clock.monotonicMs();
    const isWaiting = (): boolean => this.#listSilent(startMs).some(({ process }) => process === 'running');
    while (isFinal && isWaiting() && this.#clock.monotonicMs() - startMs < waitMsMax)
      await pause(this.#clock, pollIntervalMs);
    this.observe();
    const silent = isFinal ? this.#listSilent(startMs).filter(({ process }) => process !== 'stopped') : [];
    const ids = [...new Set([...this.#killed, ...silent.map(({ id }) => id)])].sort((first, second) => first - second);
    const [brokers, their] = ids.length === 1 ? ['Broker', 'its'] : ['Brokers', 'their'];
    if (ids.length > 0) gaps.push(`${brokers} ${formatList(ids)} may not have reported ${their} last requests.`);
    const hadNoClient = isComplete && this.#supervisor.brokersWithClients.size === 0;
    const listed = problems.list();
    const wallOffsetMs = this.#clock.wallMs() - this.#clock.monotonicMs();
    return {
      problems: listed.map(({ sentence }) => sentence),
      timesMs: listed.map(({ atMs }) => wallOffsetMs + atMs),
      gaps: [...gaps, ...problems.listGaps()],
      hadNoClient,
    };
  }

  /** Lists the brokers that have not reported since `endMs`, or since the last time to expect a rejected write's retry. */
  #listSilent(endMs: number): readonly BrokerView[] {
    const { view, reportedMs } = this.#supervisor;
    const retriesMs = view.producers.history
      .view()
      .producers.map(({ lastError }) => (lastError?.atMs ?? 0) + errorRetryMs);
    const dueMs = Math.max(endMs, ...retriesMs);
    return view.brokerViews().filter(({ id }) => (reportedMs.get(id) ?? 0) <= dueMs);
  }
}
