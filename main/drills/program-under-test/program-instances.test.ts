import { expect, test } from 'vitest';
import type { RunningProgram, ProgramExit } from '../../runtime/programs.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ProgramInstances } from './program-instances.ts';
import { createProgramPlan } from './program-plan.ts';

test('stop() leaves no process running even if it is called during a restart', async () => {
  const running = new Set<RunningProgram>();
  const start = (): RunningProgram => {
    let exited = (_: ProgramExit): void => undefined;
    const program: RunningProgram = {
      pid: 1,
      shutDown: () => undefined,
      onLine: () => undefined,
      onExit: (receive) => void (exited = receive),
      signal: () => {
        running.delete(program);
        exited({ code: null, signal: 'SIGKILL', problem: null });
        return true;
      },
    };
    running.add(program);
    return program;
  };
  const instances = new ProgramInstances({
    clock: new SimulatedWorld({ seed: 1 }).runtimeFor(1).clock,
    programs: { canFreeze: true, start },
    plan: createProgramPlan('program', { command: ['service'], from: 'orders', to: 'receipts' }),
    valuesOf: () => ({ bootstrap: '127.0.0.1:19092' }),
    onOutput: () => undefined,
    beforeRestart: () => Promise.resolve(),
  });
  instances.start();
  expect(running.size).toBe(1);
  const restart = instances.kill().then(() => instances.start());
  await instances.stop();
  await restart;
  expect(running.size).toBe(0);
});

test('lastLines never includes the output of an earlier process', () => {
  let print = (_: string): void => undefined;
  let exit = (_: ProgramExit): void => undefined;
  const program: RunningProgram = {
    pid: 1,
    shutDown: () => undefined,
    onLine: (receive) => void (print = receive),
    onExit: (receive) => void (exit = receive),
    signal: () => true,
  };
  const instances = new ProgramInstances({
    clock: new SimulatedWorld({ seed: 1 }).runtimeFor(1).clock,
    programs: { canFreeze: true, start: () => program },
    plan: createProgramPlan('program', { command: ['service'], from: 'orders', to: 'receipts' }),
    valuesOf: () => ({ bootstrap: '127.0.0.1:19092' }),
    onOutput: () => undefined,
    beforeRestart: () => Promise.resolve(),
  });
  instances.start();
  print('panic: the write failed');
  exit({ code: 1, signal: null, problem: null });
  instances.start();
  expect(instances.lastLines).toEqual([]);
  print('listening');
  expect([instances.lastLines, instances.lastExitLines]).toEqual([['listening'], ['panic: the write failed']]);
});
