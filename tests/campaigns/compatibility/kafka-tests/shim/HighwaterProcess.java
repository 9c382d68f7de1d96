// Runs `highwater up` and controls its brokers through the command line.
package highwater;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

final class HighwaterProcess {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CLI = System.getProperty("highwater.cli");
    private static final boolean HAS_SEPARATE_CONTROLLER = Boolean.getBoolean("highwater.separateController");
    private static final int SEPARATE_CONTROLLER_ID = 101;

    final Path directory;
    final String clusterId = Uuid.randomUuid().toString();
    private final Process process;
    private final JsonNode ready;
    private final Set<Integer> stopped = new HashSet<>();

    /** A broker to create. Kafka's tests number their brokers from 0 and may give each its own rack. */
    record Node(int id, String rack) {}

    HighwaterProcess(List<Node> nodes, int logDirs, Map<String, String> configs, List<String> arguments) {
        try {
            directory = Files.createTempDirectory("highwater-kafka-tests");
            writeTopology(nodes, logDirs);
            List<String> command = new ArrayList<>(List.of("node", CLI, "up", "--json", "--data", directory.toString()));
            command.addAll(List.of("--profile", "kafka", "--port", "0", "--host", "localhost"));
            configs.forEach((name, value) -> command.addAll(List.of("--config", name + "=" + value)));
            command.addAll(arguments);
            File errors = directory.resolve("up.log").toFile();
            process = new ProcessBuilder(command).redirectError(errors).start();
            // Stop the cluster if the test JVM is terminated.
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            BufferedReader output = process.inputReader();
            String line = output.readLine();
            if (line == null) throw new IllegalStateException(Files.readString(errors.toPath()));
            ready = JSON.readTree(line);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    String bootstrap() {
        JsonNode secured = ready.get("securedBootstrap");
        return (secured == null || secured.isNull() ? ready.get("bootstrap") : secured).asText();
    }

    /** Returns each broker's port on the listener that the test uses, keyed by broker id. */
    Map<Integer, Integer> clientPorts() {
        Map<Integer, Integer> ports = new TreeMap<>();
        String[] addresses = bootstrap().split(",");
        for (int index = 0; index < addresses.length; index++) {
            ports.put(ready.get("brokers").get(index).get("id").asInt(), Integer.valueOf(addresses[index].split(":")[1]));
        }
        return ports;
    }

    /** Returns every broker's port in id order. `which` is `port` or `controllerPort`. */
    List<Integer> ports(String which) {
        List<Integer> ports = new ArrayList<>();
        for (JsonNode broker : ready.get("brokers")) ports.add(broker.get(which).asInt());
        return ports;
    }

    /** Returns the node's configuration as Kafka properties. */
    Map<String, String> properties(int id) {
        try {
            JsonNode file = JSON.readTree(directory.resolve("highwater/broker-" + id + ".json").toFile());
            Map<String, String> properties = new TreeMap<>();
            file.get("properties").fields().forEachRemaining(each -> properties.put(each.getKey(), each.getValue().asText()));
            return properties;
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    void stopBroker(int id) {
        await(broker("stop", id));
        stopped.add(id);
    }

    /** Starts a broker. Waits until it serves only if a quorum of controllers is running, since it needs one. */
    void startBroker(int id) {
        Process starting = broker("start", id);
        stopped.remove(id);
        int count = ready.get("brokers").size();
        if (HAS_SEPARATE_CONTROLLER || count - stopped.size() > count / 2) await(starting);
    }

    private Process broker(String verb, int id) {
        try {
            List<String> command = List.of("node", CLI, "broker", verb, String.valueOf(id), "--data", directory.toString());
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    private static void await(Process command) {
        try {
            String output = new String(command.getInputStream().readAllBytes());
            if (command.waitFor() != 0) throw new IllegalStateException(output);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(error);
        }
    }

    /** Shuts the cluster down cleanly and deletes its files. Fails if that takes more than 30 seconds. */
    void stop() {
        process.destroy();
        try {
            boolean hasEnded = process.waitFor(30, TimeUnit.SECONDS);
            if (!hasEnded) process.destroyForcibly();
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
            if (!hasEnded) throw new IllegalStateException("highwater up did not end");
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes cluster.json with the broker ids and racks that the test expects. `highwater up` picks the ports. */
    private void writeTopology(List<Node> nodes, int logDirs) throws IOException {
        ObjectNode topology = JSON.createObjectNode();
        topology.put("formatVersion", 1).put("clusterId", clusterId).put("profile", "kafka").put("host", "127.0.0.1");
        topology.put("logDirs", logDirs).putObject("configs");
        ArrayNode brokers = topology.putArray("brokers");
        for (Node node : nodes) {
            brokers.addObject().put("id", node.id()).put("rack", node.rack()).put("port", 0).put("controllerPort", 0);
        }
        if (HAS_SEPARATE_CONTROLLER) {
            topology.putArray("controllers").addObject().put("id", SEPARATE_CONTROLLER_ID).put("controllerPort", 0);
        }
        Files.createDirectories(directory.resolve("highwater"));
        JSON.writeValue(directory.resolve("highwater/cluster.json").toFile(), topology);
    }
}
