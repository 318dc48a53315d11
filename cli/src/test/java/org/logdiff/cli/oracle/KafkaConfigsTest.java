package org.logdiff.cli.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.tools.ConfigCommand;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.words.KafkaTools;

/** The commands that stop and start the clock, as {@code kafka-configs.sh} itself reads them. */
class KafkaConfigsTest {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;
  private static final String LAG_MS = "99999999999999";

  /** What the tool would add and delete. It has no public way to ask. */
  private record Change(Map<?, ?> added, List<?> deleted) {
    static Change of(String command) throws ReflectiveOperationException {
      String[] words = command.split(" ");
      assertEquals("kafka-configs.sh", words[0]);
      Class<?> type = Class.forName(ConfigCommand.class.getName() + "$ConfigCommandOptions");
      Constructor<?> constructor = type.getDeclaredConstructor(String[].class);
      constructor.setAccessible(true);
      Object options = constructor.newInstance((Object) Arrays.copyOfRange(words, 1, words.length));
      Method check = type.getMethod("checkArgs");
      check.setAccessible(true);
      check.invoke(options);
      return new Change(
          (Map<?, ?>) parsed("parseConfigsToBeAdded", type, options),
          (List<?>) parsed("parseConfigsToBeDeleted", type, options));
    }

    private static Object parsed(String method, Class<?> type, Object options)
        throws ReflectiveOperationException {
      Method parse = ConfigCommand.class.getDeclaredMethod(method, type);
      parse.setAccessible(true);
      return parse.invoke(null, options);
    }
  }

  @Test
  void stopAndStart() throws ReflectiveOperationException {
    Change stop = Change.of(TOOLS.pauseCompaction(List.of("foo"), Map.of()).text());
    assertEquals(
        Map.of("min.compaction.lag.ms", LAG_MS, "max.compaction.lag.ms", LAG_MS), stop.added());
    assertEquals(List.of(), stop.deleted());
    Change start = Change.of(TOOLS.resumeCompaction(List.of("foo"), Map.of()).text());
    assertEquals(Map.of(), start.added());
    assertEquals(List.of("min.compaction.lag.ms", "max.compaction.lag.ms"), start.deleted());
    Change restored =
        Change.of(
            TOOLS
                .resumeCompaction(List.of("foo"), Map.of("min.compaction.lag.ms", "60000"))
                .text());
    assertEquals(Map.of("min.compaction.lag.ms", "60000"), restored.added());
    assertEquals(List.of("max.compaction.lag.ms"), restored.deleted());
  }
}
