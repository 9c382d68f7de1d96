// Backend for the Brokers screen. It reads and changes configs and log levels, and describes log directories, over the
// Kafka protocol. It also reads the broker's application log from disk.

import {
  type BrokerEndpointOutputs,
  replicasListedPerLogDirMax,
  type LogDirView,
  type LogTail,
} from '../../contract/endpoints/brokers.ts';
import type { ConfigView } from '../../contract/endpoints/topics.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { ClusterError } from '../cluster-error.ts';
import { describeLogDirsIfOffered } from '../client/service-differences.ts';
import { DiskError, type Clock, type Disk } from '../../runtime/runtime.ts';
import { alterBrokerConfig, requireKnownBroker } from './alter-broker-config.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { requireOk, requireOkResult } from '../cluster-error.ts';
import { buildDescribeAllConfigsRequest, toConfigView, configResourceType } from './config-views.ts';
import { pollUntil } from '../client/poll-until.ts';
import { fetchBrokerLoggers, setLogLevel } from './logger-levels.ts';
import { hasEligibleLeaderReplicas } from './eligible-leaders.ts';

type BrokerHandlers = Pick<EndpointHandlers, keyof BrokerEndpointOutputs>;

const tailBytes = 64 * 1024;
const unknownSize = -1;

export class BrokerInspectionHandlers {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #disk: Disk;
  readonly #logFile: (brokerId: number) => string;

  constructor(
    client: ClusterClient,
    { clock, disk }: { readonly clock: Clock; readonly disk: Disk },
    logFile: (brokerId: number) => string,
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#disk = disk;
    this.#logFile = logFile;
  }

  handlers(): BrokerHandlers {
    return {
      'broker.configs': async ({ brokerId }) => ({ configs: await this.#describeConfigs(brokerId) }),
      'broker.alterConfig': async ({ brokerId, name, value, validateOnly }) => {
        await this.#alterConfig(brokerId, name, value, validateOnly);
        return null;
      },
      'broker.features': async ({ brokerId }) => {
        await requireKnownBroker(this.#client, brokerId);
        return { isElrEnabled: await hasEligibleLeaderReplicas(this.#client, brokerId) };
      },
      'broker.logDirs': ({ brokerId }) => this.#describeLogDirs(brokerId),
      'broker.loggers': ({ brokerId }) => fetchBrokerLoggers(this.#client, brokerId),
      'broker.setLogLevel': async ({ brokerId, logger, level }) => {
        await setLogLevel(this.#client, brokerId, { logger, level });
        return null;
      },
      'broker.logTail': ({ brokerId, from }) => this.#readLogTail(brokerId, from),
    };
  }

  /** Fetches a broker's configs from that broker itself, because no other broker knows its static configs. */
  async #describeConfigs(brokerId: number): Promise<readonly ConfigView[]> {
    await requireKnownBroker(this.#client, brokerId);
    const request = buildDescribeAllConfigsRequest(configResourceType.broker, String(brokerId));
    const response = await this.#client.send(brokerId, describeConfigsApi, request);
    return requireOkResult(response.results)
      .configs.map(toConfigView)
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  async #alterConfig(
    brokerId: number | null,
    name: string,
    value: string | null,
    validateOnly: boolean,
  ): Promise<void> {
    await alterBrokerConfig(this.#client, brokerId, { name, value }, validateOnly);
    if (!validateOnly) await pollUntil(this.#clock, () => this.#isConfigChangeVisible(brokerId, name, value));
  }

  /**
   * Whether a broker reports the new config value yet. For a cluster-wide change (`brokerId` null), all brokers are
   * checked. A broker that cannot be queried counts as up to date.
   */
  async #isConfigChangeVisible(brokerId: number | null, name: string, value: string | null): Promise<boolean> {
    const source = brokerId === null ? 'cluster' : 'broker';
    const isVisibleOn = async (id: number): Promise<boolean> => {
      const found = (await this.#describeConfigs(id)).find((config) => config.name === name);
      const given = found?.synonyms.find((synonym) => synonym.source === source);
      if (given === undefined || value === null) return given === undefined && value === null;
      return found?.sensitive === true || given.value === value;
    };
    // During a cluster's start, the client may know no broker yet, and the change would count as visible at once.
    if (this.#client.nodeIds.length === 0) await this.#client.refresh([]).catch(() => undefined);
    const ids = brokerId === null ? this.#client.nodeIds : [brokerId];
    const shown = await Promise.all(ids.map((id) => isVisibleOn(id).catch(() => true)));
    return shown.every(Boolean);
  }

  async #describeLogDirs(brokerId: number): Promise<readonly LogDirView[]> {
    await requireKnownBroker(this.#client, brokerId);
    const response = await describeLogDirsIfOffered(this.#client, brokerId);
    if (response === null)
      throw new ClusterError('UNSUPPORTED_VERSION', 'this service does not report log directories');
    requireOk(response.errorCode);
    return response.results.map((result) => {
      const replicas = result.topics.flatMap((topic) =>
        topic.partitions.map((each) => ({
          topic: topic.name,
          partition: each.partitionIndex,
          sizeBytes: each.partitionSize,
          offsetLag: each.offsetLag,
        })),
      );
      replicas.sort((a, b) => b.sizeBytes - a.sizeBytes);
      return {
        path: result.logDir,
        error: result.errorCode === ErrorCode.NONE ? null : errorName(result.errorCode),
        totalBytes: result.totalBytes === unknownSize ? null : result.totalBytes,
        usableBytes: result.usableBytes === unknownSize ? null : result.usableBytes,
        usedBytes: replicas.reduce((sum, replica) => sum + replica.sizeBytes, 0),
        replicas: replicas.slice(0, replicasListedPerLogDirMax),
        replicaCount: replicas.length,
      };
    });
  }

  #readLogTail(brokerId: number, from: number | null): LogTail {
    const path = this.#logFile(brokerId);
    let file;
    try {
      file = this.#disk.open(path, 'read');
    } catch (error) {
      if (!(error instanceof DiskError) || error.code !== 'not-found') throw error;
      return { path, text: '', from: 0, to: 0, restarted: false };
    }
    try {
      const size = file.size();
      const restarted = from !== null && from > size;
      const start = from === null || restarted ? Math.max(0, size - tailBytes) : from;
      const bytes = Buffer.alloc(Math.min(tailBytes, size - start));
      const read = file.read(bytes, 0, bytes.length, start);
      // Leave an incomplete last line for the next read. The exception is a line that fills the whole buffer, which is
      // returned in pieces.
      const lines = bytes.lastIndexOf(10, read - 1) + 1;
      const end = lines === 0 && read === tailBytes ? read : lines;
      const begin = from === null && start > 0 ? bytes.indexOf(10) + 1 : 0;
      return { path, text: bytes.toString('utf8', begin, end), from: start + begin, to: start + end, restarted };
    } finally {
      file.close();
    }
  }
}
