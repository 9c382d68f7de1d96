// Compares thousands of responses with those recorded from Apache Kafka 4.3.1: error codes and messages, the order of
// validation, defaults, and which requests close the connection. Known differences are ignored. The scenarios and the
// recording are in tests/campaigns/compatibility/answers.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startHighwater } from '../../campaigns/benchmarks/clusters/highwater-cluster.ts';
import type { BenchmarkCluster } from '../../campaigns/benchmarks/clusters/cluster.ts';
import { mergeDifferencesAcrossVersions, compareResponses } from '../../campaigns/compatibility/answers/differences.ts';
import { findKnownDifferenceReason } from '../../campaigns/compatibility/answers/reasons.ts';
import { readRecording, resolveRecordingPath } from '../../campaigns/compatibility/answers/recording.ts';
import { scenarios } from '../../campaigns/compatibility/answers/scenarios/index.ts';
import {
  buildClusterOptions,
  clusterSetups,
  type ClusterSetup,
} from '../../campaigns/compatibility/answers/settings.ts';
import { ScenarioClient, type RequestScenario } from '../../campaigns/compatibility/answers/side.ts';

const recording = readRecording(resolveRecordingPath());

const setupOf = ({ setup }: RequestScenario): ClusterSetup => setup ?? 'one node';
const usedSetups = clusterSetups.filter((setup) => scenarios.some((scenario) => setupOf(scenario) === setup));

describe.each(usedSetups)('a cluster with the setup "%s"', (setup) => {
  let cluster: BenchmarkCluster;

  beforeAll(async () => {
    cluster = await startHighwater(buildClusterOptions(setup));
  });

  afterAll(async () => {
    await cluster.stop();
  });

  const chosen = scenarios.filter((scenario) => setupOf(scenario) === setup);
  test.each(chosen.map((scenario) => [scenario.name, scenario] as const))(
    'responds like Kafka in the scenario "%s"',
    async (name, scenario) => {
      const notes = await ScenarioClient.runScenario(scenario, cluster.nodes);
      const differences = compareResponses(name, notes, recording.get(name) ?? []);
      expect(
        mergeDifferencesAcrossVersions(differences.filter((each) => findKnownDifferenceReason(each) === null)),
      ).toEqual([]);
    },
  );
});
