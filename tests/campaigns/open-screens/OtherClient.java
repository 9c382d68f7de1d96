// Changes a cluster with Apache Kafka's own clients. It reads one command per line, and prints "ok" or the error.

import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.serialization.StringSerializer;

public class OtherClient {
  public static void main(String[] args) {
    Map<String, Object> config = Map.of("bootstrap.servers", args[0]);
    try (Admin admin = Admin.create(config); Scanner lines = new Scanner(System.in)) {
      while (lines.hasNextLine()) {
        String[] words = lines.nextLine().split(" ");
        try {
          if (words[0].equals("produce")) produce(config, words);
          else change(admin, words).get();
          System.out.println("ok");
        } catch (Exception error) {
          System.out.println(error.toString().replace('\n', ' '));
        }
      }
    }
  }

  static void produce(Map<String, Object> config, String[] words) throws Exception {
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (String value : Arrays.copyOfRange(words, 3, words.length))
        producer.send(new ProducerRecord<>(words[1], Integer.valueOf(words[2]), null, value)).get();
    }
  }

  static KafkaFuture<?> change(Admin admin, String[] words) {
    String name = words[1];
    Integer number = words.length > 2 ? Integer.valueOf(words[2]) : null;
    ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
    return switch (words[0]) {
      case "create-topic" -> admin.createTopics(List.of(new NewTopic(name, 1, number.shortValue()))).all();
      case "delete-topic" -> admin.deleteTopics(List.of(name)).all();
      case "partitions" -> admin.createPartitions(Map.of(name, NewPartitions.increaseTo(number))).all();
      case "topic-retention" -> configure(admin, ConfigResource.Type.TOPIC, name, "retention.ms", number);
      case "broker-retention" -> configure(admin, ConfigResource.Type.BROKER, name, "log.retention.ms", number);
      case "commit" -> admin.alterConsumerGroupOffsets(
          name, Map.of(new TopicPartition(words[3], 0), new OffsetAndMetadata(number))).all();
      case "delete-group" -> admin.deleteConsumerGroups(List.of(name)).all();
      case "user" -> admin.alterUserScramCredentials(List.of(number == null
          ? new UserScramCredentialDeletion(name, mechanism)
          : new UserScramCredentialUpsertion(name, new ScramCredentialInfo(mechanism, number), "made-up"))).all();
      case "quota" -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
          new ClientQuotaEntity(Map.of("client-id", name)),
          List.of(new ClientQuotaAlteration.Op("producer_byte_rate", number == null ? null : Double.valueOf(number))))))
          .all();
      case "allow" -> admin.createAcls(List.of(new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "private-" + number, PatternType.LITERAL),
          new AccessControlEntry(name, "*", AclOperation.READ, AclPermissionType.ALLOW)))).all();
      case "revoke" -> admin.deleteAcls(List.of(new AclBindingFilter(
          ResourcePatternFilter.ANY,
          new AccessControlEntryFilter(name, null, AclOperation.ANY, AclPermissionType.ANY)))).all();
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    };
  }

  static KafkaFuture<?> configure(Admin admin, ConfigResource.Type type, String name, String key, Integer value) {
    AlterConfigOp operation = value == null
        ? new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE)
        : new AlterConfigOp(new ConfigEntry(key, value.toString()), AlterConfigOp.OpType.SET);
    return admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(operation))).all();
  }
}
