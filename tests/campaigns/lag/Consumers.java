// Runs consumers with common mistakes for mistakes.ts.

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

public record Consumers(String bootstrap, String group, String protocol, String behavior) implements Runnable {
  public static void main(String[] args) {
    for (var group : List.of(args).subList(1, args.length)) {
      var parts = group.split("\\.");
      new Thread(new Consumers(args[0], group, parts[1], parts[2])).start();
      if (parts[2].equals("refused")) new Thread(new Consumers(args[0], group, parts[1], "intruder")).start();
    }
  }

  public void run() {
    try {
      if (is("intruder")) Thread.sleep(10_000);
      while (true) {
        try (var consumer = connect()) {
          consume(consumer);
        }
        Thread.sleep(3000);
      }
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean is(String... behaviors) {
    return List.of(behaviors).contains(behavior);
  }

  private KafkaConsumer<String, String> connect() {
    var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrap, "group.id", group));
    settings.put("group.protocol", protocol);
    if (!is("latest")) settings.putAll(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", is("healthy")));
    if (is("slow", "blocked")) settings.put("max.poll.interval.ms", 7000);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    if (is("hung", "refused")) consumer.assign(List.of(new TopicPartition(group, 0), new TopicPartition(group, 1)));
    else consumer.subscribe(List.of(is("intruder") ? "other" : group));
    return consumer;
  }

  private void consume(KafkaConsumer<String, String> consumer) throws InterruptedException {
    while (true) {
      var records = consumer.poll(Duration.ofSeconds(1));
      if (is("slow") && !records.isEmpty()) Thread.sleep(15_000);
      if (is("slow", "latest", "healthy")) continue;
      for (var record : records) {
        if (record.partition() == 0 && record.offset() == 5) {
          if (is("crashing")) return;
          if (is("hung", "blocked")) Thread.sleep(3_600_000);
        }
        var offset = new OffsetAndMetadata(record.offset() + (is("short") ? 0 : 1));
        try {
          consumer.commitSync(Map.of(new TopicPartition(record.topic(), record.partition()), offset));
        } catch (KafkaException error) {
          if (!is("refused")) throw error;
        }
      }
    }
  }
}
