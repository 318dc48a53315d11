package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.Quorum;
import org.logdiff.analysis.diagnosis.check.start.RaftLog;
import org.logdiff.analysis.evidence.config.NodeFile;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * Holds a node's properties file against its directories and its metadata log. Source: {@code
 * KafkaRaftServer.initializeLogDirs} of Kafka 4.4.0, {@code KafkaServer.startup} of Kafka 3.9.1.
 */
final class NodeFileCheck {
  private static final int NAMED = 3;

  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final NodeFile file;
  private final List<Path> newDisks;
  private final Quorum quorum;
  private final List<NotExamined> notes;
  private final List<Hazard> hazards = new ArrayList<>();

  /**
   * @param newDisks the empty directories that were given with the node's own
   * @param notes takes what may be wrong, and what could not be checked
   */
  NodeFileCheck(
      EvidenceView view,
      BrokerLogDirs own,
      NodeFile file,
      List<Path> newDisks,
      Quorum quorum,
      List<NotExamined> notes) {
    this.view = view;
    this.own = own;
    this.file = file;
    this.newDisks = newDisks;
    this.quorum = quorum;
    this.notes = notes;
  }

  List<Hazard> hazards(MetadataVersions release) {
    new NodeFileRules(file, release)
        .rejection()
        .ifPresent(why -> fail(own.first(), "Kafka rejects the properties file, because " + why));
    checkId();
    if (hazards.isEmpty()) {
      checkMode();
      checkVoters();
    }
    if (file.showsDirectories()) {
      checkDirectories();
    }
    if (!file.placeholders().isEmpty()) {
      note(
          Words.and(file.placeholders()),
          "the properties file has a placeholder there; give the file with its real values",
          false);
    }
    return hazards;
  }

  private void checkId() {
    if (file.nodeId().isPresent()
        && own.nodeId().isPresent()
        && !file.nodeId().equals(own.nodeId())) {
      fail(
          own.first(),
          "the properties file is that of node %d, but meta.properties is that of node %d"
              .formatted(file.nodeId().get(), own.nodeId().get()),
          (file.sets(NodeFile.NODE_ID) ? "node.id=" : "broker.id=") + own.nodeId().get());
    }
  }

  private void checkMode() {
    if (file.isOfZooKeeperMode()) {
      own.paths().stream()
          .filter(path -> own.meta(path).map(MetaProperties::version).orElse(0) != 0)
          .limit(1)
          .forEach(path ->
              fail(
                  path,
                  "the properties file is for ZooKeeper mode, but meta.properties has version 1, as on a KRaft node"));
    } else if (file.isController() && !file.isBroker()) {
      own.listings().stream()
          .filter(NodeFileCheck::hasReplicas)
          .forEach(listing ->
              notLoaded(listing, "process.roles lacks broker", "process.roles=broker,controller"));
    }
  }

  private void checkVoters() {
    RaftLog log = quorum.logOf(own.name()).filter(each -> !each.isEmpty()).orElse(null);
    if (log == null || file.list(NodeFile.ROLES).isEmpty()) {
      return;
    }
    Set<Integer> stored = log.voters().keySet();
    boolean isStatic = !log.isDynamic() && quorum.latest().filter(RaftLog::isDynamic).isEmpty();
    if (isStatic
        && file.isController()
        && !file.sets(NodeFile.VOTERS)
        && file.sets(NodeFile.BOOTSTRAP_SERVERS)) {
      losesVote(
          stored,
          "the quorum is static (kraft.version 0), and the properties file has no "
              + NodeFile.VOTERS,
          NodeFile.VOTERS + "=" + asSetting(stored));
    } else if (!file.isController() && own.nodeId().filter(stored::contains).isPresent()) {
      losesVote(
          stored,
          "the node is a voter, but process.roles lacks controller",
          "process.roles=" + (own.hasData() ? "broker,controller" : "controller"));
    } else if (isStatic && !file.voters().isEmpty() && !file.voters().equals(stored)) {
      note(
          "what the changed " + NodeFile.VOTERS + " does",
          "the properties file names the voters %s, but this node last ran with %s. Kafka does not support a change of static voters: it can leave the quorum without a leader, or with two"
              .formatted(file.voters(), stored),
          true);
    }
  }

  /**
   * The other voters of three or more can elect a leader, unless their files have the same fault.
   */
  private void losesVote(Set<Integer> voters, String why, String setting) {
    if (voters.size() < 3) {
      fail(own.first(), why + ", so no leader can be elected", setting);
    } else {
      note(
          "whether the quorum has a leader without this node",
          why + ", so this node does not vote. Set " + setting,
          true);
    }
  }

  private String asSetting(Set<Integer> voters) {
    return (voters.isEmpty() ? own.nodeId().stream() : voters.stream())
        .map(id -> id + "@HOST:PORT")
        .collect(Collectors.joining(","));
  }

  private void checkDirectories() {
    ListedDirectories listed =
        new ListedDirectories(
            view, file, Stream.concat(own.paths().stream(), newDisks.stream()).toList());
    if (Set.copyOf(file.logDirs()).size() < file.logDirs().size()) {
      note(
          "log.dirs",
          "it names a directory twice, for which a broker may exit. Name each once",
          true);
    }
    if (listed.areRenamed() && file.setsLogDirs()) {
      checkRenamed();
      return;
    }
    if (!listed.notGiven().isEmpty()) {
      note(
          Words.some(listed.notGiven().stream().map(Shown::path).toList(), NAMED),
          (file.setsLogDirs()
                  ? "the properties file makes the node use this, and no given directory has that name"
                  : "the properties file has no log.dirs, so the node uses this default")
              + ". Correct the file, or give all of the node's directories under their own names",
          true);
    }
    for (LogDirectory listing : own.listings()) {
      boolean isNeeded = hasReplicas(listing) || (file.isController() && hasMetadata(listing));
      if (listed.notGiven().isEmpty() && listed.notListed().contains(listing.path()) && isNeeded) {
        notLoaded(
            listing,
            "neither log.dirs nor metadata.log.dir names this directory",
            hasReplicas(listing)
                ? "log.dirs=" + shownLogDirs() + "," + Shown.path(listing.path())
                : "metadata.log.dir=" + Shown.path(listing.path()));
      } else if (hasReplicas(listing)
          && listed
              .nameOf(listing.path())
              .filter(name -> !file.logDirs().contains(name))
              .isPresent()) {
        notLoaded(
            listing,
            "only metadata.log.dir names this directory",
            "log.dirs=" + shownLogDirs() + "," + Shown.path(listed.nameOf(listing.path()).get()));
      }
      listed.nameOf(listing.path()).ifPresent(name -> checkMetadataPlace(listing, name));
    }
  }

  private String shownLogDirs() {
    return file.logDirs().stream().map(Shown::path).collect(Collectors.joining(","));
  }

  private void checkMetadataPlace(LogDirectory listing, String name) {
    String expected = file.metadataDirectory().orElse(name);
    if (!file.isOfZooKeeperMode() && hasMetadata(listing) && !name.equals(expected)) {
      boolean isOnlyOne = own.listings().stream().filter(NodeFileCheck::hasMetadata).count() == 1;
      fail(
          listing.path(),
          "__cluster_metadata-0 is in %s, but %s makes %s the metadata directory"
              .formatted(
                  Shown.path(name),
                  file.sets(NodeFile.METADATA_LOG_DIR)
                      ? NodeFile.METADATA_LOG_DIR
                      : "the order of log.dirs",
                  Shown.path(expected)),
          isOnlyOne ? new String[] {"metadata.log.dir=" + Shown.path(name)} : new String[0]);
    }
  }

  /** Copies under other names are taken in the order of log.dirs, and then metadata.log.dir. */
  private void checkRenamed() {
    if (file.directories().size() == 1 || file.isOfZooKeeperMode()) {
      return;
    }
    int expected = file.directories().indexOf(file.metadataDirectory().orElseThrow());
    boolean fits =
        own.withMetadata()
            .map(listing ->
                own.listings().indexOf(listing) == expected
                    || (expected == file.logDirs().size() && !BrokerLogDirs.hasData(listing)))
            .orElse(true);
    note(
        "whether __cluster_metadata-0 is in " + Shown.path(file.directories().get(expected)),
        "the given directories have other names than those in the properties file"
            + (fits ? "" : ". Give them under those names, or in the order of log.dirs"),
        !fits);
  }

  private void notLoaded(LogDirectory listing, String why, String setting) {
    List<String> names = listing.partitions().stream().map(name -> name.name()).toList();
    hazards.add(
        new Hazard(
                Hazard.Cause.LOG_DIR_NOT_LOADED,
                listing.path(),
                why
                    + ", so the node does not load "
                    + Words.some(names.stream().map(Shown::fileName).toList(), NAMED))
            .withSettings(setting));
  }

  private void fail(Path logDir, String why, String... settings) {
    hazards.add(new Hazard(Hazard.Cause.NODE_SETTINGS, logDir, why).withSettings(settings));
  }

  private void note(String what, String why, boolean leavesVerdictOpen) {
    notes.add(new NotExamined(own.name(), what, why, leavesVerdictOpen));
  }

  private static boolean hasMetadata(LogDirectory listing) {
    return listing.partitions().stream()
        .anyMatch(name -> name.name().equals(PartitionStart.METADATA.toString()));
  }

  private static boolean hasReplicas(LogDirectory listing) {
    return listing.partitions().stream()
        .anyMatch(name ->
            !name.partition().equals(PartitionStart.METADATA)
                && name.name().equals(name.partition().toString()));
  }
}
