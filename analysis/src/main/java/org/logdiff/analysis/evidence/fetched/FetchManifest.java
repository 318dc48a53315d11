package org.logdiff.analysis.evidence.fetched;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.MarkedNames;
import org.logdiff.format.privacy.Shown;

/**
 * What the cluster reported about one broker's fetched replicas. It lies in that broker's
 * directory, so any selection of the directories is complete in itself.
 *
 * @param features finalized levels, such as {@code transaction.version}
 * @param topics the settings of those whose settings could be read
 * @param partitions those that were asked for and have a replica on this broker, or of which no
 *     replica could be read; other directories are internal topics that are there as evidence only
 * @param notes what was refused or left out
 * @param operator {@link #STRIMZI} if the broker's address shows that; else null
 * @param markedNotes the notes with {@link MarkedNames}; null in the manifests of logdiff 0.3.0 and
 *     earlier
 * @param rack the broker's rack, or "" if it has none; null if unknown
 * @param stateIsrs of the partitions of {@code __transaction_state} that were offline or
 *     under-replicated
 */
public record FetchManifest(
    int version,
    String clusterId,
    int nodeId,
    long collectedAtMs,
    Map<String, Integer> features,
    Map<String, Settings> topics,
    Map<String, Partition> partitions,
    List<Note> notes,
    String operator,
    List<Note> markedNotes,
    String rack,
    List<StateIsr> stateIsrs) {
  public static final String STRIMZI = "strimzi";
  public static final String FILE_NAME = "logdiff-broker.json";
  public static final int VERSION = 1;

  public FetchManifest {
    features = sorted(features);
    topics = sorted(topics);
    partitions = sorted(partitions);
    notes = List.copyOf(notes);
    stateIsrs = stateIsrs == null ? List.of() : List.copyOf(stateIsrs);
  }

  /** The notes for a report. Any word of a note without marks may be a name. */
  public List<Note> shownNotes() {
    return markedNotes != null
        ? markedNotes.stream().map(note -> note.with(MarkedNames::shown)).toList()
        : notes.stream()
            .map(note ->
                note.with(text -> InternalTopic.of(text).isPresent() ? text : Shown.foreign(text)))
            .toList();
  }

  /**
   * The operator that a broker's advertised HOST:PORT shows, or null. Inside Kubernetes, Strimzi's
   * brokers are POD.CLUSTER-kafka-brokers.NAMESPACE.svc, with or without the cluster's domain.
   */
  public static String operatorOf(String address) {
    return strimziNamespaceOf(address).isPresent() ? STRIMZI : null;
  }

  /** The NAMESPACE of such an address. */
  public static Optional<String> strimziNamespaceOf(String address) {
    return address.matches("[^.]+\\.[^.]+-kafka-brokers\\.[^.]+\\.svc[.:].*")
        ? Optional.of(address.split("\\.", -1)[2])
        : Optional.empty();
  }

  /**
   * A topic's settings on this broker, by the names that they have at a topic.
   *
   * @param own set for the topic
   * @param inherited from the broker, or Kafka's default
   */
  public record Settings(Map<String, String> own, Map<String, String> inherited) {
    public Settings {
      own = sorted(own);
      inherited = sorted(inherited);
    }
  }

  /**
   * A partition as the cluster described it after its replicas were read.
   *
   * @param leader -1 if there is none
   * @param elr the eligible leader replicas; null if the cluster does not report them
   * @param unread by node id, why that replica is not in the evidence, as a clause that follows
   *     "broker 2"
   */
  public record Partition(
      long describedAtMs,
      int leader,
      int leaderEpoch,
      List<Integer> replicas,
      List<Integer> isr,
      List<Integer> elr,
      Map<Integer, String> unread) {
    public Partition {
      replicas = List.copyOf(replicas);
      isr = List.copyOf(isr);
      elr = elr == null ? null : List.copyOf(elr);
      unread = sorted(unread);
    }

    /** Sentences about unread replicas; brokers with the same reason share one. */
    public static String inWords(Map<Integer, String> unread) {
      Map<String, List<String>> byReason = new LinkedHashMap<>();
      unread.forEach((node, why) ->
          byReason.computeIfAbsent(why, w -> new ArrayList<>()).add(node.toString()));
      return byReason.entrySet().stream()
          .map(same ->
              (same.getValue().size() > 1 ? "each of brokers " : "broker ")
                  + String.join(", ", same.getValue())
                  + " "
                  + Shown.foreign(
                      same.getKey(), "was not read; run logdiff without --redact for the reason"))
          .collect(Collectors.joining("; "));
    }
  }

  /**
   * The ISR of a partition of {@code __transaction_state}.
   *
   * @param isr empty if the partition has no leader
   * @param minIsr the leader's min.insync.replicas; null if that could not be read
   */
  public record StateIsr(
      int partition,
      long describedAtMs,
      List<Integer> replicas,
      List<Integer> isr,
      Integer minIsr) {
    public StateIsr {
      replicas = List.copyOf(replicas);
      isr = List.copyOf(isr);
    }
  }

  /** As {@code NotExamined} in a report. */
  public record Note(String what, String why, boolean leavesVerdictOpen) {
    public Note {
      Objects.requireNonNull(what, "what");
      Objects.requireNonNull(why, "why");
    }

    public Note with(UnaryOperator<String> change) {
      return new Note(change.apply(what), change.apply(why), leavesVerdictOpen);
    }
  }

  private static <K, V> Map<K, V> sorted(Map<K, V> map) {
    return Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(map)));
  }

  /** Whether a directory was fetched from a broker, and is not the broker's own. */
  public static boolean isIn(EvidenceView view, Path logDir) {
    return exists(view, logDir.resolve(FILE_NAME));
  }

  static boolean exists(EvidenceView view, Path file) {
    try {
      return view.describe(file) != null;
    } catch (IOException e) {
      return false; // it is a file, or its reader reports the problem
    }
  }

  /** Empty if the directory is a broker's own. */
  public static Optional<FetchManifest> in(EvidenceView view, Path logDir) throws IOException {
    return isIn(view, logDir)
        ? Optional.of(ManifestJson.read(view, logDir.resolve(FILE_NAME), FetchManifest.class))
        : Optional.empty();
  }

  /**
   * @throws IOException if a log dir or a partition directory was fetched
   */
  public static void requireBrokersOwn(EvidenceView view, Path directory, String command)
      throws IOException {
    if (isIn(view, directory) || FetchedReplica.isIn(view, directory)) {
      throw new IOException(
          "this was fetched from a running broker, and has none of its segment files, snapshots and checkpoints; run logdiff "
              + command
              + " on the broker's own log dir");
    }
  }

  public byte[] toJson() throws IOException {
    return ManifestJson.write(this);
  }
}
