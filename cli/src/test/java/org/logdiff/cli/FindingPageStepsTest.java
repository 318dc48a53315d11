package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.explain.FindingPage;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;

/**
 * "What to do" on the page of a finding is the plan for an example of it. {@code
 * -Dlogdiff.transcripts.update=true} writes these sections.
 */
class FindingPageStepsTest {
  private static final String HEADING = "## What to do\n";

  /** Other advice refers to this page for how a replica is rebuilt. */
  private static final FindingKind WITH_COMMANDS = FindingKind.UNEXPLAINED_LOSS;

  /** Their titles say enough, and --plan has the rest. */
  private static final Set<Object> ON_MANY_PAGES = Set.of(Note.RUN_START, Note.COPY_WHEN_STOPPED);

  private static final int CODE_WIDTH = 72;

  /**
   * The steps for these findings depend on their cause, which an example lacks. Its plan would only
   * advise {@code logdiff start}, which has just printed the finding, so their pages are written by
   * hand.
   */
  private static final Set<FindingKind> OF_START =
      EnumSet.of(
          FindingKind.START_LOSES_RECORDS,
          FindingKind.BROKER_DOES_NOT_START,
          FindingKind.LOG_DIR_GOES_OFFLINE,
          FindingKind.STRAY_HOLDS_RECORDS,
          FindingKind.QUORUM_LOSES_METADATA,
          FindingKind.QUORUM_HAS_NO_LEADER,
          FindingKind.UNACCOUNTED_RECORDS,
          FindingKind.FILES_DISAGREE,
          FindingKind.START_DISCARDS_DIRECTORY,
          FindingKind.START_SKIPS_MARKER,
          FindingKind.VOTER_DISK_REPLACED);

  static Stream<FindingKind> withGeneratedSteps() {
    return Stream.of(FindingKind.values()).filter(kind -> !OF_START.contains(kind));
  }

  @Test
  void noPageOfStartSendsItsReaderBackToStart() {
    for (FindingKind kind : OF_START) {
      String page = FindingPage.of(kind.id()).orElseThrow().markdown();
      assertTrue(page.contains(HEADING + "\n1. "), kind.id());
      assertFalse(page.contains("Run logdiff start"), kind.id());
    }
  }

  @ParameterizedTest
  @MethodSource("withGeneratedSteps")
  @Tag(Effort.SLOW)
  void thePageHasTheStepsOfThePlan(FindingKind kind) throws IOException {
    Path page = Path.of("docs", "findings", kind.id() + ".md");
    String text = Files.readString(page);
    String expected = text.substring(0, text.indexOf(HEADING)) + HEADING + "\n" + stepsOrLink(kind);
    if (Boolean.getBoolean("logdiff.transcripts.update")) {
      Files.writeString(page, expected);
    }
    assertEquals(expected, Files.readString(page));
    if (!Boolean.getBoolean("logdiff.transcripts.update")) {
      assertTrue(FindingPage.of(kind.id()).orElseThrow().markdown().endsWith(steps(kind)));
    }
  }

  /** Steps that several findings share stand on the page of the first. */
  private static String stepsOrLink(FindingKind kind) {
    String steps = steps(kind);
    FindingKind first =
        withGeneratedSteps().filter(each -> steps(each).equals(steps)).findFirst().orElseThrow();
    return first == kind || !steps.startsWith("For example")
        ? steps
        : "As for [%s](%<s.md#what-to-do).\n".formatted(first.id());
  }

  private static String steps(FindingKind kind) {
    Plan plan = Planner.resultOf(example(kind)).plan();
    if (plan.steps().isEmpty()) {
      return "Nothing needs to be done.\n";
    }
    StringBuilder text = new StringBuilder("For example:\n\n");
    int number = 1;
    for (Plan.Step step : plan.steps()) {
      text.append(number++).append(". ").append(PlanWords.title(step)).append('.');
      Advice first = PlanWords.of(step.actions().get(0));
      if (!(step.actions().get(0).type() instanceof ClusterAction)
          && !ON_MANY_PAGES.contains(step.actions().get(0).type())
          && first.instructions().stream().allMatch(each -> each.commands().isEmpty())) {
        first.instructions().forEach(each -> text.append(' ').append(each.text()));
      }
      text.append(checks(step.actions().get(0)));
      for (Action other : step.alternatives()) {
        if (other.type() == ClusterAction.REBUILD_ON_DISK && kind != WITH_COMMANDS) {
          continue;
        }
        text.append(" Or ")
            .append(PlanWords.asClause(PlanWords.of(other).title()))
            .append('.')
            .append(checks(other));
      }
      text.append('\n');
    }
    return (kind == WITH_COMMANDS ? text + rebuild(plan) : text.toString())
        .replaceAll("(?m)(?<= )(__\\w+(-0)?)", "`$1`");
  }

  /** Those without which an action destroys good data. */
  private static String checks(Action action) {
    Set<Precondition> gravest =
        action.type() == ClusterAction.REBUILD_ON_DISK
            ? Set.of(Precondition.SOURCE_LEADS, Precondition.NOT_IN_ISR_OR_ELR)
            : Set.of(
                Precondition.SOURCE_LEADS,
                Precondition.KEYS_NOT_WRITTEN_SINCE,
                Precondition.LISTED_AS_HANGING);
    return action.preconditions().stream()
        .filter(gravest::contains)
        .map(each -> " " + PlanWords.of(each, action))
        .collect(Collectors.joining());
  }

  private static String rebuild(Plan plan) {
    StringBuilder text = new StringBuilder("\nThe rebuild by reassignment:\n");
    for (Action action : plan.actions()) {
      if (action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT) {
        for (Advice.Instruction instruction : PlanWords.of(action).instructions()) {
          text.append('\n')
              .append(instruction.text())
              .append(instruction.commands().isEmpty() ? "\n" : "\n\n");
          instruction
              .commands()
              .forEach(command ->
                  command
                      .lines(CODE_WIDTH)
                      .forEach(line -> text.append("    ").append(line).append('\n')));
        }
      }
    }
    return text.toString();
  }

  static PartitionFacts example(FindingKind kind) {
    KindMeaning meaning = KindMeaning.of(kind);
    boolean isOfAll =
        kind == FindingKind.DISPUTED_VALUE
            || kind == FindingKind.OPEN_ON_ALL_REPLICAS
            || kind == FindingKind.MARKER_LOST_ON_ALL_REPLICAS;
    boolean isCompared =
        isOfAll
            || !Set.of(KindMeaning.NONE, KindMeaning.BROKEN_FILES, KindMeaning.UNSAFE_TO_START)
                .contains(meaning);
    boolean isHanging = kind == FindingKind.HANGING_TRANSACTION;
    FindingBuilder finding =
        new FindingBuilder(kind, "", isOfAll ? null : "broker 2", "")
            .at(5)
            .key(
                kind == FindingKind.LOST_TOMBSTONE || kind == FindingKind.DISPUTED_VALUE
                    ? new KeyEvidence(Bytes.ofUtf8("k"))
                    : null)
            .exhibits(
                filesOf(kind)
                    .map(file -> new Exhibit("broker 2", Path.of(file), 0, 0, 0L, ""))
                    .toList())
            .detail(
                FindingDetail.of(it -> {
                  it.open.wasOutcomeSought = true;
                  it.open.isAbandoned = true;
                  it.open.wasMarkerWritten = isHanging;
                  it.open.isCommitted = isHanging;
                  it.open.isLostInLeaderChange = kind == FindingKind.MARKER_LOST_ON_ALL_REPLICAS;
                  it.files.wasFirstUsedLast = true;
                }))
            .doubtedIf(kind == FindingKind.MISSING_SEGMENT, CopyDoubt.Reason.FILE_LEFT_OUT);
    List<Finding> findings = List.of(finding.build());
    boolean isAway =
        meaning.isOfReplicaBehind() || (meaning == KindMeaning.CONTRADICTION && !isOfAll);
    Placement placement =
        new Placement(
            List.of(2, 1, 3),
            isAway ? List.of(1, 3) : List.of(1, 2, 3),
            List.of(),
            isAway ? 1 : 2,
            null,
            null,
            Set.of(),
            Map.of());
    List<ReplicaSummary> replicas =
        (isCompared ? IntStream.of(1, 2, 3) : IntStream.of(2))
            .mapToObj(node ->
                new ReplicaSummary(
                    "broker " + node,
                    Path.of("foo-0"),
                    node,
                    0L,
                    9L,
                    9L,
                    9L,
                    9L,
                    1,
                    0,
                    0,
                    null,
                    null))
            .toList();
    return PartitionFacts.of(
        new PartitionReport(
                "foo-0",
                null,
                Verdict.INCONSISTENT,
                replicas,
                findings,
                0,
                0,
                null,
                List.of(),
                List.of(),
                TouchedTransactions.NONE,
                null,
                PartitionBackground.NONE)
            .withBackground(PartitionBackground.NONE.withPlacement(placement)));
  }

  private static Stream<String> filesOf(FindingKind kind) {
    return switch (kind) {
      case DUPLICATE_PARTITION_DIRECTORY -> Stream.of("disk1/foo-0", "disk2/foo-0");
      case TOPIC_ID_MISMATCH -> Stream.of("disk1/foo-0/partition.metadata");
      default -> Stream.of("00000000000000000000.log");
    };
  }
}
