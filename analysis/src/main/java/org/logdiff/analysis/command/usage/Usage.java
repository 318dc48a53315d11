package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.PlannedStops;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.advice.plan.SpacePlanner;
import org.logdiff.analysis.command.usage.PartitionAccounts.Place;
import org.logdiff.analysis.command.usage.UsageReport.Clock;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.UploadHistory;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.OtherCleaner;
import org.logdiff.analysis.diagnosis.invariant.LinkedFiles;
import org.logdiff.analysis.diagnosis.invariant.StoppedBrokers;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.request.DirectoryNames;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/** Accounts for the bytes in the log dirs of one broker. The evidence is only read. */
public final class Usage {
  /** Is told how far the records of a partition are read. */
  public interface Watcher {
    void advanced(String step, long bytesDone, long bytesTotal);
  }

  /**
   * What is the same for all partitions.
   *
   * @param startMs when a broker that is stopped could start
   * @param lastRunMs when the broker last wrote its checkpoints
   * @param otherBrokers the log dirs that were given beside this broker's
   */
  record Survey(
      UsageRequest request,
      Broker broker,
      boolean isRunning,
      long atMs,
      long startMs,
      long lastRunMs,
      ClusterMetadataLog metadata,
      List<LogDir> otherBrokers,
      BrokerAccount records,
      Uploads uploads,
      SegmentCursor headers,
      Watcher watcher,
      List<NotExamined> notes,
      List<String> failures) {
    List<OtherCleaner> otherReplicas(TopicPartition partition) {
      return otherBrokers.stream()
          .flatMap(logDir ->
              OtherCleaner.in(logDir, request.brokerNames().ofLogDir(logDir.path()), partition)
                  .stream())
          .toList();
    }

    CleanerProfile profile() {
      return Optional.ofNullable(broker.nodeId())
          .flatMap(metadata::metadataVersion)
          .map(CleanerProfile::ofMetadataVersion)
          .orElse(CleanerProfile.V4_4);
    }

    /**
     * The end of the last period after {@code sinceMs} in which the broker was unfenced for longer
     * than {@code leastMs}. Empty if the metadata log shows no such period.
     */
    OptionalLong unfencedUntilMs(long sinceMs, long leastMs) {
      List<BrokerEvent> events =
          Optional.ofNullable(broker.nodeId()).map(metadata::brokerEvents).orElse(List.of());
      long endMs = metadata.lastRecordMs();
      for (int i = events.size() - 1; i >= 0; i--) {
        long untilMs = Math.min(endMs, lastRunMs);
        endMs = events.get(i).timestampMs();
        if (events.get(i).kind() == BrokerEvent.Kind.UNFENCED
            && untilMs - Math.max(sinceMs, endMs) > leastMs) {
          return OptionalLong.of(untilMs);
        }
      }
      return OptionalLong.empty();
    }

    /** The pass that is due and the one over the whole log each read it twice, at most. */
    LongConsumer progressOf(String partition, long logBytes) {
      long[] done = {0};
      return bytes -> {
        done[0] += bytes;
        watcher.advanced(partition + ": reading records", done[0], Math.max(done[0], 4 * logBytes));
      };
    }
  }

  private final EvidenceView view;
  private final UnreadFiles unread;
  private final UsageRequest request;
  private final Watcher watcher;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();

  /** Those that were given by themselves, without their log dir. */
  private final Set<Path> onlyDirectories = new HashSet<>();

  private Usage(EvidenceView view, UsageRequest request, Watcher watcher) {
    // A run that moves files must see each directory as it is at that moment.
    this.view = request.makesRoom() ? view : LogDirectory.keepingListings(view);
    unread = UnreadFiles.fromNowOn(view);
    this.request = request;
    this.watcher = watcher;
  }

  /** Bad input is in the report's failures, never an exception. */
  public static UsageReport of(EvidenceView view, UsageRequest request, Watcher watcher) {
    Usage usage = new Usage(view, request, watcher);
    try {
      List<LogDirectory> own = usage.listed(request.broker(), true);
      List<LogDirectory> beside = usage.listed(request.beside(), false);
      if (!own.isEmpty() && usage.failures.isEmpty()) {
        return usage.report(own, beside);
      }
    } catch (IOException e) {
      usage.failures.add(Unreadable.why(e));
    }
    return new UsageReport(
        null,
        List.of(),
        Clock.GIVEN,
        request.atMs().orElse(request.nowMs()),
        request.isDeep(),
        List.of(),
        Plan.NONE,
        usage.failures,
        usage.notes);
  }

  private List<LogDirectory> listed(List<List<Path>> given, boolean isOwn) throws IOException {
    Intake intake = Intake.of(view, given);
    failures.addAll(intake.failures());
    Map<Path, LogDirectory> listings = new LinkedHashMap<>();
    List<Path> paths = intake.brokers().stream().flatMap(List::stream).toList();
    LinkedFiles.amongDirectories(view, isOwn ? paths : List.of())
        .forEach(each -> notes.add(each.openNote(null)));
    for (Path path : paths) {
      Optional<LogDirectory> listing = LogDirectory.list(view, path);
      if (listing.isEmpty()) {
        failures.add(
            path
                + (view.describe(path) == null
                    ? ": does not exist"
                    : ": is no directory; give the broker's log dir"));
      } else if (isOwn && SlimCopies.of(view).holding(path).isPresent()) {
        failures.add(
            path
                + ": a slim copy has neither the true sizes nor all files; run logdiff usage on the broker");
      } else if (!listing.get().partitions().isEmpty() || !listing.get().brokerFiles().isEmpty()) {
        listings.putIfAbsent(view.realPath(path), listing.get());
      } else if (isPartition(path)) {
        Path directory = path.toAbsolutePath().normalize();
        onlyDirectories.add(directory);
        listings.putIfAbsent(
            view.realPath(directory.getParent()),
            LogDirectory.list(view, directory.getParent()).orElseThrow());
      } else {
        failures.add(
            path
                + ": is neither a log dir nor a partition's directory; give the directory that log.dirs names");
      }
    }
    // What no broker wrote is accounted for, not passed over.
    notes.addAll(
        intake.notes().stream()
            .filter(note -> note.isRemark() || note.leavesVerdictOpen())
            .toList());
    return List.copyOf(listings.values());
  }

  private static boolean isPartition(Path path) {
    Path name = path.toAbsolutePath().normalize().getFileName();
    return name != null && PartitionDirectoryName.parse(name.toString()).isPresent();
  }

  private UsageReport report(List<LogDirectory> own, List<LogDirectory> beside) throws IOException {
    List<Path> paths = own.stream().map(LogDirectory::path).toList();
    String name =
        DirectoryNames.ofBrokers(view, List.of(paths), false, request.brokerNames()).get(0);
    List<LogDir> logDirs =
        own.stream()
            .map(listing -> LogDir.read(listing, new SmallFiles(name, notes, failures)))
            .toList();
    List<Integer> nodes =
        logDirs.stream().flatMap(logDir -> logDir.nodeId().stream()).distinct().toList();
    if (nodes.size() > 1) {
      throw new IOException(
          "these are the log dirs of nodes "
              + Words.and(nodes.stream().map(Object::toString).toList())
              + "; give those of one broker, and the others after --beside");
    }
    boolean isRunning = logDirs.stream().anyMatch(LogDir::isInUse);
    OptionalLong lastRunMs = lastRunMs(own);
    Clock clock =
        request.atMs().isPresent() || lastRunMs.isEmpty()
            ? Clock.GIVEN
            : isRunning ? Clock.RUNNING : Clock.LAST_RUN;
    long startMs = request.atMs().orElse(request.nowMs());
    long atMs = clock == Clock.LAST_RUN ? Math.min(startMs, lastRunMs.getAsLong()) : startMs;

    Map<String, List<Place>> topics = places(own, logDirs);
    List<LogDirectory> all = Stream.concat(own.stream(), beside.stream()).toList();
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(
            view,
            all.stream().map(LogDirectory::path).toList(),
            topics.keySet(),
            request.config().isMigrating());
    notes.addAll(metadata.notes());
    Broker broker = new Broker(name, nodes.isEmpty() ? null : nodes.get(0));
    UploadHistory uploads = new UploadHistory(all, notes);
    Survey survey =
        new Survey(
            request,
            broker,
            isRunning,
            atMs,
            startMs,
            Math.min(atMs, lastRunMs.orElse(atMs)),
            metadata,
            beside.stream()
                .filter(listing -> !paths.contains(listing.path()))
                // The answer is about this broker, so another one's damaged checkpoint is no fault.
                .map(listing ->
                    LogDir.read(
                        listing, new SmallFiles(name, new ArrayList<>(), new ArrayList<>())))
                .toList(),
            new BrokerAccount(view, paths, metadata, request.config()).knowing(uploads),
            new Uploads(uploads),
            SegmentCursor.ofHeaders(),
            watcher,
            notes,
            failures);
    List<Account> accounts = new ArrayList<>();
    topics.forEach((topic, places) ->
        accounts.addAll(new PartitionAccounts(view, survey, topic, places).all()));
    noteContradictions(survey, paths, accounts);
    if (request.selection().takesAll() && onlyDirectories.isEmpty()) {
      for (LogDirectory listing : own) {
        accounts.add(otherFiles(listing));
      }
    } else if (accounts.isEmpty()) {
      failures.add(name + " has no directory of " + request.selection());
    }
    List<SpacePlanner.Need> needs = new ArrayList<>();
    if (request.makesRoom()) {
      Set<Path> relieved =
          new MovableFiles(view, paths, request.config(), startMs, request.brokerNames())
              .make(accounts, notes, failures);
      for (Path logDir : paths) {
        if (!relieved.contains(logDir)) {
          needs.add(
              new SpacePlanner.Need(
                  relieved.isEmpty()
                      ? SpaceAction.ENLARGE_VOLUME
                      : SpaceAction.ENLARGE_VOLUME_IF_FULL,
                  Assessment.LOG_DIR,
                  logDir,
                  List.of(),
                  Relief.of(0)));
        }
      }
    }
    accounts.forEach(account -> needs.addAll(account.needs));
    // What has expired by a later time has not expired yet.
    needs.removeIf(need -> need.type() == SpaceAction.DELETE_RECORDS && atMs > request.nowMs());
    // A broker that cannot start checks retention when it has started.
    needs.removeIf(need -> need.type() == SpaceAction.RESTART_FOR_RETENTION && request.makesRoom());
    Plan plan =
        SpacePlanner.of(
            view, broker, needs, accounts.stream().mapToLong(account -> account.bytes).sum());
    return new UsageReport(
        broker,
        paths,
        clock,
        atMs,
        request.isDeep(),
        byTopic(accounts),
        PlannedStops.addedTo(
            view, plan, all.stream().map(each -> List.of(each.path())).toList(), request.config()),
        unread.addedTo(failures, notes),
        notes.stream().distinct().toList());
  }

  /** A log that contradicts other files may not be the one that the topic's settings apply to. */
  private void noteContradictions(Survey survey, List<Path> own, List<Account> accounts) {
    String name = survey.broker().name();
    Map<Path, String> names = new LinkedHashMap<>();
    own.forEach(path -> names.put(path, name));
    survey
        .otherBrokers()
        .forEach(other ->
            names.put(
                other.path(),
                other.nodeId().map(id -> "node " + id).orElse(other.path().toString())));
    StoppedBrokers stopped = new StoppedBrokers(view, names, survey.metadata());
    accounts.stream()
        .flatMap(account -> account.partition.stream())
        .distinct()
        .flatMap(partition -> stopped.violationsIn(partition).stream())
        .filter(each -> each.replica() == null || each.replica().equals(name))
        .forEach(each -> notes.add(each.note()));
  }

  /** A broker writes its high watermarks every five seconds, and the other files when it stops. */
  private static OptionalLong lastRunMs(List<LogDirectory> own) {
    Set<String> names =
        Set.of(
            OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName(),
            OffsetCheckpoint.Kind.RECOVERY_POINT.fileName(),
            CleanShutdownMarker.FILE_NAME);
    return own.stream()
        .flatMap(listing -> listing.brokerFiles().stream())
        .filter(file -> names.contains(file.name()))
        .mapToLong(DirectoryEntry::lastModifiedMs)
        .max();
  }

  private Map<String, List<Place>> places(List<LogDirectory> own, List<LogDir> logDirs) {
    Map<String, List<Place>> topics = new TreeMap<>();
    for (int i = 0; i < own.size(); i++) {
      Map<String, DirectoryEntry> entries = new HashMap<>();
      own.get(i).entries().forEach(entry -> entries.put(entry.name(), entry));
      for (PartitionDirectoryName name : own.get(i).partitions()) {
        DirectoryEntry entry = entries.get(name.name());
        if (request.selection().takes(name.partition())
            && (onlyDirectories.isEmpty()
                || onlyDirectories.contains(entry.path().toAbsolutePath().normalize()))) {
          topics
              .computeIfAbsent(name.partition().topic(), none -> new ArrayList<>())
              .add(new Place(logDirs.get(i), name, entry));
        }
      }
    }
    return topics;
  }

  private Account otherFiles(LogDirectory listing) throws IOException {
    Account account = new Account("other files", Optional.empty(), listing.path());
    for (DirectoryEntry entry : listing.brokerFiles()) {
      account.bytes += FileAccounts.bytes(view, entry);
    }
    account.bytes += FileAccounts.foreign(view, account, listing.unrecognised(), notes);
    return account;
  }

  private static List<UsageReport.Topic> byTopic(List<Account> accounts) {
    Map<Optional<String>, List<DirectoryUsage>> topics = new LinkedHashMap<>();
    accounts.stream()
        .map(Account::usage)
        .sorted(DirectoryUsage.LARGEST_FIRST)
        .forEach(usage ->
            topics
                .computeIfAbsent(
                    usage.partition().map(TopicPartition::topic), none -> new ArrayList<>())
                .add(usage));
    return topics.entrySet().stream()
        .map(topic -> new UsageReport.Topic(topic.getKey().orElse(null), topic.getValue()))
        .sorted(Comparator.comparingLong(topic -> -topic.bytes()))
        .toList();
  }
}
