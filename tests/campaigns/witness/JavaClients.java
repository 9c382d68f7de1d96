// Adds consumers, copiers and abandoned transactions to JavaWriters. clients.ts describes the arguments and the output.

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class JavaClients {
  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    List<String> writerArgs = new ArrayList<>();
    for (String argument : args) {
      String[] spec = argument.split(",");
      if (spec[0].equals("READER")) new Thread(() -> read(spec[1], configure(args[0], spec))).start();
      else if (spec[0].equals("TRANSACTION")) openTransaction(spec[1], configure(args[0], spec));
      else if (spec[0].equals("COPIER")) new Thread(() -> copy(args[0], spec[1], spec[2])).start();
      else writerArgs.add(argument);
    }
    JavaWriters.main(writerArgs.toArray(String[]::new));
  }

  static Map<String, Object> configure(String bootstrap, String[] spec) {
    Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
    for (int field = 2; field < spec.length; field++) config.put(spec[field].split("=")[0], spec[field].split("=")[1]);
    return config;
  }

  static void read(String topic, Map<String, Object> config) {
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    while (true)
      for (var record : consumer.poll(Duration.ofMillis(500)))
        System.out.println("READ " + record.value() + " " + config.get("group.id") + " " + record.partition() + " " + record.offset() + " " + System.currentTimeMillis());
  }

  /** Starts again with new clients after any error, as a supervised job would. */
  static void copy(String bootstrap, String from, String to) {
    Map<String, Object> reading = Map.of("bootstrap.servers", bootstrap, "group.id", from, "group.instance.id", from, "enable.auto.commit", false, "auto.offset.reset", "earliest");
    Map<String, Object> writing = Map.of("bootstrap.servers", bootstrap, "transactional.id", from);
    while (true) {
      var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer());
      try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
        producer.initTransactions();
        consumer.subscribe(List.of(from));
        while (true) {
          var records = consumer.poll(Duration.ofMillis(500));
          if (records.isEmpty()) continue;
          producer.beginTransaction();
          for (var record : records) producer.send(new ProducerRecord<>(to, record.key(), record.value()));
          producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
          producer.commitTransaction();
        }
      } catch (KafkaException error) {
        error.printStackTrace();
        producer.close(Duration.ZERO);
      }
    }
  }

  /** Enlarges each record by a header, so that its value remains its id. */
  public static class Padding implements ProducerInterceptor<String, String> {
    private byte[] padding;

    public void configure(Map<String, ?> config) {
      padding = new byte[Integer.parseInt(config.get("padding.bytes").toString())];
    }

    public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
      record.headers().add("padding", padding);
      return record;
    }

    public void close() {}
  }

  static void openTransaction(String topic, Map<String, Object> config) throws Exception {
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(topic, "uncommitted 0")).get();
    System.out.println("OPENED");
  }
}
