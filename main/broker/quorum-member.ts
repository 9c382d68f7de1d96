// This node's membership in the metadata quorum: its replica of the metadata log, its controller (active or standby),
// and the channel to the active controller. These parts start before the broker serves clients, and stop after the
// broker has stopped serving them.

import type { BrokerId } from '../core/ids.ts';
import type { Journal } from '../core/journal.ts';
import { createInputFirstClock } from '../runtime/input-first-clock.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { NodeConnections, type NodeConnectionsOptions } from '../wire/net/node-connections.ts';
import { decodeMetadataRecord, encodeMetadataRecord } from '../wire/protocol/metadata-record-frame.ts';
import type { MetadataRecord } from '../wire/protocol/messages/metadata-records.ts';
import { parseBootstrapServers, parseVoters, readRaftConfig } from './broker-config.ts';
import { QuorumController } from './controller/quorum-controller.ts';
import { replicaLimitForHeap } from './controller/replica-limit.ts';
import type { StarvationPolicy } from './controller/starvation-watch.ts';
import type { ResolvedListeners } from './listeners/listener-config.ts';
import type { NodeSecurity } from './listeners/node-security.ts';
import type { AuthFailureReporter } from './listeners/auth-failure-reporter.ts';
import type { LogDirectory } from './log/log-directory.ts';
import { readBootstrapRecords } from './log-directory-startup.ts';
import type { BrokerSettings } from './metadata/configs/broker-settings.ts';
import { reserveProducerIds } from './controller/producer-id-control.ts';
import type { MetadataLoader } from './metadata/metadata-loader.ts';
import { RaftNode } from './raft/raft-node.ts';
import { createControllerChannel } from './registration/controller-channel.ts';
import { MetadataCatchUpListener } from './registration/metadata-catch-up.ts';
import { createMetadataSnapshotListener } from './registration/metadata-snapshots.ts';
import { createRaftTransport } from './registration/raft-transport.ts';
import type { RaftNodeOptions } from './raft/contract.ts';

export type QuorumMemberOptions = {
  readonly runtime: Runtime;
  readonly settings: BrokerSettings;
  readonly listeners: ResolvedListeners;
  readonly nodeId: BrokerId;
  /** The log directory that holds the metadata log. */
  readonly directory: LogDirectory;
  /** The first producer id if the metadata log is new. */
  readonly firstProducerId: number;
  readonly controllerAddresses: RaftNodeOptions<never>['controllerAddresses'];
  /** Builds the metadata image from the log. */
  readonly loader: MetadataLoader;
  readonly journal: Journal;
  readonly starvation: StarvationPolicy | undefined;
  readonly firstLeaderEpochOf?: ((topic: string) => number) | undefined;
  readonly security: NodeSecurity;
  readonly authFailures: AuthFailureReporter;
  readonly log: (text: string) => void;
};

/** How long raft waits at shutdown for another node to take over leadership. */
const handoverTimeoutMs = 300;

export class QuorumMember {
  readonly raft: RaftNode<MetadataRecord>;
  readonly controller: QuorumController;
  /** Sends requests to whichever node is the active controller. */
  readonly controllerChannel: ReturnType<typeof createControllerChannel>;
  readonly #options: QuorumMemberOptions;
  readonly #transport: ReturnType<typeof createRaftTransport>;
  readonly #catchUp: MetadataCatchUpListener<MetadataRecord>;

  constructor(options: QuorumMemberOptions) {
    this.#options = options;
    const { runtime, settings, listeners, nodeId, directory, loader, journal, security, authFailures } = options;
    const { clock, random, network } = runtime;
    const config = readRaftConfig(settings);
    const towardsControllers: Pick<NodeConnectionsOptions, 'security' | 'onRefused'> = {
      security: security.toControllers.security,
      onRefused: authFailures.outgoingFailureHandler(listeners.controller.name),
    };
    this.#transport = createRaftTransport({
      runtime,
      nodeId,
      connectTimeoutMs: config.requestTimeoutMs,
      ...towardsControllers,
    });
    this.raft = RaftNode.open<MetadataRecord>({
      runtime,
      nodeId,
      clusterId: directory.meta.clusterId,
      directoryId: directory.meta.directoryId,
      directory: `${directory.path}/__cluster_metadata-0`,
      voters: parseVoters(settings),
      listenerName: listeners.controller.name,
      endpoint: listeners.controllerEndpoint,
      bootstrapServers: parseBootstrapServers(settings),
      controllerAddresses: options.controllerAddresses,
      autoJoins: settings.boolean('controller.quorum.auto.join.enable'),
      config,
      transport: this.#transport,
      codec: { encode: encodeMetadataRecord, decode: decodeMetadataRecord },
      logEnvironment: directory.environment,
      journal,
    });
    this.controller = new QuorumController({
      clock,
      random,
      journal,
      nodeId,
      clusterId: directory.meta.clusterId,
      settings,
      bootstrapRecords: () => [
        ...readBootstrapRecords(runtime.disk, directory.path),
        ...reserveProducerIds(options.firstProducerId),
      ],
      raft: this.raft,
      loader,
      replicasMax: replicaLimitForHeap(runtime.heapBytesMax),
      firstLeaderEpochOf: options.firstLeaderEpochOf,
      starvation: options.starvation,
      fatal: (error) => runtime.fatal(error),
    });
    this.#catchUp = new MetadataCatchUpListener(loader, () => this.raft.highWatermark);
    const toController: NodeConnectionsOptions = {
      // A starved broker that dropped its connection after each wait would never get a heartbeat through.
      clock: options.starvation === undefined ? clock : createInputFirstClock(clock),
      network,
      random,
      clientId: `broker-${nodeId}-to-controller`,
      endpointOf: (id) => this.raft.addressOf(id),
      connectTimeoutMs: 1000,
      reconnectBackoffMs: 20,
      reconnectBackoffMsMax: 200,
      ...towardsControllers,
    };
    this.controllerChannel = createControllerChannel({
      clock,
      connections: () => new NodeConnections(toController),
      activeController: () => this.raft.leaderAndEpoch(),
      responseTimeoutMs: settings.number('controller.socket.timeout.ms'),
      // How long to keep waiting for the former controller's response after a new controller is elected. This applies
      // to requests that are unsafe to repeat. The former controller learns whether a request was committed only by
      // following the new leader, which can be slow. Giving up sooner would leave the client with an unknown outcome.
      formerLeaderTimeoutMs: 3 * config.requestTimeoutMs,
    });
  }

  /** Resolves once the node has read all metadata that is known to be committed. */
  get whenCaughtUp(): Promise<void> {
    return this.#catchUp.whenCaughtUp;
  }

  /**
   * Starts reading the metadata log. Call this once the controller's network listener is open.
   *
   * Raft calls its subscribers in the order in which they registered. The metadata loader goes first, because the
   * others read the image that it builds.
   */
  start(): void {
    const { loader, log } = this.#options;
    this.raft.register(loader);
    this.raft.register(this.controller);
    this.raft.register(createMetadataSnapshotListener(this.raft, loader, log));
    this.raft.register(this.#catchUp);
  }

  /**
   * Stops raft. If this node leads the metadata quorum, it first tries to hand over leadership. The connections stay
   * open until `close`, because other components may still use them.
   */
  async shutdown(): Promise<void> {
    await this.raft.shutdown(handoverTimeoutMs);
  }

  close(): void {
    this.#transport.close();
    this.controllerChannel.closeAll();
  }
}
