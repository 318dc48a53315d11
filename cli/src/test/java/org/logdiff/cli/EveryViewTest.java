package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.assess.AffectedTransaction;
import org.logdiff.analysis.assess.AffectedTransaction.Served;
import org.logdiff.analysis.assess.FindingCertainty;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.assess.MarkerCertainty;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.shell.ShellCommands;
import org.logdiff.samples.Samples;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Takes every captured sample through every view. The record of each transaction must agree with
 * the sample's truth, and each view with that record. A new sample, command, shell command or
 * output file joins {@link #noViewStatesAFalseOutcome} by itself.
 */
class EveryViewTest {
  /** The ways in which logdiff states the outcome of the record at an offset. */
  private static final List<Pattern> CLAIMS =
      Stream.of(
              "the (?<outcome>COMMIT|ABORT) marker( \\(offset \\d+\\))? for offsets? (?<offset>\\d+)",
              "(value|tombstone) at offset (?<offset>\\d+)( of [^ ,]+)?(, which)? was (?<outcome>commit|abort)",
              "the (?<outcome>commit|abort)t?ed records? at offsets? (?<offset>\\d+)",
              ">(?<outcome>commit|abort)t?ed</span> producer \\d+, epoch \\d+, data in offsets? (?<offset>\\d+)")
          .map(Pattern::compile)
          .toList();

  /** Each tier has a marker that one replica lacks and one that all lack, open and ended. */
  private static final Set<String> ALWAYS =
      Set.of(
          "skipped-markers foo-3",
          "skipped-markers table-0",
          "lost-commit-marker-tv2-killed foo-0",
          "stuck-lso-tv2-killed foo-0");

  static Stream<SamplePartition> partitions() throws IOException {
    List<SamplePartition> all = SamplePartition.all();
    return Boolean.getBoolean("logdiff.remaining") || Boolean.getBoolean("logdiff.thorough")
        ? all.stream()
        : all.stream().filter(each -> ALWAYS.contains(each.toString()));
  }

  @ParameterizedTest
  @MethodSource("partitions")
  void noViewStatesAFalseOutcome(SamplePartition partition) {
    List<AffectedTransaction> affected = withRecords(partition);
    int claims = 0;
    for (List<String> view : views(partition, affected)) {
      String text = partition.run(view.toArray(String[]::new));
      for (Pattern pattern : CLAIMS) {
        for (Matcher claim = pattern.matcher(text); claim.find(); ) {
          Optional<JsonNode> truth = partition.transactionAt(Long.parseLong(claim.group("offset")));
          if (truth.isPresent()) {
            claims++;
            assertEquals(
                truth.get().get("outcome").asText(),
                claim.group("outcome").toUpperCase(Locale.ROOT),
                view + ": " + claim.group());
          }
        }
      }
    }
    assertTrue(claims > 0 || affected.stream().allMatch(each -> each.isCommitted().isEmpty()));
  }

  /** Every command that explains a partition, in each form that it can print. */
  private static List<List<String>> views(
      SamplePartition partition, List<AffectedTransaction> affected) {
    List<List<String>> views = new ArrayList<>();
    for (String name : CommandTree.names()) {
      CommandSpec command = CommandTree.command(name, TestConsole.pipe().console).getCommandSpec();
      if (command.findOption("--partition") == null || command.findOption("--verbose") == null) {
        continue;
      }
      if (command.positionalParameters().stream()
          .anyMatch(each -> each.paramLabel().equals("KEY"))) {
        affected.stream()
            .flatMap(each -> produced(partition, each))
            .forEach(record -> views.add(List.of(name, record.get("key").asText())));
        continue;
      }
      views.add(List.of(name, "--verbose"));
      command.options().stream()
          .filter(
              each ->
                  each.paramLabel().equals("FILE")
                      && String.join(" ", each.description()).matches("(Also w|W)rite.*"))
          .forEach(each -> views.add(List.of(name, each.longestName() + "=-")));
    }
    for (AffectedTransaction each : affected) {
      for (String name : ShellCommands.own().keySet()) {
        views.add(
            List.of("shell", "-c", "goto " + each.records().orElseThrow().first() + "; " + name));
      }
    }
    assertTrue(
        views.containsAll(List.of(List.of("compare", "--report=-"), List.of("clean", "--verbose"))),
        views::toString);
    return views;
  }

  @ParameterizedTest
  @MethodSource("partitions")
  void everyViewRendersTheTrueRecord(SamplePartition partition) {
    List<AffectedTransaction> all =
        AffectedTransaction.among(partition.compared().findings(), any -> true);
    assertEquals(
        partition
            .truthOf("findings")
            .anyMatch(
                each -> each.get("kind").asText().matches("lost-.*-marker|marker-(lost|gone).*")),
        !all.isEmpty());
    for (AffectedTransaction transaction : all) {
      assertIsTrue(partition, transaction);
      assertInJson(partition, transaction);
      if (transaction.records().isPresent()) {
        assertInText(partition, transaction);
        assertOnPage(partition, transaction);
      }
    }
  }

  private static void assertIsTrue(SamplePartition partition, AffectedTransaction transaction) {
    for (AffectedTransaction.Lacking lacking : transaction.lacking()) {
      String replica = Objects.requireNonNullElse(lacking.finding().replica(), "kafka-1");
      assertTrue(
          partition
              .truthOf("findings")
              .anyMatch(each -> replica.equals("kafka" + each.get("broker"))),
          replica);
    }
    List<JsonNode> candidates =
        transaction
            .records()
            .map(records -> partition.transactionAt(records.first()).stream())
            .orElseGet(() -> partition.truthOf("transactions"))
            .toList();
    assertTrue(
        candidates.stream()
            .anyMatch(
                truth ->
                    (!transaction.marker().isKnownMarker()
                            || transaction.marker().name().equals(truth.get("outcome").asText()))
                        && transaction.markerOffsets().stream()
                            .allMatch(at -> at.contains(truth.get("markerOffset").asLong()))),
        candidates::toString);
    for (Path broker : partition.sample().brokers()) {
      String name = broker.getFileName().toString();
      JsonNode consumed = partition.consumedFrom(name);
      if (!consumed.isMissingNode()
          && transaction.records().isPresent()
          && transaction.servedBy(name).isPresent()) {
        OffsetRange records = transaction.records().get();
        Served served = transaction.servedBy(name).get();
        assertEquals(
            consumed.get("position").asLong() <= records.last(), served == Served.OPEN, name);
        if (consumed
            .get("nonFillerOffsets")
            .valueStream()
            .anyMatch(each -> each.asLong() == records.first())) {
          assertEquals(Served.COMMITTED, served, name);
        }
      }
    }
  }

  private static void assertInJson(SamplePartition partition, AffectedTransaction transaction) {
    MarkerCertainty sure = transaction.certainty();
    String expected =
        "%s %s %s %s"
            .formatted(
                transaction.marker().isKnownMarker() ? transaction.marker() : null,
                sure.replica(),
                sure.type(),
                sure.offset())
            .toLowerCase(Locale.ROOT);
    for (Stream<JsonNode> markers :
        List.of(
            partition.json("compare", "--incident=-").get("losses").findValues("marker").stream(),
            partition.json("txns", "--json=-").get("lostMarkers").valueStream())) {
      List<String> stated =
          markers
              .map(
                  marker ->
                      Stream.of(
                              "/type", "/certainty/replica", "/certainty/type", "/certainty/offset")
                          .map(field -> marker.at(field).asText())
                          .collect(Collectors.joining(" ")))
              .toList();
      assertTrue(stated.contains(expected), expected + " in " + stated);
    }
  }

  private static void assertInText(SamplePartition partition, AffectedTransaction transaction) {
    String likeliest = transaction.marker() == Lack.COMMIT ? "committed" : "aborted";
    String outcome =
        switch (transaction.certainty().type()) {
          case PROVEN -> " was " + likeliest;
          case PROBABLE -> " was probably " + likeliest;
          case UNDECIDED -> " may have been committed or aborted";
        };
    assertHas(
        partition.run("shell", "-c", "finding " + transaction.finding().fingerprint() + "; txn"),
        "This transaction" + outcome);
    assertHas(
        partition.run("clean").replaceAll("\\s+", " "),
        transaction.marker().isKnownMarker() ? transaction.marker() + " " : "marker");
    assertEquals(
        transaction.certainty().replica() != FindingCertainty.PROVEN,
        partition.run("txns", "--quiet").contains("probably"));
    String keys = partition.run("compare", "--keys=-");
    for (JsonNode record : produced(partition, transaction).toList()) {
      String answer = partition.run("key", record.get("key").asText());
      if (answer.contains("\n  " + record.get("offset") + "  ")) {
        assertHas(answer, " of " + partition.name() + outcome);
      }
      if (transaction.isLostOnAllReplicas()) {
        assertHas(keys, "\t" + record.get("key").asText() + "\n");
      }
    }
    if (transaction.isLostOnAllReplicas()) {
      assertHas(
          partition.run("shell", "-c", "txn " + transaction.records().orElseThrow().last()),
          "This transaction" + outcome);
      assertHas(partition.run("risk"), "; more is at risk");
    }
  }

  private static void assertOnPage(SamplePartition partition, AffectedTransaction transaction) {
    String outcome =
        transaction.isCommitted().map(is -> is ? "committed" : "aborted").orElse("unproven");
    assertHas(
        partition.run("compare", "--report=-"), "<rect class=\"transaction " + outcome + "\"");
  }

  @ParameterizedTest
  @MethodSource("partitions")
  void keyPromisesNoValueThatAConsumerDidNotReach(SamplePartition partition) {
    long reached =
        partition.sample().brokers().stream()
            .map(each -> partition.consumedFrom(each.getFileName().toString()))
            .filter(
                each ->
                    each.path("lastStableOffset").asLong() < each.path("highWatermark").asLong())
            .mapToLong(each -> each.get("position").asLong())
            .min()
            .orElse(Long.MAX_VALUE);
    partition
        .truthOf("produced")
        .filter(each -> each.get("offset").asLong() >= reached)
        .limit(10)
        .forEach(
            record -> {
              String answer = partition.run("key", record.get("key").asText());
              assertFalse(
                  answer.startsWith(
                      "Consumers get the value at offset "
                          + record.get("offset")
                          + " of "
                          + partition.name()),
                  answer);
            });
  }

  @Test
  void thePageCountsAMarkerThatAllReplicasLackAgainstEachBroker() {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console, Samples.named("skipped-markers").directory().toString(), "--report=-");
    assertHas(test.out(), "<th>foo</th>" + "<td class=\"bad\">4 errors</td>".repeat(3));
  }

  private static List<AffectedTransaction> withRecords(SamplePartition partition) {
    return AffectedTransaction.among(
        partition.compared().findings(), each -> each.records().isPresent());
  }

  private static Stream<JsonNode> produced(
      SamplePartition partition, AffectedTransaction transaction) {
    OffsetRange records = transaction.records().orElseThrow();
    JsonNode name = partition.transactionAt(records.first()).orElseThrow().get("name");
    return partition
        .truthOf("produced")
        .filter(
            each ->
                name.equals(each.get("transaction"))
                    && records.contains(each.get("offset").asLong()))
        .limit(3);
  }

  private static void assertHas(String text, String words) {
    assertTrue(text.contains(words), () -> words + "\n" + text);
  }
}
