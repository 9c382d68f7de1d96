// Makes consumers clash with their group or lose their offsets, and inspects a broker after a disk has failed.
// observe-outcomes.ts runs it. Each line of output has the name of a case, followed by what was observed.
//
//   BOOTSTRAP consumers   runs all cases of consumers at the same time
//   BOOTSTRAP disk        waits until a partition of the topic "spread" is offline, and writes to the others
//   BOOTSTRAP follower D  breaks the log directory D of broker 2, a follower, while a producer writes with acks=all

import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

public class JavaOutcomes {
  static final int PARTITIONS = 3;
  /** Several heartbeats, within which a member learns of any rebalance. */
  static final int OBSERVATION_MS = 8000;
  static String bootstrap;
  static Admin admin;

  public static void main(String[] args) throws Exception {
    bootstrap = args[0];
    admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    try {
      if (args[1].equals("disk")) inspectDisk();
      else if (args[1].equals("follower")) breakFollower(Path.of(args[2]));
      else runConsumers();
    } catch (Exception error) {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  static void runConsumers() throws Exception {
    for (String topic : List.of("orders", "mails", "trimmed", "spread"))
      admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
    Map<String, Object> same = Map.of("group.instance.id", "pod-1"), none = Map.of();
    List<Callable<Void>> cases = new ArrayList<>();
    for (String protocol : List.of("range", "consumer"))
      cases.add(() -> join("same-instance-id-" + protocol, protocol, protocol, "orders", same));
    for (String protocol : List.of("range", "cooperative-sticky", "consumer"))
      cases.add(() -> join("other-topic-" + protocol, protocol, protocol, "mails", none));
    cases.add(() -> join("other-assignor", "range", "cooperative-sticky", "orders", none));
    cases.add(JavaOutcomes::readWithoutReset);
    cases.add(JavaOutcomes::resetRunningGroup);
    for (var result : Executors.newCachedThreadPool().invokeAll(cases)) result.get();
  }

  static Void join(String name, String protocol, String newProtocol, String newTopic, Map<String, Object> settings) throws Exception {
    var older = new Member(name, protocol, "orders", settings);
    older.assigned.await();
    var newer = new Member(name, newProtocol, newTopic, settings);
    Thread.sleep(OBSERVATION_MS);
    // A member that has stopped gives up its partitions in any case.
    String revoked = older.outcome.equals("running") ? " revoked=" + older.revoked.get() : "";
    System.out.printf("%s older=%s newer=%s rebalances=%d%s%n", name, older.outcome, newer.outcome, older.assignments.get() - 1, revoked);
    return null;
  }

  static Void readWithoutReset() throws Exception {
    var partition = new TopicPartition("trimmed", 0);
    try (var producer = createProducer()) {
      for (int index = 0; index < 10; index++) producer.send(new ProducerRecord<>("trimmed", 0, null, "record")).get();
    }
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(5))).all().get();
    admin.alterConsumerGroupOffsets("out-of-range", offsetsOf("trimmed")).all().get();
    for (String name : List.of("out-of-range", "no-offset")) {
      var member = new Member(name, "range", "trimmed", Map.of("auto.offset.reset", "none"));
      member.assigned.await();
      Thread.sleep(OBSERVATION_MS);
      System.out.printf("%s older=%s%n", name, member.outcome);
    }
    return null;
  }

  static Void resetRunningGroup() throws Exception {
    new Member("running-reset", "range", "orders", Map.of()).assigned.await();
    var result = admin.alterConsumerGroupOffsets("running-reset", offsetsOf("orders")).all().toCompletionStage();
    System.out.println("running-reset reset=" + result.handle((done, error) -> error == null ? "accepted" : "refused").toCompletableFuture().get());
    return null;
  }

  static Map<TopicPartition, OffsetAndMetadata> offsetsOf(String topic) {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (int index = 0; index < PARTITIONS; index++) offsets.put(new TopicPartition(topic, index), new OffsetAndMetadata(0));
    return offsets;
  }

  static void inspectDisk() throws Exception {
    List<TopicPartitionInfo> online;
    do {
      Thread.sleep(200);
      var partitions = admin.describeTopics(List.of("spread")).allTopicNames().get().get("spread").partitions();
      online = partitions.stream().filter(each -> each.leader() != null && !each.leader().isEmpty()).toList();
    } while (online.size() == PARTITIONS);
    try (var producer = createProducer()) {
      for (var each : online) producer.send(new ProducerRecord<>("spread", each.partition(), null, "record")).get();
    }
    System.out.printf("second-disk offline=%d%n", PARTITIONS - online.size());
  }

  static void breakFollower(Path directory) throws Exception {
    while (admin.describeCluster().nodes().get().size() < 2) Thread.sleep(200);
    admin.createTopics(List.of(new NewTopic("mirrored", Map.of(0, List.of(1, 2), 1, List.of(1, 2))))).all().get();
    var longestMs = new AtomicInteger();
    try (var producer = createProducer()) {
      for (int index = 0; index < 250; index++) {
        if (index == 50) {
          Files.move(directory, Path.of(directory + "-broken"));
          Files.createFile(directory);
          longestMs.set(0);
        }
        long sentMs = System.currentTimeMillis();
        producer.send(new ProducerRecord<>("mirrored", index % 2, null, "record"),
            (metadata, error) -> longestMs.accumulateAndGet((int) (System.currentTimeMillis() - sentMs), Math::max));
        Thread.sleep(100);
      }
    }
    System.out.printf("follower-disk pauseMs=%d%n", longestMs.get());
  }

  static KafkaProducer<String, String> createProducer() {
    return new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
  }

  /** An application that does not catch the errors of poll(). */
  static class Member {
    final CountDownLatch assigned = new CountDownLatch(1);
    final AtomicInteger assignments = new AtomicInteger(), revoked = new AtomicInteger();
    volatile String outcome = "running";

    Member(String group, String protocol, String topic, Map<String, Object> settings) {
      Map<String, Object> config = new HashMap<>(settings);
      config.putAll(Map.of("bootstrap.servers", bootstrap, "group.id", group));
      if (protocol.equals("consumer")) config.put("group.protocol", "consumer");
      else {
        var assignor = protocol.equals("range") ? RangeAssignor.class : CooperativeStickyAssignor.class;
        config.putAll(Map.of("partition.assignment.strategy", assignor.getName(), "heartbeat.interval.ms", 1000));
      }
      new Thread(() -> poll(topic, config)).start();
    }

    void poll(String topic, Map<String, Object> config) {
      try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
          public void onPartitionsAssigned(Collection<TopicPartition> added) {
            if (consumer.assignment().isEmpty()) return;
            assignments.incrementAndGet();
            assigned.countDown();
          }

          public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            revoked.addAndGet(partitions.size());
          }
        });
        while (true) consumer.poll(Duration.ofMillis(100));
      } catch (KafkaException error) {
        outcome = error.getClass().getSimpleName();
      }
    }
  }
}
