package org.logdiff.analysis.compare.finding;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.config.OperatorStatement;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Completes the questions of a run with the answer to suggest. A statement applies to all
 * partitions, and {@code --away} must name every broker that had an outage. So the answer is one
 * for the whole run, and names the brokers that the decided partitions blame too.
 */
public final class LikeliestAnswer {
  private static final String AWAY = "--away";
  private static final String NO_UNCLEAN_ELECTION = "--no-unclean-election";

  private final List<PartitionDraft> drafts;
  private final OperatorStatement statement;
  private final Set<String> asked;
  private final BrokerNames names;

  /** Whether the files contradict the statement somewhere, so that none of it is repeated. */
  private final boolean isContradicted;

  private LikeliestAnswer(
      List<PartitionDraft> drafts,
      OperatorStatement statement,
      Set<String> asked,
      BrokerNames names) {
    this.drafts = drafts;
    this.statement = statement;
    this.asked = asked;
    this.names = names;
    isContradicted = drafts.stream().anyMatch(each -> !each.premises().contradictions().isEmpty());
  }

  public static void addTo(
      List<PartitionDraft> drafts, OperatorStatement statement, BrokerNames names) {
    Set<String> asked =
        drafts.stream()
            .filter(draft -> draft.premises().question() != null)
            .flatMap(draft -> draft.premises().question().options().stream())
            .collect(Collectors.toSet());
    if (!asked.isEmpty()) {
      new LikeliestAnswer(drafts, statement, asked, names).add();
    }
  }

  private void add() {
    List<String> away = asked.contains(AWAY) ? brokersAway() : List.of();
    boolean wasClean = asked.contains(NO_UNCLEAN_ELECTION) && !showsUncleanElection();
    boolean isNew = !isContradicted || !isStated(away, wasClean);
    List<String> stated = stated();

    for (PartitionDraft draft : drafts) {
      Premises premises = draft.premises();
      Premises.Question question = premises.question();
      if (question == null) {
        continue;
      }
      Premises.Answer answer =
          new Premises.Answer(
              isNew ? away : List.of(),
              isNew && wasClean,
              statement.commandLine(),
              stated,
              question.likeliest().mayControllersKnow());
      Premises.Question full =
          new Premises.Question(
              question.text(),
              question.howToFindOut(),
              question.options(),
              statement.cannotAnswer(),
              answer);
      draft.setPremises(new Premises(premises.stated(), premises.contradictions(), full));
    }
  }

  /** A disputed value blames nobody, so it counts only if no other finding does. */
  private List<String> brokersAway() {
    List<String> blamed =
        brokersOf(
            finding ->
                KindMeaning.of(finding).isLack() && finding.replica() != null
                    ? Set.of(finding.replica())
                    : Set.of());
    return blamed.isEmpty() ? brokersOf(LikeliestAnswer::smallerSide) : blamed;
  }

  /**
   * Of a disputed value, the replicas of the cause that takes the fewest outages; none for a tie.
   */
  private static Set<String> smallerSide(Finding finding) {
    if (finding.kind() != FindingKind.DISPUTED_VALUE) {
      return Set.of();
    }
    List<Set<String>> sides =
        finding.readings().stream()
            .filter(cause -> cause.replica() != null)
            .filter(
                cause ->
                    cause.faults().stream()
                        .noneMatch(fault -> fault.event() == LifeEvent.TAIL_CUT_OFF))
            .collect(
                Collectors.groupingBy(
                    Reading::kind, Collectors.mapping(Reading::replica, Collectors.toSet())))
            .values()
            .stream()
            .distinct()
            .sorted(Comparator.comparingInt(Set::size))
            .toList();
    return sides.isEmpty() || (sides.size() > 1 && sides.get(0).size() == sides.get(1).size())
        ? Set.of()
        : sides.get(0);
  }

  /**
   * @param blamed the names of the replicas that a finding blames
   */
  private List<String> brokersOf(Function<Finding, Set<String>> blamed) {
    Set<String> brokers = new TreeSet<>();
    for (PartitionDraft draft : drafts) {
      for (ReplicaSummary replica : draft.replicas()) {
        if (draft.findings().stream()
            .anyMatch(finding -> blamed.apply(finding).contains(replica.name()))) {
          brokers.add(idOrName(replica));
        }
      }
    }
    return List.copyOf(brokers);
  }

  private static String idOrName(ReplicaSummary replica) {
    return replica.nodeId() == null ? replica.name() : replica.nodeId().toString();
  }

  private boolean showsUncleanElection() {
    return drafts.stream()
        .flatMap(draft -> draft.findings().stream())
        .anyMatch(finding -> KindTable.of(finding).divergence().provesUncleanElection());
  }

  private boolean isStated(List<String> away, boolean wasClean) {
    Set<String> named =
        statement.outages().orElse(List.of()).stream()
            .map(
                outage ->
                    drafts.stream()
                        .flatMap(draft -> draft.replicas().stream())
                        .filter(replica -> replica.name().equals(outage.broker()))
                        .findFirst()
                        .map(LikeliestAnswer::idOrName)
                        .orElse(outage.broker()))
            .collect(Collectors.toSet());
    return named.equals(Set.copyOf(away)) && wasClean == statement.hadNoUncleanElection();
  }

  /** The statement as options, but for what is asked again. */
  private List<String> stated() {
    List<String> options = new ArrayList<>();
    if (isContradicted) {
      return options;
    }
    if (statement.outages().isPresent() && !asked.contains(AWAY)) {
      List<String> outages = statement.outages().get().stream().map(this::of).toList();
      options.addAll(List.of(AWAY, outages.isEmpty() ? "none" : String.join(",", outages)));
    }
    if (statement.hadNoUncleanElection()) {
      options.add(NO_UNCLEAN_ELECTION);
    }
    return options;
  }

  private String of(OperatorStatement.Outage outage) {
    String from =
        outage.fromMs() == Long.MIN_VALUE ? "" : Instant.ofEpochMilli(outage.fromMs()).toString();
    String until =
        outage.untilMs() == Long.MAX_VALUE ? "" : Instant.ofEpochMilli(outage.untilMs()).toString();
    return names.asOption(outage.broker())
        + (from.isEmpty() && until.isEmpty() ? "" : "=" + from + ".." + until);
  }
}
