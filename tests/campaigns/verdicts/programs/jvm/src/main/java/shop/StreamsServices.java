package shop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** The services on Kafka Streams. */
final class StreamsServices {
  static void matcher() throws InterruptedException {
    var builder = new StreamsBuilder();
    // The grace period outlasts any drill, so that no input is dropped for being late.
    var window = JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMinutes(1), Duration.ofHours(2));
    var stores = StreamJoined.with(Serdes.String(), Serdes.String(), Serdes.String())
        .withDslStoreSuppliers(BuiltInDslStoreSuppliers.IN_MEMORY);
    builder.<String, String>stream("orders")
        .processValues(Converter::new)
        .join(builder.<String, String>stream("payments"), (order, _) -> order, window, stores)
        .to("paid-orders");
    run("matcher", builder);
  }

  static void scorer() throws InterruptedException {
    var builder = new StreamsBuilder();
    builder.<String, String>stream("orders").processValues(Converter::new).process(Batcher::new).to("scores");
    run("scorer", builder);
  }

  private static final class Converter extends ContextualFixedKeyProcessor<String, String, String> {
    @Override
    public void process(FixedKeyRecord<String, String> order) {
      var source = context().recordMetadata().orElseThrow();
      context().forward(order.withValue(Shop.convert(order.value(), source.partition(), source.offset())));
    }
  }

  private static final class Batcher extends ContextualProcessor<String, String, String, String> {
    // Defect: this list is not a state store, so Kafka Streams commits the inputs that wait in it.
    private final List<Record<String, String>> waiting = new ArrayList<>();

    @Override
    public void init(ProcessorContext<String, String> context) {
      super.init(context);
      context.schedule(Duration.ofSeconds(3), PunctuationType.WALL_CLOCK_TIME, _ -> {
        waiting.forEach(context::forward);
        waiting.clear();
      });
    }

    @Override
    public void process(Record<String, String> order) {
      waiting.add(order);
    }
  }

  private static void run(String application, StreamsBuilder builder) throws InterruptedException {
    var settings = new Properties();
    settings.put("application.id", application);
    settings.put("bootstrap.servers", Shop.BOOTSTRAP);
    settings.put("state.dir", application + "-state");
    settings.put("commit.interval.ms", 1000);
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.setUncaughtExceptionHandler(error -> {
        Shop.fail(error);
        return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
      });
      streams.start();
      Shop.STOPPING.await();
    }
  }
}
