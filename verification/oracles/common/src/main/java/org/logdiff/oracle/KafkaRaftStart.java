package org.logdiff.oracle;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.FileQuorumStateStore;

/**
 * Opens the metadata log of a log dir with Kafka's own raft layer, as far as a node gets before its
 * first request: the network is never started. Arguments are chosen by type, as in {@link
 * KafkaStart}.
 */
public final class KafkaRaftStart {
  /** Stands for the static voters of the settings, which are in no log dir. */
  private static final int SOME_VOTER = 1000;

  private final List<Object> arguments;
  private Object manager;

  private KafkaRaftStart(String logDir, int nodeId) {
    Properties settings = new Properties();
    settings.put("node.id", Integer.toString(nodeId));
    settings.put("process.roles", "broker");
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("controller.quorum.voters", SOME_VOTER + "@127.0.0.1:1");
    settings.put("listeners", "PLAINTEXT://127.0.0.1:2");
    settings.put("log.dirs", logDir);
    Map<Integer, InetSocketAddress> voters =
        Map.of(SOME_VOTER, InetSocketAddress.createUnresolved("127.0.0.1", 1));
    arguments =
        List.of(
            "cluster",
            KafkaConfig.fromProps(settings, false),
            Uuid.METADATA_TOPIC_ID,
            MetadataRecordSerde.INSTANCE,
            new TopicPartition("__cluster_metadata", 0),
            Time.SYSTEM,
            new Metrics(),
            scala.Option.apply(logDir),
            CompletableFuture.completedFuture(voters),
            voters,
            List.of(),
            Endpoints.empty(),
            org.slf4j.helpers.NOPLogger.NOP_LOGGER,
            new FileQuorumStateStore(new File(logDir, "__cluster_metadata-0/quorum-state")));
  }

  /**
   * @return "ends" and the exception; or log start and end, last epoch, and the voters of a dynamic
   *     quorum
   */
  public static String run(String logDir, int nodeId)
      throws ReflectiveOperationException, InterruptedException {
    KafkaRaftStart start = new KafkaRaftStart(logDir, nodeId);
    try {
      return start.load();
    } catch (InvocationTargetException e) {
      return "ends: " + e.getCause();
    } finally {
      if (start.manager != null) {
        start.call(start.manager, "shutdown");
      } else {
        awaitIdle(logDir);
      }
    }
  }

  /** A manager that fails leaves its scheduler behind, which may still write the leader epochs. */
  private static void awaitIdle(String threadPrefix) throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      while (thread.getName().startsWith(threadPrefix) && thread.isAlive() && !isIdle(thread)) {
        Thread.sleep(1);
      }
    }
  }

  private static boolean isIdle(Thread thread) {
    return (thread.getState() == Thread.State.WAITING
            || thread.getState() == Thread.State.TIMED_WAITING)
        && Arrays.stream(thread.getStackTrace())
            .anyMatch(frame -> frame.getMethodName().equals("getTask"));
  }

  private String load() throws ReflectiveOperationException {
    call(Class.forName("kafka.server.KafkaRaftServer"), "initializeLogDirs");
    Constructor<?> constructor = Class.forName("kafka.raft.KafkaRaftManager").getConstructors()[0];
    manager = constructor.newInstance(chosen(constructor.getParameterTypes()));
    Object client = call(manager, "client");
    call(client, "initialize");
    Object log = field(client, "log");
    Object voters = call(call(field(client, "partitionState"), "lastVoterSet"), "voterIds");
    TreeSet<Object> ids = new TreeSet<>((Collection<?>) voters);
    ids.remove(SOME_VOTER);
    return "%s..%s epoch %s voters %s"
        .formatted(
            call(log, "startOffset"),
            call(call(log, "endOffset"), "offset"),
            call(log, "lastFetchedEpoch"),
            ids);
  }

  private static Object field(Object target, String name) throws ReflectiveOperationException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(target);
  }

  private Object call(Object target, String name) throws ReflectiveOperationException {
    Method method =
        Arrays.stream((target instanceof Class<?> type ? type : target.getClass()).getMethods())
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(name));
    return method.invoke(target, chosen(method.getParameterTypes()));
  }

  /** The other interfaces take metrics and faults, of which nothing is asked here. */
  private Object[] chosen(Class<?>[] types) {
    return Arrays.stream(types)
        .map(
            type ->
                arguments.stream()
                    .filter(type::isInstance)
                    .findFirst()
                    .orElseGet(
                        () ->
                            Proxy.newProxyInstance(
                                type.getClassLoader(),
                                new Class<?>[] {type},
                                (proxy, method, given) -> null)))
        .toArray();
  }
}
