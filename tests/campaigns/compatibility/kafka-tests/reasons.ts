// The tests that are expected to fail, each with its reason. Any other failure counts as a Highwater bug.

type Reason = { readonly tests: RegExp; readonly reason: string };

const reasons: readonly Reason[] = [
  {
    tests:
      /^(ListGroupsRequestTest\.testListGroupsWithNew|ConsumerGroupDescribeRequestTest\.testConsumerGroupDescribeWithNew)/,
    reason: 'The test expects entries in the order of one of Kafka’s hash tables.',
  },
  {
    tests: /^ClusterToolTest\.testListEndpointsWithBootstrapController/,
    reason: 'Controllers advertise 127.0.0.1, but the test expects localhost.',
  },
  {
    tests:
      /^(ClusterToolTest\.testUnregister|DescribeFeaturesTest\.testSendRequestToWrongNodeType|StaticBrokerConfigTest\.testInternalConfigs|MetadataQuorumCommandTest\.testDescribeQuorum|DescribeQuorumRequestTest\.|PlaintextAdminIntegrationTest\.testElectUnclean|PlaintextProducerSendTest\.testSendToPartitionWithFollowerShutdown|ResetConsumerGroupOffsetTest\.testResetOffsetsWithOfflinePartitionNotIn)/,
    reason: 'The tests assume separate controllers, but the harness starts their brokers as controllers too.',
  },
  {
    tests:
      /^(ConfigCommandIntegrationTest\.testBrokerLogger|PlaintextAdminIntegrationTest\.test(IncrementalAlter|Describe)ConfigsForLog4j)/,
    reason: 'Loggers are named after Highwater’s components, not after Kafka’s classes.',
  },
  {
    tests: /^PlaintextAdminIntegrationTest\.testDeleteRecordsAfterCorruptRecords$/,
    reason:
      'The test corrupts a segment file and expects the next fetch to fail, but Highwater still has the intact records in its 4 MB cache. It passes in a build without that cache.',
  },
  {
    tests: /^FetchRequestTest\.testBrokerRespectsPartitionsOrderAndSizeLimits$/,
    reason:
      'The order is correct, but the test also counts the truncated trailing batches that Kafka sends and Highwater omits.',
  },
  {
    tests: /^(ProduceRequestTest\.testCorruptLz4ProduceRequest|ShareConsumerTest\.testRenewAcknowledgement\w+)$/,
    reason: 'The test passes until it reads a broker metric from its own JVM.',
  },
  {
    tests: /^(ConsumerIntegrationTest\.testRackAwareAssignment|ShareConsumerRackAwareTest\.)/,
    reason: 'Highwater cannot load an assignor written as a Java class.',
  },
  {
    tests:
      /^(MetadataVersionIntegrationTest\.testDefaultIs|BrokerApiVersionsCommandTest\.testBrokerApiVersionsCommandOutput|(Sasl)?ApiVersionsRequestTest\.)/,
    reason: 'Highwater does not implement the versions that Kafka marks as unstable (`unstable.api.versions.enable`).',
  },
];

export function findKnownFailureReason(className: string, name: string): string | null {
  const test = `${className.slice(className.lastIndexOf('.') + 1)}.${name}`;
  return reasons.find(({ tests }) => tests.test(test))?.reason ?? null;
}
