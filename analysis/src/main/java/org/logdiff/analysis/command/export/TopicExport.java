package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.examination.ComparedReplica;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** Exports several partitions, each from the best replica that the given brokers have. */
public final class TopicExport {
  /**
   * The replica whose last record has the latest leader epoch has the cluster's history, and the
   * longest has most. An epoch without records counts for nothing: an empty log can have one.
   */
  private static final Comparator<GivenReplica> BEST_FIRST =
      Comparator.<GivenReplica>comparingInt(given -> lastEpoch(given.replica()))
          .thenComparingLong(given -> given.replica().logEndOffset())
          .reversed()
          .thenComparing(given -> given.segments().missingIn(0, Long.MAX_VALUE).isPresent())
          .thenComparingInt(given -> given.recordsElsewhere().size())
          .thenComparingLong(given -> given.replica().segments().get(0).baseOffset());

  private final EvidenceView view;
  private final ExportRequest request;
  private final TopicReplicas replicas;
  private final Progress progress;

  /**
   * A partition of a selected topic that none of the given directories has.
   *
   * @param replicas the brokers that the metadata names for it; empty if they are unknown
   */
  public record AbsentPartition(TopicPartition partition, List<Integer> replicas) {}

  private TopicExport(
      EvidenceView view, ExportRequest request, TopicReplicas replicas, Progress progress) {
    this.view = view;
    this.request = request;
    this.replicas = replicas;
    this.progress = progress;
  }

  /**
   * Finds the partitions.
   *
   * @param directories for each broker, its log dirs or partition directories
   * @param request what to take of each partition; its own directories and partition do not count
   * @param failures takes why nothing can be exported
   * @throws IOException if a directory cannot be listed
   */
  public static TopicExport of(
      EvidenceView view,
      List<List<Path>> directories,
      PartitionSelection selection,
      ExportRequest request,
      Progress progress,
      List<String> failures)
      throws IOException {
    return new TopicExport(
        view,
        request,
        new TopicReplicas(
            view, directories, selection, request.config(), request.brokerNames(), failures),
        progress);
  }

  public List<TopicPartition> partitions() {
    return List.copyOf(replicas.byPartition().keySet());
  }

  public List<AbsentPartition> absentPartitions() {
    return replicas.absent();
  }

  /** What was not examined, apart from what the export of each partition says. */
  public List<NotExamined> notes() {
    return replicas.notes();
  }

  /**
   * Opens one of {@link #partitions}.
   *
   * @param failures takes why it cannot be exported
   * @throws IOException if the medium fails
   */
  public Optional<Export> open(TopicPartition partition, List<String> failures) throws IOException {
    SortedMap<TopicPartition, List<FoundReplica>> all = replicas.byPartition();
    List<Opened> opened = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    Opened best = null;
    try {
      for (FoundReplica found : all.get(partition)) {
        List<NotExamined> notes = new ArrayList<>();
        GivenReplica.open(found, replicas.cluster(), request.deleted(), progress, notes, unreadable)
            .ifPresent(given -> opened.add(new Opened(given, notes)));
      }
      if (opened.isEmpty()) {
        failures.addAll(unreadable);
        return Optional.empty();
      }
      opened.sort(Comparator.comparing(Opened::given, BEST_FIRST));
      if (opened.size() > 1) {
        compare(partition, opened);
        opened.sort(Comparator.comparing(Opened::given, BEST_FIRST)); // with what that has found
      }
      best = withoutKnownLoss(opened);
      Optional<String> conflict =
          best.given().compared().flatMap(ComparedReplica::conflictOfAny).map(Finding::summary);
      if (conflict.isPresent()) {
        // The export of the only copy lacks nothing, and is the way to save those records.
        boolean mayLackRecords = !best.given().compared().orElseThrow().hasOnlyCopy();
        best.notes()
            .add(
                new NotExamined(
                    null,
                    "which replica has the right records",
                    conflict.get()
                        + ". Compare the replicas with logdiff before you produce the records",
                    mayLackRecords));
      }
      noteInference(best);
      noteRecordsElsewhere(best);
      best.notes().addAll(best.given().leftOpenByComparison());
      for (String why : unreadable) {
        best.notes().add(new NotExamined(null, "another replica, which may have more", why, true));
      }
      List<GivenReplica> others = new ArrayList<>(opened.stream().map(Opened::given).toList());
      others.remove(best.given());
      for (GivenReplica other : others) {
        otherHistory(best.given().replica(), other.replica()).ifPresent(best.notes()::add);
      }
      best.given().segments().consider(others.stream().map(GivenReplica::segments).toList());
      Optional<Export> export = Export.of(request, best.given(), best.notes(), progress, failures);
      export.ifPresent(each ->
          each.knowAlternatives(
              others.stream().map(other -> other.replica().directory()).toList()));
      return export;
    } finally {
      opened.remove(best);
      for (Opened other : opened) {
        other.given().close();
      }
    }
  }

  private static void noteInference(Opened best) {
    best.given()
        .compared()
        .flatMap(ComparedReplica::differenceDecidedByInference)
        .map(why ->
            new NotExamined(
                null,
                "which replica has the right records",
                "the exported replica is most likely correct, but no file proves that: " + why,
                false))
        .ifPresent(best.notes()::add);
  }

  /** The replica with most records may be behind, or no replica may have them all. */
  private void noteRecordsElsewhere(Opened best) {
    for (Finding finding : best.given().recordsElsewhere()) {
      OffsetRange offsets = finding.candidateOffsets().get(0);
      if (!request.isLatestOnly()
          && offsets.first() <= request.lastOffset()
          && offsets.last() >= request.firstOffset()) {
        best.notes()
            .add(
                new NotExamined(
                    null,
                    "the records that compaction has removed from the exported replica",
                    finding.summary()
                        + ". To export them, give only the directory of "
                        + finding.replica()
                        + ", and that of the exported replica after --not-on",
                    true));
      }
    }
  }

  private static int lastEpoch(Replica replica) {
    return replica.leaderEpochs().epochAt(replica.logEndOffset() - 1).orElse(-1);
  }

  /** After an unclean election, another replica can have committed records of an earlier leader. */
  private static Optional<NotExamined> otherHistory(Replica best, Replica other) {
    long committed = Math.min(other.highWatermark().orElse(0), other.logEndOffset());
    int epoch = other.leaderEpochs().epochAt(committed - 1).orElse(Integer.MAX_VALUE);
    return best.leaderEpochs()
        .firstAfter(epoch)
        .map(LeaderEpochs.Entry::startOffset)
        .filter(from -> best.logStartOffset() < from && from < committed)
        .map(from ->
            new NotExamined(
                null,
                "offsets %d to %d of %s".formatted(from, committed - 1, other.directory()),
                "they were committed under an earlier leader, and the exported replica has other records there or none. To export them, give only that directory",
                true));
  }

  private record Opened(GivenReplica given, List<NotExamined> notes) {}

  private void compare(TopicPartition partition, List<Opened> bestFirst) throws IOException {
    ComparisonReport comparison =
        ReplicaExamination.ofPartition(
                view,
                bestFirst.stream()
                    .map(each -> List.of(each.given().replica().directory()))
                    .toList(),
                partition,
                request.config(),
                request.brokerNames())
            .compare(progress);
    for (Opened each : bestFirst) {
      each.given().consider(comparison);
      if (each.given().compared().filter(ComparedReplica::lacksMarkerLikeAllOthers).isPresent()) {
        each.notes()
            .add(
                new NotExamined(
                    null,
                    "which records were committed",
                    "all replicas lack a transaction's marker. Compare the replicas with logdiff before you produce the records",
                    true));
      }
    }
  }

  /**
   * A replica that missed a tombstone or a marker would bring deleted or aborted records back. A
   * finding may blame the wrong side, so it is not enough that none blames a replica.
   */
  private static Opened withoutKnownLoss(List<Opened> bestFirst) {
    List<Opened> unblamed =
        bestFirst.stream()
            .filter(each -> each.given().objection().isEmpty())
            .filter(each -> !isCompactedAnd(each, own -> !own.missingOffsets().isEmpty()))
            .toList();
    for (Opened each : unblamed) {
      if (!isCompactedAnd(each, ComparedReplica::isUnproven)) {
        return each;
      }
    }
    List<String> objections =
        bestFirst.stream().flatMap(each -> each.given().objection().stream()).distinct().toList();
    Opened best = (unblamed.isEmpty() ? bestFirst : unblamed).get(0);
    best.notes()
        .add(
            new NotExamined(
                null,
                "which replica has the right records",
                (!unblamed.isEmpty()
                        ? "the files do not prove that the exported replica is correct, and "
                            + best.given()
                                .compared()
                                .flatMap(ComparedReplica::difference)
                                .orElseThrow()
                        : objections.isEmpty() ? "each lacks a segment" : Words.and(objections))
                    + ". Compare the replicas with logdiff before you produce the records",
                true));
    return best;
  }

  private static boolean isCompactedAnd(Opened opened, Predicate<ComparedReplica> compared) {
    return opened.given().mayBeCompacted()
        && opened.given().compared().filter(compared).isPresent();
  }
}
