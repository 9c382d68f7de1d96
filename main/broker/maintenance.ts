// Schedules the periodic work on the broker's logs. Checkpoints and producer expiration run at the intervals in Kafka's
// settings. Log maintenance (retention, time-based flushing and compaction) runs whenever its next task is due.

import type { LogDirectories } from './log/log-directories.ts';
import type { BrokerSettings } from './metadata/configs/broker-settings.ts';
import { DiskError, type Clock, type Timer } from '../runtime/runtime.ts';

/** The minimum pause between maintenance runs, which leaves time to serve requests. */
const maintenancePauseMsMin = 5;
/**
 * The maximum pause between maintenance runs. It bounds the delay for work that the previous run could not foresee,
 * such as a `flush.ms` flush of records appended since that run.
 */
const maintenancePauseMsMax = 10_000;

export type MaintenanceLoop = {
  stop(): void;
};

/**
 * Starts the periodic tasks and returns a handle that stops them. `onFailure` is called, possibly more than once, when
 * a task hits a disk error. `onLogsMaintained` is called after each run that may have deleted or compacted records.
 */
export function startMaintenance(
  clock: Clock,
  settings: BrokerSettings,
  logs: LogDirectories,
  onFailure: (error: DiskError) => void,
  onLogsMaintained: () => void,
): MaintenanceLoop {
  const timers: (Timer | null)[] = [];
  const maintainLogs = (action: () => void): void => {
    try {
      action();
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      onFailure(error);
    }
    onLogsMaintained();
  };
  const every = (name: string, action: () => Promise<void> | void): void => {
    const periodMs = settings.number(name);
    const slot = timers.push(null) - 1;
    const arm = (): void => {
      timers[slot] = clock.at(clock.monotonicMs() + periodMs, () => {
        Promise.resolve(action()).catch((error: unknown) => {
          if (!(error instanceof DiskError)) throw error;
          onFailure(error);
        });
        arm();
      });
    };
    arm();
  };
  every('replica.high.watermark.checkpoint.interval.ms', () => logs.checkpointHighWatermarks());
  every('log.flush.offset.checkpoint.interval.ms', () => logs.checkpointRecoveryPoints());
  every('log.flush.start.offset.checkpoint.interval.ms', () => logs.checkpointLogStartOffsets());
  every('producer.id.expiration.check.interval.ms', () => logs.removeExpiredProducers(clock.wallMs()));
  const maintenance = timers.push(null) - 1;
  const armMaintenance = (delayMs: number): void => {
    timers[maintenance] = clock.at(clock.monotonicMs() + delayMs, () => {
      const nowMs = clock.wallMs();
      let nextMs = nowMs + maintenancePauseMsMax;
      maintainLogs(() => (nextMs = logs.maintain(nowMs)));
      if (logs.failure !== null) onFailure(logs.failure);
      armMaintenance(Math.min(Math.max(nextMs - nowMs, maintenancePauseMsMin), maintenancePauseMsMax));
    });
  };
  armMaintenance(Math.min(maintenancePauseMsMax, settings.number('log.cleaner.backoff.ms')));
  return {
    stop() {
      for (const timer of timers) timer?.cancel();
    },
  };
}
