package org.logdiff.analysis.command.collect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.check.CheckMapping;
import org.logdiff.analysis.diagnosis.check.QuotedCheck;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.start.QuotedStart;
import org.logdiff.analysis.diagnosis.check.start.StartMapping;
import org.logdiff.analysis.diagnosis.transaction.sibling.Siblings;
import org.logdiff.analysis.evidence.brokerlog.CollectedLines;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.GivenFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.slim.SlimJson;
import org.logdiff.analysis.evidence.replica.slim.SlimManifest;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.FileWatch;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.MarkedNames;
import org.logdiff.format.privacy.Naming;
import org.logdiff.format.privacy.Shown;

/**
 * Makes the slim copy of one broker: opens all segments, writes them, and takes the log dirs' own
 * files last.
 */
public final class SlimCollector {
  private static final NotExamined ONLY_METADATA_LOG =
      new NotExamined(
          null,
          "only the metadata log",
          "that is right for a controller; on a broker, give all of its log dirs, joined by commas",
          false,
          true);

  private final EvidenceView view;
  private final CollectRequest request;
  private final Progress progress;
  private final Hashes hashes;
  private final long atMs = System.currentTimeMillis();
  private final List<Source> sources = new ArrayList<>();
  private PartitionSelection selection;

  /** One log dir. */
  private record Source(
      LogDirectory listing, List<OpenedDirectory> directories, List<NotExamined> notes) {}

  private SlimCollector(EvidenceView view, CollectRequest request, Progress progress) {
    this.view = view;
    this.request = request;
    this.progress = progress;
    hashes = new Hashes(request.secret());
    selection = request.selection();
  }

  /**
   * @throws IOException if no whole archive can be made; the message says why
   */
  public static CollectReport run(
      EvidenceView view, CollectRequest request, ArchiveSink archive, Progress progress)
      throws IOException {
    SlimCollector collector = new SlimCollector(view, request, progress);
    try {
      collector.findLogDirs();
      for (Source source : collector.sources) {
        collector.open(source);
      }
      return collector.write(archive);
    } finally {
      for (OpenedDirectory directory : collector.directories().toList()) {
        directory.close();
      }
    }
  }

  /** The slim copy of a fetched directory whose replicas are never all on the disk at once. */
  public static final class InParts {
    private final EvidenceView view;
    private final SlimCollector collector;
    private final Path logDir;
    private final CopyWriter copy;
    private final List<NotExamined> notes = new ArrayList<>();
    private final Set<TopicPartition> copied = new HashSet<>();

    /**
     * @param request for that one directory
     */
    public InParts(
        EvidenceView view, CollectRequest request, ArchiveSink archive, Progress progress)
        throws IOException {
      this.view = view;
      collector = new SlimCollector(view, request, progress);
      logDir = request.directories().get(0);
      copy =
          new CopyWriter(
              archive,
              logDir.getFileName().toString(),
              collector.atMs,
              request.withSha256(),
              new BoundedBuffer(request.bufferBytes()));
    }

    /** Copies those replicas of some partitions that the directory has now. */
    public void add(Predicate<TopicPartition> isInPart) throws IOException {
      LogDirectory listing = LogDirectory.list(view, logDir).orElseThrow();
      Treatments treatments = new Treatments(collector.selection, collector.hashes);
      for (PartitionDirectoryName name : listing.partitions()) {
        if (isInPart.test(name.partition()) && copied.add(name.partition())) {
          try (OpenedDirectory directory =
              collector.open(listing, name, treatments, notes).orElse(null)) {
            if (directory != null) {
              collector.copy(directory, treatments, copy);
            }
          }
        }
      }
    }

    /** Copies the replicas that were only fetched as evidence, and the directory's own files. */
    public void finish() throws IOException {
      add(partition -> true);
      Source source = new Source(LogDirectory.list(view, logDir).orElseThrow(), List.of(), notes);
      collector.sources.add(source);
      collector.noteSiblingsLeftOut();
      ownFiles(source.listing, copy);
      collector.finish(List.of(copy));
    }
  }

  private void findLogDirs() throws IOException {
    Intake intake = Intake.of(view, List.of(request.directories()));
    if (!intake.failures().isEmpty()) {
      throw new IOException(String.join("; ", intake.failures()));
    }
    if (intake.brokers().size() != 1) {
      throw new IOException("these are the directories of several brokers; collect each by itself");
    }
    Set<Path> logDirs = new LinkedHashSet<>();
    Set<Integer> nodes = new HashSet<>();
    for (Path path : intake.brokers().get(0)) {
      logDirs.add(logDirOf(path));
    }
    for (Path path : logDirs) {
      LogDirectory listing =
          LogDirectory.list(view, path)
              .filter(found -> found.hasMetaProperties() || !found.partitions().isEmpty())
              .orElseThrow(() -> new IOException(path + ": is not a broker's log dir (log.dirs)"));
      LogDirectory.nodeIdOf(view, path).ifPresent(nodes::add);
      sources.add(new Source(listing, new ArrayList<>(), new ArrayList<>()));
    }
    if (nodes.size() > 1) {
      throw new IOException(
          "these are log dirs of nodes " + nodes + "; collect each broker by itself");
    }
    // The metadata names the topics for all other witnesses.
    sources.sort(
        Comparator.comparing(source -> source.listing.partitions(Treatments.METADATA).isEmpty()));
    // A fetched directory keeps its notes in its own manifest.
    if (!FetchManifest.isIn(view, sources.get(0).listing.path())) {
      sources.get(0).notes.addAll(intake.notes());
    }
    noteSiblingsLeftOut();
  }

  private void noteSiblingsLeftOut() {
    if (!request.withSiblings() && !selection.takesAll()) {
      sources
          .get(0)
          .notes
          .add(
              new NotExamined(
                  null,
                  "the transactions of other partitions",
                  "left out by --no-siblings",
                  false));
    }
  }

  /** A partition directory stands for its log dir, and selects itself. */
  private Path logDirOf(Path given) throws IOException {
    DirectoryEntry entry = view.describe(given);
    if (entry == null || !entry.isDirectory()) {
      throw new IOException(
          given
              + (entry == null
                  ? ": does not exist"
                  : ": is a file; give the broker's log dir (log.dirs)"));
    }
    if (SlimCopies.of(view).holding(given).isPresent()) {
      throw new IOException(given + ": is a slim copy already");
    }
    Path path = given.toAbsolutePath().normalize();
    Optional<PartitionDirectoryName> name =
        PartitionDirectory.list(view, path)
            .filter(directory -> !directory.segments().isEmpty())
            .flatMap(PartitionDirectory::name);
    name.ifPresent(own ->
        selection =
            new PartitionSelection(
                Stream.concat(
                        selection.partitions().stream(), Stream.of(own.partition().toString()))
                    .toList(),
                selection.topicGlobs()));
    return name.isPresent() ? path.getParent() : path;
  }

  private void open(Source source) throws IOException {
    Treatments treatments = new Treatments(selection, hashes);
    for (PartitionDirectoryName name : source.listing.partitions()) {
      open(source.listing, name, treatments, source.notes).ifPresent(source.directories::add);
    }
    source.directories.sort(
        Comparator.comparing(
            directory -> !directory.name().partition().equals(Treatments.METADATA)));
  }

  /** Empty if nothing of the directory belongs in the copy. */
  private Optional<OpenedDirectory> open(
      LogDirectory logDir,
      PartitionDirectoryName name,
      Treatments treatments,
      List<NotExamined> notes)
      throws IOException {
    boolean isAsked = selection.takes(name.partition());
    if (!isAsked && !isWitness(logDir, name)) {
      return Optional.empty();
    }
    boolean isCutDown = treatments.of(name.partition()).isCutDown();
    Optional<OpenedDirectory> opened =
        OpenedDirectory.of(
            logDir, name, kind -> !isCutDown || kind == LogFileName.Kind.PRODUCER_SNAPSHOT);
    if (opened.isPresent() && isAsked) {
      try {
        note(view, opened.get(), notes);
      } catch (IOException e) {
        opened.get().close();
        throw e;
      }
    }
    return opened;
  }

  private boolean isWitness(LogDirectory logDir, PartitionDirectoryName name) throws IOException {
    if (name.state() != PartitionDirectoryName.State.CURRENT) {
      return false;
    }
    if (Treatments.isWitness(name.partition())) {
      return true;
    }
    Optional<PartitionDirectory> directory =
        request.withSiblings() ? logDir.partition(name) : Optional.empty();
    return directory.isPresent() && Siblings.mayAsk(directory.get());
  }

  private static void note(EvidenceView view, OpenedDirectory directory, List<NotExamined> notes)
      throws IOException {
    SlimCopies.of(view).requireWhole(directory.listing());
    List<NotExamined> own = new ArrayList<>();
    GivenFiles.note(null, directory.listing(), own);
    own.forEach(note ->
        notes.add(
            new NotExamined(
                null,
                directory.name().name() + "/" + note.what(),
                note.why(),
                note.leavesVerdictOpen(),
                note.isRemark())));
    if (!directory.isSteady()) {
      notes.add(
          new NotExamined(
              null,
              directory.name().name(),
              "segments came or went while they were opened; collect it again",
              true));
    }
  }

  private CollectReport write(ArchiveSink archive) throws IOException {
    BoundedBuffer buffer = new BoundedBuffer(request.bufferBytes());
    List<CopyWriter> copies = new ArrayList<>();
    for (Source source : sources) {
      copies.add(
          new CopyWriter(
              archive,
              (sources.size() > 1 ? "disk" + (copies.size() + 1) + "/" : "")
                  + Objects.toString(source.listing.path().getFileName(), "data"),
              atMs,
              request.withSha256(),
              buffer));
    }
    Treatments treatments = new Treatments(selection, hashes);
    long logBytes = directories().mapToLong(OpenedDirectory::logBytes).sum();
    progress.planned("ing", () -> logBytes + asked().mapToLong(OpenedDirectory::logBytes).sum());
    for (int i = 0; i < sources.size(); i++) {
      for (OpenedDirectory directory : sources.get(i).directories) {
        copy(directory, treatments, copies.get(i));
      }
      ownFiles(sources.get(i).listing, copies.get(i));
    }
    // Fetched files are not the broker's, so there is nothing to check.
    Optional<CheckReport> check =
        FetchManifest.isIn(view, sources.get(0).listing.path())
            ? Optional.empty()
            : Optional.of(quote(copies));
    finish(copies);
    boolean isController = !selection.takesAll() && hasOnlyMetadataLog();
    return new CollectReport(
        (int) asked().count(),
        logBytes,
        copies.stream().mapToLong(CopyWriter::verbatimBytes).sum(),
        FurtherKeys.count(
            check.stream()
                .flatMap(report ->
                    Stream.concat(
                        report.logDirs().stream().map(CheckedLogDir::findings),
                        report.partitions().stream().map(CheckedPartition::findings)))
                .flatMap(List::stream)
                .toList(),
            Severity.ERROR),
        Stream.of(
                sources.stream().flatMap(source -> source.notes.stream()),
                check.flatMap(SlimCollector::preallocatedSpace).stream(),
                Stream.of(ONLY_METADATA_LOG).filter(any -> isController))
            .flatMap(notes -> notes)
            .toList(),
        check.filter(any -> !isController).map(CheckReport::failures).orElse(List.of()).stream()
            .map(MarkedNames::plain)
            .toList());
  }

  /** A controller is collected with the brokers' options, although it has none of their topics. */
  private boolean hasOnlyMetadataLog() {
    return sources.stream()
        .flatMap(source -> source.listing.partitions().stream())
        .map(PartitionDirectoryName::partition)
        .toList()
        .equals(List.of(Treatments.METADATA));
  }

  /** The copy leaves out the same space of the indexes as the check. */
  private static Optional<NotExamined> preallocatedSpace(CheckReport check) {
    return check.partitions().stream()
        .flatMap(partition -> partition.notExamined().stream())
        .filter(note -> note.has(NotExamined.Cause.PREALLOCATED_SPACE))
        .findFirst();
  }

  private void copy(OpenedDirectory directory, Treatments treatments, CopyWriter copy)
      throws IOException {
    String name = directory.name().name();
    long totalBytes = directory.logBytes();
    copy.partition(
        directory,
        treatments.of(directory.name().partition()),
        bytes -> progress.advanced(name + ": collecting", bytes, totalBytes));
    directory.close();
    Optional<FetchedReplica> fetched = FetchedReplica.in(directory.listing());
    if (fetched.isPresent()) {
      copy.own(name + "/" + FetchedReplica.FILE_NAME, fetched.get().toJson());
    }
  }

  /**
   * Without bootstrap.checkpoint, which holds the credentials that a cluster was formatted with.
   */
  private static void ownFiles(LogDirectory logDir, CopyWriter copy) throws IOException {
    for (DirectoryEntry entry : logDir.brokerFiles()) {
      if (!entry.isDirectory()
          && !entry.name().startsWith(LogDirectory.BOOTSTRAP_CHECKPOINT_FILE_NAME)) {
        DirectoryEntry now = logDir.view().describe(entry.path());
        LogFileName name = LogFileName.parse(entry.name());
        try (ReadOnlyFile file =
            now == null ? null : new LogFile(name, now).open(logDir.view()).orElse(null)) {
          if (file != null) {
            copy.small("", new OpenedDirectory.Opened(name, file, now.lastModifiedMs()));
          }
        }
      }
    }
  }

  /** Adds what only the originals can tell. */
  private CheckReport quote(List<CopyWriter> copies) throws IOException {
    Shown.Scope scope = Shown.begin();
    try {
      Shown.use((kind, name) ->
          MarkedNames.mark(
              kind,
              kind == Naming.Kind.GROUP || kind == Naming.Kind.TRANSACTIONAL_ID
                  ? hashes.name(name)
                  : name));
      return quoteWithMarks(copies);
    } catch (IOException e) {
      throw new IOException(MarkedNames.plain(Unreadable.why(e)), e);
    } finally {
      scope.end();
    }
  }

  private static void store(CopyWriter copy, String name, Object result) throws IOException {
    byte[] plain = SlimJson.write(result, MarkedNames::plain);
    byte[] marked = SlimJson.write(result, UnaryOperator.identity());
    copy.own(name, plain);
    copy.own(name + SlimCopy.MARKED_SUFFIX, Arrays.equals(plain, marked) ? new byte[0] : marked);
  }

  private CheckReport quoteWithMarks(List<CopyWriter> copies) throws IOException {
    List<Path> logDirs = sources.stream().map(source -> source.listing.path()).toList();
    CheckReport check =
        Checkup.result(
                view,
                new CheckRequest(
                    List.of(logDirs),
                    selection.partitions(),
                    selection.topicGlobs(),
                    CheckLevel.NORMAL,
                    request.config(),
                    request.threads(),
                    false),
                BrokerNames.byNodeId(true),
                progress)
            .report();

    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(
            view,
            logDirs,
            sources.stream()
                .flatMap(source -> source.listing.partitions().stream())
                .map(name -> name.partition().topic())
                .collect(Collectors.toSet()),
            request.config().isMigrating());
    BrokerAccount account = new BrokerAccount(view, logDirs, metadata, request.config());
    for (int i = 0; i < sources.size(); i++) {
      Source source = sources.get(i);
      CopyWriter copy = copies.get(i);
      store(copy, SlimCopy.CHECK, CheckMapping.stored(QuotedCheck.of(check)));
      store(
          copy,
          SlimCopy.START,
          StartMapping.stored(
              QuotedStart.of(
                  source.listing, selection, account, metadata, request.config(), atMs)));
    }
    return check;
  }

  private void finish(List<CopyWriter> copies) throws IOException {
    boolean wasRunning = FileWatch.seesWrites(view, sources.stream().map(Source::listing).toList());
    for (int i = 0; i < sources.size(); i++) {
      Source source = sources.get(i);
      CopyWriter copy = copies.get(i);
      Path path = source.listing.path();
      Optional<FetchManifest> fetched = FetchManifest.in(view, path);
      if (fetched.isPresent()) {
        copy.own(FetchManifest.FILE_NAME, fetched.get().toJson());
      }
      if (i == 0 && request.config().brokerLogs().isPresent()) {
        Set<TopicPartition> copied =
            directories().map(each -> each.name().partition()).collect(Collectors.toSet());
        copy.own(
            CollectedLines.FILE,
            CollectedLines.of(request.config().brokerLogs().get(), copied::contains));
      }
      copy.finish(
          new SlimManifest(
              SlimManifest.VERSION,
              (fetched.isPresent() ? path.getFileName() : path).toString(),
              atMs,
              hashes.secretCheck(),
              source.listing.isInUse(atMs),
              wasRunning,
              new SlimManifest.Selection(selection.partitions(), selection.topicGlobs()),
              source.notes.stream()
                  .map(note ->
                      new SlimManifest.Note(
                          note.what(), note.why(), note.leavesVerdictOpen(), note.isRemark()))
                  .toList(),
              copy.files()));
    }
  }

  private Stream<OpenedDirectory> directories() {
    return sources.stream().flatMap(source -> source.directories.stream());
  }

  private Stream<OpenedDirectory> asked() {
    return directories().filter(directory -> selection.takes(directory.name().partition()));
  }
}
