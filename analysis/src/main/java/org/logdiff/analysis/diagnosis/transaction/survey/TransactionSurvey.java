package org.logdiff.analysis.diagnosis.transaction.survey;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionImage;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.invariant.StoppedBrokers;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.AbortedData;
import org.logdiff.analysis.diagnosis.transaction.health.CoordinatorDigest;
import org.logdiff.analysis.diagnosis.transaction.health.HealthFigures;
import org.logdiff.analysis.diagnosis.transaction.health.HealthTally;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPassResult;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * Reads each selected replica once, and then the coordinators' logs. In that order, the
 * coordinator's log of a running broker is never older than the data.
 */
public final class TransactionSurvey {
  /** No transaction writes to these. */
  private static final Set<String> WITHOUT_TRANSACTIONS =
      Set.of(TransactionCoordinatorLog.TOPIC, "__cluster_metadata");

  private static final Comparator<SurveyReport.OfProducer> MOST_HOLDING_FIRST =
      Comparator.comparing(SurveyReport.OfProducer::figures, HealthFigures.MOST_HOLDING_FIRST)
          .thenComparing(each -> each.producerIds().get(0));

  private final EvidenceView view;
  private final UnreadFiles unread;
  private final SurveyRequest request;
  private final List<Job> jobs = new ArrayList<>();

  /** The producers that have a transaction open, or may have lost a marker. */
  private final Set<Long> open = new HashSet<>();

  private final Set<Broker> brokers = new LinkedHashSet<>();
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private final Map<String, HealthTally> byTopic = new TreeMap<>();
  private final Map<Long, HealthTally> byProducer = new HashMap<>();

  /** Is told, from several threads, how much of a replica is read. */
  public interface Progress {
    void advanced(String what, long bytesDone, long bytesTotal);
  }

  private static final class Job {
    final TopicPartition partition;
    final List<ReplicaSource> sources;
    final List<NotExamined> notes = new ArrayList<>();
    final List<String> failures = new ArrayList<>();
    ReadPartition read;

    /** By the offset of the marker. */
    final Map<Long, List<Abort.View>> aborted = new TreeMap<>();

    Job(TopicPartition partition, List<ReplicaSource> sources) {
      this.partition = partition;
      this.sources = sources;
    }

    boolean hasOpen() {
      return read.replicas().stream().anyMatch(each -> !each.facts().open().isEmpty());
    }
  }

  private RequestResolver resolver;
  private ClusterMetadataLog metadata;
  private BrokerCopies copies;

  /**
   * For a survey in steps: {@link #read} for each part of the replicas, and then {@link #report}.
   */
  public TransactionSurvey(EvidenceView view, SurveyRequest request) {
    this.view = view;
    unread = UnreadFiles.fromNowOn(view);
    this.request = request;
  }

  /** Bad input is in the report's failures, never an exception. */
  public static SurveyReport run(EvidenceView view, SurveyRequest request, Progress progress) {
    TransactionSurvey survey = new TransactionSurvey(LogDirectory.keepingListings(view), request);
    survey.read(request.directories(), progress);
    return survey.report(OtherBrokers.NONE);
  }

  /** Reads the selected replicas in some directories, which may be deleted afterwards. */
  public void read(List<List<Path>> directories, Progress progress) {
    resolver =
        new RequestResolver(
            view, directories, request.selection(), false, request.brokerNames(), false);
    List<Job> part = jobs();
    Set<String> topics = new HashSet<>();
    part.forEach(job -> topics.add(job.partition.topic()));
    metadata = ClusterMetadataLog.read(view, List.copyOf(resolver.logDirs().keySet()), topics);
    copies = new BrokerCopies(view, resolver.logDirs().keySet(), () -> metadata);

    GivenConfig reported = GivenConfig.NONE.with(resolver.given().fetched());
    StoppedBrokers stopped = new StoppedBrokers(view, resolver.logDirs(), metadata, copies);
    WorkThreads.workOff(
        part,
        request.threads(),
        job -> {
          read(
              job,
              withBrokersOf(job, placement(job.partition, metadata)),
              ShortIsr.of(job.partition, metadata, reported),
              progress);
          job.notes.addAll(stopped.doubtsAboutRecords(job.partition));
        });
    for (Job job : part) {
      notes.addAll(job.notes);
      failures.addAll(job.failures);
      job.read.suspects().forEach(open::add);
      for (ReadReplica replica : job.read.replicas()) {
        brokers.add(replica.broker());
        replica.facts().open().forEach(data -> open.add(data.producerId()));
      }
    }
    jobs.addAll(part);
  }

  /**
   * Whether a replica that was read has an open transaction, which other partitions may explain.
   */
  public boolean hasOpenTransactions() {
    return !open.isEmpty();
  }

  /**
   * The partitions whose comparison may find a lost marker or index entry; for open transactions,
   * only theirs.
   */
  public List<String> worthComparing() {
    return jobs.stream()
        .filter(job -> job.read.replicas().size() > 1)
        .filter(job ->
            job.read.replicas().stream()
                    .map(ReadReplica::facts)
                    .anyMatch(TransactionPassResult::mayLackMarker)
                || job.read.replicas().stream().map(ReadReplica::lacksIndexEntry).distinct().count()
                    > 1
                || (job.hasOpen()
                    && job.read.replicas().stream()
                        .anyMatch(each -> each.facts().open().isEmpty())))
        .filter(job -> !request.isOnlyOpen() || job.hasOpen())
        .map(job -> job.partition.toString())
        .toList();
  }

  /** Whether a replica that was read has a transaction about which the coordinators are asked. */
  public boolean needsCoordinators() {
    return !open.isEmpty()
        || !byProducer.isEmpty()
        || jobs.stream().anyMatch(job -> !job.aborted.isEmpty());
  }

  /** Reads the coordinators' logs in the directories that were read last, and in further ones. */
  public SurveyReport report(OtherBrokers others) {
    if (jobs.isEmpty() && failures.isEmpty()) {
      failures.add("the directories have no partition that transactions can write to");
    }
    jobs.sort(Comparator.comparing(job -> job.partition));
    return report(
        new Outlooks(
            view,
            needsCoordinators()
                ? Stream.concat(resolver.logDirs().keySet().stream(), others.logDirs().stream())
                    .distinct()
                    .toList()
                : List.of(),
            InterruptedData.producersAmong(open),
            request.statePartitions(),
            others.running(),
            request.brokerNames(),
            request.threads()));
  }

  private List<Job> jobs() {
    List<Job> part = new ArrayList<>();
    resolver
        .selected()
        .forEach((partition, sources) -> {
          if (!WITHOUT_TRANSACTIONS.contains(partition.topic())) {
            part.add(new Job(partition, sources));
          }
        });
    failures.addAll(resolver.failures());
    notes.addAll(resolver.notes());
    FetchedCluster fetched = resolver.given().fetched();
    fetched.partitions().keySet().stream()
        .filter(partition ->
            request.selection().takes(partition) && !fetched.unread(partition).isEmpty())
        .forEach(partition ->
            notes.add(
                new NotExamined(
                    null,
                    Shown.partition(partition),
                    FetchManifest.Partition.inWords(fetched.unread(partition)),
                    true)));
    return part;
  }

  private Placement placement(TopicPartition partition, ClusterMetadataLog metadata) {
    FetchManifest.Partition fetched = resolver.given().fetched().partitions().get(partition);
    return (fetched == null
            ? Placement.of(partition, metadata, GivenConfig.NONE)
            : Placement.of(fetched))
        .withCompactionOf(
            partition.topic(), metadata, GivenConfig.NONE.with(resolver.given().fetched()));
  }

  private Placement withBrokersOf(Job job, Placement placement) {
    Placement known = placement;
    for (ReplicaSource source : job.sources) {
      known = known.with(source.logDir().nodeId(), copies.settled(source).logDir().copy());
    }
    return known;
  }

  /** The figures are those of the longest log, so that nothing counts twice. */
  private void read(Job job, Placement placement, Optional<ShortIsr> shortIsr, Progress progress) {
    LeaderHistory history = LeaderHistory.of(metadata, job.partition, job.sources);
    List<ReadReplica> replicas = new ArrayList<>();
    for (ReplicaSource source : job.sources) {
      ReadReplica.of(
              copies.settled(source),
              history,
              replica -> copies.inSyncUntilMs(replica, job.partition, metadata),
              () -> PartitionImage.open(job.partition, job.sources, metadata, GivenConfig.NONE),
              progress,
              job.notes,
              job.failures)
          .ifPresent(replicas::add);
    }
    Comparator<ReadReplica> leaderFirst =
        Comparator.comparing(each -> !placement.isLeader(each.broker()));
    Comparator<ReadReplica> longestFirst =
        Comparator.comparingLong(each -> -each.facts().logEndOffset());
    if (!request.isOnlyOpen()) {
      replicas.stream().min(longestFirst.thenComparing(leaderFirst)).ifPresent(r -> count(job, r));
      for (ReadReplica replica : replicas) {
        for (AbortedData data : replica.facts().aborted()) {
          job.aborted
              .computeIfAbsent(data.marker().offset(), any -> new ArrayList<>(replicas.size()))
              .add(new Abort.View(replica.broker(), replica.source().directory(), data));
        }
      }
    }

    job.read =
        new ReadPartition(
            placement,
            shortIsr,
            history,
            replicas.stream()
                .sorted(leaderFirst.thenComparing(longestFirst))
                .map(each -> each.onlyOpen(history))
                .toList());
  }

  private synchronized void count(Job job, ReadReplica replica) {

    if (replica.facts().ofPartition() != null && !request.filter().aborted()) {
      byTopic.merge(job.partition.topic(), replica.facts().ofPartition(), HealthTally::add);
      replica
          .facts()
          .byProducer()
          .forEach((id, own) -> byProducer.merge(id, own, HealthTally::add));
    }
  }

  private boolean isAskedFor(long producerId) {
    return request.filter().producerId().orElse(producerId) == producerId;
  }

  private SurveyReport report(Outlooks outlooks) {
    List<BlockedPartition> held = new ArrayList<>();
    List<LostMarker> lost = new ArrayList<>();
    for (Job job : jobs) {
      List<BlockedPartition> own = job.read.blocked(outlooks, metadata, notes);
      held.addAll(own);
      job.read
          .lostMarkers(outlooks, own)
          .filter(each -> isAskedFor(each.producerId()))
          .forEach(lost::add);
    }
    List<BlockedPartition> blocked =
        WaitingGroups.addedTo(
            view,
            held.stream()
                .filter(each ->
                    each.open().stream().anyMatch(open -> isAskedFor(open.data().producerId())))
                .sorted(BlockedPartition.WORST_FIRST)
                .toList(),
            resolver.logDirs(),
            notes);
    List<Abort> aborts =
        jobs.stream()
            .flatMap(job ->
                job.aborted.values().stream().map(views -> outlooks.abort(job.partition, views)))
            .filter(abort -> isAskedFor(abort.data().producerId()))
            .filter(abort -> abort.isTimeout() || request.filter().aborted())
            .sorted(Comparator.comparingLong(abort -> abort.data().marker().timestampMs()))
            .toList();
    List<Abort> listed =
        IntStream.range(0, aborts.size())
            .filter(i -> i >= aborts.size() - request.listed() || aborts.get(i).isTimeout())
            .mapToObj(aborts::get)
            .toList();
    notes.addAll(outlooks.notes());
    notes.addAll(metadata.notes());
    return new SurveyReport(
        brokers.stream()
            .sorted(
                Comparator.comparing(
                    Broker::nodeId, Comparator.nullsLast(Comparator.naturalOrder())))
            .toList(),
        false,
        jobs.stream().filter(job -> !job.read.replicas().isEmpty()).count(),
        blocked,
        listed,
        aborts.size() - listed.size(),
        byTopic.entrySet().stream()
            .map(each -> new SurveyReport.OfTopic(each.getKey(), each.getValue().figures()))
            .toList(),
        producers(outlooks.digest()),
        lost,
        unread.addedTo(failures, notes),
        notes.stream().distinct().toList());
  }

  /** A transactional id gets a new producer id when it expires, or when its epochs are used up. */
  private List<SurveyReport.OfProducer> producers(CoordinatorDigest digest) {
    Map<Object, List<Long>> together =
        byProducer.keySet().stream()
            .filter(this::isAskedFor)
            .sorted()
            .collect(
                Collectors.groupingBy(
                    id -> Objects.<Object>requireNonNullElse(digest.transactionalId(id), id)));
    return together.values().stream()
        .map(ids ->
            new SurveyReport.OfProducer(
                digest.transactionalId(ids.get(0)),
                ids,
                ids.stream().map(byProducer::get).reduce(HealthTally::add).orElseThrow().figures()))
        .sorted(MOST_HOLDING_FIRST)
        .toList();
  }
}
