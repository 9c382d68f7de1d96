// Example for Spring Boot. Run it with: highwater run --topic orders:3 -- mvn test
package example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootTest
class OrdersSpringTest {
  static final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  @SpringBootApplication
  static class Billing {
    @KafkaListener(topics = "orders", groupId = "billing")
    void onOrder(String order) {
      received.add(order);
    }
  }

  @Autowired KafkaTemplate<String, String> template;

  @Test
  void anOrderArrivesAfterABrokerDies() throws Exception {
    highwater("group", "wait", "billing");
    highwater("broker", "kill", "1");
    template.send("orders", "first").get();
    assertEquals("first", received.poll(60, SECONDS));
  }

  static void highwater(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, System.getProperty("os.name").startsWith("Windows") ? "highwater.cmd" : "highwater");
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes());
    assertEquals(0, process.waitFor(), output);
  }
}
