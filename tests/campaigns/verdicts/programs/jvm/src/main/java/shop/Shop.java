package shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;

/** Runs the Java service that the argument names. */
public final class Shop {
  static final String BOOTSTRAP = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
  static final CountDownLatch STOPPING = new CountDownLatch(1);
  private static final Pattern ID = Pattern.compile("\"id\":\\s*\"([^\"]+)\"");
  private static String name;

  static void main(String[] arguments) {
    name = arguments[0];
    var stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      STOPPING.countDown();
      try {
        stopped.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }));
    log("start", ProcessHandle.current().pid());
    try {
      switch (name) {
        case "refunds" -> PlainServices.refunds();
        case "packer" -> PlainServices.packer();
        case "matcher" -> StreamsServices.matcher();
        case "scorer" -> StreamsServices.scorer();
        default -> throw new IllegalArgumentException("There is no service " + name);
      }
    } catch (Exception error) {
      fail(error);
    }
    log("stop", "");
    stopped.countDown();
  }

  /** Ends the process without the shutdown hook, which would wait for the service that has failed. */
  static void fail(Throwable error) {
    error.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  static void log(String event, Object detail) {
    var line = "%d %s %s\n".formatted(System.currentTimeMillis(), event, detail);
    try {
      Files.writeString(Path.of(name + ".log"), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Returns the result of an order. Its field "from" has the position of the order, which only the audit uses. */
  static String convert(String order, int partition, long offset) {
    var id = ID.matcher(order).results().findFirst().orElseThrow().group(1);
    return "{\"order\":\"%s\",\"from\":[\"%d:%d\"]}".formatted(id, partition, offset);
  }
}
