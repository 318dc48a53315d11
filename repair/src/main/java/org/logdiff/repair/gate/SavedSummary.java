package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BackupCheck;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.SavedIndex;
import org.logdiff.analysis.advice.repair.SavedKeys;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.message.InternalTopic;

/** Which partitions a file of saved values has keys of. */
public record SavedSummary(Map<TopicPartition, Part> parts) {
  /**
   * @param topicId null if the file lacks it
   */
  public record Part(long keys, long endOffset, String topicId) {}

  /**
   * @throws BadInput if a key has two lines
   */
  public static SavedSummary of(SavedKeys saved) throws IOException {
    SavedIndex.byBytes(saved).close();
    Map<TopicPartition, Part> parts = new LinkedHashMap<>();
    saved.forEach(key ->
        parts.merge(
            new TopicPartition(key.topic(), key.partition()),
            new Part(1, key.endOffset(), key.topicId()),
            (first, next) -> new Part(first.keys() + 1, first.endOffset(), first.topicId())));
    return new SavedSummary(parts);
  }

  /**
   * @param keyList what {@code --keys} lists for the backup
   * @throws BadInput unless the file has each value in which the backup's replicas differ
   */
  public static void checkAgainst(SavedKeys saved, Copies backup, Path keyList) throws IOException {
    try (Stream<String> counted = Files.lines(keyList, ISO_8859_1);
        Stream<String> lines = Files.lines(keyList)) {
      BackupCheck.check(saved, backup, lines, Math.toIntExact(counted.count()), KeyArgument::of);
    }
  }

  public long keysOf(TopicPartition partition) {
    return parts.containsKey(partition) ? parts.get(partition).keys() : 0;
  }

  /**
   * Those of applications' topics, which a run may write.
   *
   * @param onlyNames topics and partitions to which the run is limited, if there are any
   * @param planned the plan's topics; producers may have written all their keys since
   */
  public Map<TopicPartition, Part> select(
      List<String> onlyNames, Collection<String> planned, Path file, Consumer<String> out)
      throws BadInput {
    Map<TopicPartition, Part> selected = new LinkedHashMap<>(parts);
    selected
        .keySet()
        .removeIf(each ->
            InternalTopic.of(each.topic()).isPresent()
                || !(onlyNames.isEmpty()
                    || onlyNames.stream().anyMatch(name -> names(name, each))));
    for (String name : onlyNames) {
      if (selected.keySet().stream().noneMatch(each -> names(name, each))) {
        if (!planned.contains(name) && !planned.contains(name.replaceFirst("-\\d+$", ""))) {
          throw new BadInput(
              "--only names %s, which is neither in the plan nor in %s.".formatted(name, file));
        }
        out.accept(file + " has no key of " + name + ".");
      }
    }
    if (selected.isEmpty()) {
      throw new BadInput(file + " has no key of an application's topic that this run could write.");
    }
    return selected;
  }

  private static boolean names(String name, TopicPartition partition) {
    return name.equals(partition.topic()) || name.equals(partition.toString());
  }
}
