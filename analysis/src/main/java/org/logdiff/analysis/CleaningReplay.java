package org.logdiff.analysis;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.diagnosis.cleaner.CleaningPasses;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.diagnosis.cleaner.LogStateReader;
import org.logdiff.analysis.diagnosis.cleaner.ReturningKeySearch;
import org.logdiff.analysis.diagnosis.cleaner.ReturningKeys;
import org.logdiff.analysis.diagnosis.cleaner.UnwritableOutputException;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerObstacles;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.ReplicaChoice;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** Replays the log cleaner over one replica. The evidence is only read. */
public final class CleaningReplay {
  /** Where what passes write goes to. */
  public interface Outputs {
    /**
     * Takes what a pass writes.
     *
     * @param pass counted from 0
     * @param isLast whether no further pass will read it
     */
    CleanedOutput of(int pass, boolean isLast) throws IOException;

    /** Where the segments of a pass lie that is not the last. */
    Path directory(int pass);
  }

  private static final int MOST_ATTEMPTS = 5;

  /** The other obstacles explain why a pass is not due, or was not made although it is due. */
  private static final Set<Obstacle.Kind> BEYOND_SUPPOSITION =
      Set.of(
          Obstacle.Kind.CLEANER_DISABLED,
          Obstacle.Kind.DAMAGED_BATCH,
          Obstacle.Kind.OPEN_TRANSACTION,
          Obstacle.Kind.COMPACTION_LAG,
          Obstacle.Kind.OFFSET_MAP_FULL);

  private final EvidenceView view;
  private final UnreadFiles unread;
  private final CleaningRequest request;
  private final Outputs outputs;
  private final BrokerNames names;
  private final Progress progress;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private Optional<String> partition = Optional.empty();
  private Optional<CleaningReport.CleanedReplica> found = Optional.empty();
  private List<ConfigValue> values = List.of();
  private List<CleaningReport.Reason> obstacles = List.of();
  private OptionalLong expiredBelow = OptionalLong.empty();
  private Optional<ReturningKeys> returningKeys = Optional.empty();
  private CleanerProfile profile;
  private boolean isProfileKnown;
  private CleaningPasses passes;

  private CleaningReplay(
      EvidenceView view,
      CleaningRequest request,
      Outputs outputs,
      BrokerNames names,
      Progress progress) {
    this.view = view;
    unread = UnreadFiles.fromNowOn(view);
    this.names = names;
    this.request = request;
    this.outputs = outputs;
    this.progress = progress;
    profile = request.profile().orElse(CleanerProfile.V4_4);
    isProfileKnown = request.profile().isPresent();
    passes = new CleaningPasses(request.listed(), request.explained());
  }

  /** Replays what the request asks for. Bad input is in the report's failures. */
  public static CleaningReport run(CleaningRequest request, Outputs outputs, Progress progress) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      return run(view, request, outputs, progress);
    }
  }

  /** As {@link #run(CleaningRequest, Outputs, Progress)}, in the view of a run. */
  public static CleaningReport run(
      EvidenceView view, CleaningRequest request, Outputs outputs, Progress progress) {
    return run(view, request, outputs, BrokerNames.STORED, progress);
  }

  /** The same, with brokers named as the command line names them. */
  public static CleaningReport run(
      EvidenceView view,
      CleaningRequest request,
      Outputs outputs,
      BrokerNames names,
      Progress progress) {
    return new CleaningReplay(view, request, outputs, names, progress).run();
  }

  private CleaningReport run() {
    ReplicaChoice.of(view, request.directories(), request.partition(), names, notes, failures)
        .ifPresent(this::replay);
    return report();
  }

  private void replay(ReplicaChoice choice) {
    partition = Optional.of(choice.source().partition().toString());
    if (choice.source().logDir().slim().isPresent()) {
      failures.add(
          Shown.path(choice.source().directory())
              + ": a slim copy lacks the record sizes that the cleaner needs; run logdiff clean on"
              + " the broker");
      return;
    }
    try {
      FetchManifest.requireBrokersOwn(view, choice.source().directory(), "clean");
      replayBesideBroker(choice);
    } catch (UnwritableOutputException e) {
      failures.add(Shown.message(e));
    } catch (IOException e) {
      failures.add(Shown.path(choice.source().directory()) + ": " + Unreadable.why(e));
    }
  }

  private void replay(ReplicaChoice choice, Replica replica) throws IOException {
    TopicConfiguration configuration = configuration(choice, replica);
    ReplicaConfig settings = configuration.at(replica.nodeId(), request.atMs());
    values = settings.values();
    CleanerConfig config = CleanerConfig.of(settings);
    if (settings.mayBeCompacted()) {
      UnknownEvidence.note(
              replica,
              "the broker's own pass may remove other records",
              EvidenceKind.CLEANER_CHECKPOINT,
              EvidenceKind.TRANSACTION_INDEXES,
              EvidenceKind.PRODUCER_SNAPSHOTS)
          .ifPresent(notes::add);
    }
    LogState log = LogStateReader.read(replica, config, request.atMs());
    found = Optional.of(described(replica, log, config));
    makePasses(replica, request.supposesPass() ? LogStateReader.supposingPass(log) : log, settings);
    returningKeys =
        new ReturningKeySearch(log, passes, request.atMs() + config.deleteRetentionMs())
            .in(partition.orElseThrow(), replica, configuration);
  }

  private void makePasses(Replica replica, LogState first, ReplicaConfig settings)
      throws IOException {
    CleanerConfig config = CleanerConfig.of(settings);
    LogState log = first;
    List<Closeable> reopened = new ArrayList<>();
    try {
      for (int i = 0; i < request.passes(); i++) {
        boolean isLast = i + 1 == request.passes();
        boolean isPass =
            passes.replay(
                log, config, profile, request.atMs(), outputs.of(i, isLast), progressOf(replica));
        if (i == 0) {
          obstacles = obstacles(replica, log, settings);
        }
        if (!isPass) {
          return;
        }
        if (!isLast) {
          log = LogStateReader.after(view, log, passes.last(), outputs.directory(i), reopened);
        }
      }
    } finally {
      for (Closeable each : reopened) {
        each.close();
      }
    }
  }

  private List<CleaningReport.Reason> obstacles(
      Replica replica, LogState log, ReplicaConfig settings) throws IOException {
    CleanerObstacles cleaner = new CleanerObstacles(replica, log, settings, request.atMs());
    if (passes.last().obstacle().isPresent()) {
      cleaner.locateDamage();
    }
    expiredBelow = cleaner.expiredBelow();
    return Stream.concat(
            cleaner.all(Optional.of(passes.last())).stream()
                .filter(
                    each -> !request.supposesPass() || BEYOND_SUPPOSITION.contains(each.kind())),
            cleaner.retention().stream())
        .map(each ->
            new CleaningReport.Reason(each.kind().id(), each.bytes(), each.why(), each.outlook()))
        .toList();
  }

  private TopicConfiguration configuration(ReplicaChoice choice, Replica replica) {
    String topic = choice.source().partition().topic();
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(
            view, choice.logDirs(), Set.of(topic), request.config().isMigrating());
    notes.addAll(metadata.notes());
    Optional<Integer> metadataVersion = replica.nodeId().flatMap(metadata::metadataVersion);
    if (!isProfileKnown && metadataVersion.isPresent()) {
      profile = CleanerProfile.ofMetadataVersion(metadataVersion.get());
      isProfileKnown = true;
    }
    TopicConfiguration configuration =
        TopicConfiguration.of(
            topic,
            request.config(),
            metadata,
            metadata.topic(topic),
            choice.source().logDir().hasCleaned(topic));
    configuration
        .notes()
        .forEach(note -> notes.add(new NotExamined(replica.name(), "configuration", note, false)));
    return configuration;
  }

  private CleaningReport.CleanedReplica described(
      Replica replica, LogState log, CleanerConfig config) {
    return new CleaningReport.CleanedReplica(
        replica.name(),
        replica.directory(),
        replica.nodeId(),
        replica.logStartOffset(),
        replica.logEndOffset(),
        log.lastStableOffset(),
        replica.cleanedTo().isPresent()
            ? Optional.of(replica.cleanedTo().getAsLong())
            : Optional.empty(),
        replica.segments().size(),
        replica.sizeBytes(),
        log.producers().active(request.atMs(), config.producerIdExpirationMs()).size(),
        replica.remoteStartOffset());
  }

  /** The dirty part is read twice: for the map and to be cleaned. */
  private LongConsumer progressOf(Replica replica) {
    AtomicLong done = new AtomicLong();
    return bytes ->
        progress.advanced(
            partition.orElseThrow() + ": cleaning",
            done.addAndGet(bytes),
            2L * request.passes() * replica.sizeBytes());
  }

  private CleaningReport report() {
    return new CleaningReport(
        partition,
        found,
        request.atMs(),
        profile,
        isProfileKnown,
        values,
        passes.results(),
        passes.listed(),
        passes.notListed(),
        passes.explanation(),
        unread.addedTo(failures, notes),
        notes,
        obstacles,
        expiredBelow,
        returningKeys);
  }

  /** A running broker can delete a segment between the listing and the reading of its indexes. */
  private void replayBesideBroker(ReplicaChoice choice) throws IOException {
    int noted = notes.size();
    for (int attempt = 1; ; attempt++) {
      Optional<Replica> opened = ReplicaOpener.open(choice.source(), notes, failures);
      if (opened.isEmpty()) {
        return;
      }
      try (Replica replica = opened.get()) {
        replay(choice, replica);
        return;
      } catch (IOException e) {
        if (found.isPresent() || attempt == MOST_ATTEMPTS || !choice.source().logDir().isInUse()) {
          throw e;
        }
        notes.subList(noted, notes.size()).clear();
      }
    }
  }
}
