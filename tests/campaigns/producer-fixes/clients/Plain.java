import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** If it is given a properties file, Spring Boot turns that file into the producer's settings. */
class Plain {
  public static void main(String[] args) throws Exception {
    var props = new Properties();
    if (args.length > 0) {
      var file = new Properties();
      file.load(new java.io.FileReader(args[0]));
      var binder = new Binder(new MapConfigurationPropertySource(file));
      props.putAll(binder.bind("spring.kafka", KafkaProperties.class).get().buildProducerProperties());
    }
    props.put("bootstrap.servers", System.getenv("BOOTSTRAP"));
    // SETTINGS
    try (var producer = new KafkaProducer<>(props, new StringSerializer(), new StringSerializer())) {
      for (var input = new Scanner(System.in); input.hasNext(); ) {
        var record = new ProducerRecord<>(System.getenv("TOPIC"), input.next(), input.next());
        producer.send(record, (metadata, error) ->
            System.out.println((error == null ? "ACKED " : "FAILED ") + record.value() + " " + error));
      }
    }
  }
}
