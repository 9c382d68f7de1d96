// The tests that are expected to fail, each with its reason. Any other failure counts as a Highwater bug.

type Reason = { readonly tests: RegExp; readonly reason: string };

const reasons: readonly Reason[] = [
  {
    tests:
      /^(ListGroupsRequestTest\.testListGroupsWithNew|ConsumerGroupDescribeRequestTest\.testConsumerGroupDescribeWithNew)/,
    reason: 'Rows are compared in the order of a hash table of Kafka’s.',
  },
  {
    tests: /^(ClusterToolTest\.testListEndpoints|DescribeClusterRequestTest\.)/,
    reason: 'Brokers are named by their address, 127.0.0.1, where the tests expect localhost.',
  },
  {
    tests:
      /^(ClusterToolTest\.testUnregister|DescribeFeaturesTest\.testSendRequestToWrongNodeType|StaticBrokerConfigTest\.testInternalConfigs|MetadataQuorumCommandTest\.testDescribeQuorum|PlaintextAdminIntegrationTest\.testElectUnclean)/,
    reason: 'Every broker is a controller, too, where the tests count on controllers apart.',
  },
  {
    tests:
      /^(ConfigCommandIntegrationTest\.testBrokerLogger|PlaintextAdminIntegrationTest\.test(IncrementalAlter|Describe)ConfigsForLog4j)/,
    reason: 'Loggers are named after parts of Highwater, not after classes of Kafka’s.',
  },
  {
    tests: /^PlaintextAdminIntegrationTest\.testAdminClientHandlingBadIPWithoutTimeout$/,
    reason: 'Expects that nobody answers at 10.200.20.100; in some networks a proxy does.',
  },
  {
    tests: /^FetchRequestTest\.testBrokerRespectsPartitionsOrderAndSizeLimits$/,
    reason:
      'The order is as expected; then the test counts the cut beginnings of batches that Kafka sends along, and we don’t.',
  },
  {
    tests: /^(ProduceRequestTest\.testCorruptLz4ProduceRequest|ShareConsumerTest\.testRenewAcknowledgement\w+)$/,
    reason: 'All is as expected until the test reads a broker’s metric in its own virtual machine.',
  },
  {
    tests: /^(ConsumerIntegrationTest\.testRackAwareAssignment|ShareConsumerRackAwareTest\.)/,
    reason: 'An assignor that is a class of Java’s can’t be loaded.',
  },
  {
    tests: /^PlaintextConsumerCloseTest\.test(Classic|Async)ConsumerCloseWithDefaultTakesAtLeastFetchMaxWaitMs$/,
    reason: 'Compares times that begin at different moments: the last fetch waits already when close() is called.',
  },
  {
    tests:
      /^(MetadataVersionIntegrationTest\.testDefaultIs|BrokerApiVersionsCommandTest\.testBrokerApiVersionsCommandOutput|(Sasl)?ApiVersionsRequestTest\.)/,
    reason: 'Versions that Kafka itself holds back as unstable are not here (`unstable.api.versions.enable`).',
  },
];

export function reasonFor(className: string, name: string): string | null {
  const test = `${className.slice(className.lastIndexOf('.') + 1)}.${name}`;
  return reasons.find(({ tests }) => tests.test(test))?.reason ?? null;
}
