package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;

/**
 * Added true evidence withdraws "correct" only if the first answer named the assumption that the
 * evidence refutes. Compares the answer for one {@link Knowledge} with the answers for less
 * evidence, and with those for the topic's true description and its true retention.
 */
final class WithdrawalCheck {
  static final String FLAW = "WITHDRAWS_CORRECT";
  private static final String NO_OUTAGE = " had no outage";

  private final RealLife life;
  private final Witnessed truth;

  WithdrawalCheck(RealLife life) {
    this.life = life;
    truth = life.witnessed();
  }

  /** Names the added evidence of each pair of answers that breaks the law. */
  List<String> flaws(Knowledge knowledge) {
    List<String> flaws = new ArrayList<>();
    for (Knowledge less : partsOf(knowledge)) {
      if (isWithdrawnUnnamed(life.compare(less), life.compare(knowledge))) {
        flaws.add(FLAW + ": added to " + less);
      }
    }
    if (knowledge == Knowledge.NO_METADATA || knowledge == Knowledge.METADATA) {
      // Neither a description nor a setting says anything about an outage.
      ComparisonReport first = life.compare(knowledge);
      if (!correct(first).isEmpty() && isWithdrawn(first, life.compare(knowledge, description()))) {
        flaws.add(FLAW + ": by the description");
      }
      if (!correct(first).isEmpty() && isWithdrawn(first, withRetention(knowledge))) {
        flaws.add(FLAW + ": by the retention");
      }
    }
    if (partsOf(knowledge).contains(Knowledge.NO_METADATA)
        && knowledge.hasTextLogs()
        && Planned.asksWhoIsCorrect(partition(life.compare(Knowledge.NO_METADATA)))) {
      ComparisonReport first = withRetention(Knowledge.NO_METADATA);
      if (!correct(first).isEmpty() && isWithdrawnUnnamed(first, withRetention(knowledge))) {
        flaws.add(FLAW + ": added to the retention");
      }
    }
    return flaws;
  }

  /** Those whose evidence is a part of this one's, where all of that is true. */
  private static List<Knowledge> partsOf(Knowledge knowledge) {
    return switch (knowledge) {
      case METADATA_AND_RETENTION -> List.of(Knowledge.METADATA);
      case LOGS_AND_RETENTION -> List.of(Knowledge.LOGS_AS_ASKED);
      case LOGS_AND_STATEMENTS -> List.of(Knowledge.LOGS_SINCE_WRITE, Knowledge.STATEMENTS);
      case BROKER_LOGS -> List.of(Knowledge.NO_METADATA, Knowledge.LOGS_WITH_HOLES);
      case LOGS_OF_30_DAYS -> List.of(Knowledge.NO_METADATA, Knowledge.LOGS_OF_7_DAYS);
      case METADATA, STATEMENTS, LITERAL_ANSWERS -> List.of(Knowledge.NO_METADATA);
      default -> knowledge.hasTextLogs() ? List.of(Knowledge.NO_METADATA) : List.of();
    };
  }

  private boolean isWithdrawnUnnamed(ComparisonReport first, ComparisonReport second) {
    return isWithdrawn(first, second)
        && partition(first).findings().stream().noneMatch(this::namesFalseAssumption);
  }

  private static boolean isWithdrawn(ComparisonReport first, ComparisonReport second) {
    return Planned.asksWhoIsCorrect(partition(second))
        && !correct(second).containsAll(correct(first));
  }

  /** The stated retention and the operator's statements are true here, so nothing refutes them. */
  private boolean namesFalseAssumption(Finding finding) {
    long sinceMs = electedBeforeMs(lowestOffset(finding));
    return finding.detail().assumes(Assumption.NO_OUTAGE_OF_OTHERS)
        && finding.assumptions().stream()
            .filter(assumption -> assumption.contains(NO_OUTAGE))
            .map(assumption -> assumption.substring(0, assumption.indexOf(NO_OUTAGE)))
            .anyMatch(names ->
                truth.absences().stream()
                    .filter(away -> truth.untilMs(away) >= sinceMs)
                    .anyMatch(away -> names.contains("kafka" + away.nodeId())));
  }

  private static long lowestOffset(Finding finding) {
    return finding.fault() != null && !finding.fault().records().isEmpty()
        ? finding.fault().records().get(0).first()
        : 0;
  }

  /**
   * When the leader that wrote an offset was elected. The metadata log has no offsets, so it cannot
   * show that a later absence was over before the write.
   */
  private long electedBeforeMs(long offset) {
    long electedMs = Long.MIN_VALUE;
    int leader = -1;
    for (int i = 0; i < truth.controllerNotes().size(); i++) {
      if (truth.logEnds().get(i).values().stream().anyMatch(end -> end.offset() > offset)) {
        break;
      }
      if (truth.controllerNotes().get(i) instanceof ControllerNote.PartitionState state
          && state.leader() != leader) {
        leader = state.leader();
        electedMs = state.atMs();
      }
    }
    return electedMs;
  }

  private static PartitionReport partition(ComparisonReport report) {
    return report.partitions().get(0);
  }

  /** The JSON's {@code truthful}. */
  private static List<String> correct(ComparisonReport report) {
    return Planned.truthful(partition(report));
  }

  /** With the lowest delete.retention.ms that the topic ever had. */
  private ComparisonReport withRetention(Knowledge knowledge) {
    long lowestMs =
        truth.shortestRetentionMs(new Witnessed.Away(-1, Long.MIN_VALUE, OptionalLong.empty()));
    GivenConfig stated =
        assertDoesNotThrow(() -> GivenConfig.of(List.of("delete.retention.ms=" + lowestMs)));
    return life.compare(
        knowledge,
        knowledge.hasTextLogs()
            ? stated.withBrokerLogs(WrittenLogs.read(life.textLogs(knowledge)))
            : stated);
  }

  /** What {@code kafka-topics.sh --describe} prints when the files are copied. */
  GivenConfig description() {
    ControllerNote.PartitionState state =
        truth.controllerNotes().stream()
            .filter(ControllerNote.PartitionState.class::isInstance)
            .map(ControllerNote.PartitionState.class::cast)
            .reduce((earlier, later) -> later)
            .orElseThrow();
    String text =
        "Topic: NAME\tTopicId: %s\tPartitionCount: 1\tReplicationFactor: %d\tConfigs: cleanup.policy=%s\n\tTopic: NAME\tPartition: 0\tLeader: %s\tReplicas: %s\tIsr: %s\n"
            .replace("NAME", life.history().topic())
            .formatted(
                ReplicaWriter.TOPIC_ID,
                state.replicas().size(),
                policy(),
                state.leader() < 0 ? "none" : state.leader(),
                list(state.replicas()),
                list(state.isr()));
    return assertDoesNotThrow(() -> GivenConfig.of(List.of(), List.of(text)));
  }

  private String policy() {
    String policy = "compact";
    for (ControllerNote note : truth.controllerNotes()) {
      if (note instanceof ControllerNote.TopicConfigured set
          && set.name().equals("cleanup.policy")) {
        policy = set.value();
      }
    }
    return policy;
  }

  private static String list(List<Integer> nodes) {
    return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
