// Compares thousands of responses with those recorded from Apache Kafka 4.3.1: error codes and messages, the order of
// validation, defaults, and which requests close the connection. The scenarios and the recording are in
// tests/compatibility/answers.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startHighwater } from '../benchmarks/clusters/highwater-cluster.ts';
import type { Cluster } from '../benchmarks/clusters/cluster.ts';
import { acrossVersions, differencesBetween } from '../compatibility/answers/differences.ts';
import { reasonFor } from '../compatibility/answers/reasons.ts';
import { readRecording, recordingFile } from '../compatibility/answers/recording.ts';
import { scenarios } from '../compatibility/answers/scenarios/index.ts';
import { clusterOptions, places, type Place } from '../compatibility/answers/settings.ts';
import { Side, type Scenario } from '../compatibility/answers/side.ts';

const recording = readRecording(recordingFile());

const placeOf = ({ place }: Scenario): Place => place ?? 'one node';
const asked = places.filter((place) => scenarios.some((scenario) => placeOf(scenario) === place));

describe.each(asked)('%s', (place) => {
  let cluster: Cluster;

  beforeAll(async () => {
    cluster = await startHighwater(clusterOptions(place));
  });

  afterAll(async () => {
    await cluster.stop();
  });

  const chosen = scenarios.filter((scenario) => placeOf(scenario) === place);
  test.each(chosen.map((scenario) => [scenario.name, scenario] as const))('%s', async (name, scenario) => {
    const notes = await Side.answersTo(scenario, cluster.nodes);
    const differences = differencesBetween(name, notes, recording.get(name) ?? []);
    expect(acrossVersions(differences.filter((each) => reasonFor(each) === null))).toEqual([]);
  });
});
