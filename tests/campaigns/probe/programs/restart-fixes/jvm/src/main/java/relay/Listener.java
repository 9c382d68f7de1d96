package relay;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Copies orders to a topic. The arguments are the bootstrap servers, the service's name and its variant. */
@SpringBootApplication
public class Listener {
  static String topic, variant;
  final KafkaTemplate<String, String> kafkaTemplate;

  Listener(KafkaTemplate<String, String> kafkaTemplate) {
    this.kafkaTemplate = kafkaTemplate;
  }

  public static void main(String[] args) {
    topic = args[1];
    variant = args[2];
    var application = new SpringApplication(Listener.class);
    application.setDefaultProperties(Map.of(
        "spring.kafka.bootstrap-servers", args[0],
        "spring.kafka.consumer.group-id", topic,
        "spring.kafka.consumer.auto-offset-reset", "earliest",
        "spring.kafka.producer.properties.linger.ms", variant.equals("fixed") ? "5" : "1000",
        "logging.level.org.apache.kafka", "ERROR"));
    if (variant.equals("abrupt")) {
      application.setRegisterShutdownHook(false);
    } else {
      application.setRegisterShutdownHook(true);
    }
    application.run();
  }

  @KafkaListener(topics = "orders")
  void handle(ConsumerRecord<String, String> record) throws Exception {
    String key = record.key(), result = record.value();
    if (variant.equals("fixed")) {
      kafkaTemplate.send(topic, key, result).get();
    } else {
      kafkaTemplate.send(topic, key, result);
    }
  }
}
