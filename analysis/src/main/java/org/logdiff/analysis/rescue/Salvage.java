package org.logdiff.analysis.rescue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.plan.Replacement;
import org.logdiff.analysis.plan.words.RescueWords;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.start.ReplacementStart;
import org.logdiff.analysis.witness.TopicHistory;
import org.logdiff.format.TopicPartition;

/** Writes a new partition directory with all that can be saved of a replica, and checks it. */
public final class Salvage {
  private static final String METADATA_TOPIC = "__cluster_metadata";
  private static final int NAMED_TRANSACTIONS = 10;
  private static final int NAMED_HOLES = 3;

  private final SalvageRequest request;
  private final GivenReplica given;
  private final TopicPartition partition;
  private final List<OtherReplica> others;
  private final Destination destination;
  private final List<NotExamined> notes;
  private final Map<String, String> unused = new LinkedHashMap<>();
  private final Map<OtherReplica, String> differences = new LinkedHashMap<>();

  /** The others, without those that have missed a tombstone or a marker. */
  private final List<OtherReplica> witnesses;

  private DonorComparison comparison = DonorComparison.NOT_MADE;

  private Salvage(
      SalvageRequest request,
      GivenReplica given,
      List<OtherReplica> others,
      List<NotExamined> notes) {
    this.request = request;
    this.given = given;
    this.others = others;
    this.notes = notes;
    witnesses = new ArrayList<>(others);
    partition = given.partition().orElseThrow();
    destination = Destination.of(given, request.topicId());
  }

  /**
   * @param failures takes why nothing is written
   * @throws IOException if the evidence cannot be read, or the output not be written
   */
  public static Optional<SalvageReport> run(
      SalvageRequest request, SalvageOutput output, Progress progress, List<String> failures)
      throws IOException {
    List<NotExamined> notes = new ArrayList<>();
    Optional<GivenReplica> opened =
        GivenReplica.open(
            request.directories(),
            request.partition(),
            request.config(),
            progress,
            notes,
            failures);
    if (opened.isEmpty()) {
      return Optional.empty();
    }
    List<OtherReplica> others = new ArrayList<>();
    try (GivenReplica given = opened.get()) {
      if (given.partition().isEmpty()) {
        failures.add("the name of " + given.name() + " is no partition's; add --partition");
      } else if (given.partition().get().topic().equals(METADATA_TOPIC)) {
        failures.add(
            "the metadata log cannot be salvaged, since a node cannot replay it across a hole;"
                + " logdiff start says how to get it back from the other voters");
      } else {
        others.addAll(
            OtherReplica.open(
                given, request.beside(), request.config(), progress, notes, failures));
      }
      return failures.isEmpty()
          ? new Salvage(request, given, others, notes).write(output, progress, failures)
          : Optional.empty();
    } finally {
      for (OtherReplica other : others) {
        other.close();
      }
    }
  }

  private Optional<SalvageReport> write(
      SalvageOutput output, Progress progress, List<String> failures) throws IOException {
    Draft draft = filled(progress);
    failures.addAll(refusals(draft));
    if (!failures.isEmpty()) {
      return Optional.empty();
    }
    DirectoryWriter writer =
        new DirectoryWriter(draft, destination.isNewTopic(), output.segments(), request.nowMs());
    writer.write(output, destination.topicId());
    Path written = output.complete(partition);
    ReplacementStart start =
        ReplacementStart.of(
            written,
            destination.isNewTopic() ? 0 : given.replica().logStartOffset(),
            destination.topic() == Replacement.Topic.CREATED_AGAIN
                ? given.configOf(destination.topicId().flatMap(given.metadata()::topic))
                : given.config(),
            request.nowMs());
    return Optional.of(report(draft, writer, start, errors(written, start, progress)));
  }

  private Draft draft(List<OtherReplica> donors) throws IOException {
    return new Draft(
        given,
        donors,
        new LostMarkers(given, witnesses, request.outcomes()),
        destination.isNewTopic());
  }

  /** With each other replica in turn, as long as something is lost. */
  private Draft filled(Progress progress) throws IOException {
    Draft best = draft(List.of());
    boolean isEndUnknown = best.hasUnknownEnd();
    if (!best.lost.isEmpty() && !others.isEmpty() && given.mayBeCompacted()) {
      comparison = DonorComparison.of(request, partition, progress);
      for (OtherReplica other : others) {
        comparison.objectionTo(other).ifPresent(why -> differences.put(other, why));
      }
      differences.forEach((other, why) -> unused.put(other.name(), why));
      best = witnesses.removeAll(differences.keySet()) ? draft(List.of()) : best;
    }
    for (OtherReplica other : witnesses) {
      if (best.lost.isEmpty()) {
        break;
      }
      List<OtherReplica> donors = new ArrayList<>(best.donors);
      donors.add(other);
      Draft draft = draft(donors);
      Optional<String> difference = SameEnds.difference(draft, other);
      if (difference.isPresent()) {
        differences.put(other, difference.get());
        unused.put(other.name(), difference.get());
      } else if (draft.lost.toList().equals(best.lost.toList())) {
        unused.put(other.name(), whyNotFilled(other, best));
      } else {
        best = draft;
      }
    }
    if (isEndUnknown && !best.hasUnknownEnd()) {
      notes.add(
          new NotExamined(
              null,
              "how far the log went",
              "its end is damaged. It now ends at offset "
                  + best.endOffset
                  + ", as far as another replica has the same history; what only this one had"
                  + " beyond that is lost",
              true));
    }
    return best;
  }

  /** Whether it is only as right as the one replica that has filled it. */
  private boolean restsOnDonor(Draft draft) {
    return draft.isFilled && given.mayBeCompacted() && !comparison.hasWitness();
  }

  private String whyNotFilled(OtherReplica other, Draft draft) {
    long first = draft.lost.first(0);
    if (!other
        .given()
        .topicId()
        .or(given::topicId)
        .equals(given.topicId().or(other.given()::topicId))) {
      return "it has another topic id";
    }
    return other.sharedEndOffset() <= first && other.given().replica().logEndOffset() > first
        ? "its leader epoch history is not proven to be the same at offset " + first
        : "it lacks the same offsets";
  }

  private List<String> refusals(Draft draft) {
    List<String> refusals = new ArrayList<>();
    for (Hole hole : draft.holes) {
      if (hole.kind() == Hole.Kind.NOT_READ) {
        refusals.add(
            "cannot copy the intact batch at offset %d: %s"
                .formatted(hole.firstOffset(), hole.why()));
      }
    }
    List<UnendedTransaction> unknown = unended(draft, Outcome.UNKNOWN);
    for (UnendedTransaction transaction : unknown.stream().limit(NAMED_TRANSACTIONS).toList()) {
      refusals.add(
          "nothing proves how the transaction that begins at offset %d (producer %d) has ended: %s"
              .formatted(transaction.firstOffset(), transaction.producerId(), transaction.why()));
    }
    if (!unknown.isEmpty()) {
      refusals.add(
          RescueWords.undecided(
              unknown.get(0).firstOffset(), unknown.size(), destination.isNewTopic()));
    }
    return refusals;
  }

  private static List<UnendedTransaction> unended(Draft draft, Outcome outcome) {
    return draft.outcomes.unended().stream().filter(each -> each.outcome() == outcome).toList();
  }

  private List<String> errors(Path written, ReplacementStart start, Progress progress) {
    CheckReport check =
        Checkup.run(
            CheckRequest.builder().broker(written).config(request.config()).build(), progress);
    List<String> errors = new ArrayList<>();
    check.failures().forEach(failure -> errors.add("check: " + failure));
    check.partitions().stream()
        .flatMap(checked -> checked.findings().stream())
        .filter(finding -> finding.severity() == Severity.ERROR)
        .forEach(finding -> errors.add("check: " + finding.kind().id() + ": " + finding.summary()));
    start.hazards().stream()
        .filter(Salvage::isFatal)
        .map(hazard -> "start: " + hazard.path().getFileName() + ": " + hazard.seen())
        .distinct()
        .forEach(errors::add);
    return errors;
  }

  private static boolean isFatal(Hazard hazard) {
    return hazard.cause().result() != Hazard.Result.KEPT_FOR_EVER;
  }

  private SalvageReport report(
      Draft draft, DirectoryWriter writer, ReplacementStart start, List<String> errors)
      throws IOException {
    notes.addAll(draft.doubts);
    noteTrust(draft);
    draft.outcomes.missingEvidence().ifPresent(notes::add);
    for (long offset : draft.markers.unusedStatements()) {
      notes.add(
          new NotExamined(
              null,
              "--outcome for offset " + offset,
              "no transaction that begins there needed it",
              false));
    }
    NavigableMap<Long, RestoredMarker> restored = draft.markers.restored();
    List<Hole> holes =
        draft.holes.stream()
            .filter(hole -> hole.kind() != Hole.Kind.COMPACTED && !isMadeGood(hole, restored))
            .toList();
    Map<String, List<OffsetRange>> filled = new LinkedHashMap<>();
    writer.filled.forEach((name, offsets) -> filled.put(name, offsets.toList()));
    return new SalvageReport(
        given.replica().directory(),
        destination.topicId(),
        writer.endOffset,
        writer.keptBatches,
        writer.keptRecords,
        writer.kept.toList(),
        holes,
        given.mayBeCompacted(),
        draft.outcomes.hasTransactions(),
        filled,
        writer.filledRecords,
        List.copyOf(restored.values()),
        writer.repairedMarkers,
        List.copyOf(draft.epochs.repaired().keySet()),
        writer.resetEpochs,
        unended(draft, Outcome.OPEN).stream()
            .filter(open -> writer.isOpen(open.producerId()))
            .toList(),
        unused,
        start,
        errors,
        replacement(draft, start),
        notes);
  }

  private void noteTrust(Draft draft) {
    String donors = Words.and(draft.donors.stream().map(OtherReplica::name).toList());
    List<String> compacted =
        draft.holes.stream()
            .filter(hole -> hole.kind() == Hole.Kind.COMPACTED)
            .map(hole -> hole.firstOffset() + "-" + hole.lastOffset())
            .toList();
    if (!compacted.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "offsets " + Words.some(compacted, NAMED_HOLES),
              "damaged here, and taken for compacted away, as on " + donors,
              false,
              true));
    }
    if (restsOnDonor(draft)) {
      notes.add(
          new NotExamined(
              null,
              "whether " + donors + " has missed a tombstone or a marker where this one is damaged",
              "the new directory would inherit that; only a third replica after --beside can tell",
              false));
    }
  }

  private static boolean isMadeGood(Hole hole, Map<Long, RestoredMarker> restored) {
    RestoredMarker marker = restored.get(hole.firstOffset());
    return hole.offsetCount() == 1 && hole.isEndKnown() && marker != null && marker.isAtOwnOffset();
  }

  /** What lacks offsets or has markers of its own is a new log, which all replicas must share. */
  private Replacement replacement(Draft draft, ReplacementStart start) throws IOException {
    boolean isForAll =
        !destination.isNewTopic() && (!draft.lost.isEmpty() || !draft.markers.restored().isEmpty());
    List<Replacement.Broker> brokers = new ArrayList<>();
    boolean replacesItself = !destination.isNewTopic() && !given.isSetAside();
    brokers.add(
        new Replacement.Broker(given.name(), replacesItself ? given.replica().sizeBytes() : 0));
    List<String> objections = new ArrayList<>();
    if (start.hazards().stream().anyMatch(Salvage::isFatal)) {
      objections.add("A broker would not load all of it.");
    }
    for (OtherReplica other : others) {
      Optional<Long> extra = extraOffset(draft, other);
      if (isForAll) {
        brokers.add(new Replacement.Broker(other.name(), other.given().replica().sizeBytes()));
        if (extra.isPresent()) {
          objections.add(
              other.name() + " has a batch at offset " + extra.get() + " that it lacks.");
        } else if (differences.containsKey(other)) {
          objections.add("It differs from " + other.name() + ": " + differences.get(other) + ".");
        }
      } else if (destination.isNewTopic() && extra.isPresent()) {
        notes.add(
            new NotExamined(
                other.name(),
                "its batch at offset " + extra.get(),
                "the new directory lacks it; that replica may be the better one to salvage",
                false));
      }
    }
    Optional<TopicHistory> history = given.topicHistory();
    return new Replacement(
        partition,
        request.out().toAbsolutePath().normalize(),
        destination.topic(),
        destination.topicId().isPresent(),
        given.isSetAside(),
        brokers,
        isForAll || restsOnDonor(draft) ? nodesNotGiven() : Optional.of(List.of()),
        objections,
        !destination.isNewTopic()
            && given.mayBeCompacted()
            && (draft.isFilled || brokers.size() > 1),
        start.expired().isPresent(),
        history.map(Salvage::assignment).orElse(List.of()),
        history.map(Salvage::settings).orElse(Map.of()));
  }

  /** The first batch with a record that another replica has and the draft lacks by no cleaning. */
  private static Optional<Long> extraOffset(Draft draft, OtherReplica other) throws IOException {
    long sharedEnd = Math.min(draft.endOffset, other.sharedEndOffset());
    LogWalk walk = new LogWalk(other.given(), true);
    for (Piece piece = walk.next(); piece != null; piece = walk.next()) {
      if (piece instanceof Batch batch
          && !batch.header.isEmpty()
          && (batch.lastOffset() >= sharedEnd
              || draft.lost.intersects(batch.firstOffset(), batch.lastOffset()))) {
        return Optional.of(batch.firstOffset());
      }
    }
    return Optional.empty();
  }

  private Optional<List<Integer>> nodesNotGiven() {
    List<Integer> nodes = new ArrayList<>(given.metadata().replicas(partition));
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    nodes.sort(null);
    given.nodeId().ifPresent(nodes::remove);
    others.forEach(other -> other.given().nodeId().ifPresent(nodes::remove));
    return Optional.of(nodes);
  }

  private static List<List<Integer>> assignment(TopicHistory topic) {
    return new TreeMap<>(topic.partitions())
        .values().stream().map(history -> history.last().replicas()).toList();
  }

  private static Map<String, String> settings(TopicHistory topic) {
    Map<String, String> settings = new TreeMap<>();
    topic.config().forEach((name, setting) -> settings.put(name, setting.value().orElseThrow()));
    return settings;
  }
}
