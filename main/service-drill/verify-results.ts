// Runs the `verify` command of a service while it receives no input, so that its results and its commits come to rest.

import { partitionName } from '../core/ids.ts';
import { pause } from '../runtime/pause.ts';
import { isInputTopic, type HistoryRecorder } from './history-recorder.ts';
import { commandMsMax } from './inputs/checked-results.ts';
import { listLogRanges, readRecords } from './inputs/read-logs.ts';
import { activeMs } from './plan-failures.ts';
import { viewLagMs } from './promises/comes-back.ts';
import { commitsRegularly, findPosition } from './promises/progress.ts';
import { RequestHolds } from './restarts/request-holds.ts';
import type { ServiceDrillEnvironment, ServiceHandle } from './service-drill-environment.ts';
import type { WatchedService } from './watched-service.ts';

type Subject = {
  readonly environment: ServiceDrillEnvironment;
  readonly recorder: HistoryRecorder;
  readonly service: WatchedService;
  readonly handle: ServiceHandle;
  readonly signal: AbortSignal;
};

/** Returns the JSON Lines of all inputs that the service has worked through, with the fields that the probe writes. */
async function listInputs({ environment: { client }, recorder, service, signal }: Subject): Promise<string> {
  const history = recorder.describe(service);
  const usesCommits = commitsRegularly(recorder.timeline, history);
  const topics = [...service.readTopics].filter((topic) => isInputTopic(service, topic));
  await client.refresh(topics);
  const lines: string[] = [];
  for (const log of await listLogRanges(client, topics)) {
    const { topic, partition } = log;
    const own = history.partitions[partitionName(topic, partition)];
    const until = own === undefined ? 0 : Math.min(log.until, findPosition(own, usesCommits, Infinity));
    for (const record of await readRecords(client, { ...log, until }, signal)) {
      const [key = null, value = null] = [record.key?.toString(), record.value?.toString()];
      const { offset, timestamp } = record;
      lines.push(
        `${JSON.stringify({ id: key, number: lines.length + 1, topic, partition, offset, timestamp, key, value })}\n`,
      );
    }
  }
  return lines.join('');
}

/** The command may fail until the service has committed its last results, so it is tried for longer than that takes. */
export async function verifyResults(subject: Subject): Promise<boolean> {
  const { environment, recorder, service, handle, signal } = subject;
  const fetches = new RequestHolds(environment, service.name, handle.runningInstances);
  const deadlineMs = recorder.nowMs + activeMs;
  let isOver = false;
  await fetches.hold('Fetch', 'request');
  const kept = fetches.keep(() => isOver);
  kept.catch(() => undefined);
  try {
    while (!signal.aborted && recorder.nowMs < deadlineMs) {
      await pause(environment.clock, viewLagMs);
      const { failure } = await handle.verify(await listInputs(subject), commandMsMax, signal);
      if (failure === null) return true;
    }
    return false;
  } finally {
    isOver = true;
    await kept.finally(() => fetches.end('deliver'));
  }
}
