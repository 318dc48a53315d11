package org.logdiff.analysis.report;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.LogFileName;

/**
 * What the disks tell of when things happened to a partition: what its findings tell, and the times
 * of files.
 *
 * @param moments by time
 */
public record PartitionTimeline(List<Moment> moments) {
  public PartitionTimeline {
    moments = List.copyOf(moments);
  }

  /**
   * Something that happened, or could.
   *
   * @param findings to which it belongs, by their place in the partition's list; empty for none
   */
  public record Moment(TimelineEntry entry, List<Integer> findings) {
    public Moment {
      findings = List.copyOf(findings);
    }
  }

  /** Of a partition as it is reported; empty if no finding tells a time. */
  public static PartitionTimeline of(PartitionReport partition) {
    Map<TimelineEntry, List<Integer>> findings = new LinkedHashMap<>();
    for (int i = 0; i < partition.findings().size(); i++) {
      for (TimelineEntry entry : partition.findings().get(i).timeline()) {
        findings.computeIfAbsent(entry, e -> new ArrayList<>()).add(i);
      }
    }
    if (findings.isEmpty()) {
      return new PartitionTimeline(List.of());
    }
    List<Moment> moments = new ArrayList<>();
    findings.forEach((entry, of) -> moments.add(new Moment(entry, of)));
    long firstMs =
        moments.stream().mapToLong(moment -> moment.entry().fromMs()).min().orElseThrow();
    partition.background().leaders().stream()
        .filter(reign -> reign.untilMs() == null || reign.untilMs() >= firstMs)
        .forEach(reign -> moments.add(new Moment(reign, List.of())));
    Stream.ofNullable(partition.background().readers())
        .flatMap(List::stream)
        .filter(reader -> reader.standing() == GroupStanding.Standing.HAS_READ)
        .forEach(
            reader ->
                moments.add(
                    new Moment(
                        new TimelineEntry(
                            Confidence.INFERRED,
                            "group " + reader.group() + " had read from " + reader.replica(),
                            null,
                            reader.atMs()),
                        List.of())));
    for (ReplicaEvidence evidence : partition.evidence()) {
      partition.replicas().stream()
          .filter(replica -> replica.name().equals(evidence.replica()))
          .forEach(
              replica ->
                  moments.addAll(ofFiles(replica, evidence.files(), isBehind(partition, replica))));
    }
    moments.sort(Comparator.comparingLong(moment -> moment.entry().fromMs()));
    return new PartitionTimeline(moments);
  }

  private static boolean isBehind(PartitionReport partition, ReplicaSummary replica) {
    return partition.replicas().stream()
        .anyMatch(other -> other.logEndOffset() > replica.logEndOffset());
  }

  private static List<Moment> ofFiles(
      ReplicaSummary replica, List<ExaminedFile> files, boolean isBehind) {
    List<Moment> moments = new ArrayList<>();
    file(files, OffsetCheckpoint.Kind.CLEANER.fileName())
        .filter(file -> replica.cleanedTo() != null)
        .ifPresent(
            file ->
                moments.add(
                    moment(
                        replica.name()
                            + " had compacted up to "
                            + replica.cleanedTo()
                            + ", by its checkpoint file's time",
                        file.lastModifiedMs())));
    files.stream()
        .filter(f -> isBehind && f.lastOffset() != null && isLog(f))
        .max(Comparator.comparingLong(ExaminedFile::lastOffset))
        .ifPresent(
            file ->
                moments.add(
                    moment(
                        "the log of "
                            + replica.name()
                            + " was last written at "
                            + Instant.ofEpochMilli(file.lastModifiedMs())
                            + ", up to offset "
                            + file.lastOffset()
                            + ", by the file's time",
                        file.lastModifiedMs())));
    return moments;
  }

  private static boolean isLog(ExaminedFile file) {
    return LogFileName.parse(file.path().getFileName().toString()).kind() == LogFileName.Kind.LOG;
  }

  private static Optional<ExaminedFile> file(List<ExaminedFile> files, String name) {
    return files.stream().filter(f -> f.path().getFileName().toString().equals(name)).findFirst();
  }

  /** A file that was copied may have the time of its copying. */
  private static Moment moment(String statement, long atMs) {
    return new Moment(
        new TimelineEntry(Confidence.INFERRED, statement + ", if copying has kept it", null, atMs),
        List.of());
  }
}
