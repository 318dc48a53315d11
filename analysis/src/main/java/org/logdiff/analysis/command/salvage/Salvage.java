package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.advice.plan.words.RescueWords;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.command.examination.ComparedReplica;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.command.export.Destination;
import org.logdiff.analysis.command.export.GivenReplica;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.IntactBatch;
import org.logdiff.analysis.command.export.LogOutcome;
import org.logdiff.analysis.command.export.LogWalk;
import org.logdiff.analysis.command.export.LooseSegments;
import org.logdiff.analysis.command.export.LostMarkers;
import org.logdiff.analysis.command.export.OtherReplica;
import org.logdiff.analysis.command.export.Piece;
import org.logdiff.analysis.command.export.RestoredMarker;
import org.logdiff.analysis.command.export.UnendedTransaction;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.ReplacementStart;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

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
      EvidenceView view,
      SalvageRequest request,
      SalvageOutput output,
      Progress progress,
      List<String> failures)
      throws IOException {
    List<NotExamined> notes = new ArrayList<>();
    for (Path empty : request.emptyLogDirs()) {
      notes.add(
          new NotExamined(
              null,
              empty.toString(),
              "it is empty, and is taken for a new disk. If the old disk is only unmounted, mount it first",
              false));
    }
    Optional<GivenReplica> opened =
        GivenReplica.open(
            view,
            request.directories(),
            request.beside(),
            request.partition(),
            request.brokerNames(),
            request.config(),
            request.deleted(),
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
      } else if (isPartOfLog(given)) {
        failures.add(
            given.name()
                + " is only a part of a log, and a directory made of it would lack the rest;"
                + " give the whole partition directory, with --with-deleted for its .log.deleted files."
                + " logdiff export reads any part");
      } else {
        others.addAll(
            OtherReplica.open(
                given,
                request.beside(),
                request.brokerNames(),
                request.config(),
                request.deleted(),
                progress,
                notes,
                failures));
        given.segments().consider(others.stream().map(other -> other.given().segments()).toList());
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

  private static boolean isPartOfLog(GivenReplica given) throws IOException {
    Path path = given.replica().directory().toAbsolutePath();
    if (given.replica().view().describe(path).isDirectory()) {
      return PartitionDirectory.list(given.replica().view(), path)
          .filter(files -> !LooseSegments.onlyDeletedIn(files).isEmpty())
          .isPresent();
    }
    return PartitionDirectory.list(given.replica().view(), path.getParent())
        .filter(files -> files.name().isPresent())
        .filter(files -> files.segments().size() + files.leftoverSegments().size() > 1)
        .isPresent();
  }

  private Optional<SalvageReport> write(
      SalvageOutput output, Progress progress, List<String> failures) throws IOException {
    Draft draft = filled(progress);
    failures.addAll(refusals(draft));
    if (!failures.isEmpty()) {
      return Optional.empty();
    }
    if (!unended(draft, LogOutcome.OPEN).isEmpty() && !draft.isFilled && draft.lost.isEmpty()) {
      given.againstCoordinators(request.brokerNames()).ifPresent(notes::add);
    }
    if (draft.outcomes.hasTransactions() && draft.holes.isEmpty()) {
      given.noteOnLostMarker(request.brokerNames()).ifPresent(notes::add);
    }
    DirectoryWriter writer =
        new DirectoryWriter(draft, destination.isNewTopic(), output, request.nowMs());
    writer.write(destination.topicId());
    Path written = output.complete(partition);
    ReplacementStart start =
        ReplacementStart.of(
            given.replica().view(),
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
    if (!others.isEmpty()) {
      compare(progress);
    }
    Draft best = draft(List.of());
    boolean isEndUnknown = best.hasUnknownEnd();
    if (best.lost.isEmpty()) {
      noteDisagreement();
    } else {
      differences.forEach((other, why) -> unused.put(other.name(), why));
      given.compared().map(ComparedReplica::notesOnUnseenReplicas).ifPresent(notes::addAll);
    }
    // Replicas are compacted to different degrees, so one that can fill all holes goes first.
    for (OtherReplica other :
        witnesses.stream().sorted(Comparator.comparing(OtherReplica::hasHoles)).toList()) {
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

    if (isEndUnknown
        && !best.hasUnknownEnd()
        && !given.segments().isBeyondAllCommitted(best.endOffset)) {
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

  private ReplicaExamination examination() {
    List<List<Path>> all = new ArrayList<>(request.beside());
    all.add(0, request.directories());
    return ReplicaExamination.ofPartition(
        given.replica().view(), all, partition, request.config(), request.brokerNames());
  }

  /** Only the comparison shows conflicting records, a missed tombstone, or some lost segments. */
  private void compare(Progress progress) throws IOException {
    ComparisonReport comparison = examination().compare(progress);
    given.consider(comparison);
    given.compared().map(ComparedReplica::missingOffsets).ifPresent(given.segments()::addMissing);
    for (OtherReplica other : others) {
      other.given().consider(comparison);
      other.given().objection().ifPresent(why -> differences.put(other, why));
    }
    witnesses.removeAll(differences.keySet());
  }

  /** A loss that leaves no hole may be a segment that is gone without a trace. */
  private void noteDisagreement() {
    notes.addAll(given.leftOpenByComparison());
    given
        .objection()
        .or(() -> differences.values().stream().findFirst())
        .or(() ->
            given
                .compared()
                .filter(ComparedReplica::lacksMarkerLikeAllOthers)
                .map(any -> "all replicas lack a transaction's marker"))
        .or(() ->
            given
                .compared()
                .filter(own -> given.mayBeCompacted() && own.isUnproven())
                .flatMap(ComparedReplica::difference)
                .map(why -> "the comparison of the replicas finds that " + why))
        .or(() ->
            given
                .compared()
                .flatMap(ComparedReplica::conflictOfAny)
                .map(each -> "the comparison of the replicas finds that " + each.summary()))
        .ifPresent(why ->
            notes.add(
                new NotExamined(
                    null,
                    "whether this replica has the right records",
                    why + ", which salvage does not repair; follow the plan of that comparison",
                    true)));
  }

  /** Whether it is only as right as the one replica that has filled it. */
  private boolean restsOnDonor(Draft draft) {
    return draft.isFilled
        && given.mayBeCompacted()
        && given.compared().filter(own -> own.partition().replicas().size() > 2).isEmpty();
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
    List<String> refusals = new ArrayList<>(unread().withoutIndexes().failures());
    if (given.replica().sizeBytes() == 0 && !draft.isFilled) {
      given.segments().leftOut().stream()
          .filter(entry ->
              !entry.segments().isEmpty() || !entry.directory().equals(given.replica().directory()))
          .findFirst()
          .ifPresent(entry -> refusals.add(onlyElsewhere(entry)));
    }
    for (Hole hole : draft.holes) {
      if (hole.kind() == Hole.Kind.NOT_READ) {
        refusals.add(
            "cannot copy the intact batch at offset %d: %s"
                .formatted(hole.firstOffset(), hole.why()));
      }
    }
    List<UnendedTransaction> unknown = unended(draft, LogOutcome.UNKNOWN);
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

  private String onlyElsewhere(Entry entry) {
    return "nothing was written, since the log of %s has no records, but %s. %s, and do not start the broker before that"
        .formatted(
            partition,
            entry,
            entry.reason() == Reason.TRUNCATED
                ? "To get them, run logdiff export --with-deleted"
                : entry.location() == Location.DELETED_SEGMENTS
                    ? "To get them back, add --with-deleted"
                    : "To get them back, give " + entry.directory());
  }

  /** The same topic keeps its tiered segments, and a follower fetches what it lacks at its end. */
  private List<Entry> omissions() {
    return given.segments().leftOut().stream()
        .filter(entry -> entry.location() != Location.LIVE_SEGMENTS) // they are copied all the same
        .map(entry ->
            entry.location() == Location.TIERED_STORAGE || entry.reason() == Reason.NOT_FETCHED
                ? entry.judged(
                    destination.isNewTopic() ? Reason.Status.IN_DOUBT : Reason.Status.SERVED)
                : entry)
        .toList();
  }

  private static List<UnendedTransaction> unended(Draft draft, LogOutcome outcome) {
    return draft.outcomes.unended().stream().filter(each -> each.outcome() == outcome).toList();
  }

  private List<String> errors(Path written, ReplacementStart start, Progress progress) {
    CheckReport check =
        Checkup.result(
                given.replica().view(),
                CheckRequest.builder().broker(written).config(request.config()).build(),
                BrokerNames.fixed("the new directory"),
                progress)
            .report();
    List<String> errors = new ArrayList<>();
    check.failures().forEach(failure -> errors.add("check: " + failure));
    check.partitions().stream()
        .flatMap(checked -> checked.findings().stream())
        .filter(finding -> finding.kind().severity() == Severity.ERROR)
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
    notes.addAll(given.segments().contradictions());
    noteTrust(draft);
    given.noteOnOutage().ifPresent(notes::add);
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
        writer.keptRecords,
        writer.kept.toList(),
        holes,
        given.balance(
            new OffsetRange(0, Long.MAX_VALUE - 1),
            writer.endOffset,
            draft.innerGaps,
            holes,
            omissions()),
        given.mayBeCompacted(),
        draft.outcomes.hasTransactions(),
        filled,
        writer.filledRecords,
        List.copyOf(restored.values()),
        writer.repairedMarkers,
        List.copyOf(draft.epochs.repaired().keySet()),
        writer.resetEpochs,
        unended(draft, LogOutcome.OPEN).stream()
            .filter(open -> writer.isOpen(open.producerId()))
            .toList(),
        unused,
        start,
        errors,
        replacement(draft, writer, start, errors),
        unread().addedTo(notes));
  }

  private UnreadFiles unread() {
    return UnreadFiles.ofWholeRun(given.replica().view());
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
              "damaged or missing here, and taken for compacted away, as on " + donors,
              false,
              true));
    }
    if (restsOnDonor(draft)) {
      boolean hadOutage = draft.donors.stream().anyMatch(each -> each.given().hadLongOutage());
      boolean areOutagesKnown = given.metadata().partition(partition).isPresent();
      notes.add(
          new NotExamined(
              null,
              "whether " + donors + " has missed a tombstone or a marker where this one is damaged",
              (hadOutage
                      ? "it was out of the ISR for long enough, and "
                      : areOutagesKnown ? "" : "no metadata log shows its outages, and ")
                  + "the new directory would inherit that; only a third replica after --beside can tell",
              hadOutage || !areOutagesKnown));
    }
  }

  private static boolean isMadeGood(Hole hole, Map<Long, RestoredMarker> restored) {
    RestoredMarker marker = restored.get(hole.firstOffset());
    return hole.offsetCount() == 1 && hole.isEndKnown() && marker != null && marker.isAtOwnOffset();
  }

  /** What lacks offsets or has markers of its own is a new log, which all replicas must share. */
  private Replacement replacement(
      Draft draft, DirectoryWriter writer, ReplacementStart start, List<String> errors)
      throws IOException {
    // A follower takes over the log start offset of its leader, and deletes what lies below it.
    boolean restoresDeleted = given.segments().readsDeletedRecords();
    boolean isForAll =
        !destination.isNewTopic()
            && (!draft.lost.isEmpty() || !draft.markers.restored().isEmpty() || restoresDeleted);
    List<Replacement.Copy> brokers = new ArrayList<>();
    boolean replacesItself = !destination.isNewTopic() && !given.isSetAside();
    brokers.add(
        new Replacement.Copy(
            new Broker(
                given.logDirs().isEmpty() ? "its broker" : given.name(),
                given.nodeId().orElse(null)),
            replacesItself ? given.segments().stored().sizeBytes() : 0));
    List<String> objections = new ArrayList<>();
    if (start.hazards().stream().anyMatch(Salvage::isFatal)) {
      objections.add("A broker would not load all of the new directory.");
    } else if (!errors.isEmpty() && draft.donors.size() > 1) {
      objections.add(
          "The new directory joins batches of several replicas, and logdiff check finds an error in it.");
    }
    Optional<String> loss =
        given.objection().filter(any -> !draft.isFilled && draft.holes.isEmpty());
    if (loss.isPresent() && !destination.isNewTopic() && !given.isSetAside() && !restoresDeleted) {
      objections.add("The new directory repairs nothing: " + loss.get() + " on this replica.");
    }
    given
        .compared()
        .flatMap(ComparedReplica::conflict)
        .map(Finding::summary)
        .filter(any -> !destination.isNewTopic() && !given.isSetAside())
        .ifPresent(conflict ->
            objections.add(
                "The replicas hold different records at the same offsets: " + conflict + "."));
    witnesses.stream()
        .filter(other -> isForAll && !restoresDeleted && isIntact(other, draft))
        .findFirst()
        .ifPresent(other ->
            objections.add(
                "The new directory would have to replace every replica, although the replica of "
                    + other.name()
                    + " is intact. A rebuild of the damaged replica needs no downtime."));
    for (OtherReplica other : others) {
      Optional<Long> extra = extraOffset(draft, other);
      if (isForAll) {
        brokers.add(
            new Replacement.Copy(
                new Broker(other.name(), other.given().nodeId().orElse(null)),
                other.given().segments().stored().sizeBytes()));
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
                true));
      }
    }
    return new Replacement(
        partition,
        request.out().toAbsolutePath().normalize(),
        writer.logBytes,
        given.origin(destination.topic()),
        destination.topicId().isPresent(),
        brokers,
        isForAll || restsOnDonor(draft) ? nodesNotGiven() : Optional.of(List.of()),
        objections,
        start.expired().isPresent()
            || (restoresDeleted && !given.config().value(ConfigKey.RETENTION_MS).isKnown()),
        omissions().stream()
            .filter(omission -> !omission.isIntended())
            .filter(entry ->
                entry.location() == Location.DELETED_SEGMENTS && entry.reason() != Reason.TRUNCATED)
            .map(Entry::offsets)
            .findFirst(),
        exportArguments(),
        ClusterIsrs.read(
            given.replica().view(),
            Stream.concat(Stream.of(request.directories()), request.beside().stream()).toList(),
            request.config()));
  }

  /** Whether another replica has no damage, and covers all offsets of the new directory. */
  private boolean isIntact(OtherReplica other, Draft draft) {
    return !other.hasHoles()
        && !differences.containsKey(other)
        && other.given().replica().logStartOffset() <= given.replica().logStartOffset()
        && other.sharedEndOffset() >= draft.endOffset;
  }

  /** No coordinator ends the open transactions of a deleted topic, so the export goes past them. */
  private List<String> exportArguments() throws IOException {
    if (given.segments().restoresFromOther()) {
      return List.of(); // an export of this directory would lack those records
    }
    List<String> arguments = new ArrayList<>();
    List<Path> wholeTopic = directoriesOfWholeTopic();
    if (!wholeTopic.isEmpty()) {
      wholeTopic.forEach(path -> arguments.add(path.toAbsolutePath().normalize().toString()));
      arguments.addAll(List.of("--topic", partition.topic()));
    } else {
      arguments.add(given.replica().directory().toAbsolutePath().normalize().toString());
      arguments.addAll(List.of("-p", partition.toString()));
    }
    OptionalLong lastDeleted = given.segments().lastDeletedOffset();
    if (lastDeleted.isPresent()) {
      arguments.add("--with-deleted");
    }
    if (destination.isNewTopic() || given.isSetAside()) {
      arguments.add("--skip-open");
    } else if (lastDeleted.isPresent()) {
      arguments.addAll(List.of("--offsets", ".." + lastDeleted.getAsLong()));
    } else {
      return List.of();
    }
    return partition.topic().startsWith("__") ? List.of() : arguments;
  }

  /**
   * The directories from which export reads all partitions of a deleted topic; none for another
   * topic. In whole log dirs, export would prefer a new topic of the same name, so the {@code
   * -delete} directories are named unless the metadata log shows that there is no new topic.
   */
  private List<Path> directoriesOfWholeTopic() throws IOException {
    List<Path> logDirs =
        Stream.concat(Stream.of(given), others.stream().map(OtherReplica::given))
            .flatMap(each -> each.logDirs().stream())
            .toList();
    if (!destination.isNewTopic() || given.logDirs().isEmpty()) {
      return List.of();
    }
    boolean isDeleted = destination.topic() == Replacement.Topic.DELETED;
    if (isDeleted && given.topicHistory().isPresent()) {
      return logDirs;
    }
    List<Path> old = new ArrayList<>();
    for (Path logDir : logDirs) {
      LogDirectory.list(given.replica().view(), logDir).stream()
          .flatMap(listed -> listed.partitions().stream())
          .filter(name -> name.state() == PartitionDirectoryName.State.DELETE)
          .filter(name -> name.partition().topic().equals(partition.topic()))
          .forEach(name -> old.add(logDir.resolve(name.name())));
    }
    return old.isEmpty() && isDeleted ? logDirs : old;
  }

  /** The first batch with a record that another replica has and the draft lacks by no cleaning. */
  private static Optional<Long> extraOffset(Draft draft, OtherReplica other) throws IOException {
    long sharedEnd = Math.min(draft.endOffset, other.sharedEndOffset());
    LogWalk walk = new LogWalk(other.given(), true);
    for (Piece piece = walk.next(); piece != null; piece = walk.next()) {
      if (piece instanceof IntactBatch batch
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
}
