package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.coverage.MissingReplicas;
import org.logdiff.analysis.diagnosis.compare.coverage.NamedBrokers;
import org.logdiff.analysis.diagnosis.compare.coverage.OfflinePartitions;
import org.logdiff.analysis.diagnosis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.compare.finding.RunAnswers;
import org.logdiff.analysis.diagnosis.compare.job.Capacity;
import org.logdiff.analysis.diagnosis.compare.job.JobRequest;
import org.logdiff.analysis.diagnosis.compare.job.PartitionJob;
import org.logdiff.analysis.diagnosis.compare.job.ReadingOrder;
import org.logdiff.analysis.diagnosis.compare.job.RefutedStatement;
import org.logdiff.analysis.diagnosis.compare.job.Sequel;
import org.logdiff.analysis.diagnosis.compare.job.SingleReplica;
import org.logdiff.analysis.diagnosis.compare.reader.Readers;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.CollectedLines;
import org.logdiff.analysis.evidence.brokerlog.UsualLogFolders;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.identity.IdentitiesOnDisk;
import org.logdiff.analysis.evidence.replica.identity.ReplicaIdentities;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.evidence.replica.request.ResolverScope;
import org.logdiff.analysis.evidence.replica.select.ExcludedTopics;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.witness.GroupLogs;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * A comparison in steps, for more partitions than one report should hold. The log dirs are listed,
 * and the metadata and the coordinators' logs read, only once. For one thread at a time.
 */
public final class ClusterComparison {
  /** A page with more pictures is read by nobody. */
  private static final int MOST_OUTLINES = 100;

  private final EvidenceView view;
  private UnreadFiles unread;
  private final ComparisonRequest request;
  private final PagePool memory;
  private final RequestResolver resolver;
  private final SortedMap<TopicPartition, List<ReplicaSource>> sources;
  private final Witnesses witnesses;
  private final NamedBrokers named;
  private final boolean isAnyLogDirClosed;
  private final List<NotExamined> ofOtherClusters = new ArrayList<>();
  private final List<NotExamined> ofSingleReplicas = new ArrayList<>();
  private final List<NotExamined> ofExcludedTopics = new ArrayList<>();

  /**
   * What came of one partition.
   *
   * @param report empty if there was nothing to compare
   * @param notes why not; a report has its own
   * @param result internal: the assessment and the plan that belong to the report
   */
  public record Outcome(
      TopicPartition partition,
      Optional<PartitionReport> report,
      List<String> failures,
      List<NotExamined> notes,
      Optional<PartitionResult> result) {

    /** Without an assessment and a plan. */
    public Outcome(
        TopicPartition partition,
        Optional<PartitionReport> report,
        List<String> failures,
        List<NotExamined> notes) {
      this(partition, report, failures, notes, Optional.empty());
    }
  }

  /** What came of some partitions, and what went wrong with their witnesses. */
  public record Outcomes(
      List<Outcome> partitions, List<String> failures, List<NotExamined> notes) {}

  /**
   * Replicas that no partition's report tells of.
   *
   * @param replicas how many were not compared with any other
   * @param notes of those that are missing by accident, or whose files contradict each other
   */
  public record Uncompared(
      TopicPartition partition,
      int replicas,
      List<NotExamined> notes,
      List<Integer> missingNodeIds) {
    /** Without knowing which brokers are missing. */
    public Uncompared(TopicPartition partition, int replicas, List<NotExamined> notes) {
      this(partition, replicas, notes, List.of());
    }
  }

  /** Finds the partitions. Bad input is in the failures, never an exception. */
  public ClusterComparison(ComparisonRequest request) {
    this(EvidenceView.shared().newRun(), request);
  }

  /** As {@link #ClusterComparison(ComparisonRequest)}, in the view of a run. */
  public ClusterComparison(EvidenceView view, ComparisonRequest request) {
    this(view, request, new PagePool(request.memoryBytes()), ResolverScope.WHOLE);
  }

  ClusterComparison(
      EvidenceView ofRun, ComparisonRequest request, PagePool memory, ResolverScope scope) {
    view = LogDirectory.keepingListings(ofRun);
    unread = UnreadFiles.fromNowOn(view);
    this.memory = memory;
    ExcludedTopics excluded = new ExcludedTopics(request.excludedTopicGlobs());
    resolver =
        new RequestResolver(
            view,
            request.directories(),
            new PartitionSelection(request.partitions(), request.topicGlobs()),
            request.namesNodes(),
            request.brokerNames(),
            request.ignoresIds(),
            scope.without(excluded));
    sources = resolver.resolve();
    if (scope.isLast()) {
      ofExcludedTopics.addAll(
          scope.equals(ResolverScope.WHOLE)
              ? excluded.notesAmong(resolver.found())
              : excluded.notesOfPatterns());
    }
    isAnyLogDirClosed = unread.closedDirectories().anyMatch(path -> mayBeLogDir(path, request));
    named = new NamedBrokers(request.statement(), resolver, sources.values());
    ReplicaIdentities identities = IdentitiesOnDisk.ofArguments(view, request.directories());
    GivenConfig checked =
        request.ignoresIds()
            ? request.config().ignoringIds()
            : request.config().checkedAgainst(identities);
    checked.foreign().forEach(each -> ofOtherClusters.add(each.note()));
    Optional<BrokerLogs> logs =
        CollectedLines.addedTo(checked.brokerLogs(), view, resolver.logDirs());
    GivenConfig given = logs.map(checked::withBrokerLogs).orElse(checked);
    this.request =
        request
            .withStatement(named.usable())
            .with(given.with(resolver.given().fetched()), request.ignoresIds());
    witnesses =
        new Witnesses(
            view,
            resolver.logDirs(),
            resolver.namesByNodeId(),
            Stream.of(sources.keySet(), resolver.single().keySet(), scope.elsewhere())
                .flatMap(Set::stream)
                .map(TopicPartition::topic)
                .distinct()
                .toList(),
            sources.values().stream()
                .flatMap(List::stream)
                .filter(source -> source.logDir().hasCleaned(source.partition().topic()))
                .map(source -> source.partition().topic())
                .collect(Collectors.toSet()),
            given,
            resolver.given().fetched(),
            request.threads());
    for (ReplicaSource only : resolver.single().values()) {
      SingleReplica single = new SingleReplica(only, witnesses);
      if (single.examine(resolver.given()).isPresent()) {
        resolver.admit(only);
        sources.put(only.partition(), List.of(only));
      } else if (request.topicGlobs().contains(only.partition().topic())) {
        single.doubtWithoutMetadata().ifPresent(ofSingleReplicas::add);
      }
    }
  }

  private boolean mayBeLogDir(Path path, ComparisonRequest given) {
    return given.directories().stream().flatMap(List::stream).anyMatch(path::startsWith)
        && !path.endsWith("lost+found")
        && resolver.logDirs().keySet().stream().noneMatch(path::startsWith);
  }

  /** The next cluster, in the memory of this one: the JVM is slow to give that back. */
  public ClusterComparison then(ComparisonRequest next) {
    return then(view.newRun(), next);
  }

  /** As {@link #then(ComparisonRequest)}, in the view of a run. */
  public ClusterComparison then(EvidenceView nextView, ComparisonRequest next) {
    return new ClusterComparison(nextView, next, memory, ResolverScope.WHOLE);
  }

  /** Those that at least two brokers hold, and those whose one replica shows an error, in order. */
  public List<TopicPartition> partitions() {
    return List.copyOf(sources.keySet());
  }

  /** Of one of these. */
  public List<Path> directories(TopicPartition partition) {
    return sources.get(partition).stream().map(ReplicaSource::directory).toList();
  }

  /** What cannot be done with what was given. */
  public List<String> failures() {
    return sources.isEmpty()
            && resolver.failures().isEmpty()
            && !resolver.given().fetched().isAnyUnread()
            && !resolver.scope().hasOtherResults()
        ? List.of(
            (resolver.given().fetched().manifests().isEmpty()
                    ? "the directories share no partition"
                    : "no selected partition has two replicas to compare")
                + (request.excludedTopicGlobs().isEmpty()
                    ? ""
                    : " apart from those of --exclude-topic"))
        : Stream.concat(resolver.failures().stream(), named.failures().stream()).toList();
  }

  /** What of it is left aside. */
  public List<NotExamined> notes() {
    return Stream.of(
            ofExcludedTopics, ofOtherClusters, ofSingleReplicas, resolver.notes(), named.notes())
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Of partitions that only one given broker holds, or whose directories were left out of a copy.
   */
  public List<Uncompared> uncompared() {
    List<Uncompared> uncompared = new ArrayList<>();
    resolver.lone().forEach((partition, source) -> uncompared.add(lone(partition, source)));
    resolver.unread().forEach(partition -> uncompared.add(uncompared(partition, List.of())));
    resolver
        .leftOut()
        .forEach((partition, brokers) -> {
          if (!placement(partition).isKnown()) {
            uncompared.add(
                new Uncompared(
                    partition,
                    brokers.size(),
                    brokers.stream()
                        .map(broker ->
                            new NotExamined(
                                broker,
                                Shown.partition(partition),
                                "its recovery-point-offset-checkpoint lists this partition, but the directory is"
                                    + " missing; check whether it was left out of the copy",
                                true))
                        .toList()));
          }
        });
    offline()
        .forEach((partition, note) -> uncompared.add(new Uncompared(partition, 0, List.of(note))));
    return uncompared;
  }

  private Map<TopicPartition, NotExamined> offline() {

    return new OfflinePartitions(
            witnesses.metadata(), request.config(), resolver.given().nodeIds(), witnesses.copies())
        .among(
            resolver
                .scope()
                .includes()
                .and(new PartitionSelection(request.partitions(), request.topicGlobs())::takes)
                .and(this::isAskedFor));
  }

  /** A fetch leaves out the topics that are not compacted, unless they were named. */
  private boolean isAskedFor(TopicPartition partition) {
    FetchedCluster fetched = resolver.given().fetched();
    return fetched.manifests().isEmpty() || fetched.partitions().containsKey(partition);
  }

  private Uncompared lone(TopicPartition partition, ReplicaSource source) {
    Uncompared missing = uncompared(partition, List.of(source.logDir().nodeId()));
    List<NotExamined> notes = new ArrayList<>(missing.notes());
    witnesses.stopped().violationsIn(partition).forEach(each -> notes.add(each.note()));
    return new Uncompared(partition, missing.replicas(), notes, missing.missingNodeIds());
  }

  private Uncompared uncompared(TopicPartition partition, List<Optional<Integer>> held) {
    MissingReplicas missing =
        new MissingReplicas(partition, placement(partition), held, resolver.given());
    return new Uncompared(
        partition,
        missing.count() == 0 ? 0 : missing.count() + held.size(),
        missing
            .note(node -> witnesses.copies().hasMovedDuringCopy(partition, node), List.of())
            .filter(NotExamined::leavesVerdictOpen)
            .map(note ->
                new NotExamined(
                    null, Shown.partition(partition) + ": " + note.what(), note.why(), true))
            .stream()
            .toList(),
        missing.listed().stream().map(Coverage.MissingReplica::nodeId).toList());
  }

  private Placement placement(TopicPartition partition) {
    return Placement.of(partition, witnesses.latestTopic(partition), request.config());
  }

  /** Compares some of the {@link #partitions}, several at once. */
  public Outcomes compare(List<TopicPartition> partitions, Progress progress) {
    Outcomes all = compareByLoss(partitions, progress);
    return new Outcomes(
        all.partitions().stream()
            .map(each ->
                new Outcome(
                    each.partition(),
                    each.report()
                        .map(report -> ListedFindings.in(report, request.listedFindings())),
                    each.failures(),
                    each.notes(),
                    each.result()))
            .toList(),
        all.failures(),
        all.notes());
  }

  /** As {@link #compare(List, Progress)}, but the reports list only the examples of each loss. */
  public Outcomes compareByLoss(List<TopicPartition> partitions, Progress progress) {
    return compare(partitions, progress, ParallelWalk.CHUNK_BYTES, Sequel.NONE);
  }

  /**
   * With a sequel, the partitions are compared one by one, the groups are not asked, and the caller
   * does the planning.
   */
  Outcomes compare(
      List<TopicPartition> partitions, Progress progress, long chunkBytes, Sequel sequel) {
    return planned(
        view,
        complete(
            examine(partitions, progress, chunkBytes, sequel, Examined.NOTHING).partitions(),
            sequel),
        sequel,
        progress);
  }

  /**
   * What has come of one partition before the run as a whole is considered; see {@link Outcome}.
   */
  record Unfinished(
      TopicPartition partition,
      Optional<PartitionDraft> draft,
      List<String> failures,
      List<NotExamined> notes) {}

  /**
   * Partitions that have been examined, and still lack what the run as a whole adds.
   *
   * @param contradictions how a partition refutes the operator's statement; empty if none does
   */
  record Examined(Collection<Unfinished> partitions, List<String> contradictions) {
    static final Examined NOTHING = new Examined(List.of(), List.of());
  }

  /**
   * The part of {@link #compare} that reads the replicas.
   *
   * @param earlier the parts of the same run that came before
   */
  Examined examine(
      List<TopicPartition> partitions,
      Progress progress,
      long chunkBytes,
      Sequel sequel,
      Examined earlier) {
    return examine(partitions, progress, chunkBytes, sequel, earlier, request.losses());
  }

  /** The same with other options than the request's. */
  Examined examine(
      List<TopicPartition> partitions,
      Progress progress,
      long chunkBytes,
      Sequel sequel,
      Examined earlier,
      LossOptions losses) {
    int atOnce =
        sequel == Sequel.NONE ? Math.max(1, Math.min(request.threads(), partitions.size())) : 1;
    Capacity capacity = new Capacity(request.threads(), memory, atOnce);

    PartitionJob.Work work =
        new PartitionJob.Work(
            new JobRequest(
                request.partitions(),
                request.listedFindings(),
                losses,
                request.exhibitBytes(),
                request.manifest(),
                request.itemized(),
                request.config(),
                request.ignoresIds(),
                request.statement()),
            progress::advanced,
            progress::counted,
            chunkBytes,
            capacity,
            witnesses,
            resolver.logDirs(),
            resolver.given(),
            sequel);
    List<PartitionJob> jobs = new ArrayList<>();
    for (TopicPartition partition : partitions) {
      jobs.add(
          new PartitionJob(
              view,
              work,
              partition,
              Objects.requireNonNull(sources.get(partition), "no longer on two brokers"),
              request.outline() && earlier.partitions().size() + jobs.size() < MOST_OUTLINES));
    }
    WorkThreads.workOff(
        ReadingOrder.of(jobs, witnesses, request.config()),
        atOnce,
        job -> {
          job.run();
          progress.compared(Shown.partition(job.partition()));
          job.draft()
              .filter(draft -> !draft.findings().isEmpty())
              .ifPresent(draft -> progress.found(draft.toReport()));
        });
    List<String> contradictions =
        earlier.contradictions().isEmpty()
            ? RefutedStatement.contradictionsIn(jobs)
            : earlier.contradictions();
    WorkThreads.workOff(
        RefutedStatement.replaceDependents(jobs, contradictions), atOnce, PartitionJob::run);
    List<Unfinished> examined = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      PartitionJob job = jobs.get(i);
      UnreadFiles own = unread.in(directories(partitions.get(i)));
      job.draft().ifPresent(draft -> noteUnreadableReplica(draft, own));
      examined.add(
          new Unfinished(
              partitions.get(i),
              job.draft(),
              own.addedTo(job.failures(), notesOf(job.draft(), job.notes())),
              job.draft().isPresent() ? List.of() : job.notes()));
    }
    return new Examined(examined, contradictions);
  }

  /** The part of {@link #compare} that needs all partitions, and none of their replicas. */
  Outcomes complete(Collection<Unfinished> examined, Sequel sequel) {
    List<String> failures = new ArrayList<>();
    List<NotExamined> notes = new ArrayList<>(witnesses.notes());
    // A comparison in parts completes a partition twice: with its part, and with the whole run.
    List<PartitionDraft> drafts =
        examined.stream().flatMap(each -> each.draft().stream()).map(PartitionDraft::copy).toList();
    if (sequel == Sequel.NONE) {
      Readers.addMisplaced(drafts, view, resolver.logDirs(), witnesses::metadata, request.config());
      Readers.addTo(
          drafts,
          new GroupLogs(view, resolver.logDirs(), notes),
          draft -> witnesses.eventsOf(draft.topicPartition(), draft.topicId()),
          new ExhibitReader(view, resolver.logDirs(), request.exhibitBytes(), failures),
          !resolver.scope().isLast() || examined.size() < partitions().size());
    }
    RunAnswers.addTo(
        drafts,
        request.statement(),
        request.brokerNames(),
        () -> UsualLogFolders.beside(view, resolver.logDirs().keySet()));
    Iterator<PartitionDraft> next = drafts.iterator();
    List<Outcome> outcomes = new ArrayList<>();
    for (Unfinished each : examined) {
      outcomes.add(
          new Outcome(
              each.partition(),
              each.draft().map(own -> next.next().toReport()),
              each.failures(),
              each.notes()));
    }
    failures.addAll(otherUnreadFiles(examined, failures, notes));
    notes.addAll(restOfBrokers(outcomes));
    return new Outcomes(outcomes, failures, notes);
  }

  /** An outage affects a whole broker, whichever of its partitions were selected. */
  private List<NotExamined> restOfBrokers(List<Outcome> outcomes) {
    return outcomes.stream()
        .flatMap(each -> each.report().stream())
        .flatMap(report -> report.findings().stream())
        .filter(each -> each.replica() != null && KindMeaning.of(each).isWorsenedByCompaction())
        .map(Finding::replica)
        .distinct()
        .filter(resolver::mayLeaveOutPartitionsOf)
        .map(broker ->
            new NotExamined(
                    broker,
                    "other partitions",
                    "they were not compared, and the same outage may have affected them",
                    false)
                .withCause(NotExamined.Cause.REST_OF_BROKER))
        .toList();
  }

  /** The replica that could not be read may be the only correct one, so the plan waits for it. */
  private void noteUnreadableReplica(PartitionDraft draft, UnreadFiles own) {
    if (!draft.findings().isEmpty()
        && (!own.withoutIndexes().isEmpty()
            || (isAnyLogDirClosed && !draft.coverage().hasAllReplicas()))) {
      draft.addNotes(
          List.of(
              new NotExamined(
                      null,
                      "the files that could not be read",
                      "they may change which replica is correct",
                      true)
                  .withCause(NotExamined.Cause.UNREADABLE_REPLICA)));
    }
  }

  private static List<NotExamined> notesOf(
      Optional<PartitionDraft> draft, List<NotExamined> withoutDraft) {
    return draft.map(PartitionDraft::notExamined).orElse(withoutDraft);
  }

  /** Those that no partition has reported. The next partitions begin with none. */
  private List<String> otherUnreadFiles(
      Collection<Unfinished> examined, List<String> failures, List<NotExamined> notes) {
    UnreadFiles soFar = unread;
    unread = UnreadFiles.fromNowOn(view);
    if (soFar.isEmpty()) {
      return List.of();
    }
    List<String> allFailures = new ArrayList<>(failures());
    List<NotExamined> allNotes = new ArrayList<>(notes());
    allFailures.addAll(failures);
    allNotes.addAll(notes);
    for (Unfinished each : examined) {
      allFailures.addAll(each.failures());
      allNotes.addAll(notesOf(each.draft(), each.notes()));
    }
    return soFar.beyond(allFailures, allNotes);
  }

  Witnesses witnesses() {
    return witnesses;
  }

  /** Whether a fetch has failed to read some replica. */
  boolean isAnyUnread() {
    return resolver.given().fetched().isAnyUnread();
  }

  /** The last part of {@link #compare}: assesses and plans each partition, unless a sequel will. */
  static Outcomes planned(EvidenceView view, Outcomes complete, Sequel sequel, Progress progress) {
    if (sequel != Sequel.NONE) {
      return complete;
    }
    Runnable counter = progress.counter("planning", complete.partitions().size(), "partitions");
    List<Outcome> planned = new ArrayList<>();
    for (Outcome outcome : complete.partitions()) {
      planned.add(planned(view, outcome));
      counter.run();
    }
    return new Outcomes(planned, complete.failures(), complete.notes());
  }

  private static Outcome planned(EvidenceView view, Outcome outcome) {
    Optional<PartitionResult> result =
        outcome
            .report()
            .map(each -> PartitionFacts.of(SlimCopies.of(view), each))
            .map(Planner::resultOf);
    return new Outcome(
        outcome.partition(), outcome.report(), outcome.failures(), outcome.notes(), result);
  }
}
