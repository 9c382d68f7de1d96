// The Java producers of the campaign. writers.ts describes the arguments, the input and the output.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;

public class JavaWriters {
  public static void main(String[] args) throws Exception {
    Map<String, Consumer<String>> senders = new HashMap<>();
    for (int index = 1; index < args.length; index++) {
      String[] spec = args[index].split(",");
      Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", args[0], "client.id", spec[0], "acks", spec[2]));
      if (spec[3].equals("short")) config.putAll(Map.of("request.timeout.ms", 2000, "delivery.timeout.ms", 5000));
      for (int field = 4; field < spec.length; field++) config.put(spec[field].split("=")[0], spec[field].split("=")[1]);
      var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
      // A send can block while it waits for metadata, so each producer has its own thread.
      var thread = Executors.newSingleThreadExecutor();
      senders.put(spec[0], value -> {
        long sentMs = System.currentTimeMillis();
        thread.execute(() -> {
          try {
            producer.send(new ProducerRecord<>(spec[1], value, value), (metadata, error) -> report(value, sentMs, metadata.partition(), error));
          } catch (RuntimeException error) {
            report(value, sentMs, -1, new TimeoutException(error));
          }
        });
      });
    }
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) senders.get(line.split(" ")[0]).accept(line);
    Runtime.getRuntime().halt(0);
  }

  static void report(String value, long sentMs, int partition, Exception error) {
    boolean isLocal = error instanceof TimeoutException || error instanceof NetworkException || error instanceof DisconnectException;
    String outcome = error == null ? "acknowledged" : isLocal ? "abandoned" : "rejected";
    System.out.println("WRITE " + value + " " + sentMs + " " + System.currentTimeMillis() + " " + outcome + " " + partition);
  }
}
