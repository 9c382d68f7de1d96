// Adds consumers and abandoned transactions to JavaWriters. clients.ts describes the arguments and the output.

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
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

  static void openTransaction(String topic, Map<String, Object> config) throws Exception {
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(topic, "uncommitted 0")).get();
    System.out.println("OPENED");
  }
}
