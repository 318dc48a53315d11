package org.logdiff.analysis.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** When things happened, as findings tell it, against what Kafka's dump tool printed. */
@Tag(Effort.SLOW)
class TimelineTruthTest {
  private static final Pattern WRITTEN =
      Pattern.compile("the .* at offset (\\d+) was written at (\\S+), by its timestamp");
  private static final Pattern AWAY =
      Pattern.compile("kafka2 was out of the ISR from (\\S+) to (\\S+), by .*");
  private static final Pattern REMOVABLE =
      Pattern.compile("it could be removed from (\\S+) on at the earliest .*");

  static Stream<Sample> samples() {
    return Samples.all().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void timesAreThoseOfTheDump(Sample sample) throws IOException {
    JsonNode truth = new ObjectMapper().readTree(sample.truthJson().toFile());
    for (Finding finding : findings(sample)) {
      Optional<Matcher> written = clause(finding, WRITTEN);
      if (written.isEmpty()) {
        continue;
      }
      long offset = Long.parseLong(written.get().group(1));
      Instant at = Instant.parse(written.get().group(2));
      assertEquals(Optional.of(at.toEpochMilli()), dumped(sample, offset), finding::summary);
      long retentionMs = truth.at("/topics/foo/delete.retention.ms").asLong();
      assertEquals(
          hasOneRetention(sample) ? Optional.of(at.plusMillis(retentionMs)) : Optional.empty(),
          clause(finding, REMOVABLE).map(removable -> Instant.parse(removable.group(1))),
          finding::summary);
      clause(finding, AWAY)
          .ifPresent(away ->
              assertTrue(
                  Instant.parse(away.group(2)).isAfter(at),
                  () -> "written after the return: " + finding.timeline()));
    }
  }

  /** Where delete.retention.ms was changed, no single time can be told. */
  private static boolean hasOneRetention(Sample sample) {
    return ClusterMetadataLog.read(EvidenceView.shared(), sample.brokers(), Set.of("foo"))
            .topic("foo")
            .orElseThrow()
            .configChanges()
            .stream()
            .filter(setting -> setting.name().equals("delete.retention.ms"))
            .count()
        == 1;
  }

  /** Of tombstones that nobody has any more only their neighbours tell. */
  @ParameterizedTest
  @MethodSource("samples")
  void whatIsGoneWasWrittenBetweenItsNeighbours(Sample sample) throws IOException {
    JsonNode produced = new ObjectMapper().readTree(sample.truthJson().toFile()).path("produced");
    for (Finding finding : findings(sample)) {
      for (TimelineEntry entry : finding.timeline()) {
        if (entry.statement().startsWith("the tombstone was written between")) {
          long writtenMs = tombstoneMs(produced, finding);
          assertTrue(entry.fromMs() <= writtenMs && writtenMs <= entry.untilMs(), entry::statement);
        }
      }
    }
  }

  /** When the key was deleted, at one of the offsets that the finding names. */
  private static long tombstoneMs(JsonNode produced, Finding finding) {
    for (JsonNode record : produced) {
      long offset = record.path("offset").asLong();
      if (record.path("partition").asString().equals("foo-0")
          && record.path("value").isNull()
          && Bytes.ofUtf8(record.path("key").asString()).equals(finding.key().bytes())
          && finding.candidateOffsets().stream().anyMatch(range -> range.contains(offset))) {
        return record.path("timestampMs").asLong();
      }
    }
    throw new AssertionError("never deleted: " + finding.summary());
  }

  @Test
  void aTombstoneThatIsGoneHasItsTime() {
    assertTrue(
        findings(Samples.named("lost-tombstone")).get(0).timeline().stream()
            .anyMatch(entry -> entry.statement().startsWith("the tombstone was written between")));
  }

  @Test
  void theWholeSentenceOfOneSample() {
    Finding finding =
        findings(Samples.named("lost-commit-marker-gravestone-tv2-killed")).stream()
            .filter(f -> f.producerId() != null && f.key() == null)
            .findFirst()
            .orElseThrow();
    assertEquals(
        List.of(Confidence.OBSERVED, Confidence.OBSERVED, Confidence.DERIVED),
        finding.timeline().stream().map(TimelineEntry::confidence).toList());
    for (Pattern clause : List.of(AWAY, WRITTEN, REMOVABLE)) {
      assertTrue(clause(finding, clause).isPresent(), () -> finding.timeline().toString());
    }
  }

  private static Optional<Matcher> clause(Finding finding, Pattern pattern) {
    return finding.timeline().stream()
        .map(step -> pattern.matcher(step.statement()))
        .filter(Matcher::matches)
        .findFirst();
  }

  private static List<Finding> findings(Sample sample) {
    return new CapturedCase(sample.directory())
        .compare().partitions().stream()
            .filter(partition -> partition.partition().equals("foo-0"))
            .flatMap(partition -> partition.findings().stream())
            .toList();
  }

  /** The timestamp of what any broker's dump shows at an offset: a record's, or a batch's. */
  private static Optional<Long> dumped(Sample sample, long offset) throws IOException {
    Pattern record = Pattern.compile("\\| offset: " + offset + " CreateTime: (\\d+) .*");
    Pattern batch = Pattern.compile("baseOffset: " + offset + " .* CreateTime: (\\d+) .*");
    List<Long> found = new ArrayList<>();
    for (String broker : List.of("kafka1", "kafka2", "kafka3")) {
      boolean isInPartition = false;
      for (String line :
          Files.readAllLines(sample.directory().resolve("dump-" + broker + ".txt"))) {
        if (line.startsWith("Dumping ")) {
          isInPartition = line.contains("/foo-0/") && line.endsWith(".log");
        }
        for (Pattern pattern : List.of(record, batch)) {
          Matcher matcher = pattern.matcher(line);
          if (isInPartition && matcher.matches()) {
            found.add(Long.parseLong(matcher.group(1)));
          }
        }
      }
    }
    assertTrue(found.stream().distinct().count() <= 1, found::toString);
    return found.stream().findFirst();
  }
}
