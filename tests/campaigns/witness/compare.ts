// Compares the simulation's measures with those that Java clients counted on Apache Kafka.

import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
import { findKnownDifference } from './known-differences.ts';
import { readObservations } from './observations.ts';
import { findRace } from './races.ts';
import type { Scenario } from './scenarios.ts';

export type Comparison = {
  readonly scenario: string;
  readonly measure: string;
  /** NaN represents a measure that the verdict reports as unknown, which never agrees. */
  readonly simulated: readonly number[];
  readonly java: readonly number[];
  readonly librdkafka: readonly number[];
  readonly race: string | null;
  readonly agrees: boolean;
};

const toleranceShare = 0.25;
export const toleranceMs = 2000;
/** The number of requests that a producer can have in flight. */
const toleranceRecords = 5;

export const isPause = (measure: string): boolean => measure.includes('Ms.');

/** A value must be close to an observed one. A count of zero agrees only with zero. */
export function matchesSample(measure: string, value: number, observed: readonly number[]): boolean {
  const slack = isPause(measure) ? toleranceMs : toleranceRecords;
  return observed.some((sample) => {
    if (!isPause(measure) && Math.sign(value) !== Math.sign(sample)) return false;
    return Math.abs(value - sample) <= Math.max(slack, sample * toleranceShare);
  });
}

export function compareScenario(scenario: Scenario, verdicts: readonly DrillVerdict[]): Comparison[] {
  const observations = readObservations(scenario.name);
  const [first] = observations;
  if (first === undefined) throw new Error(`${scenario.name} has not been observed on Apache Kafka: use --observe`);
  return Object.keys(first.java).map((measure) => {
    const values = verdicts.map(({ measures }) => measures[measure] ?? NaN);
    const java = observations.flatMap((each) => each.java[measure] ?? []);
    return {
      scenario: scenario.name,
      measure,
      simulated: values,
      java,
      librdkafka: observations.flatMap((each) => each.librdkafka[measure] ?? []),
      race: findRace(scenario.name, measure, [...values, ...java]),
      agrees: values.every((value) => matchesSample(measure, value, java)),
    };
  });
}

export const listNewDisagreements = (comparisons: readonly Comparison[]): string[] =>
  comparisons
    .filter(({ agrees, race }) => !agrees && race === null)
    .filter(({ scenario, measure }) => findKnownDifference(scenario, measure) === null)
    .map(({ measure, simulated, java }) => `${measure}: simulated ${simulated.join()}, Java ${java.join()}`);
