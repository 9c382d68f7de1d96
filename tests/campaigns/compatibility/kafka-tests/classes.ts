// The classes of Apache Kafka's own test suite that are run against Highwater. They are integration tests that send
// requests to a running cluster.
//
// By default, the harness starts every broker as a controller too, so shutting down a majority of the brokers loses
// the quorum. ClientRebootstrapTest is left out for that reason.

/**
 * The classes that get a separate controller, as in Kafka's harness. They must not inspect it, because the shim still
 * reports the brokers as controllers.
 *
 * ConsumerBounceTest must restart all brokers within its consumer's `max.poll.interval.ms` of 6 s, which leaves no time
 * for a controller election. Otherwise the consumer leaves its group, rereads its uncommitted records, and the test
 * times out while it waits for an exact count.
 */
export const classesWithSeparateController = new Set(['org.apache.kafka.clients.consumer.ConsumerBounceTest']);

export const testClassGroups: readonly { readonly title: string; readonly classes: readonly string[] }[] = [
  {
    title: 'Consumers',
    classes: [
      'PlaintextConsumerTest',
      'PlaintextConsumerAssignTest',
      'PlaintextConsumerCallbackTest',
      'PlaintextConsumerCloseTest',
      'PlaintextConsumerCommitTest',
      'PlaintextConsumerFetchTest',
      'PlaintextConsumerPollTest',
      'PlaintextConsumerSubscriptionTest',
      'ConsumerBounceTest',
      'ConsumerIntegrationTest',
      'ConsumerTopicCreationTest',
      'SaslPlainPlaintextConsumerTest',
      'ShareConsumerTest',
      'ShareConsumerRackAwareTest',
    ].map((name) => `org.apache.kafka.clients.consumer.${name}`),
  },
  {
    title: 'Producers and transactions',
    classes: [
      'producer.ProducerIntegrationTest',
      'producer.ProducerCompressionTest',
      'producer.ProducerFailureHandlingTest',
      'producer.ProducerIdExpirationTest',
      'producer.ProducerSendWhileDeletionTest',
      'TransactionsExpirationTest',
      'TransactionsWithMaxInFlightOneTest',
    ].map((name) => `org.apache.kafka.clients.${name}`),
  },
  {
    title: 'Older integration tests',
    classes: [
      'admin.AddPartitionsTest',
      'api.PlaintextAdminIntegrationTest',
      'api.PlaintextConsumerAssignorsTest',
      'api.PlaintextProducerSendTest',
      'api.TransactionsBounceTest',
      'api.TransactionsTest',
    ].map((name) => `kafka.${name}`),
  },
  {
    title: 'Administration',
    classes: [
      'MetadataVersionIntegrationTest',
      'security.GroupAuthorizerIntegrationTest',
      'admin.AdminFenceProducersTest',
      'admin.AutoTopicCreationTest',
      'admin.ConcurrentListOffsetsRequestTest',
      'admin.DeleteTopicTest',
      'admin.DescribeAuthorizedOperationsTest',
      'admin.DescribeFeaturesTest',
      'admin.DescribeProducersWithBrokerIdTest',
      'admin.DynamicGroupConfigIntegrationTest',
      'admin.ListOffsetsIntegrationTest',
      'admin.RackAwareAutoTopicCreationTest',
      'admin.StaticBrokerConfigTest',
    ].map((name) => `org.apache.kafka.clients.${name}`),
  },
  {
    title: 'Requests, byte by byte',
    classes: [
      'AddPartitionsToTxnRequestServerTest',
      'ApiVersionsRequestTest',
      'ConsumerGroupDescribeRequestTest',
      'ConsumerGroupHeartbeatRequestTest',
      'ConsumerProtocolMigrationTest',
      'CreateTopicsRequestTest',
      'DeleteGroupsRequestTest',
      'DeleteRecordsRequestTest',
      'DeleteTopicsRequestTest',
      'DescribeClusterRequestTest',
      'DescribeGroupsRequestTest',
      'DescribeLogDirsRequestTest',
      'DescribeQuorumRequestTest',
      'EdgeCaseRequestTest',
      'FetchFromFollowerIntegrationTest',
      'FetchRequestMaxBytesTest',
      'FetchRequestTest',
      'HeartbeatRequestTest',
      'JoinGroupRequestTest',
      'LeaveGroupRequestTest',
      'ListGroupsRequestTest',
      'ListOffsetsRequestTest',
      'LogOffsetTest',
      'OffsetCommitRequestTest',
      'OffsetDeleteRequestTest',
      'OffsetFetchRequestTest',
      'OffsetsForLeaderEpochRequestTest',
      'ProduceRequestTest',
      'SaslApiVersionsRequestTest',
      'ShareFetchAcknowledgeRequestTest',
      'ShareGroupDescribeRequestTest',
      'ShareGroupHeartbeatRequestTest',
      'StreamsGroupDescribeRequestTest',
      'StreamsGroupHeartbeatRequestTest',
      'SyncGroupRequestTest',
      'TxnOffsetCommitRequestTest',
      'WriteTxnMarkersRequestTest',
    ].map((name) => `kafka.server.${name}`),
  },
  {
    title: 'Command-line tools',
    classes: [
      'AclCommandTest',
      'BrokerApiVersionsCommandTest',
      'ClusterToolTest',
      'ConfigCommandIntegrationTest',
      'DeleteRecordsCommandTest',
      'FeatureCommandTest',
      'GetOffsetShellTest',
      'GroupsCommandTest',
      'LeaderElectionCommandTest',
      'LogDirsCommandTest',
      'MetadataQuorumCommandTest',
      'TopicCommandTest',
      'UserScramCredentialsCommandTest',
      'consumer.ConsoleConsumerTest',
      'consumer.group.DeleteConsumerGroupsTest',
      'consumer.group.DeleteOffsetsConsumerGroupCommandIntegrationTest',
      'consumer.group.DescribeConsumerGroupTest',
      'consumer.group.ListConsumerGroupTest',
      'consumer.group.ResetConsumerGroupOffsetTest',
      'reassign.ReassignPartitionsCommandTest',
    ].map((name) => `org.apache.kafka.tools.${name}`),
  },
];
