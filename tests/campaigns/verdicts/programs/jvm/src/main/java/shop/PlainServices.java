package shop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The services on the plain consumer and producer. */
final class PlainServices {
  private static final Duration POLL = Duration.ofMillis(200);

  static void refunds() throws Exception {
    try (var producer = createProducer(); var consumer = subscribe("refunds", "returns")) {
      while (Shop.STOPPING.getCount() > 0) {
        var batch = new ArrayList<ConsumerRecord<String, String>>();
        consumer.poll(POLL).forEach(batch::add);
        if (batch.isEmpty()) continue;
        write(producer, "refunds", batch);
        commit(consumer);
      }
    }
  }

  static void packer() throws Exception {
    try (var producer = createProducer(); var consumer = subscribe("packer", "purchases")) {
      var batch = new ArrayList<ConsumerRecord<String, String>>();
      while (Shop.STOPPING.getCount() > 0) {
        if (batch.size() >= 20) {
          write(producer, "parcels", batch);
          batch.clear();
          commit(consumer);
        }
        consumer.poll(POLL).forEach(batch::add);
      }
      // Defect: this commit includes the open batch, which is never written.
      commit(consumer);
    }
  }

  private static KafkaProducer<String, String> createProducer() {
    Map<String, Object> settings = Map.of("bootstrap.servers", Shop.BOOTSTRAP);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  private static KafkaConsumer<String, String> subscribe(String group, String topic) {
    Map<String, Object> settings = Map.of(
        "bootstrap.servers", Shop.BOOTSTRAP,
        "group.id", group,
        "auto.offset.reset", "earliest",
        "enable.auto.commit", false);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    return consumer;
  }

  /** Returns once every result is acknowledged, and throws if one of them fails. */
  private static void write(
      KafkaProducer<String, String> producer, String topic, List<ConsumerRecord<String, String>> inputs)
      throws Exception {
    var sends = inputs.stream().map(input -> {
      var result = Shop.convert(input.value(), input.partition(), input.offset());
      return producer.send(new ProducerRecord<>(topic, input.key(), result));
    }).toList();
    for (var send : sends) send.get();
  }

  private static void commit(KafkaConsumer<String, String> consumer) {
    try {
      consumer.commitSync();
    } catch (CommitFailedException | RebalanceInProgressException | TimeoutException error) {
      // A later commit covers these inputs, or they are delivered again.
      Shop.log("commit-failed", error.getClass().getSimpleName());
    }
  }
}
