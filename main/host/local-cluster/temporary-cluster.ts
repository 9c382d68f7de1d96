// Starts the temporary clusters on which drills, probes and rehearsals run.

import { dirname, join } from 'node:path';
import { listUpgradeEngines } from '../../drills/planning/drill-engine.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { makeTemporaryDirectory } from '../../cluster/supervisor/ephemeral-marker.ts';
import { moveActiveController } from '../../drills/running/active-controller.ts';
import type { DrillEnvironment } from '../../drills/running/drill-environment.ts';
import type { ClusterRequirements, TemporaryCluster } from '../../drills/user-cluster/fresh-cluster.ts';
import type { OutageRehearsalDependencies } from '../../check/rehearse/outage-rehearsal-service.ts';
import type { EngineOptions } from './engine-options.ts';
import { buildVoterOptions } from '../../drills/planning/drill-quorum.ts';
import type { ClusterApi } from '../../contract/host.ts';

export type PrepareEngine = (options: EngineOptions) => Promise<{
  start(): Promise<unknown>;
  api(): ClusterApi;
  stop(): Promise<void>;
  drillEnvironment(prefix: string): DrillEnvironment;
}>;

/**
 * Returns the directory of the built-in drill files. It is a sibling of the directory that contains the broker script.
 */
export const catalogDirectoryOf = (brokerScript: string): string => join(dirname(dirname(brokerScript)), 'drills');

export function openFreshCluster(
  prepare: PrepareEngine,
  needs: ClusterRequirements,
  location: Pick<EngineOptions, 'dataDir' | 'brokerScript' | 'onEngineProgress'>,
): Promise<TemporaryCluster> {
  const { brokers, controllers, profile, configs, schemaRegistry, port, engine, steps = [], incident = null } = needs;
  const engines = { engine, upgradeEngines: listUpgradeEngines({ steps, incident }) };
  return openEphemeral(
    prepare,
    {
      ...location,
      ...engines,
      ...buildVoterOptions(needs),
      brokers,
      controllers,
      racks: needs.racks ?? [],
      ...(needs.logDirs !== undefined && { logDirs: needs.logDirs }),
      profile,
      configs,
      schemaRegistry,
    },
    port,
    needs.activeController,
  ).catch((error: unknown) => {
    if (port === undefined || !(error instanceof ClusterError) || error.code !== 'PORT_TAKEN') throw error;
    throw new ClusterError(
      error.code,
      error.message,
      'free the port, or change or remove cluster.port in the file',
      error,
    );
  });
}

export function createRehearsalServices(
  prepare: PrepareEngine,
  brokerScript: string,
  engine: Pick<EngineOptions, 'engine' | 'onEngineProgress'>,
): OutageRehearsalDependencies {
  return {
    startClone: (launch) =>
      openEphemeral(prepare, {
        ...launch,
        ...engine,
        dataDir: makeTemporaryDirectory('highwater-drill-'),
        brokerScript,
      }),
    catalogDirectory: catalogDirectoryOf(brokerScript),
  };
}

async function openEphemeral(
  prepare: PrepareEngine,
  options: EngineOptions,
  port = 0,
  activeController?: number,
): Promise<TemporaryCluster> {
  const engine = await prepare({ ...options, ephemeral: true, isBackground: true, port });
  try {
    await engine.start();
    await moveActiveController(engine.drillEnvironment(''), activeController);
  } catch (error) {
    await engine.stop();
    throw error;
  }
  return { world: engine.drillEnvironment(''), api: engine.api(), close: () => engine.stop() };
}
