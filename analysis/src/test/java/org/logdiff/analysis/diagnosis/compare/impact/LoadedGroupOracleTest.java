package org.logdiff.analysis.diagnosis.compare.impact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetricsShard;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.samples.Effort;

/**
 * Random records of one group are loaded by Kafka's own group coordinator too: both refuse the same
 * record, for the same reason. {@code -Doracle.groups=N} tries more.
 */
class LoadedGroupOracleTest {
  private static final String GROUP = "g";
  private static final GroupCoordinatorConfig CONFIG = GroupCoordinatorConfig.fromProps(Map.of());
  private static final GroupConfigManager CONFIGS =
      new GroupConfigManager(CONFIG, ShareGroupConfig.fromProps(Map.of()));

  /** The types of keys of consumer, share and streams groups. */
  private static final int[][] TYPES = {
    {3, 4, 5, 6, 7, 8, 8, 8, 16}, {10, 11, 12, 13, 14, 15}, {17, 19, 20, 21, 22, 23}
  };

  @Test
  @Tag(Effort.SLOW)
  void bothRefuseTheSameRecord() throws ReflectiveOperationException {
    Set<LoadedGroup.Refusal> seen = EnumSet.noneOf(LoadedGroup.Refusal.class);
    for (int seed = 0; seed < Integer.getInteger("oracle.groups", 1500); seed++) {
      load(seed).ifPresent(seen::add);
    }
    assertEquals(EnumSet.allOf(LoadedGroup.Refusal.class), seen);
  }

  private static Optional<LoadedGroup.Refusal> load(int seed) throws ReflectiveOperationException {
    Random random = new Random(seed * 7919L);
    int[] types = TYPES[random.nextInt(TYPES.length)];
    GroupMetadataManager kafka = coordinator();
    LoadedGroup ours = new LoadedGroup();
    List<String> told = new ArrayList<>(List.of("seed " + seed));
    for (int i = 0; i < 25; i++) {
      int[] from = random.nextInt(30) == 0 ? TYPES[random.nextInt(TYPES.length)] : types;
      int type =
          random.nextInt(12) == 0 ? 1 + random.nextInt(2) : from[random.nextInt(from.length)];
      ApiMessage key = CoordinatorRecords.key(type, GROUP, "m" + random.nextInt(2));
      ApiMessage value = random.nextBoolean() ? null : value(type, random);
      told.add(key + (value == null ? " deleted" : ""));
      Optional<String> thrown = replay(kafka, type, key, value);
      Optional<LoadedGroup.Refusal> refusal = load(ours, key, value);
      assertEquals(thrown.isPresent(), refusal.isPresent(), () -> thrown + " after " + told);
      if (refusal.isPresent()) {
        assertTrue(thrown.get().contains(refusal.get().logged), () -> thrown + " after " + told);
        return refusal;
      }
      assertEquals(exists(kafka), ours.type() != null, told::toString);
    }
    return Optional.empty();
  }

  private static ApiMessage value(int type, Random random) {
    if (type == 2 && random.nextBoolean()) {
      return new GroupMetadataValue();
    }
    return type == 8
        ? CoordinatorRecords.assignment(1 + random.nextInt(3), random.nextInt(2))
        : CoordinatorRecords.value(type);
  }

  private static Optional<LoadedGroup.Refusal> load(
      LoadedGroup group, ApiMessage key, ApiMessage value) {
    Bytes keyBytes = Bytes.copyOf(CoordinatorRecords.keyBytes(key));
    return group.load(
        CoordinatorKey.of(InternalTopic.CONSUMER_OFFSETS, keyBytes).orElseThrow(),
        value == null,
        InternalTopic.CONSUMER_OFFSETS
            .read(
                Optional.of(keyBytes),
                Optional.ofNullable(CoordinatorRecords.valueBytes(value)).map(Bytes::copyOf))
            .value()
            .map(read -> ((MessageReading.Read) read).fields()));
  }

  /** The message of the exception, if there is one. */
  private static Optional<String> replay(
      GroupMetadataManager kafka, int type, ApiMessage key, ApiMessage value)
      throws ReflectiveOperationException {
    try {
      if (type != 1) {
        GroupMetadataManager.class
            .getMethod("replay", key.getClass(), CoordinatorRecords.value(type).getClass())
            .invoke(kafka, key, value);
      } else if (value != null && !exists(kafka)) {
        // As OffsetMetadataManager.replay does.
        call(kafka, "getOrMaybeCreateClassicGroup", GROUP, true);
      }
      return Optional.empty();
    } catch (InvocationTargetException e) {
      return Optional.of(e.getCause().toString());
    }
  }

  private static boolean exists(GroupMetadataManager kafka) {
    try {
      return kafka.group(GROUP) != null;
    } catch (GroupIdNotFoundException e) {
      return false;
    }
  }

  private static GroupMetadataManager coordinator() throws ReflectiveOperationException {
    SnapshotRegistry registry = new SnapshotRegistry(new LogContext());
    Object builder = new GroupMetadataManager.Builder();
    call(builder, "withSnapshotRegistry", registry);
    call(builder, "withTimer", idle(CoordinatorTimer.class));
    call(builder, "withExecutor", idle(CoordinatorExecutor.class));
    call(builder, "withConfig", CONFIG);
    call(builder, "withGroupConfigManager", CONFIGS);
    call(
        builder,
        "withGroupCoordinatorMetricsShard",
        new GroupCoordinatorMetricsShard(
            registry, Map.of(), new TopicPartition("__consumer_offsets", 0)));
    return (GroupMetadataManager) call(builder, "build");
  }

  private static Object idle(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> null);
  }

  /** Kafka keeps these methods for its own package. */
  private static Object call(Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    Method method =
        Arrays.stream(target.getClass().getDeclaredMethods())
            .filter(each -> each.getName().equals(name))
            .filter(each -> each.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow();
    method.setAccessible(true);
    return method.invoke(target, arguments);
  }
}
