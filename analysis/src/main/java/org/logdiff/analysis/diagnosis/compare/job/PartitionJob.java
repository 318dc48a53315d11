package org.logdiff.analysis.diagnosis.compare.job;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.ReportedSettings;
import org.logdiff.analysis.diagnosis.check.account.CompactedLogStart;
import org.logdiff.analysis.diagnosis.check.start.ReplicaStarts;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.PartitionComparison;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.coverage.PartitionCoverage;
import org.logdiff.analysis.diagnosis.compare.coverage.PlacedReplicas;
import org.logdiff.analysis.diagnosis.compare.coverage.SeparateLogs;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.ExaminedFiles;
import org.logdiff.analysis.diagnosis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.Observations;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.finding.ElectionFindings;
import org.logdiff.analysis.diagnosis.compare.finding.LostCommittedEnds;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.compare.finding.WrittenKeys;
import org.logdiff.analysis.diagnosis.compare.impact.ExpiredEntries;
import org.logdiff.analysis.diagnosis.compare.impact.Impacts;
import org.logdiff.analysis.diagnosis.compare.outline.OutlineReader;
import org.logdiff.analysis.diagnosis.compare.risk.UncleanedDifferences;
import org.logdiff.analysis.diagnosis.invariant.ForeignLogs;
import org.logdiff.analysis.diagnosis.invariant.StoppedBrokers;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookSource;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.sibling.SplitTransactions;
import org.logdiff.analysis.diagnosis.transaction.survey.CompletedTransactions;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.request.GivenBrokers;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.FileLimit;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/** Compares the replicas of one partition: from opening its files to what is reported of it. */
public final class PartitionJob {
  /** Masks of replicas are kept in ints, two bits for each. No topic has so many replicas. */
  private static final int MOST_REPLICAS = 15;

  private final EvidenceView view;
  private final Work work;
  private final TopicPartition partition;
  private final List<ReplicaSource> sources;
  private final boolean isOutlined;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private final List<StoppedBrokers.Violation> violations = new ArrayList<>();
  private PartitionDraft draft;

  /** How another partition contradicts the operator's statement; empty if none is known to. */
  private List<String> refutation = List.of();

  /** Told how far each step has come, from several threads. */
  public interface Steps {
    void advanced(String step, long bytesDone, long bytesTotal);
  }

  /**
   * What all jobs of a run have in common.
   *
   * @param logDirs the brokers' names by log dir
   */
  public record Work(
      JobRequest request,
      Steps progress,
      KeyProgress.Listener keyProgress,
      long chunkBytes,
      Capacity capacity,
      Witnesses witnesses,
      Map<Path, String> logDirs,
      GivenBrokers given,
      Sequel sequel) {}

  /**
   * @param isOutlined whether to read what can be drawn of the logs
   */
  public PartitionJob(
      EvidenceView view,
      Work work,
      TopicPartition partition,
      List<ReplicaSource> sources,
      boolean isOutlined) {
    this.view = view;
    this.work = work;
    this.partition = partition;
    this.sources = new ArrayList<>(sources);
    this.isOutlined = isOutlined;
  }

  /** A new job for the same partition, which ignores the operator's statement and says why. */
  PartitionJob withoutStatement(List<String> contradictions) {
    PartitionJob job = new PartitionJob(view, work, partition, sources, isOutlined);
    job.refutation = contradictions;
    return job;
  }

  public TopicPartition partition() {
    return partition;
  }

  /** After {@link #run}: what could not be done. */
  public List<String> failures() {
    return failures;
  }

  /** After {@link #run}: what was not examined; a report has it too. */
  public List<NotExamined> notes() {
    return notes;
  }

  /** After {@link #run}; empty if there is nothing to compare. */
  public Optional<PartitionDraft> draft() {
    return Optional.ofNullable(draft);
  }

  /** Compares them. Bad input is in the failures, never an exception. */
  public void run() {
    List<Replica> replicas = new ArrayList<>();
    String topicId = null;
    try {
      Map<ReplicaSource, PartitionDirectory> listings = listings();
      sources.replaceAll(work.witnesses().copies()::settled);
      Map<ReplicaSource, String> ids = topicIds(listings);
      List<ReplicaSource> placed =
          work.request().ignoresIds()
              ? sources
              : new PlacedReplicas(
                      partition, work.witnesses().metadata(), work.request().config(), notes)
                  .of(sources, ids);
      if (placed.size() < 2) {
        draft =
            placed.stream()
                .findFirst()
                .flatMap(only ->
                    new SingleReplica(only, work.witnesses())
                        .examine(work.given(), this::addEvidence))
                .orElse(null);
        if (draft == null) {
          tellOfOne(placed);
        }
        return;
      }
      ids.keySet().retainAll(placed);
      if (ids.values().stream().distinct().count() > 1) {
        if (!work.request().ignoresIds()) {
          failures.add(differentTopics(ids));
          return;
        }
        notes.add(
            new NotExamined(
                null,
                Shown.partition(partition),
                "compared although its topic ids differ",
                false,
                true));
      }
      topicId = ids.values().stream().findFirst().orElse(null);
      open(placed, listings, topicId, replicas);
      if (replicas.size() < 2 || replicas.size() > MOST_REPLICAS) {
        failures.add(
            Shown.partition(partition)
                + (replicas.size() < 2
                    ? ": fewer than two replicas could be opened"
                    : ": more than " + MOST_REPLICAS + " replicas cannot be compared at once"));
        draft = empty(topicId);
        return;
      }
      boolean isLarge =
          replicas.stream().anyMatch(replica -> replica.sizeBytes() > work.chunkBytes());
      try (Capacity.Share share = work.capacity().take(isLarge)) {
        draft = compare(replicas, listings, topicId, new SeparateLogs(placed, ids), share);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    } catch (IOException e) {
      failures.add(Shown.partition(partition) + ": " + Unreadable.why(e));
      notes.add(new NotExamined(null, Shown.partition(partition), Unreadable.why(e), true));
      draft = empty(topicId);
    } finally {
      close(replicas);
      sources.forEach(source -> PartitionDirectory.forget(view, source.directory()));
    }
  }

  private PartitionDraft compare(
      List<Replica> replicas,
      Map<ReplicaSource, PartitionDirectory> listings,
      String topicId,
      SeparateLogs separate,
      Capacity.Share share)
      throws IOException {
    JobRequest request = work.request();
    Witnesses witnesses = work.witnesses();
    List<ExaminedFiles> files =
        request.itemized() || request.manifest() ? files(replicas) : List.of();
    List<String> ofBrokerLogs = new ArrayList<>();
    ClusterWord cluster =
        witnesses.withBrokerLogs(
            witnesses.clusterOf(partition, topicId, sources),
            partition,
            topicId,
            replicas,
            ofBrokerLogs::add);
    Coverage coverage =
        PartitionCoverage.of(
            partition,
            cluster,
            replicas,
            work.given(),
            witnesses.copies(),
            request.statement(),
            notes);
    Scratch scratch = request.losses().scratch().get();
    ExhibitReader exhibits =
        new ExhibitReader(view, work.logDirs(), request.exhibitBytes(), failures);
    try (PartitionComparison comparison =
        new PartitionComparison(
            new ScanRequest(
                partition.toString(),
                partition.topic(),
                topicId,
                replicas,
                protocols -> witnesses.coordinatorOf(partition, protocols),
                () -> witnesses.transactionUseIn(partition),
                witnesses.siblings().wordFor(partition),
                this::outlookOf,
                (interrupted, questions) ->
                    witnesses.lostOnAll(partition, sources, replicas, interrupted, questions),
                cluster,
                replica ->
                    new ForeignLogs(view, work.logDirs().keySet(), witnesses.metadata())
                        .of(partition, replica)
                        .flatMap(ForeignLogs.Suspicion::original),
                request.statement(),
                Observations.of(() ->
                    request
                        .config()
                        .observed(partition)
                        .filter(history -> history.isOfTopic(topicId))),
                share.threads(),
                share.memory(),
                new ScanRequest.Listing(
                    request.losses(), scratch, request.listedFindings(), exhibits::read),
                request.itemized(),
                step -> progressOf(step, replicas),
                (step, done, total, unit) ->
                    work.keyProgress()
                        .counted(Shown.partition(partition) + ": " + step, done, total, unit)),
            work.chunkBytes(),
            notes)) {
      PartitionDraft compared = comparison.run(refutation);

      ofBrokerLogs.forEach(
          clause -> compared.setPremises(compared.premises().withBrokerLogs(clause)));
      addStarts(compared, listings);
      compared.setFindings(
          new LostCommittedEnds(replicas, cluster.placement(partition), cluster.configuration())
              .markedIn(compared.findings()));
      Optional<ElectionForecast> forecast = cluster.forecast(partition, replicas);
      Optional<ElectionFindings> election =
          forecast.map(next -> new ElectionFindings(partition.toString(), topicId, replicas, next));
      election.ifPresent(next -> compared.addFindings(next.beside(compared.findings())));
      Optional<NotExamined> ofTwoLogs = separate.insteadOf(compared, replicas);
      if (ofTwoLogs.isPresent()) {
        notes.add(0, ofTwoLogs.get());
        return empty(topicId);
      }
      if (VerdictRule.of(compared.findings(), compared.notExamined()) == Verdict.CONSISTENT) {
        new OwnGaps(comparison.evidence(), witnesses, this::sourceOf).addTo(compared);
      }
      if (VerdictRule.of(compared.findings(), compared.notExamined()) == Verdict.CONSISTENT) {
        violations.addAll(
            witnesses
                .stopped()
                .ofConsistent(
                    partition, Optional.ofNullable(topicId).flatMap(KafkaUuid::parse), replicas));
        compared.addNotes(
            violations.stream().distinct().map(StoppedBrokers.Violation::note).toList());
        compared.addNotes(
            election.flatMap(next -> next.uncleanElectionAhead(compared.findings())).stream()
                .toList());
      }
      ExaminedPartition examined = comparison.examined();
      compared.setCoverage(coverage);

      compared.setFindings(exhibits.named(compared.findings()));
      new OutlivingFindings(
              examined, witnesses.configurationOf(partition, topicId, request.config()))
          .addTo(compared, scratch, share.memory());
      work.sequel().examined(compared, examined, share.memory(), witnesses);
      compared.addFindings(cleanersThatStandStill(examined));
      compared.addFindings(
          new SplitTransactions(
                  partition, topicId, compared.replicas(), examined.ledger(), witnesses.siblings())
              .of(compared.findings()));
      comparison.addCopyDoubts(compared);
      Impacts.addTo(compared, examined, cluster.leadership().events(), scratch, share.heapBytes());
      ExpiredEntries.addTo(
          compared,
          examined,
          () -> witnesses.configurationOf(partition, examined.topicId(), work.request().config()),
          witnesses.metadata().lastRecordMs());

      compared.setCluster(
          clusterId(),
          cluster
              .placement(partition)
              .until(witnesses.metadata().lastRecordMs())
              .with(followerReads(replicas, cluster))
              .with(forecast)
              .withCopiedEarlier(cluster.leadership().copiedEarlier(replicas))
              .withBrokersOf(replicas),
          compared.findings().isEmpty() ? List.of() : cluster.leadership().latestReigns());
      new WrittenKeys(replicas, scratch).addTo(compared);
      compared.setEvidence(evidence(topicId, replicas, files));
      compared.setFindings(exhibits.read(compared.findings()));
      compared.setOutline(isOutlined ? outline(examined) : null);
      return compared;
    }
  }

  /**
   * Also notes a last leader that ends inside a transaction which its coordinator has completed.
   */
  private OutlookSource.Answer outlookOf(
      List<Replica> holders, long lastMarkerMs, OpenData data, List<LostOnAll> lostOnAll) {
    OutlookSource.Answer answer =
        work.witnesses()
            .outlooksOf(partition, holders.stream().map(this::sourceOf).toList())
            .of(holders, lastMarkerMs, data, lostOnAll);
    for (Replica holder : holders) {
      ReplicaSource source = sourceOf(holder);
      CompletedTransactions.of(
              source,
              holder.logEndOffset(),
              work.witnesses().metadata(),
              answer.outlook(),
              answer.exhibits())
          .ifPresent(each -> violations.add(new StoppedBrokers.Violation(holder.name(), each)));
    }
    return answer;
  }

  private void addEvidence(PartitionDraft ofOne, Replica replica) throws IOException {
    ExhibitReader exhibits =
        new ExhibitReader(view, work.logDirs(), work.request().exhibitBytes(), failures);
    new WrittenKeys(List.of(replica), work.request().losses().scratch().get()).addTo(ofOne);
    ofOne.setFindings(exhibits.read(exhibits.named(ofOne.findings())));
    ofOne.setEvidence(evidence(ofOne.topicId(), List.of(replica), files(List.of(replica))));
  }

  private ReplicaSource sourceOf(Replica replica) {
    return sources.stream()
        .filter(source -> source.directory().equals(replica.directory()))
        .findFirst()
        .orElseThrow();
  }

  private void addStarts(PartitionDraft compared, Map<ReplicaSource, PartitionDirectory> listings) {
    ReplicaStarts.Found starts =
        new ReplicaStarts(
                sources, listings, work.witnesses().metadata(), work.request().config(), failures)
            .of(
                view,
                compared.partition(),
                compared.replicas(),
                compared.findings(),
                compared.notExamined());
    compared.setFindings(starts.findings());
    compared.addNotes(starts.notes());
    compared.setQuorum(starts.quorum());
  }

  /** Null if no log dir has one. */
  private String clusterId() {
    return sources.stream()
        .flatMap(source -> source.logDir().meta().flatMap(MetaProperties::clusterId).stream())
        .findFirst()
        .orElse(null);
  }

  private PartitionOutline outline(ExaminedPartition examined) throws IOException {
    return new OutlineReader(examined.replicas(), examined.walk())
        .read(progressOf("outline", examined.replicas()))
        .orElse(null);
  }

  private LongConsumer progressOf(String step, List<Replica> replicas) {
    long total = replicas.stream().mapToLong(Replica::sizeBytes).sum();
    AtomicLong done = new AtomicLong();
    String name = Shown.partition(partition) + ": " + step;
    return bytes -> work.progress().advanced(name, done.addAndGet(bytes), total);
  }

  /** By the configuration that the evidence shows last. */
  private List<Finding> cleanersThatStandStill(ExaminedPartition examined) throws IOException {
    TopicConfiguration configuration =
        work.witnesses().configurationOf(partition, examined.topicId(), work.request().config());
    return new UncleanedDifferences(examined, configuration).findings();
  }

  private List<ExaminedFiles> files(List<Replica> replicas) throws IOException {
    List<ExaminedFiles> files = new ArrayList<>();
    for (Replica replica : replicas) {
      files.add(new ExaminedFiles(replica, sourceOf(replica).logDir().path()));
    }
    return files;
  }

  private List<ReplicaEvidence> evidence(
      String topicId, List<Replica> replicas, List<ExaminedFiles> files) {
    TopicConfiguration configuration =
        work.witnesses().configurationOf(partition, topicId, work.request().config());
    List<ReplicaEvidence> evidence = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      evidence.add(
          new ReplicaEvidence(
              replicas.get(r).name(),
              replicas.get(r).leaderEpochs().entries().stream()
                  .map(e -> new ReplicaEvidence.LeaderEpoch(e.epoch(), e.startOffset()))
                  .toList(),
              configuration.last(replicas.get(r).nodeId()).values().stream()
                  .map(v -> ReportedSettings.of(v, configuration))
                  .toList(),
              files.isEmpty() ? List.of() : files.get(r).after(work.request().manifest(), failures),
              work.witnesses().metadataVersion().orElse(null)));
    }
    return evidence;
  }

  private PartitionDraft empty(String topicId) {
    return PartitionDraft.notCompared(partition.toString(), topicId, notes);
  }

  private void open(
      List<ReplicaSource> placed,
      Map<ReplicaSource, PartitionDirectory> listings,
      String topicId,
      List<Replica> replicas)
      throws IOException {
    TopicConfiguration configuration =
        work.witnesses().configurationOf(partition, topicId, work.request().config());
    HeapLimits limits =
        HeapLimits.require(placed.stream().map(listings::get).filter(Objects::nonNull).toList());
    for (ReplicaSource source : placed) {
      try {
        ReplicaOpener.openListed(
                source,
                Optional.ofNullable(listings.get(source)),
                configuration.isTiered(),
                CompactedLogStart.isOnlyCompacted(configuration),
                notes,
                failures)
            .map(replica ->
                PartitionCoverage.withCluster(
                    replica, source.logDir(), work.witnesses().metadata(), configuration))
            .ifPresent(replicas::add);
      } catch (IOException e) {
        failures.add(
            Shown.partition(partition) + " on " + source.name() + ": " + Unreadable.why(e));
        notes.add(
            new NotExamined(
                source.name(), Shown.path(source.directory()), Unreadable.why(e), true));
      }
      if (!replicas.isEmpty()) {
        limits.require(replicas.getLast());
      }
    }
    replicas.forEach(replica -> Copying.noteOn(replica).ifPresent(notes::add));
    notes.addAll(CompactedLogStart.notes(replicas, configuration));
  }

  /** As with a partition that only one broker holds at all. */
  private void tellOfOne(List<ReplicaSource> placed) {
    work.witnesses().stopped().violationsIn(partition).forEach(each -> notes.add(each.note()));
    String why = "none of the other directories has the current replica of it";
    if (work.request().partitions().contains(partition.toString())) {
      failures.add(Shown.partition(partition) + ": " + why);
    } else {
      placed.forEach(source ->
          notes.add(new NotExamined(source.name(), Shown.partition(partition), why, false)));
    }
  }

  private String differentTopics(Map<ReplicaSource, String> ids) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    ids.forEach(
        (source, id) -> names.computeIfAbsent(id, i -> new ArrayList<>()).add(source.name()));
    return Shown.partition(partition)
        + ": the topic ids differ: "
        + names.entrySet().stream()
            .map(e -> String.join(", ", e.getValue()) + " topic id " + e.getKey())
            .collect(Collectors.joining("; "))
        + "; the topic was deleted and recreated, or it got a new id, which could happen when"
        + " a ZooKeeper cluster was upgraded to 2.8 (KAFKA-12835); to compare anyway, use"
        + " --ignore-ids";
  }

  /** By source; one whose directory has vanished is missing. */
  private Map<ReplicaSource, PartitionDirectory> listings() throws IOException {
    Map<ReplicaSource, PartitionDirectory> listings = new LinkedHashMap<>();
    for (ReplicaSource source : sources) {
      PartitionDirectory.listAgain(view, source.directory())
          .ifPresent(listing -> listings.put(source, listing));
      FileLimit.requireRoom(
          source.directory(),
          listings.values().stream().mapToLong(each -> each.entries().size()).sum());
    }
    return listings;
  }

  /** By source; one whose files do not say is missing. */
  private Map<ReplicaSource, String> topicIds(Map<ReplicaSource, PartitionDirectory> listings) {
    Map<ReplicaSource, String> ids = new LinkedHashMap<>();
    listings.forEach((source, directory) ->
        new SmallFiles(source.name(), notes, failures)
            .decoded(
                directory.path().resolve(PartitionMetadata.FILE_NAME), directory::partitionMetadata)
            .ifPresent(metadata -> ids.put(source, metadata.topicId().toString())));
    return ids;
  }

  private void close(List<Replica> replicas) {
    for (Replica replica : replicas) {
      try {
        replica.close();
      } catch (IOException e) {
        failures.add(Shown.path(replica.directory()) + ": " + Unreadable.why(e));
      }
    }
  }

  private FollowerReads followerReads(List<Replica> replicas, ClusterWord cluster) {
    Set<Integer> nodeIds = new HashSet<>(cluster.assignedNodes());
    replicas.forEach(replica -> replica.nodeId().ifPresent(nodeIds::add));
    return FollowerReads.of(
        partition.topic(), nodeIds, work.witnesses().metadata(), cluster.configuration().given());
  }
}
