// Generates overlapping moves, and prints the throttles that kafka-reassign-partitions computes for them, one case per line.
// main/cluster/topics/throttle-plan.test.ts compares Highwater with that output. The jars must include kafka-tools:
//
//   java -cp 'KAFKA_LIBS/*' RecordThrottles.java SEED COUNT > kafka-4.3.1.jsonl

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.*;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.tools.reassign.ReassignPartitionsCommand;

public class RecordThrottles {
  static Object callTool(String name, Object... arguments) throws Exception {
    var types = Collections.nCopies(arguments.length, Map.class).toArray(Class[]::new);
    var method = ReassignPartitionsCommand.class.getDeclaredMethod(name, types);
    method.setAccessible(true);
    return method.invoke(null, arguments);
  }

  static List<Integer> chooseReplicas(Random random) {
    var ids = new ArrayList<>(List.of(0, 1, 2, 3, 9, 10, 11, 101));
    Collections.shuffle(ids, random);
    return ids.subList(0, 1 + random.nextInt(4));
  }

  public static void main(String[] args) throws Exception {
    var random = new Random(Long.parseLong(args[0]));
    for (int count = Integer.parseInt(args[1]); count > 0; count--) {
      var current = new HashMap<TopicPartition, List<Integer>>();
      var proposed = new HashMap<TopicPartition, List<Integer>>();
      var moving = new HashMap<TopicPartition, PartitionReassignment>();
      var rows = new ArrayList<List<Object>>();
      for (var topic : List.of("a", "b")) {
        for (int number : List.of(0, 2, 10)) {
          var partition = new TopicPartition(topic, number);
          var replicas = chooseReplicas(random);
          var adding = random.nextInt(4) == 0 ? replicas.subList(0, random.nextInt(replicas.size())) : null;
          current.put(partition, replicas);
          if (adding != null) moving.put(partition, new PartitionReassignment(replicas, adding, List.of()));
          if (random.nextInt(3) == 0) proposed.put(partition, chooseReplicas(random));
          rows.add(Arrays.asList(topic, number, replicas, adding, proposed.get(partition)));
        }
      }
      var moves = callTool("calculateProposedMoveMap", moving, proposed, current);
      var line = new ArrayList<Object>(List.of(rows));
      for (var part : List.of("LeaderThrottles", "FollowerThrottles", "ReassigningBrokers"))
        line.add(callTool("calculate" + part, moves));
      System.out.println(new ObjectMapper().writeValueAsString(line));
    }
  }
}
