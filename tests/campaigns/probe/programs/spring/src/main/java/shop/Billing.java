package shop;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.*;
import org.springframework.kafka.annotation.*;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@SpringBootApplication
public class Billing {
  public static void main(String[] a) { SpringApplication.run(Billing.class, a); }
  static int number(ConsumerRecord<String, String> r) { return Integer.parseInt(r.key().substring(7)); }

  /** Weak: the listener does not wait for the send, and the container commits. */
  @Component @Profile("async") static class Async {
    final KafkaTemplate<String, String> kafka; Async(KafkaTemplate<String, String> k) { kafka = k; }
    @KafkaListener(topics = "orders") void on(ConsumerRecord<String, String> r) { kafka.send("invoices", r.key(), r.value()); }
  }
  /** Sound. */
  @Component @Profile("sync") static class Sync {
    final KafkaTemplate<String, String> kafka; Sync(KafkaTemplate<String, String> k) { kafka = k; }
    @KafkaListener(topics = "orders") void on(ConsumerRecord<String, String> r) throws Exception { kafka.send("invoices", r.key(), r.value()).get(); }
  }
  /** Sound: every 15th order fails once, and succeeds 10 s later from the retry topic. */
  @Component @Profile("retry") static class Retry {
    final KafkaTemplate<String, String> kafka; Retry(KafkaTemplate<String, String> k) { kafka = k; }
    @RetryableTopic(attempts = "2", backOff = @BackOff(10000), numPartitions = "2", replicationFactor = "3")
    @KafkaListener(topics = "orders") void on(ConsumerRecord<String, String> r) throws Exception {
      if (r.topic().equals("orders") && number(r) % 15 == 1) throw new IllegalStateException("price service is busy");
      kafka.send("invoices", r.key(), r.value()).get();
    }
  }
}
