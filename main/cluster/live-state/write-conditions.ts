// The state of the cluster by which a producer's writes are judged. A report that waits for the lookup of its process
// keeps a copy of that state, so that it is judged later exactly as it would have been at once.

import { transactionsTopic } from '../../core/partitions/internal-topics.ts';
import type { ProducerSurroundings } from './producer-surroundings.ts';

type BrokerTest = 'isAlive' | 'isHealthy' | 'isReachable' | 'isRefusing' | 'hasClientFault';

export type WriteConditions = Pick<ProducerSurroundings, 'assignmentOf' | BrokerTest> & {
  /** Returns the time of the latest failure or repair. */
  findFailureMs(): number;
  /** The time at which each broker sent the latest report that has arrived. */
  readonly reportedMs: ReadonlyMap<number, number>;
};

const noLeader = -1;

/** The copy covers the partitions of `topic` and those of the transaction coordinators. */
export function copyConditions(present: WriteConditions, topic: string): WriteConditions {
  const listPartitions = (name: string) => {
    const partitions = [];
    for (let each = present.assignmentOf(name, 0); each; each = present.assignmentOf(name, partitions.length))
      partitions.push(each);
    return partitions;
  };
  const assignments = new Map([topic, transactionsTopic].map((name) => [name, listPartitions(name)]));
  const failureMs = present.findFailureMs();
  const brokerIds = [noLeader, ...present.reportedMs.keys()];
  const copyTest = (name: BrokerTest) => {
    const results = new Map(brokerIds.map((id) => [id, present[name](id)]));
    return (id: number): boolean => results.get(id) ?? present[name](id);
  };
  return {
    assignmentOf: (name, partition) => assignments.get(name)?.[partition],
    isAlive: copyTest('isAlive'),
    isHealthy: copyTest('isHealthy'),
    isReachable: copyTest('isReachable'),
    isRefusing: copyTest('isRefusing'),
    hasClientFault: copyTest('hasClientFault'),
    findFailureMs: () => failureMs,
    reportedMs: new Map(present.reportedMs),
  };
}
