// Writes twenty orders per second with acks=1.

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class Checkout {
  public static void main(String[] args) throws InterruptedException {
    Properties props = new Properties();
    props.put("bootstrap.servers", System.getenv("BROKERS"));
    props.put("client.id", "checkout");
    props.put("acks", "1");
    try (var producer = new KafkaProducer<>(props, new StringSerializer(), new StringSerializer())) {
      for (int order = 1001; ; order++) {
        producer.send(new ProducerRecord<>("shop.orders", String.valueOf(order), "{\"total\":" + (5 + order % 220) + "}"));
        Thread.sleep(50);
      }
    }
  }
}
