package org.logdiff.analysis.evidence.replica.select;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/** The topics of {@code --exclude-topic}, which are left out even if they are selected. */
public record ExcludedTopics(List<String> globs) {
  public boolean has(TopicPartition partition) {
    return globs.stream().anyMatch(glob -> Glob.pattern(glob).matcher(partition.topic()).matches());
  }

  /** Names the excluded topics among these partitions, and each pattern that matches none. */
  public List<NotExamined> notesAmong(Collection<TopicPartition> held) {
    return globs.stream().flatMap(glob -> notesOf(glob, held)).distinct().toList();
  }

  /** For a running cluster, whose excluded topics are never fetched. */
  public List<NotExamined> notesOfPatterns() {
    return globs.stream().distinct().map(ExcludedTopics::leftOut).toList();
  }

  private static Stream<NotExamined> notesOf(String glob, Collection<TopicPartition> held) {
    List<String> topics =
        held.stream()
            .map(TopicPartition::topic)
            .distinct()
            .filter(Glob.pattern(glob).asMatchPredicate())
            .toList();
    return topics.isEmpty()
        ? Stream.of(
            new NotExamined(
                null,
                "--exclude-topic " + Shown.topic(glob),
                "no topic in the directories matches",
                false,
                true))
        : topics.stream().map(ExcludedTopics::leftOut);
  }

  private static NotExamined leftOut(String topic) {
    return new NotExamined(
            null,
            Shown.topic(topic),
            "the verdict does not cover the topics of --exclude-topic",
            false)
        .withCause(NotExamined.Cause.LEFT_OUT_INPUT);
  }
}
