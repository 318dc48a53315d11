package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.DeletedReplicas;
import org.logdiff.analysis.evidence.replica.request.DirectoryNames;
import org.logdiff.analysis.evidence.replica.select.Glob;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/** Finds out what the paths of a request are, and which replicas to check. */
public final class CheckTargets {
  private final EvidenceView view;
  private final CheckRequest request;
  private final BrokerNames brokerNames;
  private final List<NotExamined> notes;
  private final List<String> failures;
  private final List<Broker> brokers = new ArrayList<>();

  /**
   * What was given in one argument.
   *
   * @param whole log dirs to be checked as a whole
   * @param paths log dirs that may hold internal topics
   * @param fileNames if files of log dirs were given: only these
   */
  public record Broker(
      String name,
      Optional<Integer> nodeId,
      List<LogDirectory> whole,
      List<Path> paths,
      List<CheckTarget> targets,
      Set<String> fileNames) {

    public Set<String> topics() {
      return Stream.concat(
              targets.stream().map(target -> target.source().partition()),
              whole.stream()
                  .flatMap(logDir -> logDir.partitions().stream())
                  .map(PartitionDirectoryName::partition))
          .map(TopicPartition::topic)
          .collect(Collectors.toSet());
    }

    public boolean isAsked(Finding finding) {
      return fileNames.isEmpty()
          || finding.exhibits().stream()
              .anyMatch(e -> fileNames.contains(e.file().getFileName().toString()));
    }
  }

  /**
   * @param notes takes what is said of paths and entries that are not used as they are
   * @param failures takes what cannot be checked
   */
  public CheckTargets(
      EvidenceView view,
      CheckRequest request,
      BrokerNames brokerNames,
      List<NotExamined> notes,
      List<String> failures) {
    this.view = view;
    this.brokerNames = brokerNames;
    this.request = request;
    this.notes = notes;
    this.failures = failures;
  }

  public List<Broker> brokers() {
    return brokers;
  }

  public void resolve() {
    Intake intake = Intake.of(view, request.paths());
    notes.addAll(intake.notes());
    failures.addAll(intake.failures());
    List<List<Path>> logDirs =
        intake.brokers().stream().map(paths -> Argument.logDirsOf(view, paths)).distinct().toList();
    List<String> names = DirectoryNames.ofBrokers(view, logDirs, request.namesNodes(), brokerNames);
    for (List<Path> paths : intake.brokers()) {
      Argument argument = new Argument(names.get(logDirs.indexOf(Argument.logDirsOf(view, paths))));
      for (Path path : paths) {
        try {
          argument.read(path);
        } catch (AccessDeniedException e) {
          failures.add(Unreadable.why(e));
        } catch (IOException e) {
          failures.add(Shown.path(path) + ": " + Unreadable.why(e));
        }
      }
      argument.broker().ifPresent(brokers::add);
    }
    complainAboutNames();
  }

  private void complainAboutNames() {
    List<TopicPartition> found =
        brokers.stream()
            .flatMap(broker -> broker.targets().stream())
            .map(target -> target.source().partition())
            .toList();
    DeletedReplicas deleted = new DeletedReplicas();
    brokers.stream()
        .flatMap(broker -> broker.whole().stream())
        .forEach(listing -> listing.partitions().forEach(deleted::add));
    for (String wanted : request.partitions()) {
      if (found.stream().noneMatch(partition -> partition.toString().equals(wanted))) {
        failures.add(
            Shown.partition(wanted)
                + deleted
                    .ofPartition(wanted)
                    .orElse(": no such partition in any of the directories"));
      }
    }
    for (String glob : request.topicGlobs()) {
      Pattern pattern = Glob.pattern(glob);
      if (found.stream().noneMatch(partition -> pattern.matcher(partition.topic()).matches())) {
        failures.add(
            Shown.topic(glob)
                + deleted.ofTopics(pattern).orElse(": no such topic in any of the directories"));
      }
    }
  }

  private boolean isWanted(TopicPartition partition) {
    return new PartitionSelection(request.partitions(), request.topicGlobs()).takes(partition);
  }

  /** One argument: what its paths hold. */
  private final class Argument {
    private final String name;
    private final List<LogDirectory> whole = new ArrayList<>();
    private final Set<Path> logDirs = new LinkedHashSet<>();
    private final Set<String> fileNames = new LinkedHashSet<>();
    private final List<CheckTarget> targets = new ArrayList<>();
    private Optional<Integer> nodeId = Optional.empty();

    Argument(String name) {
      this.name = name;
    }

    static List<Path> logDirsOf(EvidenceView view, List<Path> paths) {
      return paths.stream()
          .map(path -> logDirOf(view, path.toAbsolutePath().normalize()))
          .distinct()
          .toList();
    }

    /** Where a path lies that may be a log dir, a partition directory or a file in either. */
    private static Path logDirOf(EvidenceView view, Path path) {
      Path directory = isFile(view, path) && path.getParent() != null ? path.getParent() : path;
      boolean isPartition =
          directory.getFileName() != null
              && PartitionDirectoryName.parse(directory.getFileName().toString()).isPresent()
              && !isLogDir(view, directory);
      return isPartition && directory.getParent() != null ? directory.getParent() : directory;
    }

    /** Pods are often called kafka-0, and their log dirs after them. */
    private static boolean isLogDir(EvidenceView view, Path directory) {
      try {
        return view.describe(directory.resolve(MetaProperties.FILE_NAME)) != null;
      } catch (IOException e) {
        return false;
      }
    }

    private static boolean isFile(EvidenceView view, Path path) {
      try {
        DirectoryEntry entry = view.describe(path);
        return entry != null && !entry.isDirectory();
      } catch (IOException e) {
        return false; // reading it will say why
      }
    }

    Optional<Broker> broker() {
      return targets.isEmpty() && whole.isEmpty()
          ? Optional.empty()
          : Optional.of(new Broker(name, nodeId, whole, List.copyOf(logDirs), targets, fileNames));
    }

    void read(Path path) throws IOException {
      DirectoryEntry entry = view.describe(path);
      if (entry == null) {
        failures.add(Shown.path(path) + ": does not exist");
      } else if (!entry.isDirectory()) {
        file(path.toAbsolutePath().normalize());
      } else {
        directory(path);
      }
    }

    private void directory(Path path) throws IOException {
      FetchManifest.requireBrokersOwn(view, path, "check");
      LogDirectory listing =
          LogDirectory.list(view, path)
              .orElseThrow(() -> new IOException(Shown.path(path) + ": has vanished"));
      boolean hasLogs =
          listing.entries().stream()
              .anyMatch(e -> LogFileName.parse(e.name()).kind() == LogFileName.Kind.LOG);
      if (listing.hasMetaProperties() || !hasLogs && !listing.partitions().isEmpty()) {
        logDir(listing);
      } else if (hasLogs) {
        partition(path, Optional.empty());
      } else {
        failures.add(
            Shown.path(path) + ": is neither a broker's log dir nor a partition directory");
      }
    }

    private void logDir(LogDirectory listing) throws IOException {
      whole.add(listing);
      logDirs.add(listing.path());
      LogDir files = LogDir.read(listing, smallFiles());
      for (PartitionDirectoryName partition : listing.partitions()) {
        if (partition.state() == PartitionDirectoryName.State.CURRENT
            && isWanted(partition.partition())
            && !files.isSlimCopyWithout(partition.partition())) {
          add(
              listing,
              files,
              listing.path().resolve(partition.name()),
              partition.partition(),
              Optional.empty());
        }
      }
    }

    private SmallFiles smallFiles() {
      return new SmallFiles(name, new ArrayList<>(), failures);
    }

    private void partition(Path path, Optional<Path> file) throws IOException {
      Path absolute = path.toAbsolutePath().normalize();
      Optional<PartitionDirectoryName> partition =
          Optional.ofNullable(absolute.getFileName())
              .flatMap(n -> PartitionDirectoryName.parse(n.toString()));
      if (partition.isEmpty()) {
        failures.add(
            Shown.path(path)
                + ": has segments, but is not named like a partition directory, such as foo-0; rename"
                + " a copy of it");
        return;
      }
      Optional<LogDirectory> parent =
          absolute.getParent() == null
              ? Optional.empty()
              : LogDirectory.list(view, absolute.getParent());
      boolean isLogDir = parent.isPresent() && parent.get().hasMetaProperties();
      LogDir files =
          isLogDir ? LogDir.read(parent.get(), smallFiles()) : LogDir.unknown(view, absolute);
      add(isLogDir ? parent.get() : null, files, path, partition.get().partition(), file);
    }

    private void file(Path path) throws IOException {
      Path directory = path.getParent();
      String fileName = path.getFileName().toString();
      boolean isOfLogDir =
          LogDirectory.list(view, directory).orElseThrow().brokerFiles().stream()
              .anyMatch(e -> e.name().equals(fileName));
      LogFileName kind = LogFileName.parse(fileName);
      if (isOfLogDir) {
        fileNames.add(fileName);
        whole.add(LogDirectory.list(view, directory).orElseThrow());
      } else if (kind.kind() == LogFileName.Kind.UNRECOGNISED || !kind.isInUse()) {
        failures.add(
            Shown.path(path) + ": not a file that a broker uses; look at it with logdiff inspect");
      } else {
        partition(directory, Optional.of(path));
      }
    }

    private void add(
        LogDirectory logDir,
        LogDir files,
        Path directory,
        TopicPartition partition,
        Optional<Path> file)
        throws IOException {
      if (logDir != null) {
        logDirs.add(logDir.path());
        files
            .meta()
            .filter(meta -> meta.nodeId().isPresent())
            .ifPresent(meta -> nodeId = Optional.of(meta.nodeId().getAsInt()));
      }
      targets.add(new CheckTarget(new ReplicaSource(name, files, directory, partition), file));
    }
  }
}
