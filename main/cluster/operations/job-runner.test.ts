import { expect, test } from 'vitest';
import { JobRunner, onAbort, type JobKind } from './job-runner.ts';

const untilAborted = (signal: AbortSignal) => new Promise<void>((resolve) => onAbort(signal, resolve));

test.each<[JobKind, JobKind, string | null]>([
  ['drill', 'drill', 'DRILL_RUNNING'],
  ['drill', 'measurement', 'DRILL_RUNNING'],
  ['measurement', 'drill', 'MEASUREMENT_RUNNING'],
  ['keyLab', 'drill', 'LAB_RUNNING'],
  ['keyLab', 'restore', 'LAB_RUNNING'],
  ['clone', 'restore', 'WORKSPACE_BUSY'],
  ['restore', 'probe', 'CLUSTER_BUSY'],
  ['probe', 'probe', 'PROBE_RUNNING'],
  ['removeBroker', 'saveCheckpoint', 'REPLICAS_MOVING'],
  ['addBroker', 'replicate', 'BROKER_JOINING'],
  ['removeBroker', 'drill', null],
  ['probe', 'drill', null],
  ['watch', 'rehearsal', null],
  ['clone', 'clone', null],
])('while a %s runs, starting a %s is refused with %s', async (first, second, code) => {
  const jobs = new JobRunner();
  void jobs.run(first, untilAborted);
  const start = () => void jobs.run(second, untilAborted);
  if (code === null) start();
  else expect(start).toThrow(expect.objectContaining({ code }));
  await jobs.stop();
  expect(start).not.toThrow();
});

test('a drill on a temporary cluster leaves the cluster free for a measurement, but not for another drill', () => {
  const jobs = new JobRunner();
  void jobs.run('drill', untilAborted, 'apart');
  expect(() => jobs.requireFree('measurement')).not.toThrow();
  expect(() => jobs.requireFree('drill')).toThrow('a drill is already running');
});

test('a job that throws releases the lock, and stopping one kind leaves the others running', async () => {
  const jobs = new JobRunner();
  const fail = (): never => {
    throw new Error('broken');
  };
  await expect(jobs.run('drill', fail)).rejects.toThrow('broken');
  void jobs.run('keyLab', untilAborted);
  void jobs.run('probe', untilAborted);
  await jobs.stop('probe');
  expect([jobs.isRunning('drill'), jobs.isRunning('probe'), jobs.isRunning('keyLab')]).toEqual([false, false, true]);
});
