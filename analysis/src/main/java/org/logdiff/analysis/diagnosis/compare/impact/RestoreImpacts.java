package org.logdiff.analysis.diagnosis.compare.impact;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.topic.ConnectTopic;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;

/**
 * What Kafka Streams and Kafka Connect get when they read a replica from its start. With
 * read_committed both wait for the end offset of read_uncommitted, which a stuck last stable offset
 * never lets them reach ({@code StoreChangelogReader}, {@code KafkaBasedLog}, Kafka 4.0).
 */
final class RestoreImpacts {
  /** {@code ProcessorStateManager.storeChangelogTopic}. */
  private static final String CHANGELOG_SUFFIX = "-changelog";

  private static final String CONNECTOR_PREFIX = "connector-";

  /** What a reader gets, in the words for a store, and for each topic of Connect. */
  private enum Fault {
    DELETED_RETURNS(
        "brings deleted keys back",
        "gets deleted connectors or their settings back",
        "reports the status of connectors or tasks that are gone",
        "resumes source connectors from offsets that were reset"),
    ABORTED_SERVED(
        "applies aborted updates",
        "applies configurations that were aborted",
        "reports aborted states",
        "resumes from aborted offsets, so that source records are skipped"),
    COMMITTED_MISSING(
        "misses committed updates",
        "misses committed configurations",
        "reports outdated states",
        "resumes from older offsets, so that source records are written again"),
    OUTCOME_UNKNOWN(
        "can apply aborted updates or miss committed ones",
        "can apply aborted configurations or miss committed ones",
        "can report wrong states",
        "can resume from wrong offsets"),
    STUCK(
        "never finishes under exactly-once, because the last stable offset is stuck",
        "never finishes reading it with exactly-once source support",
        "never finishes reading it with read_committed",
        "never finishes reading it with exactly-once source support, so source tasks hang");

    final String store;
    private final String configs;
    private final String status;
    private final String offsets;

    Fault(String store, String configs, String status, String offsets) {
      this.store = store;
      this.configs = configs;
      this.status = status;
      this.offsets = offsets;
    }

    String in(ConnectTopic topic) {
      return switch (topic) {
        case CONFIGS -> configs;
        case STATUS -> status;
        case OFFSETS -> offsets;
      };
    }
  }

  private RestoreImpacts() {}

  static boolean isChangelog(String topic) {
    return topic.endsWith(CHANGELOG_SUFFIX);
  }

  static Impact ofChangelog(ReplicaLoss loss) {
    return loss.impact(
        Impact.Kind.STREAMS_RESTORE,
        NamedText.of(
            "Restoring a Kafka Streams state store from this replica ",
            Words.and(faults(loss).stream().map(fault -> fault.store).toList()),
            "."));
  }

  static Impact ofConnect(ReplicaLoss loss, ConnectTopic topic) {
    String name =
        switch (topic) {
          case CONFIGS -> "config";
          case STATUS -> "status";
          case OFFSETS -> "offset";
        };
    return loss.impact(
        Impact.Kind.CONNECT_RESTORE,
        NamedText.of(
            "A Kafka Connect worker that starts and reads this replica of its " + name + " topic ",
            Words.and(faults(loss).stream().map(fault -> fault.in(topic)).toList()),
            topic == ConnectTopic.CONFIGS ? connectors(loss) : "",
            "."));
  }

  private static NamedText connectors(ReplicaLoss loss) {
    List<String> names =
        FurtherKeys.keys(
                loss.findings().stream()
                    .filter(finding -> fault(finding) == Fault.DELETED_RETURNS)
                    .toList())
            .stream()
            .map(key -> new String(key.toArray(), StandardCharsets.UTF_8))
            .filter(key -> key.startsWith(CONNECTOR_PREFIX))
            .map(key -> key.substring(CONNECTOR_PREFIX.length()))
            .sorted()
            .toList();
    return names.isEmpty()
        ? NamedText.of()
        : NamedText.of(
            " (connector ",
            new NamedText.Name(NamedText.Role.CONNECTOR, names.get(0)),
            names.size() == 1 ? ")" : " and " + (names.size() - 1) + " more)");
  }

  private static Set<Fault> faults(ReplicaLoss loss) {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    loss.findings().stream()
        .map(RestoreImpacts::fault)
        .filter(Objects::nonNull)
        .forEach(faults::add);
    return faults;
  }

  /** Whether a reader gets anything wrong: a lost marker's successor may be of its kind. */
  static boolean changesAnything(ReplicaLoss loss) {
    return !faults(loss).isEmpty();
  }

  /** Null if the transaction has the same outcome as elsewhere. */
  private static Fault fault(Finding finding) {
    return switch (KindTable.of(finding).lack()) {
      case TOMBSTONE -> Fault.DELETED_RETURNS;
      case RECORDS -> Fault.COMMITTED_MISSING;
      case COMMIT, ABORT, ANY_MARKER, NONE -> ofMarker(finding);
    };
  }

  private static Fault ofMarker(Finding finding) {
    for (Effect effect : finding.effects()) {
      Effect.Seen seen = effect.seen();
      if (seen == null || !effect.replicas().contains(finding.replica())) {
        continue;
      }
      if (seen.kind() == Effect.Kind.STUCK) {
        return Fault.STUCK;
      }
      if (seen.kind() == Effect.Kind.DATA_SERVED && seen.isCommitted() != null) {
        return seen.isCommitted() ? null : Fault.ABORTED_SERVED;
      }
      if (seen.kind() == Effect.Kind.DATA_HIDDEN && seen.isCommitted() != null) {
        return seen.isCommitted() && !finding.detail().marker().hidesOnlyObsoleteRecords()
            ? Fault.COMMITTED_MISSING
            : null;
      }
    }
    return Fault.OUTCOME_UNKNOWN;
  }
}
