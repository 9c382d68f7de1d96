import { describe, expect, it } from 'vitest';
import { runStickyTaskAssignor, type StreamsAssignorMember } from './sticky-assignor.ts';
import { noTasks, toStoredTasks, type TasksByRole, type TaskSet } from './tasks.ts';

const singleSubtopology = (taskCount: number, isStateful = false) => new Map([['0', { taskCount, isStateful }]]);

/** Creates members, each in its own process unless `processOf` is given. */
function members(
  ids: readonly string[],
  targets: ReadonlyMap<string, TasksByRole> = new Map(),
  processOf: (id: string) => string = (id) => id,
): StreamsAssignorMember[] {
  return ids.map((memberId) => ({
    memberId,
    processId: processOf(memberId),
    target: targets.get(memberId) ?? noTasks,
  }));
}

const partitionsOf = (tasks: TaskSet | undefined): number[] => toStoredTasks(tasks ?? new Map())[0]?.partitions ?? [];
const active = (targets: ReadonlyMap<string, TasksByRole>, id: string): number[] =>
  partitionsOf(targets.get(id)?.active);
const standby = (targets: ReadonlyMap<string, TasksByRole>, id: string): number[] =>
  partitionsOf(targets.get(id)?.standby);

describe('active tasks', () => {
  it('are spread evenly and assigned exactly once', () => {
    const targets = runStickyTaskAssignor(members(['a', 'b', 'c']), singleSubtopology(7), 0);
    const all = ['a', 'b', 'c'].map((id) => active(targets, id));
    expect(all.map(({ length }) => length).sort()).toEqual([2, 2, 3]);
    expect(all.flat().sort()).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  it('stay with their member when others join or leave, as far as balance allows', () => {
    const two = runStickyTaskAssignor(members(['a', 'b']), singleSubtopology(6), 0);
    const three = runStickyTaskAssignor(members(['a', 'b', 'c'], two), singleSubtopology(6), 0);
    for (const id of ['a', 'b']) {
      expect(active(three, id)).toHaveLength(2);
      expect(active(two, id)).toEqual(expect.arrayContaining(active(three, id)));
    }
    const afterLeave = runStickyTaskAssignor(members(['a', 'c'], three), singleSubtopology(6), 0);
    for (const id of ['a', 'c']) expect(active(afterLeave, id)).toEqual(expect.arrayContaining(active(three, id)));
    expect([...active(afterLeave, 'a'), ...active(afterLeave, 'c')].sort()).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it('are spread evenly per subtopology, so that no member gets all stateful tasks', () => {
    const subtopologies = new Map([
      ['0', { taskCount: 6, isStateful: false }],
      ['1', { taskCount: 6, isStateful: true }],
    ]);
    const targets = runStickyTaskAssignor(members(['a', 'b']), subtopologies, 1);
    for (const id of ['a', 'b']) {
      const { active: tasks, standby: standbys } = targets.get(id) ?? noTasks;
      expect([tasks.get('0')?.size, tasks.get('1')?.size, standbys.get('1')?.size]).toEqual([3, 3, 3]);
    }
  });

  it('go to a member that had a standby of the task, if possible', () => {
    const tasksByRole = (activeTasks: readonly number[], standbys: readonly number[]): TasksByRole => ({
      active: new Map([['0', new Set(activeTasks)]]),
      standby: new Map([['0', new Set(standbys)]]),
      warmup: new Map(),
    });
    const before = new Map([
      ['a', tasksByRole([0, 1, 2, 3], [])],
      ['c', tasksByRole([], [2])],
    ]);
    const after = runStickyTaskAssignor(members(['a', 'b', 'c'], before), singleSubtopology(4, true), 1);
    expect(active(after, 'c')).toContain(2);
  });

  it('all remain assigned when one member replaces another', () => {
    const before = runStickyTaskAssignor(members(['a', 'b']), singleSubtopology(2, true), 1);
    const [lost] = active(before, 'a');
    expect(standby(before, 'b')).toEqual([lost]);
    const after = runStickyTaskAssignor(members(['b', 'c'], before), singleSubtopology(2, true), 1);
    expect(active(after, 'b')).toHaveLength(1);
    expect([...active(after, 'b'), ...active(after, 'c')].sort()).toEqual([0, 1]);
  });
});

describe('standby tasks', () => {
  it('are placed in a different process than the active task', () => {
    const processOf = (id: string): string => id.slice(0, 1);
    const targets = runStickyTaskAssignor(
      members(['a1', 'a2', 'b1', 'b2'], undefined, processOf),
      singleSubtopology(8, true),
      1,
    );
    const tasksOf = (process: string, which: typeof active): number[] =>
      ['1', '2'].flatMap((thread) => which(targets, process + thread)).sort();
    expect(tasksOf('a', standby)).toEqual(tasksOf('b', active));
    expect(tasksOf('b', standby)).toEqual(tasksOf('a', active));
  });

  it('are not created for stateless tasks, or when there is only one process', () => {
    const singleProcess = runStickyTaskAssignor(members(['a']), singleSubtopology(2, true), 2);
    expect(standby(singleProcess, 'a')).toEqual([]);
    const stateless = runStickyTaskAssignor(members(['a', 'b']), singleSubtopology(2), 1);
    expect([...standby(stateless, 'a'), ...standby(stateless, 'b')]).toEqual([]);
  });
});
