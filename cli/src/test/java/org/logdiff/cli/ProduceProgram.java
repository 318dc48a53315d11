package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The printed program, compiled, with lists in place of the partition foo-0. */
public final class ProduceProgram implements AutoCloseable {
  static final String TOPIC_ID = "lVzKJ03jT0uR7qbeNz_fTA";

  private final URLClassLoader classes;
  boolean deletesNewKeys;

  public ProduceProgram(Path folder) throws IOException {
    TestConsole test = TestConsole.pipe();
    assertEquals(0, Program.run(test.console, "explain", "--produce-program"));
    Path source = Files.writeString(folder.resolve("ProduceRecords.java"), test.out());
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-nowarn", "-source", "11", source.toString()));
    classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }

  /**
   * What the program would produce.
   *
   * @param undone null for none
   */
  public List<ProducerRecord<byte[], byte[]>> run(
      Path file, Path undone, Map<String, String> config, List<ConsumerRecord<byte[], byte[]>> log)
      throws ReflectiveOperationException {
    Constructor<?> reading =
        classes.loadClass("ProduceRecords").getDeclaredConstructor(Path.class, Path.class);
    reading.setAccessible(true);
    Object program = reading.newInstance(file, undone);
    Field deleting = program.getClass().getDeclaredField("deletesNewKeys");
    deleting.setAccessible(true);
    deleting.set(program, deletesNewKeys);
    call(program, "identify", new TopicPartition("foo", 0), TOPIC_ID);
    call(program, "configure", new TopicPartition("foo", 0), config);
    for (ConsumerRecord<byte[], byte[]> record : log) {
      call(program, "see", record);
    }
    List<ProducerRecord<byte[], byte[]>> produced = new ArrayList<>();
    call(program, "choose", (Consumer<ProducerRecord<byte[], byte[]>>) produced::add);
    return produced;
  }

  private static void call(Object program, String name, Object... arguments)
      throws ReflectiveOperationException {
    Method method =
        Stream.of(program.getClass().getDeclaredMethods())
            .filter(each -> each.getName().equals(name))
            .findAny()
            .orElseThrow();
    method.setAccessible(true);
    method.invoke(program, arguments);
  }

  @Override
  public void close() throws IOException {
    classes.close();
  }
}
