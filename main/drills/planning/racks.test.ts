import { expect, test } from 'vitest';
import type { ClusterView, Fault } from '../../contract/views.ts';
import { describeFaultTarget } from '../../core/faults/fault-text.ts';
import { alternateRacks } from '../../core/faults/racks.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import { performDrillAction, type ClusterOrClientAction, type DrillActionContext } from '../steps/actions.ts';
import { needsTemporaryCluster } from '../user-cluster/fresh-cluster.ts';
import { planDrill } from './plan-drill.ts';

const plan = (step: string, cluster = '{ brokers: 6, racks: [a, b, c] }') =>
  planDrill(`name: zone\ntitle: A zone fails\ncluster: ${cluster}\ntopics: { t: {} }\nsteps: [{ ${step} }]`, 'zone');

const brokersIn = (racks: string) =>
  racks.split('').map((rack, index) => ({ id: index + 1, rack, pid: index === 4 ? null : 1, process: 'running' }));

/** Performs a step on six brokers, of which broker 5 has no process, and returns what it did. */
async function perform(step: string): Promise<string[]> {
  const done: string[] = [];
  const control = {
    addFault: (fault: Fault) => done.push(describeFaultTarget(fault, createNodeNamer()).replaceAll('broker ', '')),
    kill: (id: number) => done.push(`kill ${id}`),
    start: (id: number) => done.push(`start ${id}`),
  };
  const context = { world: { control, view: () => ({ brokers: brokersIn('abcabc') }) }, resolve: () => 1 };
  await performDrillAction(
    plan(step).steps[0]?.action as ClusterOrClientAction,
    context as unknown as DrillActionContext,
  );
  return done;
}

test.each([
  ['cutOff: rack a', '1 ↔ 2, 1 ↔ 3, 1 ↔ 5, 1 ↔ 6, 4 ↔ 2, 4 ↔ 3, 4 ↔ 5, 4 ↔ 6'],
  ['cutOff: { of: rack a, from: rack b }', '1 ↔ 2, 4 ↔ 2, 1 ↔ 5, 4 ↔ 5'],
  ['cutOff: { of: broker 1, from: rack a }', '1 ↔ 4'],
  ['cutClientsOff: rack a', '1 ↔ clients, 4 ↔ clients'],
  ['kill: [rack a, rack b]', 'kill 1, kill 4, kill 2'],
  ['start: rack b', 'start 5'],
])('"%s" acts on %s', async (step, expected) => {
  expect((await perform(step)).join(', ')).toBe(expected);
});

test('a step on a rack is described in terms of racks', () => {
  expect(plan('cutOff: rack a').steps[0]?.text).toBe('Cut rack a off from the other racks');
});

test('placed replicas alternate between racks and keep their leader', () => {
  expect(alternateRacks([2, 1, 3, 4, 5, 6], brokersIn('aabbcc')).slice(0, 3)).toEqual([2, 3, 5]);
});

test('a drill with racks uses the current cluster only if its racks match', () => {
  const needsOwn = (racks: string) =>
    needsTemporaryCluster(plan('kill: rack a', '{ racks: [a, b] }'), {
      brokers: brokersIn(racks),
    } as unknown as ClusterView);
  expect(['aba', 'abc', 'abab'].map(needsOwn)).toEqual([false, true, true]);
});

test.each([
  ['cutClientsOff: broker 1', 'cutOff: { of: broker 1, from: clients }'],
  ['slowDown: broker 1', 'delay: { of: broker 1, from: [brokers, clients], by: 200ms, jitter: 50ms }'],
  ['slowDown: { of: broker 1, from: brokers, by: 1s }', 'delay: { of: broker 1, from: brokers, by: 1s }'],
])('the menu word in "%s" means "%s"', (step, spelledOut) => {
  expect(plan(step).steps).toEqual(plan(spelledOut).steps);
});

test.each([
  ['kill: rack d', 'there is no rack "d": this drill has a, b, c'],
  ['kill: rack a, as: victim', '`as` names one broker, not a rack'],
  ['cutOff: { of: rack a, from: rack a }', 'must differ from the target'],
  ['cut off: broker 1', 'did you mean "cutOff"?'],
  ['crash: broker 1', 'did you mean "kill"?'],
  ['member: g', /the closest names are addMember, \w+Member, \w+Member$/],
  ['kill: leeder of t-0', 'did you mean "leader of t-0"?'],
  ['kill: leader of t', 'did you mean "leader of t-0"?'],
  ['kill: broker1', 'did you mean "broker 1"?'],
  ['wait: { newleder: t-0 }', 'did you mean "newLeader"?'],
  ['cutOff: { of: rack a, direction: bot }', 'did you mean "both"?'],
])('rejects "%s" with advice', (step, advice) => {
  expect(() => plan(step)).toThrow(advice);
});

test('rejects more racks than brokers', () => {
  expect(() => plan('wait: 1s', '{ racks: [a, b, c, d] }')).toThrow('4 racks need at least 4 brokers');
});
