package org.logdiff.analysis.command.export;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Origin;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.command.examination.ComparedReplica;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.diagnosis.transaction.survey.CompletedTransactions;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/** An opened replica that somebody wants records from, with the account of its offsets. */
public final class GivenReplica implements Closeable {
  private final FoundReplica found;
  private final ClusterEvidence cluster;
  private final Progress progress;
  private final Optional<KafkaUuid> topicId;
  private final IndexedAborts aborts;
  private final ReadSegments segments;

  private ReplicaConfig config;
  private Collection<CheckedLog> checked;
  private Optional<ComparedReplica> compared = Optional.empty();

  private GivenReplica(
      ReadSegments segments,
      FoundReplica found,
      Optional<PartitionDirectory> files,
      ClusterEvidence cluster,
      Progress progress,
      List<NotExamined> notes)
      throws IOException {
    this.segments = segments;
    this.found = found;
    this.cluster = cluster;
    this.progress = progress;
    List<SegmentFiles> deleted = new ArrayList<>(segments.deletedSegments());
    files.map(LooseSegments::onlyDeletedIn).ifPresent(deleted::addAll);
    aborts =
        files.isPresent()
            ? new IndexedAborts(replica(), files.get(), deleted, notes)
            : new IndexedAborts(found.source().view());
    topicId =
        files.isPresent()
            ? files.get().partitionMetadata().value().map(PartitionMetadata::topicId)
            : Optional.empty();
  }

  /**
   * Finds and opens it.
   *
   * @param directories log dirs of one broker, a partition directory or a segment
   * @param beside other nodes, whose metadata logs and partitions are evidence too
   * @param notes takes what was not examined
   * @param failures takes why it cannot be opened
   */
  public static Optional<GivenReplica> open(
      EvidenceView view,
      List<Path> directories,
      List<List<Path>> beside,
      Optional<String> partition,
      BrokerNames names,
      GivenConfig config,
      ReadSegments.Deleted deleted,
      Progress progress,
      List<NotExamined> notes,
      List<String> failures) {
    try {
      return FoundReplica.find(view, directories, partition, names, notes, failures)
          .flatMap(found -> {
            String topic = found.source().partition().topic();
            ClusterEvidence cluster =
                new ClusterEvidence(
                    view,
                    Stream.concat(
                            found.logDirs().stream(),
                            ClusterEvidence.logDirsOfSameCluster(found, beside))
                        .toList(),
                    topic::equals,
                    config);
            return open(found, cluster, deleted, progress, notes, failures);
          });
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
      return Optional.empty();
    }
  }

  static Optional<GivenReplica> open(
      FoundReplica found,
      ClusterEvidence cluster,
      ReadSegments.Deleted deleted,
      Progress progress,
      List<NotExamined> notes,
      List<String> failures) {
    Path path = found.source().directory();
    try {
      if (SlimCopies.of(found.source().view()).holding(path).isPresent()) {
        failures.add(
            path
                + " is part of a slim copy, which has no values and only hashes of keys;"
                + " give a full copy of the partition directory");
        return Optional.empty();
      }
      boolean isSegment = !found.source().view().describe(path).isDirectory();
      Optional<PartitionDirectory> files =
          isSegment ? Optional.empty() : PartitionDirectory.list(found.source().view(), path);
      List<SegmentFiles> loose = files.map(LooseSegments::onlyDeletedIn).orElse(List.of());
      Optional<Replica> replica =
          isSegment
              ? LooseSegments.open(found.source().view(), path, failures)
              : loose.isEmpty()
                  ? ReplicaOpener.openLean(found.source(), notes, failures)
                  : Optional.of(LooseSegments.openDeleted(found.source().view(), path, loose));
      if (replica.isEmpty()) {
        if (!isSegment) {
          failures.add(path + ": holds no .log file");
        }
        return Optional.empty();
      }
      ReadSegments segments =
          new ReadSegments(
              cluster.accountOf(found.source().view(), found.logDirs()),
              found.source().partition(),
              replica.get(),
              deleted);
      return Optional.of(new GivenReplica(segments, found, files, cluster, progress, notes));
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
      return Optional.empty();
    }
  }

  /** The log as it is read; see {@link ReadSegments#replica}. */
  public Replica replica() {
    return segments.replica();
  }

  public ReadSegments segments() {
    return segments;
  }

  public String name() {
    return replica().name();
  }

  /** Empty if neither a directory's name nor the user tells it. */
  public Optional<TopicPartition> partition() {
    return Optional.of(found.source().partition())
        .filter(named -> !named.equals(FoundReplica.NAMELESS));
  }

  public Optional<Integer> nodeId() {
    return found.nodeId();
  }

  /** Of its broker, as far as they were given. */
  public List<Path> logDirs() {
    return found.logDirs();
  }

  /** Whether its broker has renamed it, to delete it or as a stray. */
  public boolean isSetAside() {
    return found.isSetAside();
  }

  public Optional<KafkaUuid> topicId() {
    return topicId;
  }

  public IndexedAborts aborts() {
    return aborts;
  }

  /** Whether an ABORT at these offsets would be among {@link #aborts}. */
  boolean indexesEachAbortIn(Hole hole) {
    int last = replica().segmentOf(hole.lastOffset());
    boolean isClosed = last + 1 < replica().segments().size();
    OptionalLong recoveryPoint = replica().lastStop().recoveryPoint();
    // A crash can cut an index short at the end of an entry, unless it was flushed.
    boolean isFlushed =
        replica().lastStop().isKnownClean()
            || (recoveryPoint.isPresent()
                ? recoveryPoint.getAsLong() > hole.lastOffset()
                : isClosed)
            || aborts.hasMarkerIn(
                hole.lastOffset() + 1,
                isClosed ? replica().segments().get(last + 1).baseOffset() - 1 : Long.MAX_VALUE);
    return hole.kind() != Hole.Kind.MISSING
        && isFlushed
        && replica().segments().subList(replica().segmentOf(hole.firstOffset()), last + 1).stream()
            .allMatch(segment -> aborts.isWhole(segment.baseOffset()));
  }

  /** How far the log went at least, by the checkpoints and producer snapshots. */
  long storedEndOffset() {
    return segments.storedEndOffset();
  }

  /** Whether a clean shutdown or another replica shows where the log ended. */
  boolean isStoredEndExact() {
    return replica().lastStop().closedAtOffset().isPresent()
        || segments.isBeyondAllCommitted(Math.max(storedEndOffset(), replica().logEndOffset()));
  }

  /** Takes what a comparison says about this replica. */
  public void consider(ComparisonReport comparison) throws IOException {
    for (ComparedReplica each :
        comparison.partitions().stream().flatMap(ComparedReplica::allIn).toList()) {
      if (replica().view().isSame(each.replica().directory(), replica().directory())) {
        compared = Optional.of(each);
      }
    }
  }

  /** Empty if this replica was not compared with another one. */
  public Optional<ComparedReplica> compared() {
    return compared;
  }

  /** See {@link ComparedReplica#recordsElsewhere}. */
  List<Finding> recordsElsewhere() {
    return compared.map(ComparedReplica::recordsElsewhere).orElse(List.of());
  }

  /** The comparison's notes on a directory that is set aside are about its successor. */
  public List<NotExamined> leftOpenByComparison() {
    return compared
        .filter(any -> !isSetAside())
        .map(own -> own.openNotes(mayBeCompacted()))
        .orElse(List.of());
  }

  /**
   * Whether the metadata log shows an outage in which it can have missed a tombstone or a marker.
   */
  public boolean hadLongOutage() {
    return !isSetAside()
        && partition().isPresent()
        && cluster.hadLongOutage(partition().get(), replica());
  }

  /** Without a second replica, only the metadata log can show that this one may be wrong. */
  public Optional<NotExamined> noteOnOutage() {
    return compared.isEmpty() && hadLongOutage()
        ? Optional.of(
            new NotExamined(
                    null,
                    "whether the records include deleted keys or aborted records",
                    LongOutages.inWords(List.of(replica().nodeId().orElseThrow()))
                        + ". Only the other replicas can tell: give the log dirs of all brokers",
                    true)
                .withCause(NotExamined.Cause.UNCHECKED_OUTAGE))
        : Optional.empty();
  }

  /** Why no records should be taken from this replica. */
  public Optional<String> objection() {
    return compared
        .flatMap(own -> own.wrongRecords(mayBeCompacted()))
        .map(finding -> "the comparison of the replicas finds " + finding.kind().id());
  }

  /** The {@link ReadSegments#balance}, with the gaps that the comparison shows to be compacted. */
  public Balance balance(
      OffsetRange asked,
      long readToOffset,
      List<OffsetRange> innerGaps,
      List<Hole> holes,
      List<Entry> leftOut) {
    // Where the replicas differ, the comparison says more than that a gap is unverified.
    boolean isToldOtherwise =
        mayBeCompacted() && compared.filter(ComparedReplica::isUnproven).isPresent();
    Balance balance =
        segments.balance(
            asked, readToOffset, isToldOtherwise ? List.of() : innerGaps, holes, leftOut);
    return compared.map(own -> own.verified(balance)).orElse(balance);
  }

  /** Whether the log ends inside a completed transaction. */
  public Optional<NotExamined> againstCoordinators(BrokerNames names) {
    return logDirs().isEmpty()
            || isSetAside()
            || !CompletedTransactions.appliesTo(found.source(), metadata())
        ? Optional.empty()
        : checked(names).stream()
            .flatMap(log -> log.contradiction().stream())
            .findFirst()
            .map(Contradiction::note);
  }

  /** Without a second replica, only {@code check} can show that this one has lost a marker. */
  public Optional<NotExamined> noteOnLostMarker(BrokerNames names) throws IOException {
    return compared.isPresent()
        ? Optional.empty()
        : findingsOfCheck(names)
            .filter(each -> each.severity() == Severity.ERROR && Lack.of(each).isMarker())
            .findFirst()
            .map(finding ->
                new NotExamined(
                    null,
                    "which records were committed",
                    FindingCertainty.summaryOf(finding)
                        + ". Compare the replicas with logdiff before you use the records",
                    true));
  }

  private Stream<Finding> findingsOfCheck(BrokerNames names) throws IOException {
    Path path = found.source().directory();
    if (partition().isPresent() && replica().view().describe(path).isDirectory()) {
      return checked(names).stream().flatMap(log -> log.findings().stream());
    }
    // No broker serves a single segment, or a directory without a partition's name.
    CheckRequest alone = CheckRequest.builder().broker(path).config(cluster.config()).build();
    return Checkup.result(replica().view(), alone, names, progress).report().partitions().stream()
        .flatMap(each -> each.findings().stream());
  }

  /** What {@code check} finds. The first call reads the log once more. */
  private Collection<CheckedLog> checked(BrokerNames names) {
    if (checked == null) {
      checked =
          Checkup.ofLogsToServe(
                  replica().view(),
                  cluster.logDirs(),
                  List.of(found.source()),
                  metadata(),
                  cluster.config(),
                  names,
                  progress)
              .values();
    }
    return checked;
  }

  public ClusterMetadataLog metadata() {
    return cluster.metadata();
  }

  /** The topic that these files are of, which may have been deleted since. */
  public Optional<TopicHistory> topicHistory() {
    return topicId.isPresent() ? metadata().topic(topicId.get()) : metadata().topic(topic());
  }

  /**
   * @param topic what has become of the topic that these files are of
   */
  public Origin origin(Replacement.Topic topic) {
    Map<String, String> settings = new TreeMap<>();
    List<List<Integer>> assignment = new ArrayList<>();
    topicHistory()
        .ifPresent(history -> {
          history.config().forEach((name, set) -> settings.put(name, set.value().orElseThrow()));
          new TreeMap<>(history.partitions())
              .values()
              .forEach(partition -> assignment.add(partition.last().replicas()));
        });
    boolean isInDeleteDirectory =
        found
            .source()
            .directory()
            .toString()
            .endsWith(PartitionDirectoryName.State.DELETE.suffix());
    boolean hasDeletedRecords = segments.readsDeletedRecords() || segments.hasOnlyDeletedFiles();
    return new Origin(
        topic,
        isSetAside(),
        isInDeleteDirectory,
        hasDeletedRecords,
        assignment,
        settings,
        isShownUncompacted(),
        isInDeleteDirectory
            ? cluster.stoppedBrokersWith(name ->
                name.state() == PartitionDirectoryName.State.DELETE
                    && name.partition().topic().equals(topic()))
            : hasDeletedRecords
                ? cluster.stoppedBrokersWith(
                    name -> name.name().equals(found.source().partition().toString()))
                : List.of());
  }

  public ReplicaConfig config() {
    if (config == null) {
      config = configOf(topicHistory());
    }
    return config;
  }

  public ReplicaConfig configOf(Optional<TopicHistory> history) {
    return configuration(history).last(nodeId());
  }

  /** See {@link TopicConfiguration#isShownUncompacted}. */
  boolean isShownUncompacted() {
    return configuration(topicHistory()).isShownUncompacted(nodeId());
  }

  private TopicConfiguration configuration(Optional<TopicHistory> history) {
    boolean wasCleaned = found.source().logDir().hasCleaned(topic());
    return TopicConfiguration.of(topic(), cluster.config(), metadata(), history, wasCleaned);
  }

  public boolean mayBeCompacted() {
    return replica().cleanedTo().isPresent() || config().mayBeCompacted();
  }

  private String topic() {
    return found.source().partition().topic();
  }

  void progress(long doneBytes) {
    progress.advanced(name() + ": reading", doneBytes, replica().sizeBytes());
  }

  @Override
  public void close() throws IOException {
    replica().close(); // with the deleted segments that were opened
  }
}
