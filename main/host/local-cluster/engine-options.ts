// The options of a local cluster's engine.

import type { LaunchOptions } from '../../cluster/supervisor/launch-options.ts';
import type { StartupTopicOptions } from '../../cluster/topics/first-topics.ts';
import type { ServiceOutputLine } from '../../contract/declared-services.ts';
import type { ProjectStartOptions } from '../../project/project-launch.ts';

export type EngineOptions = Omit<LaunchOptions, 'onChange' | 'socketDirectory' | 'loadApacheKafka'> & {
  /** Receives a line of text for each step of fetching and starting Apache Kafka, which can take minutes. */
  readonly onEngineProgress?: ((text: string) => void) | undefined;
  /** Receives every line of the declared services, with the number of instances of its service. */
  readonly onServiceLine?: (line: ServiceOutputLine, instances: number) => void;
  readonly containers?: {
    /** Gives the containers a Compose project of their own even if the cluster's data is kept. */
    readonly isTemporary?: boolean;
    /** Lets such a project use the user's folders, and external volumes, networks and containers. */
    readonly allowsExternal?: boolean;
    /** Refuses an inherited database on another machine before any service starts, unless `allowsExternal` is set. */
    readonly isForDrill?: boolean;
  };
  /** Runs the nodes at a lower CPU priority, so that an experiment does not starve the user's cluster. */
  readonly isBackground?: boolean;
  /** Topics to create before `Engine.start` resolves. */
  readonly firstTopics?: StartupTopicOptions;
  /**
   * A project file (highwater.yaml) to apply before `Engine.start` resolves. If the file seeds records at a limited
   * rate, seeding continues in the background.
   */
  readonly project?: ProjectStartOptions;
};

/** Returns the options that every later start repeats, because the cluster's directory cannot hold them. */
export function selectLastingOptions(options: EngineOptions): EngineOptions {
  const { dataDir, brokerScript, onBrokerEnd, onServiceLine, containers, startTimeoutMs } = options;
  return {
    dataDir,
    brokerScript,
    ...(onBrokerEnd && { onBrokerEnd }),
    ...(onServiceLine && { onServiceLine }),
    ...(containers && { containers }),
    ...(startTimeoutMs !== undefined && { startTimeoutMs }),
  };
}
