import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;

/** Writes its input to a topic, which Kafka Streams copies to the topic under test. */
class Copy {
  public static void main(String[] args) throws Exception {
    var props = new Properties();
    props.put("bootstrap.servers", System.getenv("BOOTSTRAP"));
    var feeder = new KafkaProducer<>(props, new StringSerializer(), new StringSerializer());
    props.put("application.id", "copy");
    props.put("state.dir", "state");
    props.put("default.key.serde", Serdes.StringSerde.class);
    props.put("default.value.serde", Serdes.StringSerde.class);
    // SETTINGS
    var waiting = ConcurrentHashMap.newKeySet();
    var builder = new StreamsBuilder();
    builder.stream("input").peek((key, value) -> waiting.remove(value)).to(System.getenv("TOPIC"));
    var streams = new KafkaStreams(builder.build(), props);
    streams.start();
    for (var input = new Scanner(System.in); input.hasNext(); ) {
      var record = new ProducerRecord<>("input", input.next(), input.next());
      waiting.add(record.value());
      feeder.send(record);
    }
    feeder.close();
    while (!waiting.isEmpty()) Thread.sleep(100);
    streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
  }
}
