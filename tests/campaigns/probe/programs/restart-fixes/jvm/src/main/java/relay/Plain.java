package relay;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.*;

/** Copies orders to a topic. The arguments are the bootstrap servers, the service's name and its variant. */
public class Plain {
  public static void main(String[] args) throws Exception {
    ((ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger("ROOT")).setLevel(ch.qos.logback.classic.Level.ERROR);
    String name = args[1], variant = args[2];
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0], "group.id", name, "auto.offset.reset", "earliest", "linger.ms", 1000));
    config.put("enable.auto.commit", false);
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    consumer.subscribe(List.of("orders"));

    var stopping = new AtomicBoolean();
    var closed = new CompletableFuture<Void>();
    if (!variant.equals("abrupt")) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> { stopping.set(true); closed.join(); }));
    }
    try (consumer; producer) {
      while (!stopping.get()) {
        process(consumer.poll(Duration.ofMillis(300)), consumer, producer, name, variant);
      }
    } finally { closed.complete(null); }
  }

  static void process(ConsumerRecords<String, String> records, Consumer<String, String> consumer, Producer<String, String> producer, String name, String variant) throws Exception {
    if (records.isEmpty()) return;
    var sends = new ArrayList<Future<RecordMetadata>>();
    for (var record : records) {
      var result = new ProducerRecord<>(name, record.key(), record.value());
      sends.add(producer.send(result));
    }
    if (variant.equals("fixed")) {
      producer.flush();
      for (var send : sends) send.get();
    }
    try {
      consumer.commitSync();
    } catch (KafkaException error) {
      System.err.println(error);
    }
  }
}
