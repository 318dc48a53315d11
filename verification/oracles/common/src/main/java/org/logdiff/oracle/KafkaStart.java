package org.logdiff.oracle;

import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import kafka.server.KafkaConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogSegment;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Opens a log dir with Kafka's own LogManager, as a broker does when it starts, and changes it so.
 * The classes move from Scala to Java between the versions, so they are called by name, with
 * arguments chosen by type.
 */
public final class KafkaStart {
  private static final List<String> READ_AFTER_LOADING =
      List.of("replication-offset-checkpoint", "cleaner-offset-checkpoint");

  private final LogDirFailureChannel failures = new LogDirFailureChannel(2);
  private final Queue<Object> logs = new ConcurrentLinkedQueue<>();
  private final List<Object> arguments = new ArrayList<>();
  private Object manager;

  private final boolean readsRecords;

  private KafkaStart(boolean readsRecords) {
    this.readsRecords = readsRecords;
  }

  /**
   * As {@link #run}, of a log dir with one partition; under "committed" the offsets that
   * read_committed gets.
   */
  public static Map<String, String> serve(String logDir, String metadataDir, int nodeId, long nowMs)
      throws ReflectiveOperationException, InterruptedException {
    return run(new KafkaStart(true), logDir, metadataDir, nodeId, nowMs);
  }

  /**
   * @param metadataDir formatted for the same node; a second log dir, which stays sound
   * @return under "broker" how it ends, under "why" the exception, and what each partition has
   */
  public static Map<String, String> run(String logDir, String metadataDir, int nodeId, long nowMs)
      throws ReflectiveOperationException, InterruptedException {
    return run(new KafkaStart(false), logDir, metadataDir, nodeId, nowMs);
  }

  private static Map<String, String> run(
      KafkaStart start, String logDir, String metadataDir, int nodeId, long nowMs)
      throws ReflectiveOperationException, InterruptedException {
    try {
      return start.load(logDir, config(logDir, metadataDir, nodeId), nowMs);
    } catch (InvocationTargetException e) {
      // Writing to a log dir that has just failed ends the process too.
      if (e.getCause().toString().contains("is already offline")) {
        return Map.of("broker", "offline");
      }
      return Map.of(
          "broker",
          "ends",
          "why",
          e.getCause()
              + " at "
              + Arrays.stream(e.getCause().getStackTrace())
                  .map(StackTraceElement::getMethodName)
                  .limit(12)
                  .toList());
    } finally {
      start.close(logDir);
    }
  }

  private static KafkaConfig config(String logDir, String metadataDir, int nodeId) {
    Properties settings = new Properties();
    settings.putAll(
        Map.of(
            "node.id",
            "" + nodeId,
            "process.roles",
            "broker",
            "controller.listener.names",
            "CONTROLLER",
            "controller.quorum.voters",
            "1000@127.0.0.1:1",
            "listeners",
            "PLAINTEXT://127.0.0.1:2",
            "log.dirs",
            logDir + "," + metadataDir,
            "metadata.log.dir",
            metadataDir,
            "log.cleaner.enable",
            "false",
            "log.index.size.max.bytes",
            "65536"));
    return KafkaConfig.fromProps(settings, false);
  }

  private Map<String, String> load(String logDir, KafkaConfig config, long nowMs)
      throws ReflectiveOperationException {
    Function<Object, Object> isStray = this::isStray;
    scala.Function1<Object, Object> isStrayInScala = this::isStray;
    arguments.addAll(
        List.of(
            config,
            failures,
            new NoTasks(),
            new StoppedClock(nowMs),
            "",
            org.slf4j.helpers.NOPLogger.NOP_LOGGER,
            Set.of(),
            List.of(),
            isStray,
            isStrayInScala,
            CollectionConverters.asScala(Set.of()).toSet(),
            CollectionConverters.asScala(List.of()).toList()));
    Object ensemble =
        call(call(Class.forName("kafka.server.KafkaRaftServer"), "initializeLogDirs"), "_1");
    if (!all(call(ensemble, "errorLogDirs")).isEmpty()) {
      return Map.of("broker", "offline");
    }
    manager = call(Class.forName("kafka.log.LogManager"), "apply");
    call(manager, "startup");
    for (String checkpoint : READ_AFTER_LOADING) {
      read(new File(logDir, checkpoint));
    }
    if (failures.hasOfflineLogDir(logDir)) {
      return Map.of("broker", "offline");
    }
    Map<String, String> result = new TreeMap<>(Map.of("broker", "starts"));
    for (Object log : logs) {
      result.put(call(log, "topicPartition").toString(), hasNoTopicId(log) ? "stray" : state(log));
    }
    for (Object log : readsRecords ? logs : List.of()) {
      result.put("committed", CommittedRecords.of(log).toString());
    }
    return result;
  }

  private Object isStray(Object log) {
    logs.add(log);
    return hasNoTopicId(log);
  }

  private boolean hasNoTopicId(Object log) {
    try {
      return List.of(Optional.empty(), scala.Option.empty()).contains(call(log, "topicId"));
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  private void read(File checkpoint) throws ReflectiveOperationException {
    Class<?> type;
    try {
      type = Class.forName("org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile");
    } catch (ClassNotFoundException e) {
      type = Class.forName("kafka.server.checkpoints.OffsetCheckpointFile");
    }
    try {
      call(type.getConstructors()[0].newInstance(checkpoint, failures), "read");
    } catch (InvocationTargetException e) {
      return; // the broker logs it; the channel has been told if the log dir fails
    }
  }

  private String state(Object log) throws ReflectiveOperationException {
    Object end = call(log, "logEndOffset");
    String loaded =
        call(log, "logStartOffset")
            + ".."
            + end
            + " "
            + all(log.getClass().getMethod("logSegments").invoke(log)).stream()
                .map(LogSegment.class::cast)
                .map(segment -> segment.baseOffset() + ":" + segment.size())
                .toList();
    try {
      log.getClass().getMethod("updateHighWatermark", long.class).invoke(log, end);
      return loaded + " retention " + log.getClass().getMethod("deleteOldSegments").invoke(log);
    } catch (InvocationTargetException e) {
      return loaded; // retention meets the damage, and fails each time
    }
  }

  private void close(String logDir) throws ReflectiveOperationException, InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().contains(logDir)) {
        thread.join(200);
      }
    }
    for (Object log : logs) {
      all(log.getClass().getMethod("logSegments").invoke(log))
          .forEach(
              segment ->
                  org.apache.kafka.common.utils.Utils.closeQuietly(
                      (LogSegment) segment, "segment"));
    }
    if (manager != null) {
      // LogManager.shutdown would release the locks too, but it also writes to the log dir.
      Field locks = manager.getClass().getDeclaredField("dirLocks");
      locks.setAccessible(true);
      for (Object lock : all(locks.get(manager))) {
        call(lock, "destroy");
      }
    }
  }

  private static Collection<?> all(Object collection) {
    return collection instanceof scala.collection.Iterable<?> ofScala
        ? CollectionConverters.asJavaCollection(ofScala)
        : (Collection<?>) collection;
  }

  /** Of methods of one name, that with the most parameters. */
  private Object call(Object target, String name) throws ReflectiveOperationException {
    Method method =
        Arrays.stream((target instanceof Class<?> type ? type : target.getClass()).getMethods())
            .filter(each -> each.getName().equals(name))
            .max(Comparator.comparingInt(Method::getParameterCount))
            .orElseThrow(() -> new NoSuchMethodException(name));
    List<Object> chosen = new ArrayList<>();
    for (Class<?> type : method.getParameterTypes()) {
      chosen.add(argument(type));
    }
    return method.invoke(target, chosen.toArray());
  }

  private Object argument(Class<?> type) throws ReflectiveOperationException {
    return switch (type.getSimpleName()) {
      case "boolean" -> true;
      case "BrokerTopicStats" -> type.getConstructor(boolean.class).newInstance(false);
      case "ConfigRepository" ->
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (proxy, method, given) -> new Properties());
      default ->
          arguments.stream()
              .filter(type::isInstance)
              .findFirst()
              .orElseThrow(() -> new ClassNotFoundException("no argument of " + type));
    };
  }
}
