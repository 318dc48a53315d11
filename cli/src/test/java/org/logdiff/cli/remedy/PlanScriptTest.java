package org.logdiff.cli.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.advice.Plans;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.Reports;
import org.logdiff.cli.remedy.ReplayedTools.Run;

/** The plan's script against recorded tools: broker 2 has lost a tombstone, and is the leader. */
class PlanScriptTest {
  private static final String YES = "yes\nyes\n";
  private static final String LOG_DIRS = "kafka-log-dirs.sh";
  private static final List<String> ALL_CHANGES =
      List.of(
          "reassign [1,3,2]",
          "elect",
          "recorded --add-config min.compaction.lag.ms=99999999999999,max.compaction.lag.ms=99999999999999",
          "reassign [1,3]",
          "reassign [1,3,2]",
          "recorded --delete-config min.compaction.lag.ms,max.compaction.lag.ms",
          "reassign [2,1,3]",
          "elect");

  @TempDir Path directory;
  private ReplayedTools tools;
  private ComparisonReport report;

  @Test
  void itActsOnlyWhenToldAndOnlyOnce() throws Exception {
    prepare("4.4.0");
    Run shown = tools.run(YES, ReplayedTools.SERVER).ends(0, "replicas for a moment 1,3");
    assertEquals(List.of(), shown.changes());
    assertFalse(Files.exists(tools.file("script.state")));
    assertEquals(ALL_CHANGES, execute(YES).ends(0, "The plan is carried out").changes());
    assertEquals(ALL_CHANGES, execute("").ends(0, "Done in an earlier run").changes());
  }

  @Test
  void itGoesNoFurtherThanWasConfirmed() throws Exception {
    prepare("4.4.0");
    tools.run("", "--execute").ends(2, "usage");
    Run unsaved = execute("no\n").ends(1, "not confirmed").ends(1, "Compaction is still paused");
    assertEquals(ALL_CHANGES.subList(0, 3), unsaved.changes());
    assertEquals(ALL_CHANGES.subList(0, 5), execute("yes\n").ends(1, "not confirmed").changes());
  }

  /** The number is that of the changes that are made before it stops. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "0 # kafka-cluster.sh # ID:.* # ID: other # is of cluster other",
        "0 # kafka-topics.sh # Isr: \\S+ # Isr: 2 # has none of the brokers 1,3",
        "3 # kafka-topics.sh # TopicId: \\S+ # TopicId: other # the id of topic recorded is other",
        "3 # kafka-topics.sh # Leader: 1 # Leader: 2 # the leader of recorded-0 is 2",
        "3 # kafka-topics.sh # Isr: \\S+ # Isr: 1,2 # min.insync.replicas is 2",
        "3 # kafka-topics.sh # insync.replicas=2 # insync.replicas=3 # min.insync.replicas is 3",
        "3 # kafka-topics.sh # Replicas: 1,3,2 # Replicas: 1,3,4 # has no replica of recorded-0",
        "3 # kafka-log-dirs.sh # \"error\":null # \"error\":\"Storage\" # is offline",
        "4 # kafka-log-dirs.sh # \"partitions\":\\[ # $0{\"partition\":\"recorded-0\"} # has deleted its directories. Run",
        "5 # kafka-topics.sh # Leader: 1(.*)Isr: \\S+ # Leader: 4$1Isr: 4 # the leader of recorded-0 is 4"
      })
  void itStopsBeforeAStepThatIsNotSafe(
      int changes, String tool, String pattern, String other, String reason) throws Exception {
    prepare("4.4.0");
    tools.edit(tool, changes, text -> text.replaceAll(pattern, other));
    assertEquals(ALL_CHANGES.subList(0, changes), execute(YES).ends(1, reason).changes());
  }

  @Test
  void noReplicaIsTakenFromABrokerThatIsDown() throws Exception {
    prepare("4.4.0");
    tools.fail(LOG_DIRS, 3);
    assertEquals(ALL_CHANGES.subList(0, 3), execute(YES).ends(1, LOG_DIRS + " failed").changes());
  }

  @Test
  void afterAnInterruptionTheReplicationFactorComesBack() throws Exception {
    prepare("4.4.0");
    Path failure = tools.fail(LOG_DIRS, 4);
    assertEquals(ALL_CHANGES.subList(0, 4), execute(YES).ends(1, "a replica too few").changes());
    Files.delete(failure);
    assertEquals(ALL_CHANGES, execute(YES).ends(0, "was interrupted").changes());
  }

  @Test
  void bothScriptsPassShellcheck() throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v shellcheck").start().waitFor() == 0);
    prepare("4.4.0");
    StringWriter remedy = new StringWriter();
    new RemedyScript(ReplayedTools.TOOL, ReplayedTools.RUN).render(report, remedy);
    Path file = Files.writeString(tools.file("remedy"), remedy.toString());
    Process check =
        new ProcessBuilder("shellcheck", file.toString(), tools.file("script").toString())
            .redirectErrorStream(true)
            .start();
    assertEquals("", new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }

  private Run execute(String typed) throws Exception {
    return tools.run(typed, "--execute", ReplayedTools.SERVER);
  }

  private void prepare(String release) throws Exception {
    tools = new ReplayedTools(directory, "plan-" + release);
    report =
        Reports.of(
            tools.compared("recorded-0", 9, 0, List.of(Reports.lostTombstone().with(List.of()))));
    StringWriter script = new StringWriter();
    new PlanScript(ReplayedTools.TOOL, ReplayedTools.RUN).render(Plans.of(report), script);
    Files.writeString(tools.file("script"), script.toString());
  }
}
