// Generates random requests from the protocol schemas and a seed. Highwater and Kafka receive the same requests in the
// same order, apart from the topic ids, which each cluster assigns itself.

import { pickRandom } from '../../../../in-process/fuzz/fuzz-target.ts';
import { generateRandomStruct, type RealisticFieldValues } from '../../../../in-process/fuzz/schema-values.ts';
import { listKafkaAdvertisedVersions, ApiKey } from '../../../../../main/wire/protocol/api-keys.ts';
import { ErrorCode } from '../../../../../main/wire/protocol/errors.ts';
import { initProducerIdApi } from '../../../../../main/wire/protocol/messages/init-producer-id.ts';
import { metadataApi } from '../../../../../main/wire/protocol/messages/metadata.ts';
import type { Random } from '../../../../../main/runtime/runtime.ts';
import { seededRandom } from '../../../../../main/runtime/simulated/seeded-random.ts';
import type { RequestScenario, ScenarioClient } from '../side.ts';
import { createStableGroup } from './classic-groups.ts';
import { buildSmallBatch } from './records.ts';

/**
 * APIs for which no random requests are generated. Each has one of these problems:
 * - It changes the cluster for later requests.
 * - Its response depends on time.
 * - Kafka closes the connection on random input.
 * - It is used only between brokers.
 */
const excludedApiKeys: ReadonlySet<number> = new Set([
  ApiKey.UnregisterBroker,
  ApiKey.UpdateFeatures,
  ApiKey.AlterClientQuotas,
  ApiKey.AddRaftVoter,
  ApiKey.RemoveRaftVoter,
  ApiKey.SaslAuthenticate,
  ApiKey.CreateAcls,
  ApiKey.DescribeAcls,
  ApiKey.DeleteAcls,
  ApiKey.WriteTxnMarkers,
  ApiKey.InitializeShareGroupState,
  ApiKey.ReadShareGroupState,
  ApiKey.WriteShareGroupState,
  ApiKey.DeleteShareGroupState,
  ApiKey.ReadShareGroupStateSummary,
  ApiKey.DescribeQuorum,
  ApiKey.DescribeLogDirs,
]);

const testedApis = listKafkaAdvertisedVersions('broker').filter(({ api }) => !excludedApiKeys.has(api.key));

/** Builds a scenario of `count` requests generated from the seed. */
export function generateRandomRequestScenario(seed: number, count: number): RequestScenario {
  return {
    name: `Seed ${seed}`,
    async run(side) {
      const random = seededRandom('answers', seed);
      const topic = `seed-${seed}`;
      const topicId = await side.createTopic(topic, 2);
      await createStableGroup(side, `group-${seed}`);
      await initializeCoordinators(side, topicId);
      for (let index = 0; index < count; index++) {
        const { api, versions } = pickRandom(random, testedApis);
        // Do not send Metadata versions below 4. They always allow topic auto-creation, which Highwater and Kafka would
        // finish at different times.
        const minVersion = api.key === ApiKey.Metadata ? 4 : Math.max(versions.min, api.versions.min);
        const version = minVersion + random.below(versions.max - minVersion + 1);
        // Realistic field values for the request generator, such as the name and id of an existing topic.
        const knownValues: RealisticFieldValues = {
          texts: [topic, `group-${seed}`, 'consumer', 'range', 'nowhere'],
          uuids: [topicId],
          blobs: [buildSmallBatch()],
        };
        const body = withSafeTimeouts(
          makePlausible(generateRandomStruct(api.request.fields, version, random, knownValues)),
          random,
        );
        await side.request(
          `${index}. ${JSON.stringify(body, stepNameReplacer(topicId))}`,
          api,
          version,
          body as never,
          {
            timeoutMs: 6000,
          },
        );
      }
    },
  };
}

/**
 * Makes the cluster create the internal topics of the transaction and share coordinators, and allocate its first block
 * of producer ids. These steps otherwise happen on first use, and the delay would make responses depend on timing.
 */
async function initializeCoordinators(side: ScenarioClient, topicId: string): Promise<void> {
  await side.coordinator('some transaction', 1);
  await side.coordinator(`some group:${topicId}:0`, 2);
  const request = { transactionalId: null, transactionTimeoutMs: 1000 };
  await side.until('ids of producers', async () => {
    const { errorCode } = await side.requestUnrecorded(initProducerIdApi, 4, request);
    return errorCode === ErrorCode.NONE ? true : null;
  });
  // Topic ids are random, so recorded responses replace them with numbered placeholders. Number them in topic name
  // order, so that Highwater's and Kafka's placeholders match.
  const { topics } = await side.requestUnrecorded(metadataApi, 12, { topics: null });
  const ids = topics.map((topic) => [topic.name ?? '', topic.topicId] as const).sort();
  for (const [, id] of ids) side.registerId(id);
}

/**
 * Enum fields that generated requests keep within range, with the number of valid values of each. Kafka returns only a
 * generic error for other values.
 */
const enumSizes: Readonly<Record<string, number>> = { isolationLevel: 2, configOperation: 4 };

/**
 * Makes a random request more like one from a real client. For example, it removes duplicate entries and topics without
 * partitions, because Kafka's responses to those depend on its internal data structures.
 */
function makePlausible<T>(value: T): T {
  if (Array.isArray(value)) {
    const rows = new Map(value.map((row: unknown) => [nameOf(row), makePlausible(row)]));
    return [...rows.values()].filter((row) => !isImplausibleEntry(row)) as T;
  }
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  const fields = Object.entries(value).map(([name, each]) => {
    const count = enumSizes[name];
    if (name === 'allowAutoTopicCreation') return [name, false];
    // Always send as a client, never as a replica.
    if (name === 'replicaId') return [name, Math.min(Number(each), -1)];
    return [name, count === undefined || typeof each !== 'number' ? makePlausible(each) : Math.abs(each) % count];
  });
  return Object.fromEntries(fields) as T;
}

function nameOf(row: unknown): unknown {
  if (typeof row !== 'object' || row === null) return row;
  const { name, topic, topicId, topicName, groupId } = row as Record<string, unknown>;
  const identifiers = [name, topic, topicName, groupId, topicId].filter((each) => each !== undefined);
  return identifiers.length > 0 ? identifiers.join() : Object.values(row)[0];
}

function isImplausibleEntry(row: unknown): boolean {
  if (typeof row !== 'object' || row === null) return false;
  const { partitions, partitionData, partitionIndexes, partitionIndex, startOffset } = row as Record<string, unknown>;
  // Drop a share group offset entry with a negative partition index. Kafka rejects it but still creates the share
  // group, which would change later responses.
  if (startOffset !== undefined && Number(partitionIndex) < 0) return true;
  return [partitions, partitionData, partitionIndexes].some((each) => Array.isArray(each) && each.length === 0);
}

/**
 * Sets a short `maxWaitMs`, so that fetches return quickly. Sets a long `timeoutMs`, so that requests do not time out
 * on a busy machine.
 */
function withSafeTimeouts(body: Record<string, unknown>, random: Random): Record<string, unknown> {
  const any = random.below(100);
  return {
    ...body,
    ...('maxWaitMs' in body ? { maxWaitMs: 100 + any } : {}),
    ...('timeoutMs' in body ? { timeoutMs: 5000 + any } : {}),
  };
}

function stepNameReplacer(topicId: string): (key: string, value: unknown) => unknown {
  return (_key, value) => {
    if (value === topicId) return '<topic id>';
    if (typeof value === 'bigint') return String(value);
    if (typeof value === 'object' && value !== null && 'type' in value && 'data' in value) return '<bytes>';
    return value;
  };
}
