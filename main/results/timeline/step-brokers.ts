// Names the brokers that a recorded step acted on.

import type { DrillStepRecord } from '../../contract/drill-views.ts';

/** Returns a step's sentence with the numbers of its brokers in place of their roles. */
export function nameStepBrokers({ text, roles = [] }: DrillStepRecord): string {
  // A role that names several brokers occurs only once in the sentence.
  return roles.reduce((named, [role, node], index) => {
    const previous = roles[index - 1];
    return !named.includes(role) && previous?.[0] === role
      ? named.replace(previous[1], `$& and ${node}`)
      : named.replace(role, node);
  }, text);
}
